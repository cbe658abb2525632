import { beforeEach, expect, test } from 'vitest'

import type { Blog } from '../../../src/store/blog/blog.ts'
import { memoryRiak } from '../../support/open-blog.ts'
import { ServerGroup } from '../../support/server-group.ts'

let group: ServerGroup, blog: Blog
beforeEach(async () => {
  group = new ServerGroup()
  blog = await group.openBlog()
})

const expired = { code: 'BLOG_CURSOR_EXPIRED' }
const advance = async (since?: string) =>
  (await group.run(blog.changeLog.read({ audience: 'public', since, limit: 100 }))).next
const startEpoch = {
  'cache reset': (on: Blog) => group.run(on.localState.reset()),
  'restored export': (on: Blog) => group.run(on.backups.noteRestored()),
}

test.each([
  ['cache reset', 'restored export'],
  ['restored export', 'cache reset'],
  ['restored export', 'restored export'],
] as const)('a %s expires cursors after a %s on a clock that is ahead', async (second, first) => {
  await startEpoch[first](await group.openBlog(60_000))
  const cursor = await advance()
  await startEpoch[second](blog)
  await expect(advance(cursor)).rejects.toMatchObject(expired)
})

test('a cursor expires when the store returns to an earlier epoch, even after its feed has advanced', async () => {
  await startEpoch['cache reset'](blog)
  const cursor = await advance()
  group.riak = memoryRiak(group.clock)
  blog = await group.openBlog()
  await group.publish(blog, 'After the restore')
  await advance()
  await expect(advance(cursor)).rejects.toMatchObject(expired)
})

test('a cursor that an earlier release issued during an outage is valid until the next epoch', async () => {
  const fields = JSON.parse(Buffer.from(await advance(), 'base64url').toString()) as unknown[]
  // Earlier releases accept exactly five fields.
  expect(fields).toHaveLength(5)
  const cursor = Buffer.from(JSON.stringify(fields.with(1, group.clock.nowMs()))).toString(
    'base64url',
  )
  expect(await advance(cursor)).toBe(await advance())
  await startEpoch['cache reset'](blog)
  await expect(advance(cursor)).rejects.toMatchObject(expired)
})
