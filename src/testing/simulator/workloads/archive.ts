/**
 * Anonymous readers during faults. The archive is written and replicated before the first fault, and no step removes
 * anything from it or reverses its retractions. Each step writes to one of its objects, whose replicas may all be
 * unreachable, and then reads: a response is either 503 or consistent with the archive.
 */

import type { Actor } from '../clients/actor.ts'
import { createPost, createPostRequest, savePostRequest, type Post } from '../clients/api.ts'
import type { HttpRequest, HttpResponse } from '../clients/client.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { editDeleted: 1, commentOnClosed: 1, addToThread: 1, addToTag: 1, claimSlug: 1 }
const topics = ['basalt', 'granite', 'marble']
const oldComment = 'From before the faults'
/** For derived writes, which can outlast the response. */
const derivationMs = 2_000

const commentRequest = ({ id }: Post, body: string): HttpRequest => ({
  to: `POST /api/posts/${id}/comments`,
  json: { author: 'Visitor', body },
})

export const archive: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    /** The slug of `closed` is also the tag of both posts. `deleted` is the version before the deletion. */
    const pairs: { readonly closed: Post; readonly deleted: Post }[] = []
    for (const topic of topics) {
      const closed = await createPost(client, token, topic, { tags: [topic], commentsClosed: true })
      const deleted = await createPost(client, token, `withdrawn-${topic}`, { tags: [topic] })
      const requests = [
        { ...commentRequest(closed, oldComment), headers: token },
        savePostRequest('DELETE', token, deleted),
      ]
      for (const request of requests) (await client.request(request)).assertSuccess()
      pairs.push({ closed, deleted })
    }

    async function write(actor: Actor, request: HttpRequest, what: string): Promise<void> {
      await actor.sendUntracked(request, { what })
      await world.scheduler.sleep(derivationMs)
    }

    async function read(
      actor: Actor,
      rule: string,
      paths: readonly string[],
      isCorrect: (response: HttpResponse) => boolean,
    ): Promise<void> {
      for (const path of paths) {
        const response = await actor.get(path)
        // A wiped primary confirms that a key is absent, which no server can tell from the truth.
        const isExcused = response.status > 500 || world.cluster.hasWipedDisk
        actor.report.require(
          isExcused || isCorrect(response),
          'not-found',
          rule,
          `${actor.label} got a wrong response: ${String(response)}`,
        )
      }
    }

    return {
      operations: {
        async editDeleted(actor) {
          const { closed, deleted } = actor.choose.one(pairs)
          await write(
            actor,
            savePostRequest('PATCH', token, deleted, { summary: actor.word }),
            'a stale edit',
          )
          const paths = [
            `/posts/${deleted.slug}`,
            `/api/posts/${deleted.id}`,
            `/api/tags/${closed.slug}`,
          ]
          await read(
            actor,
            'a stale edit never shows a deleted post to readers',
            paths,
            ({ isSuccess, text }) => !isSuccess || !text.includes(deleted.title),
          )
        },
        async commentOnClosed(actor) {
          const response = await actor.request(
            commentRequest(actor.choose.one(pairs).closed, actor.word),
          )
          actor.report.require(
            response.status !== 201,
            'retraction',
            'a comment on a closed post is never published',
            `${actor.label} published a comment although comments were closed.`,
          )
        },
        async addToThread(actor) {
          const { closed } = actor.choose.one(pairs)
          await write(actor, { ...commentRequest(closed, actor.word), headers: token }, 'a comment')
          const paths = [`/api/posts/${closed.id}/comments`]
          await read(actor, 'a thread includes its old comments', paths, ({ text }) =>
            text.includes(oldComment),
          )
        },
        async addToTag(actor) {
          const { id, slug } = actor.choose.one(pairs).closed
          await write(actor, createPostRequest(token, actor.word, { tags: [slug] }), 'a new post')
          const paths = [`/api/tags/${slug}?limit=100`, '/api/posts?order=oldest&limit=100']
          await read(actor, 'a listing includes its old posts', paths, ({ text }) =>
            text.includes(id),
          )
          await read(actor, 'the tag list includes its old tags', ['/api/tags'], ({ text }) =>
            topics.every((topic) => text.includes(topic)),
          )
        },
        async claimSlug(actor) {
          const { slug } = actor.choose.one(pairs).closed
          await write(
            actor,
            createPostRequest(token, actor.word, { slug, status: 'draft' }),
            'a new post',
          )
          await read(
            actor,
            'a draft never hides a published post',
            [`/posts/${slug}`],
            ({ status }) => status === 200,
          )
        },
      },
    }
  },
)
