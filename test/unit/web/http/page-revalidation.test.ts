/** Retracted content leaves the page cache and its disk copies within a minute, without readers. */

import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog } from '../../../../src/store/blog/blog.ts'
import { memoryFile, type MemoryFile } from '../../../support/open-search.ts'
import { ServerGroup, type Server } from '../../../support/server-group.ts'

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

let group: ServerGroup
let file: MemoryFile
let writer: Blog
let server: Server
let postId: string
let commentId: string

const start = () => group.start({ pageSnapshots: { file, version: '1' } })
const readAll = async (from: Server): Promise<string> =>
  (await Promise.all(paths.map((path) => from.read(path)))).join()

beforeEach(async () => {
  group = new ServerGroup()
  file = memoryFile()
  writer = await group.openBlog()
  postId = await group.publish(writer, 'Secret', ['sea', 'takeover'])
  const boats = await group.publish(writer, 'Boats', ['sea'])
  const comment = writer.comments.add(
    boats,
    { author: 'Ada', body: 'Libel' },
    { verdict: 'approved' },
  )
  commentId = (await group.run(comment))?.comment.id ?? ''
  await writer.changeSettings({ tagline: 'Bonn' }, 'ann')
  await group.advance(20_000, 20_000)
  server = await start()
  await readAll(server)
  await group.runWorkers(15_000)
  await readAll(server)
  await group.runWorkers(90_000)
})

describe.each<[string, RegExp, () => Promise<unknown>]>([
  ['an unpublished post', /Secret|takeover/, () => group.save(writer, postId, { status: 'draft' })],
  [
    'a deleted comment',
    /Libel/,
    () => group.run(writer.comments.moderate(commentId, 'deleted', 'ann')),
  ],
  ['a removed tagline', /Bonn/, () => writer.changeSettings({ tagline: '' }, 'ann')],
])('%s is not served in a later outage', (_name, content, retract) => {
  async function expectEvicted(): Promise<void> {
    await group.runWorkers(60_000)
    group.outage = 'all'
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
    await group.advance(600_000, 600_000)
    server = await start()
    await expectEvicted()
  })

  test('by a server whose index queries fail', async () => {
    await retract()
    group.outage = 'queries'
    await expectEvicted()
  })
})

test('unchanged pages stay cached through a long outage', async () => {
  group.outage = 'all'
  await group.runWorkers(120_000)
  for (const each of [server, await start()]) {
    for (const path of paths) expect((await each.app.request(path)).status, path).toBe(200)
  }
})
