/** What a server's first sweep does about posts and comments that 0.1 stored without index entries. */

import { beforeEach, describe, expect, test } from 'vitest'

import { sleep } from '../../../src/common/concurrency/async.ts'
import type { Location } from '../../../src/common/cluster/location.ts'
import { dayMs } from '../../../src/common/time/time-zone.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import { removeIndex } from '../../support/remove-index.ts'
import { publishAndSettle } from '../../support/save-post.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog
let oldest: Record<'posts' | 'comments', Location>

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

async function addPostAndComment(): Promise<typeof oldest> {
  const id = await publishAndSettle(clock, blog, { title: 'Boats' })
  const added = await clock.drive(
    blog.comments.add(id, { author: 'Ada', body: 'Hi' }, { verdict: 'pending' }),
  )
  await clock.drive(blog.settle())
  clock.advance(2 * dayMs)
  // 0.1 advances the sweep's checkpoint too, so only the backfill can find these objects.
  await clock.drive(blog.follower.storedCheckpoint('sweep/mark').save({ throughMs: clock.nowMs() }))
  return {
    posts: { type: 'posts', bucket: 'blog', key: id },
    comments: { type: 'comments', bucket: 'blog', key: `${id}/${added!.comment.id}` },
  }
}

/** Runs a new server until its first sweep begins. @returns the keys that it read, and the indexes that it queried. */
async function restart(hooks: Hooks = {}): Promise<string[]> {
  const requests: string[] = []
  const client = interceptRiak(riak, {
    ...hooks,
    get(next, { key }) {
      requests.push(key)
      return next()
    },
    queryIndex(next, { type, field }) {
      requests.push(`${type}/${field}`)
      return next()
    },
  })
  const { sweeper } = await blogOn(client, { clock })
  sweeper.start()
  while (!requests.includes('sweep/mark')) await clock.elapse(250)
  await clock.drive(sweeper.stop())
  return requests
}

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  blog = await openBlog()
  oldest = await addPostAndComment()
  await addPostAndComment()
  await restart()
})

test('stopping the sweeper waits for a checkpoint write in progress', async () => {
  await addPostAndComment()
  const events: string[] = []
  const client = interceptRiak(riak, {
    async beforePut({ key }) {
      if (key !== 'sweep/admin-index') return
      events.push('writing')
      await sleep(clock, 500)
      events.push('written')
    },
  })
  const { sweeper } = await blogOn(client, { clock })
  sweeper.start()
  while (events.length === 0) await clock.elapse(250)
  await clock.drive(sweeper.stop().then(() => events.push('stopped')))
  expect(events).toEqual(['writing', 'written', 'stopped'])
})

describe.each([
  ['posts', 'desk_bin'],
  ['comments', 'queue_bin'],
] as const)('the index backfill of %s', (type, field) => {
  const hasEntry = async (at: Location): Promise<boolean> =>
    (await riak.get(at))!.siblings[0]!.indexes.some((index) => index.field === field)

  async function saveDuringRollback(): Promise<Location> {
    const at = (await addPostAndComment())[type]
    await removeIndex(riak, at, field)
    await addPostAndComment()
    return at
  }

  test('covers a rollback without listing all keys or reading older objects', async () => {
    const at = await saveDuringRollback()
    const requests = await restart()
    expect(await hasEntry(at)).toBe(true)
    expect(requests).not.toContain(`${type}/$bucket`)
    expect(requests).not.toContain(oldest[type].key)
  })

  test('compares the complete index once if many objects have changed', async () => {
    const at = await saveDuringRollback()
    overrideLimits({ sweepPageKeys: 2 })
    expect(await restart()).toContain(`${type}/$bucket`)
    expect(await hasEntry(at)).toBe(true)
    expect(await restart()).not.toContain(`${type}/$bucket`)
  })

  test('covers restored objects, which keep their timestamps', async () => {
    await removeIndex(riak, oldest[type], field)
    await clock.drive(blog.backups.noteRestored())
    await restart()
    expect(await hasEntry(oldest[type])).toBe(true)
    expect(await restart()).not.toContain(oldest[type].key)
  })

  test('retries a failed object at the next start', async () => {
    const at = await saveDuringRollback()
    await restart({
      beforePut({ key }) {
        if (key === at.key) throw lost()
      },
    })
    expect(await hasEntry(at)).toBe(false)
    await restart()
    expect(await hasEntry(at)).toBe(true)
  })
})
