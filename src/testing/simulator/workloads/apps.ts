/** A Micropub app reads and saves a post on any server, while an author edits and unpublishes it through the API. */

import { z } from 'zod'

import { mayExist, type Actor } from '../clients/actor.ts'
import { createPostRequest, postSchema, savePostRequest, type PostFields } from '../clients/api.ts'
import type { Client } from '../clients/client.ts'
import { initialBody, paragraphCount } from '../model/text.ts'
import { blogUrl } from '../world/system.ts'
import { PostModel, signature, type Version } from './post-model.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { open: 2, save: 3, rereadAndSave: 3, authorEdit: 4, authorToggleStatus: 2 }

const sourceSchema = z.object({
  properties: z.object({
    content: z.tuple([z.string()]),
    'post-status': z.tuple([z.enum(['draft', 'published'])]),
  }),
})

function insertWord({ body }: PostFields, { choose, word }: Actor): { readonly body: string } {
  return { body: body.replace(`Paragraph ${choose.below(paragraphCount)}.`, `$& ${word}`) }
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

  return {
    operations: {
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
    check: (observer) => model.check(observer, token),
  }
})
