import { beforeEach, expect, test } from 'vitest'

import type { Blog } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { publishAndSettle } from '../../support/save-post.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog

const openBlog = (skewMs = 0) => blogOn(riak, { clock: clock.skewed(skewMs), isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await openBlog()
})

const expired = { code: 'BLOG_CURSOR_EXPIRED' }
const advance = async (since?: string) =>
  (await clock.drive(blog.changeLog.read({ audience: 'public', since, limit: 100 }))).next
const startEpoch = {
  'cache reset': (on: Blog) => clock.drive(on.localState.reset()),
  'restored export': (on: Blog) => clock.drive(on.backups.noteRestored()),
}

test.each([
  ['cache reset', 'restored export'],
  ['restored export', 'cache reset'],
  ['restored export', 'restored export'],
] as const)('a %s expires cursors after a %s on a clock that is ahead', async (second, first) => {
  await startEpoch[first](await openBlog(60_000))
  const cursor = await advance()
  await startEpoch[second](blog)
  await expect(advance(cursor)).rejects.toMatchObject(expired)
})

test('a cursor expires when the store returns to an earlier epoch, even after its feed has advanced', async () => {
  await startEpoch['cache reset'](blog)
  const cursor = await advance()
  riak = memoryRiak(clock)
  blog = await openBlog()
  await publishAndSettle(clock, blog, { title: 'After the restore' })
  await advance()
  await expect(advance(cursor)).rejects.toMatchObject(expired)
})

test('a cursor that an earlier release issued during an outage is valid until the next epoch', async () => {
  const fields = JSON.parse(Buffer.from(await advance(), 'base64url').toString()) as unknown[]
  // Earlier releases accept exactly five fields.
  expect(fields).toHaveLength(5)
  const cursor = Buffer.from(JSON.stringify(fields.with(1, clock.nowMs()))).toString('base64url')
  expect(await advance(cursor)).toBe(await advance())
  await startEpoch['cache reset'](blog)
  await expect(advance(cursor)).rejects.toMatchObject(expired)
})
