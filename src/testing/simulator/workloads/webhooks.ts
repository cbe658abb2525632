/**
 * Three receivers that deduplicate by id keep a copy of some posts, while other webhooks are created and deleted. Two
 * follow each change, with and without repeats, and the third rebuilds on `site.changed`.
 */

import { z } from 'zod'

import { limitConcurrency } from '../../../common/concurrency/async.ts'
import type { FetchFailure } from '../../../common/ports.ts'
import type { Actor } from '../clients/actor.ts'
import { createPost, createPostRequest, postSchema, savePostRequest } from '../clients/api.ts'
import { Client } from '../clients/client.ts'
import { Write } from '../model/history.ts'
import type { Report } from '../model/report.ts'
import { ServerDown } from '../world/system.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { publish: 2, edit: 3, unpublish: 1, stopReceiver: 1, create: 1, delete: 1 }
const outageMs = 20_000
const othersMax = 3

const idSchema = z.object({ id: z.string() })
const listSchema = z.object({ webhooks: z.array(idSchema) })
const eventSchema = z.object({ data: idSchema.partial() })

class Mirror {
  readonly url: string
  /** Response bodies by post id. */
  readonly copy = new Map<string, string>()
  /** The posts that the workload knows, which a resync or rebuild fetches. */
  readonly #postIds: ReadonlySet<string>
  downUntilMs = -Infinity
  outageResponse: number | FetchFailure = 503
  readonly #handledIds = new Set<string>()
  readonly #serially = limitConcurrency(1)
  #requests = 0

  constructor(world: World, report: Report, name: string, postIds: ReadonlySet<string>) {
    this.url = `https://receiver.example.com/${name}`
    this.#postIds = postIds
    world.services.webhookReceivers.set(this.url, async ({ headers, body }) => {
      if (world.scheduler.nowMs < this.downUntilMs) return this.outageResponse
      // As behind a load balancer, this may not be the server that sent the event.
      const client = new Client(world.server(this.#requests++ % world.servers.length), report)
      return this.#serially(() => this.#handle(client, headers['webhook-id'] ?? '', body))
    })
  }

  async #handle(client: Client, deliveryId: string, body: string): Promise<number> {
    if (this.#handledIds.has(deliveryId)) return 200
    const { data } = eventSchema.parse(JSON.parse(body))
    const ids = data.id === undefined ? this.#postIds : [data.id]
    for (const id of ids) {
      const response = await client.get(`/api/posts/${id}`).catch((error: unknown) => {
        if (!(error instanceof ServerDown)) throw error
      })
      if (response === undefined || response.status >= 500) return 500
      if (response.isSuccess) this.copy.set(id, response.text)
      else this.copy.delete(id)
    }
    this.#handledIds.add(deliveryId)
    return 200
  }
}

export const webhooks: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    const postIds = new Set<string>()
    const mirror = new Mirror(world, client.report, 'mirror', postIds)
    const noRepeats = new Mirror(world, client.report, 'no-repeats', postIds)
    const builder = new Mirror(world, client.report, 'builder', postIds)
    builder.outageResponse = { status: 429, retryAfter: '30', reason: '', isUnreachable: false }
    const creation = (url: string, events: readonly string[], repeats = true) =>
      ({
        to: 'POST /api/webhooks',
        headers: { ...token, 'idempotency-key': url },
        json: { url, events, repeats },
      }) as const
    const postEvents = ['post.created', 'post.updated', 'post.deleted']
    const registered = await client.request(creation(mirror.url, postEvents))
    const mirrorId = registered.parse(idSchema).id
    await client.request(creation(builder.url, ['site.changed']))
    await client.request(creation(noRepeats.url, postEvents, false))
    const first = await createPost(client, token, 'mirrored')
    const posts = [first]
    postIds.add(first.id)
    const others: { readonly id: string; readonly deletions: Write[] }[] = []

    async function save(actor: Actor, fields: object): Promise<void> {
      const request = savePostRequest('PATCH', token, actor.choose.one(posts), fields)
      await actor.sendUntracked(request)
    }

    return {
      operations: {
        async publish(actor) {
          const response = await actor.sendUntracked(createPostRequest(token, actor.word, {}))
          if (response === undefined) return
          const post = response.parse(postSchema)
          posts.push(post)
          postIds.add(post.id)
        },
        edit: (actor) => save(actor, { title: actor.word }),
        unpublish: (actor) => save(actor, { status: 'draft' }),
        stopReceiver() {
          for (const receiver of [mirror, noRepeats, builder])
            receiver.downUntilMs = world.scheduler.nowMs + outageMs
        },
        async create(actor) {
          if (others.length >= othersMax) return
          const request = creation(`https://dead.example.com/${actor.word}`, ['post.created'])
          const response = await actor.sendUntracked(request)
          if (response !== undefined) others.push({ ...response.parse(idSchema), deletions: [] })
        },
        async delete(actor) {
          if (others.length === 0) return
          const { id, deletions } = actor.choose.one(others)
          const write = new Write(actor.label)
          deletions.push(write)
          await actor.send(write, { to: `DELETE /api/webhooks/${id}`, headers: token })
        },
      },
      async check(observer) {
        const { report } = observer
        const listed = (await observer.get('/api/webhooks', token)).parse(listSchema).webhooks
        for (const { id, deletions } of [{ id: mirrorId, deletions: [] }, ...others]) {
          const isListed = listed.some((each) => each.id === id)
          const isDeleted = deletions.some(({ isAcknowledged }) => isAcknowledged)
          report.require(
            !(isListed && isDeleted),
            'retraction',
            'a deleted webhook stays deleted',
            `The deleted webhook ${id} is listed again.`,
          )
          report.require(
            isListed || deletions.length > 0,
            'durability',
            'a webhook is not lost',
            `The webhook ${id} is missing, although nobody deleted it.`,
          )
        }
        for (const id of postIds) {
          const stored = (await observer.find(`/api/posts/${id}`))?.text
          report.require(
            mirror.copy.get(id) === stored,
            'side-effects',
            'a webhook receiver converges to the store',
            `The webhook receiver did not get the last change to ${id}.`,
          )
          report.require(
            noRepeats.copy.get(id) === stored,
            'side-effects',
            'a webhook receiver without repeats converges to the store',
            `The webhook receiver without repeats did not get the last change to ${id}.`,
          )
          report.require(
            builder.copy.get(id) === stored,
            'side-effects',
            'a site.changed event follows the last change',
            `No site.changed event followed the last change to ${id}.`,
          )
        }
      },
    }
  },
)
