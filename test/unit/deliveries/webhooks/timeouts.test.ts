/** Timeouts on a cluster without a fault do not repeat a webhook's events. */

import { beforeEach, expect, test } from 'vitest'

import { sleep } from '../../../../src/common/concurrency/async.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { createWebhookDispatcher } from '../../../../src/deliveries/webhooks/dispatcher.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import { createFakeReceiver, type FakeReceiver } from '../../../support/fake-receiver.ts'
import { fakeRing, onRing, type FakeRing } from '../../../support/fake-ring.ts'
import { interceptRiak, type Hooks } from '../../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { timeOutOneRead } from '../../../support/time-out-read.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let ring: FakeRing
let hooks: Hooks
let blog: Blog
let receiver: FakeReceiver
/** Published, but not announced yet. */
let postId: string

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

async function openServer(): Promise<Blog> {
  const client = interceptRiak(onRing(riak, ring), hooks)
  const server = await blogOn(client, { clock, isSingleNode: false })
  await server.ring.start()
  return server
}

/** @returns the post id or the type of each new request. */
async function deliver(): Promise<string[]> {
  const ports = { blog, client: receiver, clock, log: recordingLog() }
  const before = receiver.received.length
  await clock.drive(createWebhookDispatcher({ ...ports, postUrl: () => '/' }).once(), 100)
  return receiver.received.slice(before).map(({ type, data }) => data['id'] ?? type)
}

async function deliverOnceSettled(): Promise<string[]> {
  await clock.elapse(limits.unsettledMs + 60_000, 20_000)
  expect(blog.ring.state().isSettled).toBe(true)
  return deliver()
}

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  ring = fakeRing(16, ['n1', 'n2', 'n3', 'n4'])
  hooks = {}
  receiver = createFakeReceiver()
  blog = await openServer()
  await clock.drive(blog.webhooks.create({ url: 'https://receiver.example/' }))
  await deliver()
  const input = {
    title: 'Boats',
    status: 'published',
    publishedAt: '2026-01-01T00:00:00Z',
  } as const
  postId = (await clock.drive((await openBlog()).posts.create(input, { by: 'ann' }))).post.id
})

const timeOut = (): never => {
  throw new OperationError('BLOG_TIMEOUT', 'no response', 'indefinite')
}

const delays: Record<string, () => unknown> = {
  'an unrelated read times out': () => timeOutOneRead(riak, blog),
  'the server that announces it has seen a timeout': async () => {
    const other = await openServer()
    await timeOutOneRead(riak, other)
    await clock.drive(other.changeLog.read({ audience: 'public', limit: 10 }))
  },
  'ring probes are slow': () => {
    hooks.beforeGet = ({ type }) => (type === 'default' ? sleep(clock, 900) : undefined)
    clock.after(15_000, () => (hooks.beforeGet = undefined))
  },
  'ring probes time out for ten seconds': () => {
    hooks.beforeGet = ({ type }) => (type === 'default' ? timeOut() : undefined)
    clock.after(10_000, () => (hooks.beforeGet = undefined))
  },
  'the put of its record times out': () => {
    hooks.afterPut = ({ key }) => {
      if (key !== `changes/public/posts/${postId}`) return
      hooks.afterPut = undefined
      timeOut()
    }
  },
}

test.each(Object.entries(delays))(
  'an event is sent once, without a resync, if %s',
  async (_, delay) => {
    await delay()
    expect([await deliver(), await deliverOnceSettled()]).toEqual([[postId], []])
  },
)

test('an event is sent after 30 s of timeouts, and repeated when they end', async () => {
  ring.silent.add('n2')
  const startedMs = clock.monotonicMs()
  expect([...(await deliver()), ...(await deliver())]).toEqual([postId])
  expect(clock.monotonicMs() - startedMs).toBeLessThan(40_000)
  ring.silent.clear()
  expect(await deliverOnceSettled()).toEqual([postId, 'site.resync'])
})

test('an event is sent as soon as a probe confirms a fault, and repeated after it', async () => {
  ring.silent.add('n2')
  clock.after(3_000, () => ring.down.add('n2'))
  const startedMs = clock.monotonicMs()
  expect(await deliver()).toEqual([postId])
  expect(clock.monotonicMs() - startedMs).toBeLessThan(10_000)
  ring.silent.clear()
  ring.down.clear()
  expect(await deliverOnceSettled()).toEqual([postId, 'site.resync'])
})

test('an event is not skipped if every read of its record times out', async () => {
  await clock.drive(blog.changeLog.read({ audience: 'public', limit: 10 }))
  hooks.beforeGet = ({ key }) => (key === `changes/public/posts/${postId}` ? timeOut() : undefined)
  expect(await deliver()).toEqual([])
  hooks.beforeGet = undefined
  expect(await deliverOnceSettled()).toEqual([postId])
})
