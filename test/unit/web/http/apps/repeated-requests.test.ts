/** An app that repeats its request for a new post. */

import { describe, expect, test } from 'vitest'

import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { createApp } from '../../../../../src/web/http/app.tsx'
import { apiToken, metaWeblogClient, micropubClient } from '../../../../support/app-client.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { createBlogServer, type Server } from '../../../../support/writers.ts'

const minuteMs = 60_000

function photoForm(lastByte = 0): FormData {
  const form = new FormData()
  const gif = Buffer.from('R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==', 'base64')
  form.append('photo', new Blob([new Uint8Array([...gif, lastByte])]), 'boat.gif')
  return form
}

const requests = Object.entries<(server: Server, token: string) => Promise<unknown>>({
  Micropub: (server, token) => micropubClient(server, token).create('content=Low+tide'),
  'Micropub with only a photo': (server, token) =>
    micropubClient(server, token).create(photoForm()),
  MetaWeblog: (server, token) =>
    metaWeblogClient(server, token)('newPost', 'blog', { title: 'Ferry' }, true),
})

const listIds = async ({ listings }: Blog): Promise<string[]> =>
  (await listings.page({ kind: 'all' }, { limit: 9 })).entries.map(({ id }) => id)

/** Two servers, a second before midnight. That ends a window, and changes the title of a post without text. */
async function setUp() {
  const clock = fakeClock(Date.parse('2026-11-23T23:59:59Z'))
  const riak = memoryRiak(clock)
  const serve = async () => {
    const blog = await blogOn(riak, { clock })
    const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'shared' }
    return { blog, app: createApp({ blog, clock, log: recordingLog(), config }) }
  }
  const [{ blog, app }, { app: other }] = [await serve(), await serve()]
  return { clock, blog, app, other, token: await apiToken(blog) }
}

describe.each(requests)('%s', (_name, send) => {
  test('creates one post within ten minutes, across windows and servers, and another later', async () => {
    const { clock, blog, app, other, token } = await setUp()
    const first = await send(app, token)
    clock.advance(10 * minuteMs - 1)
    expect(await send(other, token)).toBe(first)
    expect(await listIds(blog)).toHaveLength(1)
    clock.advance(500)
    expect(await send(app, token)).not.toBe(first)
    expect(await listIds(blog)).toHaveLength(2)
  })

  test('finds the post of a server whose clock is ahead', async () => {
    const { clock, app, other, token } = await setUp()
    clock.jump(minuteMs)
    const first = await send(app, token)
    clock.jump(-minuteMs)
    expect(await send(other, token)).toBe(first)
  })

  test('creates one post for concurrent attempts', async () => {
    const { blog, app, other, token } = await setUp()
    await Promise.all([app, app, other].map((server) => send(server, token)))
    expect(await listIds(blog)).toHaveLength(1)
  })

  test('creates one new post after each deletion, and none after unpublishing', async () => {
    const { clock, blog, app, other, token } = await setUp()
    const ids = new Set<string>()
    for (const status of ['deleted', 'deleted', 'deleted', 'draft'] as const) {
      await send(app, token)
      clock.advance(600)
      await send(other, token)
      const listed = await listIds(blog)
      expect(listed).toHaveLength(1)
      ids.add(listed[0]!)
      await blog.posts.save(listed[0]!, { status }, { ifMatch: '*', mode: 'change', by: 'ann' })
    }
    await send(app, token)
    expect([ids.size, await listIds(blog)]).toEqual([4, []])
  })

  test('creates a post for each of two tokens with one name', async () => {
    const { blog, app, token } = await setUp()
    for (const each of [token, await apiToken(blog)]) await send(app, each)
    expect(await listIds(blog)).toHaveLength(2)
  })

  test('creates one post on both sides of a partition', async () => {
    const { a, b, heal } = await partitionedBlogs(1_001)
    const token = await apiToken(a)
    await heal()
    for (const side of [a, b]) await send(createBlogServer(side), token)
    await heal()
    const ids = await listIds(a)
    expect(ids).toHaveLength(1)
    expect(await a.posts.read(ids[0]!)).toMatchObject({ status: 'published', conflicts: [] })
  })
})

test('another photo with the same name is another post', async () => {
  const { blog, app, token } = await setUp()
  for (const byte of [0, 1]) await micropubClient(app, token).create(photoForm(byte))
  expect(await listIds(blog)).toHaveLength(2)
})
