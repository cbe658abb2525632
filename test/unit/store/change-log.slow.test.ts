/** The change feed on one store. Partitions are covered in `test/simulator`. */

import { beforeEach, describe, expect, test } from 'vitest'

import { limits } from '../../../src/common/limits.ts'
import { dayMs } from '../../../src/common/time/time-zone.ts'
import type { Blog, ChangeAudience, ChangeEntry, PostInput } from '../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { overrideLimits } from '../../support/limits.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { saveAndSettle } from '../../support/save-post.ts'
import { startBlogServer } from '../../support/server-jobs.ts'
import { timeOutOneRead } from '../../support/time-out-read.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let writer: Blog
let reader: Blog
let hooks: Hooks

const openBlog = (skewMs = 0) => blogOn(riak, { clock: clock.skewed(skewMs), isSingleNode: false })

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  hooks = {}
  writer = await openBlog()
  reader = await blogOn(interceptRiak(riak, hooks), { clock })
})

function follow(audience: ChangeAudience = 'public', limit = 100) {
  const client = {
    cursor: undefined as string | undefined,
    entries: [] as ChangeEntry[],
    /** Reads until it has caught up. @returns `<action> <id>` for each change. */
    async sync(blog = reader): Promise<string[]> {
      const start = client.entries.length
      for (let hasMore = true; hasMore;) {
        const page = await clock.drive(
          blog.changeLog.read({ audience, since: client.cursor, limit }),
        )
        expect(page.changes.length).toBeLessThanOrEqual(limit)
        client.entries.push(...page.changes)
        client.cursor = page.next
        hasMore = page.hasMore
      }
      return client.entries.slice(start).map(({ action, id }) => `${action} ${id}`)
    },
  }
  return client
}

async function create(input: PostInput = {}, blog = writer): Promise<string> {
  const fields = { title: 'Boats', status: 'published', ...input } as const
  // A date in whole seconds would count as scheduled.
  if (clock.nowMs() % 5 === 0) clock.advance(1)
  return (await clock.drive(blog.posts.create(fields, { by: 'ann' }))).post.id
}

async function comment(postId: string, verdict: 'approved' | 'pending'): Promise<string> {
  const added = writer.comments.add(postId, { author: 'Ada', body: verdict }, { verdict })
  return (await clock.drive(added))!.comment.id
}

const erase = (id: string) => clock.drive(writer.erasures.erase({ kind: 'post', id }, 'ann'))
const inOneHour = '2026-11-23T13:00:00Z'

describe('the change feed', () => {
  test('pages through content that predates it, then stays quiet for a year', async () => {
    const ids = [await create(), await create(), await create(), await create(), await create()]
    clock.advance(30 * dayMs)
    const client = follow('public', 2)
    expect((await client.sync()).sort()).toEqual(ids.map((id) => `created ${id}`).sort())
    const { cursor } = client
    clock.advance(365 * dayMs)
    expect([await client.sync(), await client.sync(writer), client.cursor]).toEqual([
      [],
      [],
      cursor,
    ])
  })

  test('finds old timestamps in a large blog after an import, and otherwise in the daily audit', async () => {
    // The comments exceed both a page of keys and the range of recent objects.
    overrideLimits({ sweepPageKeys: 120 })
    const id = await create()
    const add = async (blog: Blog, body: string) =>
      (await blog.comments.add(id, { author: 'Ada', body }, { verdict: 'approved' }))!.comment.id
    for (let batch = 0; batch < 3; batch++)
      await clock.drive(
        Promise.all(Array.from({ length: 50 }, (_, n) => add(writer, `${batch}.${n}`))),
      )
    clock.advance(60_000)
    const client = follow('all')
    expect(await client.sync()).toHaveLength(151)

    const past = await openBlog(-30 * dayMs)
    await writer.importRuns.begin()
    const imported = await clock.drive(add(past, 'Imported'))
    await clock.drive(writer.importRuns.end())
    clock.advance(600_000)
    expect(await client.sync()).toEqual([`created ${imported}`])

    const late = await clock.drive(add(past, 'Late'))
    clock.advance(dayMs)
    await expect.poll(() => client.sync(), { timeout: 60_000 }).toEqual([`created ${late}`])
  })

  test('repeats a change once if the cluster settles during a read', async () => {
    const blog = await blogOn(interceptRiak(riak, hooks), {
      clock,
      isSingleNode: false,
    })
    const client = follow()
    await client.sync(blog)
    clock.advance(1_000)
    riak.setHealth(2, 3)
    const id = await create()
    expect(await client.sync(blog)).toEqual([`created ${id}`])
    riak.setHealth(3, 3)
    clock.advance(limits.unsettledMs - 1_000)
    expect(await client.sync(blog)).toEqual([])

    hooks.beforeQuery = () => {
      hooks.beforeQuery = undefined
      clock.advance(1_500)
    }
    expect([...(await client.sync(blog)), ...(await client.sync(blog))]).toEqual([`created ${id}`])
  })

  test('reads no posts again because of one timeout', async () => {
    const blog = await blogOn(interceptRiak(riak, hooks), { clock, isSingleNode: false })
    await create()
    const client = follow()
    await client.sync(blog)
    await timeOutOneRead(riak, blog)
    const types = new Set<string>()
    hooks.beforeGet = ({ type }) => void types.add(type)
    await client.sync(blog)
    clock.advance(limits.suspectAfterTimeoutMs)
    await client.sync(blog)
    expect(types).not.toContain('posts')
  })

  test('costs four reads and three index queries when nothing has changed', async () => {
    await comment(await create(), 'approved')
    const client = follow()
    await client.sync()
    const requests = { gets: 0, queries: 0, puts: 0 }
    const count = (name: keyof typeof requests) => () => {
      requests[name]++
    }
    Object.assign(hooks, {
      beforeGet: count('gets'),
      beforeQuery: count('queries'),
      beforePut: count('puts'),
    })
    await client.sync()
    expect(requests).toEqual({ gets: 4, queries: 3, puts: 0 })
  })

  test('skips existing content with since=now', async () => {
    await create()
    const client = Object.assign(follow(), { cursor: 'now' })
    expect(await client.sync()).toEqual([])
    const id = await create()
    expect(await client.sync()).toEqual([`created ${id}`])
  })

  test('reveals private content only with a token, and does not move the public cursor for it', async () => {
    const visible = await create()
    const [anonymous, authenticated] = [follow(), follow('all')]
    await anonymous.sync()
    await authenticated.sync()
    const { cursor } = anonymous
    const [draft, unlisted] = [await create({ status: 'draft' }), await create({ unlisted: true })]
    const ids = [draft, unlisted, await create({ publishedAt: inOneHour })]
    ids.push(await comment(visible, 'pending'), await comment(unlisted, 'approved'))
    expect((await authenticated.sync()).sort()).toEqual(ids.map((id) => `created ${id}`).sort())
    expect(await anonymous.sync()).toEqual([])
    await erase(draft)
    expect(await authenticated.sync()).toEqual([`deleted ${draft}`])
    expect([await anonymous.sync(writer), anonymous.cursor]).toEqual([[], cursor])
    anonymous.cursor = authenticated.cursor
    expect(await anonymous.sync()).toEqual([`created ${visible}`])
  })

  test.each<PostInput>([{ status: 'draft' }, { status: 'deleted' }, { unlisted: true }])(
    'removes and restores a post together with its comments after %j',
    async (retraction) => {
      const id = await create()
      const ids = [id, await comment(id, 'approved')]
      const client = follow()
      await client.sync()
      await saveAndSettle(clock, writer, id, { body: 'Edited.' })
      expect(await client.sync()).toEqual([`updated ${id}`])
      await saveAndSettle(clock, writer, id, retraction)
      expect(await client.sync()).toEqual(ids.map((each) => `deleted ${each}`))
      await saveAndSettle(clock, writer, id, { body: 'Private.' })
      expect(await client.sync()).toEqual([])
      await saveAndSettle(clock, writer, id, { status: 'published', unlisted: false })
      expect(await client.sync()).toEqual(ids.map((each) => `created ${each}`))
      await erase(id)
      expect(await client.sync()).toEqual(ids.map((each) => `deleted ${each}`))
      expect(new Set(client.entries.map(({ eventId }) => eventId)).size).toBe(client.entries.length)
    },
  )

  test('repeats the comments of a post that was hidden between two polls', async () => {
    const id = await create()
    const commentId = await comment(id, 'approved')
    const client = follow()
    await client.sync()
    await saveAndSettle(clock, writer, id, { status: 'draft' })
    await saveAndSettle(clock, writer, id, { status: 'published' })
    expect(await client.sync()).toEqual([`updated ${id}`, `created ${commentId}`])
  })

  test('reports the removal of a post that was public only between two polls', async () => {
    const client = follow()
    await client.sync(writer)
    const id = await create()
    await erase(id)
    expect(await client.sync(writer)).toEqual([`deleted ${id}`])
  })

  test('announces a post that became due while no server ran', async () => {
    const id = await create({ publishedAt: inOneHour })
    const client = follow()
    expect(await client.sync()).toEqual([])
    await clock.drive(Promise.all([reader.stop(), writer.stop()]))
    clock.advance(3 * dayMs)
    expect(await client.sync(await openBlog())).toEqual([`created ${id}`])
  })

  test('repeats a scheduled post with the same event id once a slow server can serve it', async () => {
    const id = await create({ publishedAt: inOneHour })
    const client = follow()
    expect(await client.sync(await openBlog(dayMs))).toEqual([`created ${id}`])
    expect(await client.sync()).toEqual([])
    clock.advance(3_600_000)
    expect(await client.sync()).toEqual([`created ${id}`])
    expect(client.entries[1]?.eventId).toBe(client.entries[0]?.eventId)
  })

  test('accepts a fast server’s cursor on a slow server, and reports that server’s writes', async () => {
    const [fast, slow] = [await openBlog(400 * dayMs), await openBlog(-400 * dayMs)]
    await create({}, fast)
    const client = follow()
    await client.sync(fast)
    const id = await create({}, slow)
    expect(await client.sync(slow)).toEqual([`created ${id}`])
  })

  test('announces a record again if a cursor passed it while it was being written', async () => {
    const client = follow()
    await client.sync()
    const id = await create()
    await client.sync(writer)
    await saveAndSettle(clock, writer, id, { body: 'Edited.' })
    // The other server's queries miss the edit, so only the delayed put can announce it.
    const hideEdit: Hooks = {
      queryIndex: (next, { field }) =>
        field === 'changed_int' ? { entries: [], continuation: undefined } : next(),
    }
    const other = await blogOn(interceptRiak(riak, hideEdit), { clock })
    await client.sync(other)
    hooks.beforePut = async () => {
      hooks.beforePut = undefined
      const overtaking = await create({ title: 'Other' }, other)
      expect(await client.sync(other)).toEqual([`created ${overtaking}`])
    }
    await follow().sync()
    expect(await client.sync(other)).toEqual([`updated ${id}`])
  })

  test.each([1, 2, 3, 4, 5, 6])(
    'completes an announcement that crashed at put %i',
    async (crashAt) => {
      const id = await create()
      const commentId = await comment(id, 'approved')
      const client = follow()
      await client.sync()
      await saveAndSettle(clock, writer, id, { status: 'draft' })
      let puts = 0
      hooks.beforePut = () => {
        if (++puts >= crashAt) throw lost()
      }
      await clock.drive(
        reader.changeLog.read({ audience: 'public', since: client.cursor, limit: 9 }).catch(String),
      )
      expect(puts).toBe(crashAt)
      expect((await client.sync(writer)).sort()).toEqual(
        [`deleted ${id}`, `deleted ${commentId}`].sort(),
      )
    },
  )

  test('fails instead of claiming to have caught up, and reports the lag', async () => {
    const client = follow()
    await client.sync(writer)
    riak.faults.makeUnavailable('queryIndex')
    await expect(client.sync(writer)).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
    clock.advance(60_000)
    expect(writer.changeLog.lagMs()).toBeGreaterThanOrEqual(60_000)
    riak.faults.clear()
    await client.sync(writer)
    expect(writer.changeLog.lagMs()).toBe(0)
  })

  test('reports a deletion to a client that has moved to another data centre', async () => {
    const open = (centre: string) => blogOn(riak, { clock, centre, isSingleNode: false })
    const [north, south] = [await open('north'), await open('south')]
    for (const blog of [north, south]) await clock.drive(blog.ring.start())
    await clock.elapse(70_000, 5_000)
    const id = await create()
    const client = follow()
    await client.sync(north)
    await erase(id)
    expect(await client.sync(south)).toEqual([`deleted ${id}`])
  })

  test.each<[string, () => Promise<unknown>]>([
    ['a restored export', () => writer.backups.noteRestored()],
    ['a cache reset', () => writer.localState.reset()],
    ['a store that was rolled back', () => Promise.resolve((riak = memoryRiak(clock)))],
  ])('responds with 410 to a cursor that predates %s', async (_name, restore) => {
    await create()
    const client = follow()
    await client.sync()
    await clock.drive(restore())
    const { app } = await startBlogServer(clock, await openBlog())
    const get = (query: string) => clock.drive(app.request(`/api/changes${query}`))
    const response = await get(`?since=${client.cursor}`)
    expect([response.status, await response.text()]).toEqual([
      410,
      expect.stringContaining('resync'),
    ])
    const { next } = (await (await get('')).json()) as { next: string }
    expect((await get(`?since=${next}`)).status).toBe(200)
    expect((await get('?since=2026-01-01')).status).toBe(400)
  })
})

describe('when two servers announce a post concurrently', () => {
  let id: string
  let commentId: string
  let client: ReturnType<typeof follow>

  beforeEach(async () => {
    id = await create()
    commentId = await comment(id, 'approved')
    client = follow()
  })

  /** Runs `concurrently` after the reader has observed the post, and before it puts the record. */
  async function race(concurrently: () => Promise<unknown>): Promise<void> {
    hooks.beforePut = async ({ key }) => {
      if (!key.endsWith(id)) return
      hooks.beforePut = undefined
      await concurrently()
    }
    await follow().sync()
    expect(hooks.beforePut).toBeUndefined()
  }

  test.each(['the same edit', 'a later edit'])('%s does not repeat its comments', async (edit) => {
    await client.sync()
    await saveAndSettle(clock, writer, id, { body: 'Edited.' })
    await race(async () => {
      if (edit === 'a later edit') await saveAndSettle(clock, writer, id, { body: 'Edited again.' })
      await follow().sync(writer)
    })
    expect(await client.sync()).toEqual([`updated ${id}`])
  })

  test.each([
    ['hidden', { unlisted: true }],
    ['republished', { unlisted: false }],
  ])('a losing sibling that saw it %s has its comments announced', async (_name, fields) => {
    await client.sync()
    const otherHooks: Hooks = {}
    const other = await blogOn(interceptRiak(riak, otherHooks), { clock: clock.skewed(-60_000) })
    clock.advance(10_000)
    await saveAndSettle(clock, writer, id, { body: 'Edited.' })
    await race(async () => {
      await saveAndSettle(clock, writer, id, { unlisted: true })
      expect(await client.sync(other)).toContain(`deleted ${commentId}`)
      await saveAndSettle(clock, writer, id, fields)
      otherHooks.beforePut = ({ key }) => {
        if (key.endsWith(commentId)) throw lost()
      }
      await clock.drive(other.changeLog.read({ audience: 'public', limit: 9 }).catch(String))
      await saveAndSettle(clock, writer, id, { unlisted: false })
    })
    expect(await client.sync()).toContain(`created ${commentId}`)
  })

  test('its comments are repeated if it was unpublished between their observations', async () => {
    await race(async () => {
      await saveAndSettle(clock, writer, id, { status: 'draft' })
      await saveAndSettle(clock, writer, id, { status: 'published' })
      clock.advance(10)
      await client.sync(writer)
    })
    expect(await client.sync()).toContain(`created ${commentId}`)
  })
})
