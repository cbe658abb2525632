/** Replays the example of docs/architecture.md, and compares every JSON block on that page with the cluster's values. */
import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'

import { jobInputs, jobPhases } from '../../mapreduce/job.ts'
import { postJob } from '../../src/store/maintenance/row-jobs.ts'
import type { PostReplica } from '../../src/testing/index.ts'
import { startCluster } from '../support/start-cluster.ts'

/** Its primaries are on three different nodes. */
const id = '01M844EHTR90K7P5B7Y4XW2D6D'
const postAt = { type: 'posts', bucket: 'blog', key: id }
const listingAt = { type: 'indexes', bucket: 'blog', key: 'tag/sea' }

/** Shortens ids and hashes as the page does, and masks the times of saves, which vary from run to run. */
function normalise(json: string): unknown {
  const masked = json
    .replaceAll(id, '01M8…')
    .replaceAll(/\b([0-9a-f]{6})[0-9a-f]{10,}\b(?!:)/g, '$1…')
    .replaceAll(/\b1795\d{9}\b|2026-11-23T[\d:.]+Z/g, '0')
  return JSON.parse(masked)
}

/** The actors of a vector clock come in no fixed order. Here n0 always has the higher counter. */
function describeReplica({ clock, siblings }: PostReplica) {
  const bodies = siblings.map(({ heads }) => heads.map(({ fields }) => fields?.body).join())
  return { vclock: clock.toSorted((a, b) => b - a), siblings: bodies.toSorted() }
}

test('docs/architecture.md shows the values that its example produces', async () => {
  const page = readFileSync('docs/architecture.md', 'utf8')
  const blocks = [...page.matchAll(/^```json\n([^]*?)^```/gm)].map(([, json = '']) => json)
  const expectNextBlock = (actual: unknown): void => {
    expect.soft(normalise(JSON.stringify(actual))).toEqual(normalise(blocks.shift() ?? 'null'))
  }

  const cluster = await startCluster({ nodes: 3, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [ana, ben] = cluster.servers
  const riak = await cluster.connect()
  const readSiblings = async (at: typeof postAt): Promise<unknown[]> => {
    const { siblings = [] } = (await riak.get(at, { r: 'all' })) ?? {}
    return siblings.map(({ value }) => JSON.parse(Buffer.from(value).toString()) as unknown)
  }
  const readPrimaries = async () => {
    const primaries = (await cluster.replicas(id)).filter(({ isPrimary }) => isPrimary)
    return Object.fromEntries(primaries.map((each) => [each.node, describeReplica(each)]))
  }
  const job = { inputs: jobInputs(postAt, [id]), query: jobPhases('erlang', postJob.map, postAt) }

  /** Leaves each server one node, so that the same vnodes coordinate the writes in every run. */
  const pinServers = () =>
    Promise.all([cluster.partition([ana], ['n1', 'n2']), cluster.partition([ben], ['n0', 'n1'])])

  await pinServers()
  const fields = { title: 'Boats', body: 'Red boats sail at dawn.', tags: ['sea'] }
  const { post } = await ana.blog.posts.create(
    { ...fields, status: 'published', publishedAt: '2026-11-01T09:00:00Z' },
    { id, by: 'ana' },
  )
  await cluster.partition([ana, 'n0'], [ben, 'n1', 'n2'])
  expectNextBlock((await readSiblings(postAt))[0])

  const edit = { ifMatch: [post.revision], mode: 'change' } as const
  await ana.blog.posts.save(id, { body: 'Blue boats sail at dawn.' }, { ...edit, by: 'ana' })
  await ben.blog.posts.save(id, { body: 'Red boats sail at noon.' }, { ...edit, by: 'ben' })
  // Otherwise a sweep could replace the siblings before they are inspected.
  await Promise.all(cluster.servers.map(({ blog }) => blog.sweeper.stop()))
  await cluster.advance(1_000)
  expectNextBlock(await readPrimaries())

  await Promise.all([cluster.heal(), pinServers()])
  expect(await readSiblings(postAt)).toHaveLength(2)
  await cluster.waitFor(async () =>
    (await cluster.replicas(id)).every(({ state }) => state === 'siblings'),
  )
  expectNextBlock((await readPrimaries())['n0'])
  expect(await riak.mapReduce(job)).toEqual([['unresolved', 'posts', 'blog', id]])

  const response = await ana.fetch(`/api/posts/${id}`)
  const { revision, body } = (await response.json()) as Record<string, unknown>
  expectNextBlock({ revision, body })
  expect(await readSiblings(postAt), 'a read leaves the siblings').toHaveLength(2)

  ana.blog.sweeper.start()
  await ana.blog.sweeper.sweepOnce(0)
  expectNextBlock((await readPrimaries())['n0'])
  const [listing] = await readSiblings(listingAt)
  expectNextBlock(listing)

  expectNextBlock(job)
  const rows = await riak.mapReduce(job)
  expectNextBlock(rows)
  expect(blocks).toEqual([])

  await riak.delete(listingAt)
  await ana.blog.jobs.rebuild()
  expect(await readSiblings(listingAt)).toContainEqual(listing)
})
