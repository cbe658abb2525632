import { expect, test } from 'vitest'

import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

const patience = { timeout: 30_000 }

/** Each server has its own clock. One whose clock is not advanced behaves as if it had crashed. */
async function setUp() {
  const riak = memoryRiak()
  const start = async (name: string, version: string, startMs?: number) => {
    const clock = fakeClock(startMs)
    const stop = (await blogOn(riak, { clock })).monitoring.servers.register({ name, version })
    clock.advance(1)
    return stop
  }
  const clock = fakeClock()
  const { servers } = (await blogOn(riak, { clock })).monitoring
  const list = async () =>
    (await servers.list()).map(
      ({ name, version, isOverdue }) => `${name} ${version}${isOverdue ? ' overdue' : ''}`,
    )
  return { riak, clock, start, list }
}

test('servers that register concurrently are listed until they stop', async () => {
  const { start, list } = await setUp()
  const [stop] = await Promise.all([start('b', 'v2'), start('a', 'v1')])
  await expect.poll(list, patience).toEqual(['a v1', 'b v2'])
  await stop()
  expect(await list()).toEqual(['a v1'])
})

test('a restarted server replaces its entry, even if its clock was set back', async () => {
  const { clock, start, list } = await setUp()
  await start('a', 'v1')
  await expect.poll(list, patience).toEqual(['a v1'])
  await start('a', 'v2', clock.nowMs() - 60_000)
  await expect.poll(list, patience).toEqual(['a v2'])
})

test('a crashed server is flagged, and deleted from the store after an hour', async () => {
  const { riak, clock, start, list } = await setUp()
  await start('crashed', 'v1')
  await expect.poll(list, patience).toEqual(['crashed v1'])
  clock.advance(240_000)
  expect(await list()).toEqual(['crashed v1 overdue'])
  clock.advance(3_600_000)
  await start('b', 'v1', clock.nowMs())
  await expect.poll(list, patience).toEqual(['b v1'])
  const stored = await riak.get({ type: 'indexes', bucket: 'blog', key: 'ring/servers' })
  expect(Buffer.concat(stored!.siblings.map(({ value }) => value)).toString()).not.toContain(
    'crashed',
  )
})
