/** A server that starts during a partition and finds no settings. */

import { beforeEach, expect, test } from 'vitest'

import { unsetCheck, type SpamCheck } from '../../../../src/web/spam/spam-check.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { memoryFile } from '../../../support/open-search.ts'
import { ServerGroup, type Server } from '../../../support/server-group.ts'

const check: SpamCheck = { ...unsetCheck, check: () => Promise.resolve({ kind: 'ham' }) }
const spam = { check, mode: 'act' } as const
const settingsAt = { type: 'sites', bucket: 'blog', key: 'settings' }

let group: ServerGroup
let writer: Blog
let id: string

beforeEach(async () => {
  group = new ServerGroup()
  writer = await group.openBlog()
  id = await group.publish(writer, 'Boats', ['sea'])
})

const closeComments = () => writer.changeSettings({ title: 'Harbour', comments: 'closed' }, 'ann')

function partition(): void {
  group.riak.setHealth(1, 3)
  group.riak.faults.inject({ call: 'get', ...settingsAt, times: Infinity }, { kind: 'not-found' })
}

const comment = async ({ app }: Server): Promise<Response> =>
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
    const server = await group.start()
    expect((await server.app.request(path)).status).toBe(503)
    group.riak.faults.clear()
    await group.advance(1_000)
    expect(await server.read(path)).toContain('Harbour')
  },
)

test('without settings, comments are held for moderation and edits are accepted', async () => {
  await closeComments()
  const { token } = await writer.tokens.create({ name: 'script', scope: 'write' })
  partition()
  const server = await group.start({ spam })
  expect(await (await group.run(comment(server))).json()).toMatchObject({ status: 'pending' })
  const edit = server.app.request(`/api/posts/${id}`, {
    method: 'PATCH',
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      'if-match': '*',
    },
    body: JSON.stringify({ title: 'Ships' }),
  })
  expect((await group.run(Promise.resolve(edit))).status).toBe(200)
})

test('a restarted server uses the settings that it saw last', async () => {
  await closeComments()
  const stateFile = memoryFile()
  const first = await group.start({ stateFile })
  await group.advance(1_000)
  await first.stop()
  partition()
  const server = await group.start({ stateFile, spam })
  expect(await server.read('/posts/boats')).toContain('Harbour')
  expect((await group.run(comment(server))).status).toBe(403)
})

test('a damaged state file is ignored', async () => {
  await closeComments()
  const stateFile = memoryFile()
  stateFile.bytes = Buffer.from('{"settings":')
  expect(await (await group.start({ stateFile })).read('/')).toContain('Harbour')
})

test('a blog that never saved settings serves pages while a node is down, also on a new server', async () => {
  const running = await group.start()
  await group.advance(1_000)
  group.riak.setHealth(2, 3)
  for (const { app } of [running, await group.start()]) {
    expect((await app.request('/posts/boats')).status).toBe(200)
  }
})

test('saving one setting during a partition does not imply defaults for the others', async () => {
  group.riak.setHealth(1, 3)
  await writer.changeSettings({ tagline: 'at sea' }, 'ann')
  const server = await group.start()
  expect((await server.app.request('/posts/boats')).status).toBe(503)
  group.riak.setHealth(3, 3)
  await group.runWorkers(330_000)
  group.riak.setHealth(2, 3)
  expect(await (await group.start()).read('/')).toContain('at sea')
})
