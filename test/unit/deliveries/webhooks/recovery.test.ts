/** How often a webhook receives the events of an outage. */

import { beforeEach, expect, test } from 'vitest'

import { sleep } from '../../../../src/common/concurrency/async.ts'
import { limits } from '../../../../src/common/limits.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { createWebhookDispatcher } from '../../../../src/deliveries/webhooks/dispatcher.ts'
import { createFakeReceiver, type FakeReceiver } from '../../../support/fake-receiver.ts'
import { interceptRiak, lost, type Hooks } from '../../../support/intercept-riak.ts'
import { blogOn, recordingLog } from '../../../support/open-blog.ts'
import { ServerGroup } from '../../../support/server-group.ts'

let group: ServerGroup
let hooks: Hooks
let blog: Blog
let receiver: FakeReceiver
/** Published and delivered while a node was down. */
let postId: string

async function publish(): Promise<string> {
  const input = {
    title: 'Boats',
    status: 'published',
    publishedAt: '2026-01-01T00:00:00Z',
  } as const
  return (await group.run(blog.posts.create(input, { by: 'ann' }))).post.id
}

/** @returns the post id or the type of each new request. */
async function deliver(): Promise<string[]> {
  const ports = { blog, client: receiver, clock: group.clock, log: recordingLog() }
  const before = receiver.received.length
  await group.run(createWebhookDispatcher({ ...ports, postUrl: () => '/' }).once())
  return receiver.received.slice(before).map(({ type, data }) => data['id'] ?? type)
}

beforeEach(async () => {
  group = new ServerGroup()
  hooks = {}
  receiver = createFakeReceiver()
  blog = await blogOn(interceptRiak(group.riak, hooks), { clock: group.clock, isSingleNode: false })
  await group.run(blog.webhooks.create({ url: 'https://receiver.example/' }))
  await deliver()
  group.riak.setHealth(2, 3)
  postId = await publish()
  await deliver()
  group.riak.setHealth(3, 3)
})

test('an event is repeated once if the scan after a recovery outlasts a read of the feed', async () => {
  group.clock.advance(limits.unsettledMs)
  hooks.afterPut = async ({ key }) => {
    if (key !== 'changes/public') return
    hooks.afterPut = undefined
    await sleep(group.clock, 3_000)
  }
  expect([...(await deliver()), ...(await deliver())]).toEqual([postId, 'site.resync'])
})

test('an event is repeated once if another server considers the cluster settled first', async () => {
  group.clock.advance(limits.unsettledMs - 3_000)
  const other = await group.openBlog()
  await group.run(other.changeLog.read({ audience: 'public', limit: 10 }))
  const early = await deliver()
  group.clock.advance(3_000)
  expect([...early, ...(await deliver())]).toEqual([postId, 'site.resync'])
})

test('new events are delivered if a node fails again just before the cluster settles', async () => {
  group.clock.advance(limits.unsettledMs - 3_000)
  const id = await publish()
  const early = await deliver()
  group.riak.setHealth(2, 3)
  expect([...early, ...(await deliver())]).toEqual([id])
})

test('new events are delivered while the scan after a recovery keeps failing', async () => {
  group.clock.advance(limits.unsettledMs)
  hooks.queryIndex = (next, query) => {
    if (JSON.stringify(query).includes('/unconfirmed/')) throw lost()
    return next()
  }
  const id = await publish()
  expect(await deliver()).toEqual([id])
})
