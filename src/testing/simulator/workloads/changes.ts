/** An anonymous and an authenticated client follow the change feed. Their copies must end equal to the store. */

import { z } from 'zod'

import { limitConcurrency } from '../../../common/concurrency/async.ts'
import type { Actor } from '../clients/actor.ts'
import { createPost } from '../clients/api.ts'
import { Client, type HeaderMap } from '../clients/client.ts'
import { FeedFollower } from '../clients/feed-follower.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { followAnonymously: 4, followWithToken: 4, schedule: 1, resetCaches: 1 }
const pagesPerStep = 4
const pagesPerCheck = 200

const items = z.array(z.object({ id: z.string() }))
const listSchema = z.object({ posts: items.default([]), comments: items.default([]) })
const idSchema = z.object({ id: z.string() })
const cursorSchema = z.object({ next: z.string() })
const savedSchema = z.object({ updatedAt: z.string() })

/** Lists the paths that a full rebuild would fetch, without using the feed. */
async function listPaths(observer: Observer, token: HeaderMap | undefined): Promise<Set<string>> {
  const paths = new Set<string>()
  const queue = token
    ? [
        ...['draft', 'scheduled', 'published'].map(
          (status) => `/api/posts?view=summary&status=${status}&`,
        ),
        ...['approved', 'pending', 'spam'].map((status) => `/api/comments?status=${status}&`),
      ]
    : ['/api/posts?view=summary&', '/api/posts?view=summary&kind=page&']
  for (const list of queue) {
    const { posts, comments } = (await observer.get(`${list}limit=100`, token)).parse(listSchema)
    for (const { id } of comments) paths.add(`/api/comments/${id}`)
    for (const { id } of posts) {
      paths.add(`/api/posts/${id}`)
      if (!token) queue.push(`/api/posts/${id}/comments?`)
    }
  }
  return paths
}

async function checkCopy(
  observer: Observer,
  follower: FeedFollower,
  token?: HeaderMap,
): Promise<void> {
  let hasMore = true
  for (let page = 0; hasMore && page < pagesPerCheck; page++)
    hasMore = await follower.poll(() => observer)
  observer.report.require(
    !hasMore,
    'convergence',
    'a feed client catches up',
    `The change feed on ${observer.server.name} never reaches its end.`,
  )
  const rule = `an ${token ? 'authenticated' : 'anonymous'} feed client converges to the store`
  const paths = await listPaths(observer, token)
  for (const path of new Set([...paths, ...follower.copy.keys()])) {
    const expected = paths.has(path) ? (await observer.find(path, token))?.text : undefined
    observer.requireEqual(rule, path, follower.copy.get(path) ?? 'absent', expected ?? 'absent')
  }
}

export const changes: Workload = defineWorkload(weights, async ({ world, client, token }) => {
  const draft = await createPost(client, token, 'feed-draft', { status: 'draft' })
  const unlisted = await createPost(client, token, 'feed-unlisted', { unlisted: true })
  const json = { author: 'Ana', body: 'On an unlisted post.' }
  const comment = await client.request({
    to: `POST /api/posts/${unlisted.id}/comments`,
    headers: token,
    json,
  })
  const privateIds = [draft.id, unlisted.id, comment.parse(idSchema).id]
  const { updatedAt } = (await client.get(`/api/posts/${draft.id}`, token)).parse(savedSchema)
  const wallClockOffsetMs = Date.parse(updatedAt) - world.scheduler.nowMs

  const anonymous = new FeedFollower({})
  const authenticated = new FeedFollower(token)
  // The other feed is first read during the faults, or after them.
  await anonymous.poll(() => client)
  const { next: firstCursor } = (await client.get('/api/changes')).parse(cursorSchema)
  let hasNewEpoch = false
  const busy = new Set<FeedFollower>()
  const serially = limitConcurrency(1)

  async function follow(actor: Actor, follower: FeedFollower): Promise<void> {
    if (busy.has(follower)) return
    busy.add(follower)
    const chooseClient = (): Client =>
      actor.choose.oneIn(4) ? new Client(actor.choose.one(world.servers), actor.report) : actor
    try {
      for (let page = 0; page < pagesPerStep; page++)
        if (!(await follower.poll(chooseClient))) break
      actor.trace(`has ${follower.copy.size} objects`)
    } finally {
      busy.delete(follower)
    }
  }

  return {
    operations: {
      followAnonymously: (actor) => follow(actor, anonymous),
      followWithToken: (actor) => follow(actor, authenticated),
      async resetCaches(actor) {
        if (await actor.call(new Write(actor.label), ({ localState }) => localState.reset()))
          hasNewEpoch = true
      },
      async schedule(actor) {
        const seconds =
          Math.ceil((wallClockOffsetMs + world.scheduler.nowMs) / 1_000) + actor.choose.below(15)
        const publishedAt = new Date(seconds * 1_000).toISOString()
        await createPost(actor, token, `scheduled-${actor.word}`, { publishedAt })
      },
    },
    check: (observer) =>
      serially(async () => {
        const { report } = observer
        await checkCopy(observer, anonymous)
        await checkCopy(observer, authenticated, token)
        const leaked = [...anonymous.mentioned].filter((path) =>
          privateIds.some((id) => path.endsWith(id)),
        )
        report.require(
          leaked.length === 0,
          'retraction',
          'the public feed omits private content',
          `The public change feed exposes ${leaked.join(', ')}.`,
        )
        if (hasNewEpoch) {
          const { status } = await observer.get(`/api/changes?since=${firstCursor}`)
          observer.requireEqual('a new epoch expires older cursors', 'status', `${status}`, '410')
        }
        if (!anonymous.hasResynced && !authenticated.hasResynced) return
        const restoredMs = await observer.store(async ({ postScan, localState }) =>
          Math.max(await postScan.restoredAtMs(), await localState.resetAtMs()),
        )
        report.require(
          restoredMs > 0,
          'convergence',
          'only a restore expires a cursor',
          `${observer.server.name} rejected a cursor as expired, although nothing was restored.`,
        )
      }),
  }
})
