/**
 * A Micropub app reads and saves a post on any server, while an author edits and unpublishes it through the API. Apps
 * also create posts, and repeat those requests before and after a deletion.
 */

import { z } from 'zod'

import { mayExist, type Actor } from '../clients/actor.ts'
import {
  createPostRequest,
  listingSchema,
  postSchema,
  savePostRequest,
  type PostFields,
} from '../clients/api.ts'
import type { Client, HeaderMap, HttpRequest } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import { initialBody, paragraphCount } from '../model/text.ts'
import { blogUrl } from '../world/system.ts'
import { PostModel, signature, type Version } from './post-model.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = {
  open: 2,
  save: 3,
  rereadAndSave: 3,
  authorEdit: 4,
  authorToggleStatus: 2,
  create: 2,
  recreate: 1,
}

const sourceSchema = z.object({
  properties: z.object({
    content: z.tuple([z.string()]),
    'post-status': z.tuple([z.enum(['draft', 'published'])]),
  }),
})

function insertWord({ body }: PostFields, { choose, word }: Actor): { readonly body: string } {
  return { body: body.replace(`Paragraph ${choose.below(paragraphCount)}.`, `$& ${word}`) }
}

const createdTag = 'from-app'
const findId = (xml: string): string | undefined => /<string>([0-9A-Z]{26})</.exec(xml)?.[1]

function newPostCall(token: HeaderMap, title: string): HttpRequest {
  const member = (name: string, value: string): string =>
    `<member><name>${name}</name><value>${value}</value></member>`
  const struct = `<struct>${member('title', title)}${member('mt_keywords', createdTag)}</struct>`
  const password = token['authorization']?.replace('Bearer ', '') ?? ''
  const params = ['blog', 'app', password, struct, '<boolean>1</boolean>']
    .map((value) => `<param><value>${value}</value></param>`)
    .join('')
  const file = `<methodCall><methodName>metaWeblog.newPost</methodName><params>${params}</params></methodCall>`
  return { to: 'POST /xmlrpc', file }
}

/** Attempts that cannot see each other create the same post only within one window of ten minutes. */
const spansWindows = ({ wallClocksMs }: Write): boolean =>
  new Set(wallClocksMs.map((ms) => Math.floor(ms / 600_000))).size > 1

/**
 * @param creations - by title.
 * @param deletions - by post id.
 */
async function checkCreated(
  observer: Observer,
  creations: ReadonlyMap<string, Write>,
  deletions: ReadonlyMap<string, Write>,
): Promise<void> {
  const { report } = observer
  const posts = (await observer.get(`/api/posts?tag=${createdTag}&limit=100`)).parse(listingSchema)
  for (const [title, write] of creations) {
    const count = posts.filter((post) => post.title === title).length
    report.require(
      count <= 1 || spansWindows(write),
      'uniqueness',
      'a repeated request of an app creates one post',
      `The post that ${write.label} created appears more than once.`,
    )
    report.require(
      count > 0 || !write.isAcknowledged,
      'durability',
      'a post that an app created is published',
      `The post that ${write.label} created is missing.`,
    )
  }
  for (const [id, { label, isAcknowledged }] of deletions) {
    report.require(
      !isAcknowledged || posts.every((post) => post.id !== id),
      'retraction',
      'a repeated request of an app restores no deleted post',
      `The post that ${label} deleted is public.`,
    )
  }
}

export const apps: Workload = defineWorkload(weights, async ({ client, token }) => {
  const name = 'app-post'
  const created = await client.request(
    createPostRequest(token, name, { body: `${initialBody}\n\n${signature(name)}` }),
  )
  const model = new PostModel(created.parse(postSchema).id, name)
  const initial = model.observe(client.server, created).post
  const url = `${blogUrl}/admin/posts/${model.id}`

  async function readSource(reader: Client): Promise<Version> {
    const response = await reader.get(`/micropub?q=source&url=${url}`, token)
    const {
      content: [body],
      'post-status': [status],
    } = response.parse(sourceSchema).properties
    return {
      post: { ...initial, body, status },
      clock: model.history.withBases(response.clock),
      server: reader.server,
    }
  }

  /** What the app's editor shows. */
  let form = await readSource(client)

  async function save(actor: Actor): Promise<void> {
    const base = form
    const change = insertWord(base.post, actor)
    const replace = { content: [change.body], 'post-status': [base.post.status] }
    actor.trace(`the app saves ${JSON.stringify(replace)}`)
    form = { ...base, post: { ...base.post, ...change } }
    const request = {
      to: 'POST /micropub',
      headers: token,
      json: { action: 'update', url, replace },
    }
    await actor.send(model.recordSave(actor.label, base, change), request, {
      what: 'a Micropub update',
      // The request names no base revision, which is inferred from the post and the token's record.
      mayReject: ({ status, text }) => status === 503 && text.includes(mayExist),
    })
  }

  let isBusy = false
  /** The app has one operation in flight: without a base revision, an overtaken save is the same request as a revert. */
  const exclusive =
    (operation: (actor: Actor) => Promise<void>) =>
    async (actor: Actor): Promise<void> => {
      if (isBusy) return
      isBusy = true
      try {
        await operation(actor)
        await actor.finish()
      } finally {
        isBusy = false
      }
    }

  const authorSaves =
    (decide: (base: PostFields, actor: Actor) => Partial<PostFields>) =>
    async (actor: Actor): Promise<void> => {
      const base = model.observe(actor.server, await actor.get(`/api/posts/${model.id}`, token))
      const change = decide(base.post, actor)
      actor.trace(`the author saves ${JSON.stringify(change)}`)
      await actor.send(
        model.recordSave(actor.label, base, change),
        savePostRequest('PATCH', token, base.post, change),
      )
    }

  const creations = new Map<string, Write>()
  const deletions = new Map<string, Write>()

  /** @returns the post's id. A fault also has the status 200. */
  async function newPost(actor: Actor, write: Write): Promise<string | undefined> {
    const response = await actor.send(write, newPostCall(token, actor.word), {
      what: 'a new post through MetaWeblog',
      isSaved: ({ text }) => findId(text) !== undefined,
    })
    return response && findId(response.text)
  }

  return {
    operations: {
      async create(actor) {
        const write = actor.track(creations)
        const entry = { name: actor.word, category: createdTag }
        const request = { to: 'POST /micropub', headers: token, form: entry }
        await (actor.choose.oneIn(3)
          ? newPost(actor, write)
          : actor.send(write, request, { what: 'a new post through Micropub' }))
      },
      async recreate(actor) {
        const first = new Write(actor.label)
        const id = await newPost(actor, first)
        if (id === undefined) return
        await actor.finish()
        await actor.send(actor.track(deletions, id), {
          to: `DELETE /api/posts/${id}`,
          headers: { ...token, 'if-match': '*', 'idempotency-key': actor.word },
        })
        const again = new Write(actor.label)
        again.wallClocksMs.push(...first.wallClocksMs)
        // A server that has not seen the deletion takes the request for a retry.
        if ((await newPost(actor, again)) !== id && again.isAcknowledged)
          creations.set(actor.word, again)
      },
      open: exclusive(async (actor) => {
        form = await readSource(actor)
      }),
      save: exclusive(save),
      rereadAndSave: exclusive(async (actor) => {
        await readSource(actor)
        await save(actor)
      }),
      authorEdit: authorSaves(insertWord),
      authorToggleStatus: authorSaves(({ status }) => ({
        status: status === 'published' ? 'draft' : 'published',
      })),
    },
    async check(observer) {
      await model.check(observer, token)
      await checkCreated(observer, creations, deletions)
    },
  }
})
