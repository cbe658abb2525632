import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'

import type { Blog, PostInput } from '../../../../src/store/blog/blog.ts'
import { createWebhookDispatcher } from '../../../../src/deliveries/webhooks/dispatcher.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import { createFakeReceiver, type FakeReceiver } from '../../../support/fake-receiver.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { splitOff } from '../../../support/partitioned-blogs.ts'
import { publishAndSettle, saveAndSettle } from '../../../support/save-post.ts'

const url = 'https://receiver.example/hook?token=hidden'
const hourMs = 3_600_000
let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog
let receiver: FakeReceiver
let log: ReturnType<typeof recordingLog>

const openBlog = (skewMs = 0) => blogOn(riak, { clock: clock.skewed(skewMs), isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await openBlog()
  receiver = createFakeReceiver()
  log = recordingLog()
})

const openDispatcher = () =>
  createWebhookDispatcher({
    blog,
    client: receiver,
    postUrl: ({ slug }) => `/${slug}`,
    clock,
    log,
  })
const addWebhook = (input = {}) => clock.drive(blog.webhooks.create({ url, ...input }))

function start(): void {
  const dispatcher = openDispatcher()
  dispatcher.start()
  onTestFinished(() => clock.drive(dispatcher.stop()))
}

function publish(): Promise<string> {
  // A date in whole seconds would count as scheduled.
  if (clock.nowMs() % 5 === 0) clock.advance(1)
  return publishAndSettle(clock, blog, { title: 'Boats' })
}

/** Runs a new dispatcher once, as after a restart. @returns `<type> <id>` for each request. */
async function deliver(afterMs = 0): Promise<string[]> {
  const before = receiver.received.length
  clock.advance(afterMs)
  await clock.drive(openDispatcher().once())
  return receiver.received
    .slice(before)
    .map(({ type, data }) => `${type} ${data['id'] ?? ''}`.trim())
}

async function waitForRequests(count: number): Promise<void> {
  while (receiver.received.length < count) await clock.elapse(100)
}

test('a new webhook receives later public changes, but no history or drafts', async () => {
  const old = await publish()
  await addWebhook()
  await clock.drive(blog.posts.create({ title: 'Draft', status: 'draft' }, { by: 'ann' }))
  expect(await deliver()).toEqual([])
  const id = await publish()
  expect(await deliver()).toEqual([`post.created ${id}`])
  await saveAndSettle(clock, blog, id, { body: 'Edited' })
  expect(await deliver()).toEqual([`post.updated ${id}`])
  await saveAndSettle(clock, blog, old, { status: 'draft' })
  expect(await deliver()).toEqual([`post.deleted ${old}`])
})

test('an idle webhook rarely reads the feed, but sends new and scheduled posts at once', async () => {
  await addWebhook()
  const dueMs = clock.nowMs() + 95_000
  const publishedAt = new Date(dueMs).toISOString()
  await clock.drive(
    blog.posts.create({ title: 'Later', status: 'published', publishedAt }, { by: 'ann' }),
  )
  start()
  await clock.elapse(15_000)
  const read = vi.spyOn(blog.changeLog, 'read')
  await clock.elapse(60_000)
  expect(read.mock.calls.length).toBeLessThan(15)

  await publishAndSettle(clock, await openBlog(), { title: 'From another server' })
  await clock.elapse(3_000)
  expect(receiver.received).toHaveLength(1)
  await clock.elapse(dueMs + 2_000 - clock.nowMs())
  expect(receiver.received.filter(({ type }) => type === 'post.created')).toHaveLength(2)
})

test('a webhook can select event types and include private content', async () => {
  await addWebhook({ events: ['comment.created'], includePrivate: true })
  const added = await clock.drive(
    blog.comments.add(await publish(), { author: 'Ada', body: 'Hi' }, { verdict: 'pending' }),
  )
  expect(await deliver()).toEqual([`comment.created ${added!.comment.id}`])
})

test('an event that is always rejected keeps its id, blocks nothing, and is replaced with a resync', async () => {
  await addWebhook()
  const rejected = await publish()
  receiver.respond = ({ data }) => (data['id'] === rejected ? 400 : 200)
  await deliver()
  const id = await publish()
  expect((await deliver(hourMs))[0]).toBe(`post.created ${id}`)
  expect(await clock.drive(blog.webhooks.backlog())).toBe(1)
  for (let hour = 0; hour < 86; hour++) await deliver(hourMs)
  const attempts = receiver.received.filter(({ data }) => data['id'] === rejected)
  expect([attempts.length, new Set(attempts.map((each) => each.id)).size]).toEqual([84, 1])
  expect(receiver.received.at(-1)?.type).toBe('site.resync')
  expect(await clock.drive(blog.webhooks.backlog())).toBe(0)
  expect(JSON.stringify(log.lines)).not.toMatch(/whsec_|hidden/)
})

test('changes beyond the queue limit survive a long receiver outage', async () => {
  await addWebhook()
  const postId = await publish()
  const comments = Array.from({ length: 220 }, (_, n) =>
    blog.comments.add(postId, { author: 'Ada', body: `No. ${n}` }, { verdict: 'approved' }),
  )
  await clock.drive(Promise.all(comments))
  receiver.respond = () => 503
  expect((await deliver()).length).toBeLessThan(10)
  expect(await clock.drive(blog.webhooks.backlog())).toBe(200)
  receiver.respond = () => 200
  expect(new Set(await deliver(1_000 * hourMs)).size).toBe(221)
})

test('queued events are retried while the feed is unavailable', async () => {
  await addWebhook()
  const id = await publish()
  receiver.respond = () => 500
  await deliver()
  riak.faults.makeUnavailable('queryIndex')
  receiver.respond = () => 200
  expect(await deliver(hourMs)).toEqual([`post.created ${id}`])
})

test('a failed deletion event is not retried after the post is published again', async () => {
  const id = await publish()
  await addWebhook()
  await saveAndSettle(clock, blog, id, { status: 'draft' })
  receiver.respond = () => 500
  await deliver()
  await saveAndSettle(clock, blog, id, { status: 'published' })
  receiver.respond = () => 200
  expect(await deliver(hourMs)).toEqual([`post.created ${id}`])
})

test('a scheduled post is created once, and each repeat by the feed has a new id', async () => {
  await addWebhook()
  const input = {
    title: 'Later',
    status: 'published',
    publishedAt: '2026-11-23T13:00:00Z',
  } as const
  await clock.drive(blog.posts.create(input, { by: 'ann' }))
  expect(await deliver()).toEqual([])
  for (const afterMs of [hourMs, hourMs / 2, hourMs]) await deliver(afterMs)
  const { received } = receiver
  expect(received.map(({ type }) => type)).toEqual(['post.created', 'post.updated', 'post.updated'])
  expect(new Set(received.map(({ id }) => id)).size).toBe(3)
  expect(new Set(received.map(({ data }) => data['eventId'])).size).toBe(1)
})

test.each([
  [false, [[], ['post.created'], [], [], []]],
  [true, [['post.created'], ['post.updated'], [], [], []]],
])(
  'without repeats, a scheduled post is sent once at its date (includePrivate: %s)',
  async (includePrivate, expected) => {
    await addWebhook({ repeats: false, includePrivate })
    const publishedAt = new Date(clock.nowMs() + hourMs).toISOString()
    const input = { title: 'Later', status: 'published', publishedAt } as const
    await clock.drive(blog.posts.create(input, { by: 'ann' }))
    const types: unknown[] = []
    for (const minutes of [0, 60, 3, 15, 60])
      types.push((await deliver(minutes * 60_000)).map((each) => each.split(' ')[0]))
    expect(types).toEqual(expected)
  },
)

test.each(['a restore', 'a data centre failover'])(
  '%s causes one resync instead of a replay',
  async (cause) => {
    await addWebhook()
    await publish()
    if (cause === 'a restore') await clock.drive(blog.localState.reset())
    else blog = await blogOn(riak, { clock, centre: 'south' })
    expect(await deliver()).toEqual(['site.resync'])
    const id = await publish()
    expect(await deliver()).toEqual([`post.created ${id}`])
  },
)

test('deleting a webhook stops the batch in progress', async () => {
  const { id } = await addWebhook()
  await Promise.all([publish(), publish()])
  const other = await openBlog()
  receiver.respond = () => other.webhooks.delete(id).then(() => 500)
  expect(await deliver()).toHaveLength(1)
  expect(await deliver(hourMs)).toEqual([])
})

test('deleting a webhook wins over a later creation that has not seen it', async () => {
  const store = memoryRiak()
  const { webhooks } = await blogOn(store)
  const { other, heal } = await splitOff(store)
  await webhooks.delete((await webhooks.create({ url }, 'seed')).id)
  await other.webhooks.create({ url }, 'seed')
  const { id } = await other.webhooks.create({ url })
  await heal()
  expect(await (await blogOn(store)).webhooks.list()).toMatchObject([{ id }])
})

test('a receiver that hangs does not delay another', async () => {
  await addWebhook({ url: 'https://slow.example/' })
  await addWebhook()
  let release: (status: number) => void
  const hanging = new Promise<number>((resolve) => (release = resolve))
  receiver.respond = (event) => (event.url === url ? 200 : hanging)
  start()
  await publish()
  await waitForRequests(2)
  const id = await publish()
  await waitForRequests(3)
  expect(receiver.received[2]).toMatchObject({ url, data: { id } })
  release!(200)
})

test('the lease is taken over only when renewals stop, despite clock skew', async () => {
  const { lease } = blog.webhooks.dispatch
  const other = (await openBlog(300_000)).webhooks.dispatch.lease
  for (let round = 0; round < 4; round++) {
    expect([await clock.drive(lease.acquire()), await clock.drive(other.acquire())]).toEqual([
      true,
      false,
    ])
    clock.advance(5_000)
  }
  clock.advance(5_000)
  expect([await clock.drive(other.acquire()), await clock.drive(lease.acquire())]).toEqual([
    true,
    false,
  ])
})

test('a blog without webhooks makes about one request a minute', async () => {
  const [get, put] = [vi.spyOn(riak, 'get'), vi.spyOn(riak, 'put')]
  const readFeed = vi.spyOn(blog.changeLog, 'read')
  start()
  await clock.elapse(600_000, 5_000)
  expect(get).toHaveBeenCalled()
  expect(get.mock.calls.length).toBeLessThanOrEqual(14)
  expect([put.mock.calls, readFeed.mock.calls]).toEqual([[], []])
})

test('site.changed is sent once for a burst, within a minute of its end', async () => {
  await addWebhook({ events: ['site.changed'] })
  start()
  for (let n = 0; n < 4; n++) {
    await publish()
    await clock.elapse(30_000, 1_000)
  }
  expect(receiver.received).toEqual([])
  await clock.elapse(30_000, 1_000)
  expect(receiver.received).toMatchObject([{ type: 'site.changed', text: 'Site changed' }])
  expect(await clock.drive(blog.webhooks.backlog())).toBe(0)
})

test('continuous changes delay site.changed by at most 15 minutes', async () => {
  await addWebhook({ events: ['site.changed'] })
  start()
  for (let n = 0; n < 24; n++) {
    await publish()
    await clock.elapse(40_000, 4_000)
  }
  expect(receiver.received).toHaveLength(1)
})

test('site.changed keeps its id for a retry, but not after another change', async () => {
  await addWebhook({ events: ['site.changed'] })
  receiver.respond = () => 500
  await publish()
  await deliver()
  await deliver(hourMs)
  await publish()
  await deliver()
  const ids = receiver.received.map(({ id }) => id)
  expect(ids.map((id) => ids.indexOf(id))).toEqual([0, 0, 2])
  expect(await clock.drive(blog.webhooks.backlog())).toBe(1)
})

test.each([
  { status: 'deleted' },
  { status: 'draft', slug: 'secret' },
  { unlisted: true, slug: 'secret' },
] as const)('the event for %o has the last public URL', async (retraction) => {
  await publish()
  await addWebhook()
  const id = await publish()
  await deliver()
  await saveAndSettle(clock, blog, id, retraction)
  await deliver()
  expect(receiver.received.map(({ text, data }) => [text, data['url']])).toEqual([
    ['Post created: /boats-2', '/boats-2'],
    ['Post deleted: /boats-2', '/boats-2'],
  ])
})

const published = { status: 'published' } as const
const draft = { status: 'draft' } as const

// Each save names its base by index: 0 is the first draft, and -1 is the latest version.
test.each<[string, [base: number, PostInput][], string | undefined]>([
  [
    'an unpublish of the draft',
    [
      [0, published],
      [0, draft],
    ],
    '/boats',
  ],
  [
    'an edit of the draft',
    [
      [0, published],
      [0, { body: 'Typo' }],
      [-1, draft],
    ],
    '/boats',
  ],
  [
    'an earlier edit',
    [
      [0, { slug: 'ships' }],
      [0, published],
      [-1, draft],
    ],
    '/ships',
  ],
  [
    'a slug change',
    [
      [0, published],
      [1, { slug: 'ships' }],
      [1, { body: 'Typo' }],
      [-1, draft],
    ],
    '/ships',
  ],
  [
    'a slug change after an unpublish',
    [
      [0, published],
      [1, draft],
      [1, { slug: 'secret' }],
      [3, { body: 'Typo' }],
    ],
    '/boats',
  ],
  [
    'a publish that an unpublish overrides',
    [
      [0, { status: 'deleted' }],
      [0, published],
      [2, { body: 'Typo' }],
    ],
    undefined,
  ],
])('an event has the last public URL after concurrent saves: %s', async (_case, saves, url) => {
  const { post } = await clock.drive(blog.posts.create({ title: 'Boats', ...draft }, { by: 'ann' }))
  await addWebhook({ includePrivate: true })
  const bases = [post.revision.split('.')]
  for (const [base, input] of saves) {
    await clock.elapse(1_001)
    const options = { ifMatch: bases[base] ?? '*', mode: 'change', by: 'ann' } as const
    const saved = await clock.drive(blog.posts.save(post.id, input, options))
    bases.push([...saved!.own])
  }
  await clock.drive(blog.settle())
  await deliver()
  expect((await clock.drive(blog.posts.read(post.id)))?.status).not.toBe('published')
  expect(receiver.received.map(({ data }) => data['url'])).toEqual([url])
})

test('events reveal nothing about posts that were never listed or are erased', async () => {
  const id = await publish()
  await addWebhook({ includePrivate: true })
  await clock.drive(blog.erasures.erase({ kind: 'post', id }, 'ann'))
  for (const fields of [
    { status: 'draft' },
    { unlisted: true },
    { publishedAt: '2026-11-23T13:00:00Z' },
  ] as const) {
    const input = { title: 'Boats', status: 'published', ...fields } as const
    const { post } = await clock.drive(blog.posts.create(input, { by: 'ann' }))
    await saveAndSettle(clock, blog, post.id, { status: 'draft', body: 'Edited' })
  }
  expect(await deliver(2 * hourMs)).toHaveLength(4)
  expect(JSON.stringify(receiver.received)).not.toMatch(/boats/i)
})

test.each([
  ['7200', 2],
  ['Mon, 23 Nov 2026 15:00:00 GMT', 3],
  ['9'.repeat(30), 24],
])(
  'Retry-After: %s pauses the webhook for %i hours, across restarts',
  async (retryAfter, hours) => {
    await addWebhook()
    await publish()
    receiver.respond = () => ({ status: 429, retryAfter, reason: '', isUnreachable: false })
    await deliver()
    receiver.respond = () => 200
    await publish()
    expect(await deliver(hours * hourMs - 60_000)).toEqual([])
    expect(await deliver(60_000)).toHaveLength(2)
  },
)

test('after a 410 response, the queue is kept and one event is retried each hour', async () => {
  await addWebhook()
  const first = await publish()
  receiver.respond = () => 410
  for (let hour = 0; hour < 86; hour++)
    expect(await deliver(hourMs)).toEqual([`post.created ${first}`])
  await publish()
  expect(await deliver(hourMs / 2)).toEqual([])
  expect(await deliver(hourMs / 2)).toHaveLength(1)
  receiver.respond = () => 200
  expect(await deliver(hourMs)).toHaveLength(2)
})
