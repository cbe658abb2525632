/**
 * Two tabs start each new post, so its first edit repeats, races and arrives late. Each post is published, deleted or
 * erased at most once, so no conflict has a cause other than a first edit.
 */

import { z } from 'zod'

import { defaultFields } from '../../../../buckets/posts/fields/post-fields.ts'
import type { Actor } from '../clients/actor.ts'
import { eraseRequest, postSchema } from '../clients/api.ts'
import { submitAndConfirm } from '../clients/editor-page.ts'
import { asEdit, EditorTab, editorRequest, isSaved } from '../clients/editor-tab.ts'
import type { Observer } from '../clients/observer.ts'
import { saveFromTab } from './resolve-overlaps.ts'
import { administrator, defineWorkload, type Workload } from './workload.ts'

const weights = {
  type: 6,
  publish: 2,
  publishPlainForm: 2,
  delete: 1,
  deletePlainForm: 1,
  erase: 1,
}
const postCount = 8
const reconnectRounds = 3

const conflictsSchema = z.object({ conflicts: z.array(z.object({ field: z.string() })) })

interface NewPost {
  readonly id: string
  readonly tabs: readonly EditorTab[]
  readonly typed: string[]
  /** The one attempt to change its status. */
  change?: { readonly status: 'published' | 'deleted' | 'erased'; isAcknowledged: boolean }
}

export const firstEdits: Workload = defineWorkload(weights, async (fixture) => {
  const { client, token, session, world } = fixture
  const posts: NewPost[] = []
  while (posts.length < postCount) {
    const id = await client.store(({ posts }) => Promise.resolve(posts.freshId()))
    const initial = { ...defaultFields, author: administrator }
    const { state } = await client.store((blog) => blog.workingCopies.open(id, initial, 'UTC'))
    const tabs = [1, 2].map((number) => new EditorTab(session, id, state, number))
    posts.push({ id, tabs, typed: [] })
  }

  /** @param submit - resolves to whether the change was acknowledged. */
  const changeStatus =
    (
      status: NonNullable<NewPost['change']>['status'],
      submit: (actor: Actor, post: NewPost) => Promise<boolean>,
    ) =>
    async (actor: Actor): Promise<void> => {
      const post = actor.choose.one(posts)
      if (post.change !== undefined) return
      post.change = { status, isAcknowledged: false }
      actor.trace(`${post.id} is to be ${status}`)
      post.change = { status, isAcknowledged: await submit(actor, post) }
    }
  const submit = (actor: Actor, { id }: NewPost, fields: Record<string, string>) => {
    const form = { ...fields, audience: 'web' }
    return submitAndConfirm(asEdit(actor), editorRequest(session, id, form))
  }
  const submitPlainForm = (action: string) => async (actor: Actor, post: NewPost) => {
    const response = await submit(actor, post, {
      title: `Post ${actor.word}`,
      kind: 'post',
      copy: '',
      do: action,
    })
    return isSaved(response)
  }
  const pressButton = (action: string) => async (actor: Actor, post: NewPost) => {
    const tab = actor.choose.one(post.tabs)
    tab.client.set('title', `Post ${actor.word}`)
    const saved = await saveFromTab(actor, post.id, tab, (shown) =>
      submit(actor, post, { ...shown, do: action }),
    )
    return saved !== undefined
  }

  async function check(observer: Observer, { id, typed, change }: NewPost): Promise<void> {
    const { report } = observer
    const response = await observer.find(`/api/posts/${id}`, token)
    const post = response?.parse(postSchema)
    const status = post?.status ?? 'erased'
    if (change?.isAcknowledged === true) {
      const rule = 'a first edit never undoes a publication, deletion or erasure'
      const detail = `The status of ${id} is ${status} instead of ${change.status}.`
      report.require(status === change.status, 'retraction', rule, detail)
    }
    if (change?.status === 'erased') return
    const fields = response?.parse(conflictsSchema).conflicts.map(({ field }) => field) ?? []
    // Each side of a partition dates a repeated publication by its own clock.
    const conflicts = fields.filter((field) => field !== 'publishedAt').join()
    report.require(
      conflicts === '',
      'convergence',
      'a first edit causes no conflict',
      `The first edit of ${id} caused a conflict: ${conflicts}`,
    )
    if (typed.length === 0) return
    report.require(
      post !== undefined,
      'durability',
      'a post is a draft from its first edit',
      `The draft ${id} is missing.`,
    )
    const copy = await observer.store((blog) => blog.workingCopies.read(id, 'UTC'))
    const words = copy?.values.body.split(/\s+/) ?? []
    for (const word of typed) {
      const count = words.filter((each) => each === word).length
      report.require(
        count === 1,
        'durability',
        'text typed into a new post is in its working copy once',
        `The typed text "${word}" appears ${count} times in the working copy of ${id}.`,
      )
    }
    if (change !== undefined) return
    const history = await observer.store((blog) => blog.posts.revisions(id, { limit: 2 }))
    const count = history?.revisions.length
    report.require(
      count === 1,
      'uniqueness',
      'autosaves create one revision',
      `Autosaves created ${count} revisions of ${id}.`,
    )
  }

  return {
    operations: {
      async type(actor) {
        const post = actor.choose.one(posts)
        const tab = actor.choose.one(post.tabs)
        tab.client.body.insert(0, `${actor.word} `)
        post.typed.push(actor.word)
        await tab.sync(asEdit(actor, () => post.change?.status === 'erased'))
      },
      publish: changeStatus('published', pressButton('publish')),
      delete: changeStatus('deleted', pressButton('delete')),
      // These forms name no version of the working copy, so they create a first revision of their own.
      publishPlainForm: changeStatus('published', submitPlainForm('publish')),
      deletePlainForm: changeStatus('deleted', submitPlainForm('delete')),
      erase: changeStatus('erased', async (actor, { id }) => {
        const request = eraseRequest(token, 'post', id)
        return (await actor.sendUntracked(request)) !== undefined
      }),
    },
    async reconnect() {
      for (let round = 0; round < reconnectRounds; round++) {
        for (const tab of posts.flatMap(({ tabs }) => tabs))
          await tab.sync(async (request) => {
            const response = await client.request(request)
            return response.isSuccess ? response : undefined
          })
        await world.scheduler.sleep(2_000)
      }
    },
    async check(observer) {
      for (const post of posts) await check(observer, post)
    },
  }
})
