/** A server that starts during a partition and finds no settings. */

import { beforeEach, expect, test } from 'vitest'

import type { AppDeps } from '../../../../src/web/http/app.tsx'
import { unsetCheck, type SpamCheck } from '../../../../src/web/spam/spam-check.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { memoryFile } from '../../../support/open-search.ts'
import { publishAndSettle } from '../../../support/save-post.ts'
import { runServerJobs, startBlogServer, type StartedServer } from '../../../support/server-jobs.ts'

const check: SpamCheck = { ...unsetCheck, check: () => Promise.resolve({ kind: 'ham' }) }
const spam = { check, mode: 'act' } as const
const settingsAt = { type: 'sites', bucket: 'blog', key: 'settings' }

let clock: FakeClock
let riak: MemoryRiakKv
let writer: Blog
let id: string

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  writer = await openBlog()
  id = await publishAndSettle(clock, writer, { title: 'Boats', tags: ['sea'] })
})

const start = async (deps?: Partial<AppDeps>) => startBlogServer(clock, await openBlog(), deps)
const closeComments = () => writer.changeSettings({ title: 'Harbour', comments: 'closed' }, 'ann')

function partition(): void {
  riak.setHealth(1, 3)
  riak.faults.inject({ call: 'get', ...settingsAt, times: Infinity }, { kind: 'not-found' })
}

const comment = async ({ app }: StartedServer): Promise<Response> =>
  app.request(`/api/posts/${id}/comments`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ author: 'Ada', body: 'Well said.' }),
  })

test.each(['/', '/posts/boats', '/tags', '/feed.atom', '/subscribe'])(
  '%s responds with 503 until the settings are found',
  async (path) => {
    await closeComments()
    partition()
    const server = await start()
    expect((await server.app.request(path)).status).toBe(503)
    riak.faults.clear()
    await clock.elapse(1_000)
    expect(await server.read(path)).toContain('Harbour')
  },
)

test('without settings, comments are held for moderation and edits are accepted', async () => {
  await closeComments()
  const { token } = await writer.tokens.create({ name: 'script', scope: 'write' })
  partition()
  const server = await start({ spam })
  expect(await (await clock.drive(comment(server))).json()).toMatchObject({ status: 'pending' })
  const edit = server.app.request(`/api/posts/${id}`, {
    method: 'PATCH',
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      'if-match': '*',
    },
    body: JSON.stringify({ title: 'Ships' }),
  })
  expect((await clock.drive(edit)).status).toBe(200)
})

test('a restarted server uses the settings that it saw last', async () => {
  await closeComments()
  const stateFile = memoryFile()
  const first = await start({ stateFile })
  await clock.elapse(1_000)
  await first.stop()
  partition()
  const server = await start({ stateFile, spam })
  expect(await server.read('/posts/boats')).toContain('Harbour')
  expect((await clock.drive(comment(server))).status).toBe(403)
})

test('a damaged state file is ignored', async () => {
  await closeComments()
  const stateFile = memoryFile()
  stateFile.bytes = Buffer.from('{"settings":')
  expect(await (await start({ stateFile })).read('/')).toContain('Harbour')
})

test('a blog that never saved settings serves pages while a node is down, also on a new server', async () => {
  const running = await start()
  await clock.elapse(1_000)
  riak.setHealth(2, 3)
  for (const { app } of [running, await start()]) {
    expect((await app.request('/posts/boats')).status).toBe(200)
  }
})

test('saving one setting during a partition does not imply defaults for the others', async () => {
  riak.setHealth(1, 3)
  await writer.changeSettings({ tagline: 'at sea' }, 'ann')
  const server = await start()
  expect((await server.app.request('/posts/boats')).status).toBe(503)
  riak.setHealth(3, 3)
  await runServerJobs(clock, server.blog, 330_000)
  riak.setHealth(2, 3)
  expect(await (await start()).read('/')).toContain('at sea')
})
