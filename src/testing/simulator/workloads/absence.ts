/**
 * Objects that are created during the faults, and then used through another server, which may reach none of their replicas.
 * A read may then report one as missing, but only with evidence. Saves and comments are accepted, other writes are never
 * finally rejected, and nothing is lost. A revoked token stays revoked although its replicas are unreachable.
 */

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { subscriptionLink } from '../../../web/http/comments/mail-link.ts'
import type { Actor } from '../clients/actor.ts'
import { bearer, createPost, createToken, savePostRequest, type Post } from '../clients/api.ts'
import { Client, type HeaderMap, type HttpRequest } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import type { Invariant } from '../model/report.ts'
import { sessionSecret, type ObjectRef } from '../world/system.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Fixture, type Workload } from './workload.ts'

const weights = {
  read: 4,
  edit: 1,
  delete: 1,
  comment: 1,
  revokeToken: 1,
  unsubscribe: 1,
  useRevokedTokens: 2,
}
const tag = 'recent'
/** Each read covers this many of the latest posts, so that some are read again after connectivity has changed. */
const postsPerRead = 4
/** A server caches a 404 page for this long. */
const notFoundCacheMs = 1_000
const revokedTokenCount = 4
/** Every server has read the revocation list after this long. */
const revocationMs = 10_000

const isUnavailable = (status: number): boolean => status > 500

/** What must hold in the end if a write was acknowledged. */
interface Expectation {
  readonly what: string
  readonly invariant: Invariant
  readonly mayReject?: (status: number) => boolean
  readonly holds: (observer: Observer) => Promise<boolean>
}

/** Every server has accepted these tokens, and has then had time to learn of their revocation. */
async function revokeUsedTokens({
  world,
  client,
  token,
}: Fixture<World>): Promise<readonly HeaderMap[]> {
  const revoked: HeaderMap[] = []
  for (let index = 0; index < revokedTokenCount; index++) {
    const created = await createToken(client, token, `revoked-${index}`)
    const headers = bearer(created.token)
    for (const server of world.servers)
      await new Client(server, client.report).get('/api/settings', headers)
    const response = await client.request({
      to: `DELETE /api/tokens/${created.id}`,
      headers: token,
    })
    response.assertSuccess()
    revoked.push(headers)
  }
  await world.scheduler.sleep(revocationMs)
  return revoked
}

export const absence: Workload<World> = defineWorkload(weights, async (fixture) => {
  const { token, world, settings } = fixture
  const revoked = await revokeUsedTokens(fixture)
  /** No step retracts these. */
  const published: Post[] = []
  const expectations = new Map<Write, Expectation>()
  /** By server and path: when the replicas last excused a 404. */
  const excusedAtMs = new Map<string, number>()

  function useOtherServer({ server, report }: Actor): Client {
    const index = world.servers.findIndex((each) => each === server)
    return new Client(world.server((index + 1) % world.servers.length), report)
  }

  const create = (actor: Actor): Promise<Post> =>
    createPost(useOtherServer(actor), token, `${tag}-${actor.word}`, { tags: [tag] })

  async function publish(actor: Actor): Promise<Post> {
    const post = await create(actor)
    published.push(post)
    return post
  }

  async function read(actor: Actor, object: ObjectRef, path: string): Promise<void> {
    const key = `${actor.server.name} ${path}`
    const startMs = world.scheduler.nowMs
    const { response, mayLookAbsent } = await actor.lookUp(object, path)
    actor.trace(`${actor.server.name} ${String(response)}`)
    if (response.isSuccess || response.status >= 500) return
    if (mayLookAbsent) excusedAtMs.set(key, world.scheduler.nowMs)
    actor.report.require(
      response.status === 404 && (excusedAtMs.get(key) ?? -Infinity) >= startMs - notFoundCacheMs,
      'not-found',
      'a new post is reported missing only with evidence from its primaries',
      `${actor.label} did not find a post that exists: ${String(response)}`,
    )
  }

  async function send(actor: Actor, request: HttpRequest, expectation: Expectation): Promise<void> {
    const write = new Write(actor.label)
    expectations.set(write, expectation)
    await actor.send(write, request, {
      what: expectation.what,
      mayReject: ({ status }) => expectation.mayReject?.(status) === true,
    })
  }

  return {
    operations: {
      async read(actor) {
        await publish(actor)
        for (const { id, slug } of published.slice(-postsPerRead)) {
          await read(actor, { type: 'posts', key: id }, `/api/posts/${id}`)
          await read(actor, { type: 'slugs', key: slug }, `/posts/${slug}`)
        }
      },
      async edit(actor) {
        const post = await publish(actor)
        const summary = `Summary ${actor.word}`
        await send(actor, savePostRequest('PATCH', token, post, { summary }), {
          what: 'an edit of a new post',
          invariant: 'durability',
          holds: async (observer) =>
            (await observer.get(`/api/posts/${post.id}`)).text.includes(summary),
        })
      },
      async delete(actor) {
        const post = await create(actor)
        await send(actor, savePostRequest('DELETE', token, post), {
          what: 'the deletion of a new post',
          invariant: 'retraction',
          holds: async (observer) => (await observer.find(`/api/posts/${post.id}`)) === undefined,
        })
      },
      async comment(actor) {
        const path = `/api/posts/${(await publish(actor)).id}/comments`
        const json = { author: 'Visitor', body: `Comment ${actor.word}` }
        const request = { to: `POST ${path}`, json }
        await send(actor, request, {
          what: 'a comment on a new post',
          mayReject: (status) => status === 403 && settings.mayBeRetracted('site accepts comments'),
          invariant: 'durability',
          holds: async (observer) => (await observer.get(path, token)).text.includes(json.body),
        })
      },
      async revokeToken(actor) {
        const created = await createToken(useOtherServer(actor), token, actor.word)
        const request = { to: `DELETE /api/tokens/${created.id}`, headers: token }
        await send(actor, request, {
          what: 'the revocation of a new token',
          mayReject: isUnavailable,
          invariant: 'retraction',
          holds: async (observer) =>
            (await observer.find('/api/settings', bearer(created.token))) === undefined,
        })
      },
      async useRevokedTokens(actor) {
        for (const headers of revoked) {
          const { isSuccess } = await actor.get('/api/settings', headers)
          actor.report.require(
            !isSuccess,
            'retraction',
            'a token that was revoked before a fault does not work during it',
            `${actor.label} succeeded with a revoked token.`,
          )
        }
      },
      async unsubscribe(actor) {
        const email = `${actor.word}@example.org`
        await useOtherServer(actor).store(({ subscribers }) =>
          subscribers.importOne({ email, state: 'each', createdMs: undefined }),
        )
        const key = hashEmail(email)
        const request = {
          to: `POST ${subscriptionLink(key, sessionSecret)}`,
          form: { choice: 'left' },
        }
        await send(actor, request, {
          what: 'unsubscribing a new subscriber',
          mayReject: isUnavailable,
          invariant: 'retraction',
          holds: async (observer) =>
            (await observer.findInStore(({ subscribers }) => subscribers.read(key)))?.state !==
            'each',
        })
      },
    },
    async check(observer) {
      const { report } = observer
      for (const [{ isAcknowledged, label }, { what, invariant, holds }] of expectations) {
        if (isAcknowledged)
          report.require(
            await holds(observer),
            invariant,
            `${what} takes effect`,
            `The change by ${label} was acknowledged, but is not in effect.`,
          )
      }
      for (const { id, slug } of published) {
        for (const path of [`/api/posts?slug=${slug}`, `/api/tags/${tag}?limit=100&fields=id`]) {
          report.require(
            (await observer.get(path)).text.includes(id),
            'durability',
            'a post that looked absent keeps its slug and is listed',
            `The post ${slug} is missing from ${path}.`,
          )
        }
      }
    },
  }
})
