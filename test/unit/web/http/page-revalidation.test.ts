/** Retracted content leaves the page cache and its disk copies within a minute, without readers. */

import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog } from '../../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { memoryFile, type MemoryFile } from '../../../support/open-search.ts'
import { publishAndSettle, saveAndSettle } from '../../../support/save-post.ts'
import { runServerJobs, startBlogServer, type StartedServer } from '../../../support/server-jobs.ts'

const paths = [
  '/',
  '/posts/secret',
  '/posts/boats',
  '/posts/boats/comments.atom',
  '/tags/sea',
  '/archive',
  '/feed.atom',
  '/subscribe',
]

let clock: FakeClock
let riak: MemoryRiakKv
let file: MemoryFile
let writer: Blog
let server: StartedServer
let postId: string
let commentId: string

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

const start = async () =>
  startBlogServer(clock, await openBlog(), { pageSnapshots: { file, version: '1' } })
const readAll = async (from: StartedServer): Promise<string> =>
  (await Promise.all(paths.map((path) => from.read(path)))).join()

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  file = memoryFile()
  writer = await openBlog()
  postId = await publishAndSettle(clock, writer, { title: 'Secret', tags: ['sea', 'takeover'] })
  const boats = await publishAndSettle(clock, writer, { title: 'Boats', tags: ['sea'] })
  const comment = writer.comments.add(
    boats,
    { author: 'Ada', body: 'Libel' },
    { verdict: 'approved' },
  )
  commentId = (await clock.drive(comment))?.comment.id ?? ''
  await writer.changeSettings({ tagline: 'Bonn' }, 'ann')
  await clock.elapse(20_000, 20_000)
  server = await start()
  await readAll(server)
  await runServerJobs(clock, server.blog, 15_000)
  await readAll(server)
  await runServerJobs(clock, server.blog, 90_000)
})

describe.each<[string, RegExp, () => Promise<unknown>]>([
  [
    'an unpublished post',
    /Secret|takeover/,
    () => saveAndSettle(clock, writer, postId, { status: 'draft' }),
  ],
  [
    'a deleted comment',
    /Libel/,
    () => clock.drive(writer.comments.moderate(commentId, 'deleted', 'ann')),
  ],
  ['a removed tagline', /Bonn/, () => writer.changeSettings({ tagline: '' }, 'ann')],
])('%s is not served in a later outage', (_name, content, retract) => {
  async function expectEvicted(): Promise<void> {
    await runServerJobs(clock, server.blog, 60_000)
    riak.faults.makeUnavailable('get', 'queryIndex')
    // The second server has only the disk copies, as after a crash.
    for (const each of [server, await start()]) {
      expect(content.exec(await readAll(each))?.[0]).toBeUndefined()
      expect((await each.app.request('/posts/boats')).status).toBe(200)
    }
  }

  test('by a server without readers', async () => {
    await retract()
    await expectEvicted()
  })

  test('by a server that was stopped at the time', async () => {
    await server.stop()
    await retract()
    await clock.elapse(600_000, 600_000)
    server = await start()
    await expectEvicted()
  })

  test('by a server whose index queries fail', async () => {
    await retract()
    riak.faults.makeUnavailable('queryIndex')
    await expectEvicted()
  })
})

test('unchanged pages stay cached through a long outage', async () => {
  riak.faults.makeUnavailable('get', 'queryIndex')
  await runServerJobs(clock, server.blog, 120_000)
  for (const each of [server, await start()]) {
    for (const path of paths) expect((await each.app.request(path)).status, path).toBe(200)
  }
})
