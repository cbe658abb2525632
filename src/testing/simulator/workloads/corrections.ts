/**
 * A script adds a line to a post, and then removes it on the same server with `If-Match: *`. The addition names a base
 * from another server or a wrong base, or shares its idempotency key with the other saves.
 */

import type { Actor } from '../clients/actor.ts'
import {
  conflictsSchema,
  createPost,
  postSchema,
  savePostRequest,
  type Post,
} from '../clients/api.ts'
import { Client, type HeaderMap, type HttpRequest } from '../clients/client.ts'
import { Write } from '../model/history.ts'
import { initialBody } from '../model/text.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { failOver: 3, wrongBase: 2, reuseKey: 2 }

/** Each step has a post of its own. These exist on every side of a later partition. */
const preparedPosts = 8

interface Correction {
  readonly post: Post
  /** Added to the title, where it must survive, and to the body, from which it is removed. */
  readonly word: string
  isRemoved: boolean
}

/** A server can miss its own write just after connectivity has changed, or if it reaches both sides of a partition. */
function readsOwnWrites(world: World, { server }: Actor, sinceMs: number): boolean {
  const { cluster, network } = world
  const reachable = cluster.names.filter((node) => network.isConnected(server.name, node))
  return (
    sinceMs - world.disruptedAtMs >= world.failureDetectionMs &&
    reachable.every((one) => reachable.every((other) => network.isConnected(one, other)))
  )
}

export const corrections: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    const unused: Post[] = []
    for (let index = 0; index < preparedPosts; index++)
      unused.push(await createPost(client, token, `corrected-${index}`))
    const added: Correction[] = []

    function overwriteRequest(post: Post, json: object, headers: HeaderMap = {}): HttpRequest {
      const request = savePostRequest('PATCH', token, post, json)
      return { ...request, headers: { ...request.headers, ...headers, 'if-match': '*' } }
    }

    /** @param add - returns the request that saves `fields`. The removal then saves `corrected`. */
    const correcting =
      (
        add: (
          actor: Actor,
          post: Post,
          fields: object,
          corrected: object,
        ) => Promise<HttpRequest> | HttpRequest,
      ) =>
      async (actor: Actor): Promise<void> => {
        const { word, label } = actor
        const startMs = world.scheduler.nowMs
        const prepared = actor.choose.oneIn(2) ? unused.pop() : undefined
        const post =
          prepared ?? (await createPost(actor, token, `corrected-${word.slice(1, -1)}-later`))
        const corrected = { body: actor.choose.one([initialBody, `Corrected.\n\n${initialBody}`]) }
        const addition = await add(
          actor,
          post,
          { title: word, body: `${initialBody}\n\n${word}` },
          corrected,
        )
        // Sent once: a retry on another server would be concurrent with the removal.
        actor.trace(String((await actor.request(addition)).assertSuccess()))
        const correction = { post, word, isRemoved: false }
        added.push(correction)

        const removal = overwriteRequest(post, corrected, addition.headers)
        const write = new Write(label)
        const response = await actor.send(write, removal, { what: 'a save with If-Match: *' })
        correction.isRemoved =
          response !== undefined &&
          write.requests.length === 1 &&
          readsOwnWrites(world, actor, startMs)
      }

    return {
      operations: {
        failOver: correcting(async (actor, post, fields) => {
          const other = new Client(actor.choose.one(actor.world.servers), actor.report)
          const saved = await other.request(
            savePostRequest('PATCH', token, post, { language: 'de' }),
          )
          return savePostRequest('PATCH', token, saved.parse(postSchema), fields)
        }),
        wrongBase: correcting((_actor, post, fields) =>
          savePostRequest('PATCH', token, { ...post, revision: 'a1'.repeat(32) }, fields),
        ),
        reuseKey: correcting(async (actor, post, fields, corrected) => {
          const key = { 'idempotency-key': 'reused' }
          const first = await actor.request(overwriteRequest(post, corrected, key))
          first.assertSuccess()
          return overwriteRequest(post, fields, key)
        }),
      },
      async check(observer) {
        for (const { post, word, isRemoved } of added) {
          const path = `/api/posts/${post.id}`
          const response = await observer.get(path, token)
          observer.requireSameEverywhere('post', post.title, response.text)
          const { title, body } = response.parse(postSchema)
          const { fields } = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
          observer.report.require(
            title === word || fields.includes('title'),
            'durability',
            'a save with If-Match: * leaves the fields that it does not name',
            `The title "${word}" is missing from ${post.title}.`,
          )
          observer.report.require(
            !isRemoved || !body.includes(word),
            'retraction',
            "a client's removal wins over its earlier save",
            `The text "${word}" was removed from ${post.title}, and is back.`,
          )
        }
      },
    }
  },
)
