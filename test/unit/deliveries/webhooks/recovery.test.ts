/** How often a webhook receives the events of an outage. */

import { beforeEach, expect, test } from 'vitest'

import { sleep } from '../../../../src/common/concurrency/async.ts'
import { limits } from '../../../../src/common/limits.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { createWebhookDispatcher } from '../../../../src/deliveries/webhooks/dispatcher.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import { createFakeReceiver, type FakeReceiver } from '../../../support/fake-receiver.ts'
import { interceptRiak, lost, type Hooks } from '../../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let hooks: Hooks
let blog: Blog
let receiver: FakeReceiver
/** Published and delivered while a node was down. */
let postId: string

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

async function publish(): Promise<string> {
  const input = {
    title: 'Boats',
    status: 'published',
    publishedAt: '2026-01-01T00:00:00Z',
  } as const
  return (await clock.drive(blog.posts.create(input, { by: 'ann' }))).post.id
}

/** @returns the post id or the type of each new request. */
async function deliver(): Promise<string[]> {
  const ports = { blog, client: receiver, clock, log: recordingLog() }
  const before = receiver.received.length
  await clock.drive(createWebhookDispatcher({ ...ports, postUrl: () => '/' }).once())
  return receiver.received.slice(before).map(({ type, data }) => data['id'] ?? type)
}

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  hooks = {}
  receiver = createFakeReceiver()
  blog = await blogOn(interceptRiak(riak, hooks), { clock, isSingleNode: false })
  await clock.drive(blog.webhooks.create({ url: 'https://receiver.example/' }))
  await deliver()
  riak.setHealth(2, 3)
  postId = await publish()
  await deliver()
  riak.setHealth(3, 3)
})

test('an event is repeated once if the scan after a recovery outlasts a read of the feed', async () => {
  clock.advance(limits.unsettledMs)
  hooks.afterPut = async ({ key }) => {
    if (key !== 'changes/public') return
    hooks.afterPut = undefined
    await sleep(clock, 3_000)
  }
  expect([...(await deliver()), ...(await deliver())]).toEqual([postId, 'site.resync'])
})

test('an event is repeated once if another server considers the cluster settled first', async () => {
  clock.advance(limits.unsettledMs - 3_000)
  const other = await openBlog()
  await clock.drive(other.changeLog.read({ audience: 'public', limit: 10 }))
  const early = await deliver()
  clock.advance(3_000)
  expect([...early, ...(await deliver())]).toEqual([postId, 'site.resync'])
})

test('new events are delivered if a node fails again just before the cluster settles', async () => {
  clock.advance(limits.unsettledMs - 3_000)
  const id = await publish()
  const early = await deliver()
  riak.setHealth(2, 3)
  expect([...early, ...(await deliver())]).toEqual([id])
})

test('new events are delivered while the scan after a recovery keeps failing', async () => {
  clock.advance(limits.unsettledMs)
  hooks.queryIndex = (next, query) => {
    if (JSON.stringify(query).includes('/unconfirmed/')) throw lost()
    return next()
  }
  const id = await publish()
  expect(await deliver()).toEqual([id])
})
