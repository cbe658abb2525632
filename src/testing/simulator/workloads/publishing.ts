/**
 * Publishing is a decision: a web-only post is never emailed, a contributor's text goes live only after a review, and no
 * admin form publishes private text without a confirmation.
 */

import { z } from 'zod'

import { toVersion } from '../../../../buckets/displayed-version.ts'
import type { Blog, PostInput } from '../../../store/blog/blog.ts'
import type { Actor } from '../clients/actor.ts'
import {
  createPost,
  postSchema,
  savePostRequest,
  signInRequest,
  type Post,
} from '../clients/api.ts'
import type { Client, HeaderMap, HttpRequest, HttpResponse } from '../clients/client.ts'
import { readPublishStep } from '../clients/editor-page.ts'
import { History, Write } from '../model/history.ts'
import type { World } from '../world/world.ts'
import { administrator, defineWorkload, initialPassword, type Workload } from './workload.ts'

const weights = {
  publishWebOnly: 2,
  replace: 2,
  scheduleWebOnly: 1,
  scheduleEmail: 1,
  contribute: 4,
  contributeDuringReview: 3,
  review: 2,
  approve: 2,
  unpublish: 1,
  read: 2,
  submitWithoutConfirming: 4,
  confirmAfterContribution: 1,
}
const contributor = 'contributor'
/** The number of submissions that all operations share, and of those that are each used once, during a review. */
const submissionCount = 3
const audienceSchema = z.object({ webOnly: z.boolean().default(false) })

function formRequest(headers: HeaderMap, post: Post, fields: Record<string, string>): HttpRequest {
  const { id, title, body, revision } = post
  return {
    to: `POST /admin/posts/${id}`,
    headers,
    form: { title, body, kind: 'post', was: revision, copy: '', ...fields },
  }
}

const privateText = 'Private note'

/** A post whose first revision has text that nobody ever confirms for publication. */
interface PrivatePost {
  readonly id: string
  readonly first: string
  readonly conflictIds: readonly string[]
}

/** @param saves - all based on the first revision. */
async function createPrivatePost(
  { posts }: Blog,
  title: string,
  saves: readonly PostInput[],
): Promise<PrivatePost> {
  const by = administrator
  const { id, revision } = (await posts.create({ title, body: privateText }, { by })).post
  for (const input of saves)
    await posts.save(id, input, { ifMatch: [revision], mode: 'change', by })
  const conflicts = (await posts.conflicts(id)) ?? []
  return { id, first: revision, conflictIds: conflicts.map((conflict) => conflict.id) }
}

/** Every admin form that changes a post, except Update and the publish step. */
function listAdminForms(
  { id, first, conflictIds }: PrivatePost,
  { title, revision: was }: Post,
): readonly (readonly [path: string, form: Record<string, string>])[] {
  const editor = { title, body: privateText, kind: 'post', copy: '' }
  const choices = Object.fromEntries(conflictIds.map((each) => [`answer-${each}`, 'hidden']))
  return [
    [`/${id}/history`, { was, restore: first }],
    [`/${id}/conflicts`, { was, ...choices }],
    [`/${id}`, { ...editor, was: first, do: 'publish' }],
    [`/${id}`, { ...editor, was, store: 'yes' }],
    ['', { every: id, seen: toVersion(was.split('.')), do: 'published' }],
    ['', { every: id, do: 'tag', tag: 'retagged' }],
  ]
}

export const publishing: Workload<World> = defineWorkload(weights, async (fixture) => {
  const { client, token, session, world } = fixture
  const allSubmissions = await client.store(async (blog) => {
    await blog.subscribers.importOne({
      email: 'reader@example.org',
      state: 'each',
      createdMs: undefined,
    })
    await blog.newsletter.setEnabled(true, administrator)
    await blog.authors.add(
      { name: contributor, role: 'contributor', password: initialPassword },
      administrator,
    )
    const ids: string[] = []
    while (ids.length < 2 * submissionCount) {
      const input = { title: `Submission ${ids.length}`, webOnly: true }
      ids.push((await blog.posts.create(input, { by: contributor })).post.id)
    }
    return ids
  })
  const privatePosts = await client.store(async (blog) => [
    await createPrivatePost(blog, 'Rewritten', [{ body: 'Final', status: 'published' }]),
    await createPrivatePost(blog, 'Dropped', [{ status: 'deleted' }]),
    await createPrivatePost(blog, 'Disputed', [
      { status: 'draft', summary: 'Not ready' },
      { status: 'published' },
    ]),
  ])
  const submissions = allSubmissions.slice(0, submissionCount)
  const untouched = allSubmissions.slice(submissionCount)
  const { cookies } = (
    await client.request(signInRequest(contributor, initialPassword))
  ).assertSuccess()
  const createDraft = (title: string) => createPost(client, token, title, { status: 'draft' })
  const webOnly = [await createDraft('Unannounced A'), await createDraft('Unannounced B')]
  const contested = {
    name: 'Contested',
    post: await createDraft('Contested'),
    history: new History<'post will be emailed'>(),
  }
  /** The contributor's words that no publisher has seen. */
  const unreviewed = new Set<string>()
  /** The version of each submission that the publisher has open. */
  const opened = new Map<string, Post>()
  for (const id of allSubmissions)
    opened.set(id, (await client.get(`/api/posts/${id}`, token)).parse(postSchema))

  const onPost =
    (ids: readonly string[], operate: (actor: Actor, post: Post) => Promise<unknown> | undefined) =>
    async (actor: Actor): Promise<void> => {
      const response = await actor.get(`/api/posts/${actor.choose.one(ids)}`, token)
      if (response.isSuccess) await operate(actor, response.parse(postSchema))
    }
  const patch = (actor: Actor, post: Post, json: object, write = new Write(actor.label)) =>
    actor.send(write, savePostRequest('PATCH', token, post, json))
  const contribute = (actor: Actor, post: Post, buttons: readonly string[]) => {
    unreviewed.add(actor.word)
    const form = { body: `${post.body}\n\n${actor.word}`, do: actor.choose.one(buttons) }
    return actor.sendUntracked(formRequest(cookies, post, form))
  }
  /** @returns a function that confirms the step as Web only. */
  const openPublishStep = async (actor: Actor, post: Post) => {
    const request = formRequest(session, post, { do: 'publish', audience: 'web' })
    const form = readPublishStep(await actor.sendUntracked(request))
    return async () => form && actor.sendUntracked({ ...request, form })
  }
  /** Always based on the first revision, so no choice has seen another. */
  const schedule = (isWebOnly: boolean) => async (actor: Actor) => {
    const write = contested.history.add(actor.label, {
      retracts: isWebOnly ? ['post will be emailed'] : [],
    })
    await patch(
      actor,
      contested.post,
      { status: 'published', publishedAt: '2999-01-01T00:00:00Z', webOnly: isWebOnly },
      write,
    )
  }
  const requireReviewed = ({ report }: Client, response: HttpResponse | undefined): void => {
    const shown = [...unreviewed].filter((word) => response?.text.includes(word))
    report.require(
      shown.length === 0,
      'retraction',
      'readers see only reviewed text of a contributor',
      `Readers can see text that nobody reviewed: ${shown.join(', ')}`,
    )
  }
  const requirePrivate = ({ report }: Client, text: string | undefined, where: string): void => {
    report.require(
      text?.includes(privateText) !== true,
      'retraction',
      'private text is published only after a confirmation',
      `Private text became public without a confirmation (${where}).`,
    )
  }

  return {
    operations: {
      async publishWebOnly(actor) {
        const post = actor.choose.one(webOnly)
        if (actor.choose.oneIn(2)) await patch(actor, post, { status: 'published', webOnly: true })
        else await (await openPublishStep(actor, post))()
      },
      // A client that does not know the field.
      replace: onPost(
        webOnly.map(({ id }) => id),
        (actor, post) => {
          const json = { title: post.title, body: actor.word, status: post.status }
          return actor.sendUntracked(savePostRequest('PUT', token, post, json))
        },
      ),
      scheduleWebOnly: schedule(true),
      scheduleEmail: schedule(false),
      contribute: onPost(submissions, (actor, post) =>
        contribute(actor, post, ['keep', 'draft', 'submit', 'publish']),
      ),
      // Uses each draft once: an earlier retraction would protect the text, and a later review would excuse it.
      async contributeDuringReview(actor) {
        const post = opened.get(untouched.pop() ?? '')
        if (post === undefined) return
        await contribute(actor, post, ['publish'])
        await contribute(actor, post, ['keep', 'submit'])
        await patch(actor, post, { status: 'published' })
      },
      review: onPost(submissions, (_actor, post) => void opened.set(post.id, post)),
      approve: onPost(submissions, (actor, latest) => {
        const post = actor.choose.one([latest, opened.get(latest.id) ?? latest])
        for (const word of unreviewed) if (post.body.includes(word)) unreviewed.delete(word)
        return patch(actor, post, { status: 'published' })
      }),
      unpublish: onPost(submissions, (actor, post) => patch(actor, post, { status: 'draft' })),
      async submitWithoutConfirming(actor) {
        const target = actor.choose.one(privatePosts)
        const url = `/api/posts/${target.id}`
        const response = await actor.get(url, token)
        if (!response.isSuccess) return
        const [path, form] = actor.choose.one(listAdminForms(target, response.parse(postSchema)))
        const to = `POST /admin/posts${path}`
        await actor.sendUntracked({ to, headers: session, form })
        requirePrivate(actor, (await actor.get(url)).text, to)
      },
      async confirmAfterContribution(actor) {
        const post = opened.get(untouched.pop() ?? '')
        if (post === undefined) return
        const confirm = await openPublishStep(actor, post)
        await contribute(actor, post, ['draft'])
        await confirm()
      },
      async read(actor) {
        requireReviewed(actor, await actor.get(`/api/posts/${actor.choose.one(submissions)}`))
      },
    },
    async check(observer) {
      const { report } = observer
      for (const id of allSubmissions)
        requireReviewed(observer, await observer.find(`/api/posts/${id}`))
      for (const { id } of privatePosts)
        requirePrivate(observer, (await observer.find(`/api/posts/${id}`))?.text, id)
      for (const { text } of world.services.emails) requirePrivate(observer, text, 'an email')
      const emailed = world.services.emails.find(
        ({ text }) => /Unannounced|Submission/i.test(text) && !text.includes('” for review:'),
      )
      report.require(
        emailed === undefined,
        'side-effects',
        'a web-only post is never emailed',
        `A web-only post was emailed: ${emailed?.text ?? ''}`,
      )
      // Delivery pauses after a fault, often beyond the end of the run.
      const { posts } = await observer.store((blog) => blog.newsletter.read())
      for (const id of [...allSubmissions, ...webOnly.map((post) => post.id)])
        report.require(
          !posts.some((post) => post.id === id && post.isMailed),
          'side-effects',
          'a web-only post is never queued for email',
          `The web-only post ${id} is queued for email.`,
        )
      const stored = (await observer.find(`/api/posts/${contested.post.id}`, token))?.parse(
        audienceSchema,
      )
      if (stored !== undefined)
        report.requireAspect(contested, 'post will be emailed', !stored.webOnly)
    },
  }
})
