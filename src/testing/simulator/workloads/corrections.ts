/**
 * A script adds a line to a post, and then removes it on the same server with `If-Match: *`. The addition names a base
 * from another server or a wrong base, or shares its idempotency key with the other saves.
 * Other scripts edit posts that they read without their notes.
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
import { initialBody, paragraphCount } from '../model/text.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { failOver: 3, wrongBase: 2, reuseKey: 2, editAnonymous: 7 }

/** Each step has a post of its own. These exist on every side of a later partition. */
const preparedPosts = 8

interface Correction {
  readonly post: Post
  /** Added to the title, where it must survive, and to the body, from which it is removed. */
  readonly word: string
  isRemoved: boolean
}

const notes = ['<!-- secret -->', '[^note]: secret']

interface Annotated {
  readonly post: Post
  readonly bases: Post[]
  /** `decided` counts the attempts that were certainly not pending. */
  readonly edits: { readonly write: Write; decided: number }[]
}

async function readAnonymously(client: Client, path: string) {
  const response = await client.get(path)
  client.report.require(
    !response.text.includes('secret'),
    'retraction',
    'a hidden note stays private',
    `${path} shows a note.`,
  )
  return response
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
    const annotated: Annotated[] = []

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
        async editAnonymous(actor) {
          const { choose, word } = actor
          if (annotated.length === 0 || choose.oneIn(4)) {
            const body = [initialBody, ...notes].join('\n\n')
            const post = await createPost(actor, token, word, { body })
            annotated.push({ post, bases: [], edits: [] })
          }
          const { post, bases, edits } = choose.recent(annotated)
          const read = await readAnonymously(actor, `/api/posts/${post.id}`)
          if (read.isSuccess || bases.length === 0) bases.push(read.parse(postSchema))
          const base = choose.recent(bases)
          // Citing the unused footnote would reveal it.
          const addition = choose.one(['', word, word, '[^note]'])
          const body = base.body.replace(
            `${choose.below(paragraphCount)}.`,
            `$& ${addition}`.trim(),
          )
          const edit = { write: new Write(actor.label), decided: 0 }
          if (addition) edits.push(edit)
          actor.trace(`${post.title} at ${base.revision}: ${JSON.stringify(body)}`)
          await actor.send(edit.write, savePostRequest('PATCH', token, base, { body }), {
            what: 'an anonymous body',
            mayReject: ({ status }) =>
              status === 422 && addition === '[^note]' && ++edit.decided > 0,
            isSaved(response) {
              if (response.headers.get('ringpost-merge') !== 'pending') edit.decided++
              bases.push(response.parse(postSchema))
              return true
            },
          })
        },
      },
      async check(observer) {
        for (const { post, edits } of annotated) {
          const path = `/api/posts/${post.id}`
          for (const each of [path, `/posts/${post.slug}`])
            (await readAnonymously(observer, each)).assertSuccess()
          const mayBePending = edits.some(({ write, decided }) => decided < write.requests.length)
          const source = mayBePending ? `${path}/revisions/${post.revision}` : path
          const { text } = await observer.get(source, token)
          // A note that a merged edit would reveal is held in a conflict.
          const conflicts = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
          observer.report.require(
            notes.every((note) => text.includes(note) || conflicts.text.includes(note)),
            'durability',
            'only a pending edit moves notes to the history',
            `${source} lacks a note.`,
          )
        }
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
