import { describe, expect, test } from 'vitest'
import { postListings, type PostRow } from '../../../buckets/indexes/bucket.ts'
import { sortKey } from '../../../buckets/listings/listing.ts'
import type { PageRequest } from '../../../buckets/listings/listing-pages.ts'
import type { Directory, Entry } from '../../../buckets/listings/listing-schema.ts'
import { limits } from '../../../src/common/limits.ts'
import type { Clock } from '../../../src/common/ports.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import { Scheduler } from '../../../src/testing/simulator/world/scheduler.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { ListingReader } from '../../../src/store/listings/listing-reader.ts'
import { ListingWriter } from '../../../src/store/listings/listing-writer.ts'
import { Objects } from '../../../src/store/objects/objects.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import { overrideLimits } from '../../support/limits.ts'
import { memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'

interface Server {
  readonly writer: ListingWriter<PostRow>
  readonly reader: ListingReader<PostRow>
  readonly flushed: Directory<PostRow>[]
  readonly lost: Set<string>
}

function openServer(riak: RiakKv, clock: Clock = realClock()): Server {
  const log = recordingLog()
  const cluster = new ClusterState({ riak, clock, isSingleNode: true })
  const objects = new Objects({ riak, site: 'blog', clock, log, cluster })
  const flushed: Directory<PostRow>[] = []
  const lost = new Set<string>()
  const onFlush = (
    _name: string,
    { directory }: { directory: Directory<PostRow> },
  ): Promise<void> => {
    flushed.push(directory)
    return Promise.resolve()
  }
  return {
    writer: new ListingWriter({
      bucket: postListings,
      objects,
      clock,
      log,
      lost,
      onFlush,
      tracksSegmentClocks: true,
      getFirstPage: () => limits.listingPosts,
    }),
    reader: new ListingReader({ bucket: postListings, objects, cluster, lost }),
    flushed,
    lost,
  }
}

const start = Date.parse('2020-01-01T00:00:00Z')

function buildEntry(n: number, clock = 1_000, present = true): Entry<PostRow> {
  const id = `01HZ${String(n).padStart(22, '0')}`
  const time = new Date(start + n * 3_600_000).toISOString()
  const data: PostRow = {
    slug: `post-${n}`,
    title: `Post number ${n}`,
    summary: 'what it is about '.repeat(10),
    tags: ['a', 'b'],
    kind: 'post',
    author: 'ann',
    publishedAt: time,
    updatedAt: time,
  }
  return {
    id,
    sort: sortKey(start + n * 3_600_000, id),
    clock,
    version: 'v',
    present,
    data: present ? data : null,
  }
}

async function idsIn(one: Server): Promise<readonly string[]> {
  return (await one.reader.all('all', 'edit')).map(({ id }) => id).sort()
}

describe('ListingWriter', () => {
  test('batches the entries of one event loop turn into one put', async () => {
    const riak = memoryRiak()
    const one = openServer(riak)
    await Promise.all(
      Array.from({ length: 50 }, (_, n) => one.writer.put('all', buildEntry(n), 'fresh')),
    )
    expect(riak.counts()['put']).toBe(1)
    expect(await idsIn(one)).toHaveLength(50)
  })

  test('skips entries that are already stored', async () => {
    const riak = memoryRiak()
    const one = openServer(riak)
    await one.writer.put('all', buildEntry(1), 'fresh')
    const before = riak.counts()['put']
    for (const mode of ['fresh', 'cached'] as const) {
      expect(await one.writer.put('all', buildEntry(1), mode)).toEqual({ isWritten: false })
      expect(await one.writer.put('all', buildEntry(1, 999), mode)).toEqual({ isWritten: false })
    }
    expect(riak.counts()['put']).toBe(before)
  })

  test.each([
    [2, 40],
    [30, 90],
    [4_000, 250],
  ])('follows a %i ms write with a %i ms pause', async (tookMs, pauseMs) => {
    const real = realClock()
    let nowMs = 0
    const pauses: number[] = []
    const clock: Clock = {
      ...real,
      monotonicMs: () => nowMs,
      after: (ms, run) => {
        pauses.push(ms)
        return real.after(0, run)
      },
    }
    let second: Promise<unknown> | undefined
    const riak = interceptRiak(memoryRiak(), {
      beforePut: () => {
        nowMs += tookMs
        second ??= one.writer.put('all', buildEntry(2), 'fresh')
      },
    })
    const one = openServer(riak, clock)
    await one.writer.put('all', buildEntry(1), 'fresh')
    await second
    expect(pauses).toEqual([pauseMs])
    expect(await idsIn(one)).toHaveLength(2)
  })

  test('does not pause after a check that wrote nothing', async () => {
    const riak = memoryRiak()
    await openServer(riak).writer.put('all', buildEntry(1), 'fresh')
    let second: Promise<unknown> | undefined
    const intercepted = interceptRiak(riak, {
      get: (next) => {
        second ??= one.writer.put('all', buildEntry(2), 'fresh')
        return next()
      },
    })
    // This clock stands still, so a pause would never end.
    const one = openServer(intercepted, fakeClock())
    expect(await one.writer.put('all', buildEntry(1), 'fresh')).toEqual({ isWritten: false })
    expect(await second).toEqual({ isWritten: true })
  })

  test('defers batched entries until flush and writes them in one put', async () => {
    const riak = memoryRiak()
    const one = openServer(riak)
    for (let n = 0; n < 50; n++) {
      void one.writer.put('all', buildEntry(n), 'batched')
      await one.writer.idle()
    }
    expect(riak.counts()['put']).toBe(0)
    await one.writer.flush()
    expect(riak.counts()['put']).toBe(1)
    expect(await idsIn(one)).toHaveLength(50)
  })

  test('writes batched entries along with an immediate one', async () => {
    const one = openServer(memoryRiak())
    void one.writer.put('all', buildEntry(1), 'batched')
    await one.writer.put('all', buildEntry(2), 'cached')
    expect(await idsIn(one)).toHaveLength(2)
  })

  test('throws on a failed flush and writes the newest entries on the next', async () => {
    const riak = memoryRiak()
    let isUnreachable = true
    const one = openServer(
      interceptRiak(riak, {
        beforePut: ({ key }) => {
          if (isUnreachable && key === 'all') throw lost()
        },
      }),
    )
    void one.writer.put('all', buildEntry(1, 1_000), 'batched')
    void one.writer.put('all', buildEntry(2), 'batched')
    void one.writer.put('tag/a', buildEntry(1), 'batched')
    await expect(one.writer.flush()).rejects.toThrow('the process died here')
    expect(await one.reader.all('tag/a', 'edit')).toHaveLength(1)
    void one.writer.put('all', buildEntry(1, 2_000), 'batched')
    isUnreachable = false
    await one.writer.flush()
    const stored = await one.reader.all('all', 'edit')
    expect(stored.map(({ clock }) => clock)).toEqual([2_000, 1_000])
  })

  test('splits 400 unordered entries into segments without losing or miscounting any', async () => {
    overrideLimits({ segmentBytesMax: 16_384 })
    const riak = memoryRiak()
    const one = openServer(riak)
    const order = Array.from({ length: 400 }, (_, n) => (n * 169) % 400)
    for (let at = 0; at < order.length; at += 50) {
      const batch = order.slice(at, at + 50)
      await Promise.all(batch.map((n) => one.writer.put('all', buildEntry(n), 'cached')))
    }
    expect(new Set(await idsIn(one)).size).toBe(400)
    const directory = await one.reader.directory('all', 'edit')
    expect(directory.segments.length).toBeGreaterThan(5)
    const { page } = await one.reader.page('all', { order: 'descending', limit: 20 })
    expect(page.total).toBe(400)
    expect(page.entries.map(({ id }) => id)).toEqual(
      Array.from({ length: 20 }, (_, n) => buildEntry(399 - n).id),
    )
    for (const key of await riak.listKeys({ type: 'indexes', bucket: 'blog' })) {
      const found = await riak.get({ type: 'indexes', bucket: 'blog', key })
      for (const { value } of found?.siblings ?? []) {
        expect(value.length).toBeLessThan(limits.segmentBytesMax * 3)
      }
    }
  })

  test('stays within the object size limit when three times as many bytes arrive together', async () => {
    overrideLimits({ segmentBytesMax: 4_096, objectBytesMax: 49_152 })
    const riak = memoryRiak()
    const one = openServer(riak)
    const large = Array.from({ length: 64 }, (_, n) => {
      const entry = buildEntry(n)
      return { ...entry, data: { ...entry.data!, summary: `${n}`.padEnd(2_000, 'x') } }
    })
    await Promise.all(large.map((entry) => one.writer.put('all', entry, 'cached')))
    expect(await idsIn(one)).toHaveLength(64)
    const { page } = await one.reader.page('all', { order: 'descending', limit: 1 })
    expect(page.total).toBe(64)
  })

  test('loses no entries when two servers write and split a listing concurrently', async () => {
    overrideLimits({ segmentBytesMax: 16_384 })
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const servers = [openServer(riak, clock), openServer(riak, clock)]
    const writing = servers.map(async ({ writer }, side) => {
      for (let at = 0; at < 140; at += 20) {
        await Promise.all(
          Array.from({ length: 20 }, (_, n) =>
            writer.put('all', buildEntry((at + n) * 2 + side), 'cached'),
          ),
        )
      }
    })
    await clock.drive(Promise.all(writing), 40)
    // The next write relocates any misplaced entries.
    await clock.drive(servers[0]!.writer.put('all', buildEntry(5_000), 'fresh'), 40)
    expect(new Set(await idsIn(servers[1]!)).size).toBe(281)
    expect((await servers[1]!.reader.directory('all', 'edit')).segments.length).toBeGreaterThan(5)
    for (const key of await riak.listKeys({ type: 'indexes', bucket: 'blog' })) {
      const found = await riak.get({ type: 'indexes', bucket: 'blog', key })
      expect(found?.siblings.length).toBeLessThanOrEqual(10)
    }
  })

  test('preserves the entry of another server when writing from a stale cache', async () => {
    const riak = memoryRiak()
    const [one, two] = [openServer(riak), openServer(riak)]
    await one.writer.put('all', buildEntry(1), 'cached')
    await two.writer.put('all', buildEntry(2), 'fresh')
    await one.writer.put('all', buildEntry(3), 'cached')
    expect(await idsIn(one)).toEqual([1, 2, 3].map((n) => buildEntry(n).id))
  })

  test('quarantines and replaces a corrupt directory, and marks it for rebuild', async () => {
    const riak = memoryRiak()
    const one = openServer(riak)
    const garbage = new TextEncoder().encode('{"schema":99,"kind":"directory"}')
    const at = { type: 'indexes', bucket: 'blog', key: 'all' }
    await riak.put(at, { value: garbage, contentType: 'application/json' })
    await expect(one.reader.directory('all', 'page')).rejects.toMatchObject({
      code: 'BLOG_UNREADABLE_VALUE',
    })
    await one.writer.put('all', buildEntry(1), 'fresh')
    expect([...one.lost]).toEqual(['all'])
    expect(await idsIn(one)).toHaveLength(1)
    const [quarantinedKey] = await riak.listKeys({ type: 'quarantine', bucket: 'blog' })
    const copy = await riak.get({ type: 'quarantine', bucket: 'blog', key: quarantinedKey! })
    expect(new TextDecoder().decode(copy?.siblings[0]?.value)).toContain('"schema":99,"kind"')
  })
})

describe('the directory of a listing', () => {
  const limit = limits.listingPosts
  /** An entry that was saved at the time of entry `savedAt`. */
  const publish = (server: Server, n: number, savedAt = n) =>
    server.writer.put('all', buildEntry(n, start + savedAt * 3_600_000), 'cached')
  const readPage = (server: Server, request: Partial<PageRequest> = {}) =>
    server.reader.page('all', { order: 'descending', limit, ...request })

  test('holds the first page and at most a third more, and longer pages stay full', async () => {
    const server = openServer(memoryRiak())
    for (let n = 1; n <= 230; n++) {
      await publish(server, n)
      await server.writer.idle()
      const { page, directory, segments } = await readPage(server)
      expect([page.total, page.entries.length, segments]).toEqual([n, Math.min(n, limit), []])
      expect(directory.entries.length).toBeLessThanOrEqual(40)
    }
    for (let n = 101; n <= 230; n++) {
      const { page } = await readPage(server, { limit: 100, cursor: buildEntry(n).sort })
      expect(page.entries).toHaveLength(100)
    }
  })

  test('does not count scheduled posts towards the first page', async () => {
    const server = openServer(memoryRiak())
    await Promise.all(Array.from({ length: 90 }, (_, n) => publish(server, n, 59)))
    const { page, directory, segments } = await readPage(server, { below: buildEntry(60).sort })
    expect([page.entries.length, segments, directory.segments.length]).toEqual([limit, [], 1])
  })

  test('is rewritten for a move within a segment, and for every fourth edited post', async () => {
    const server = openServer(memoryRiak())
    await Promise.all(Array.from({ length: 50 }, (_, n) => publish(server, n)))
    const readClock = async () => (await readPage(server)).directory.segments[0]!.clock
    const first = start + 50 * 3_600_000
    const clocks = []
    for (let n = 1; n <= 5; n++) {
      await server.writer.put('all', buildEntry(n, first + n), 'cached')
      clocks.push(await readClock())
    }
    expect(clocks.map((clock) => clock > first)).toEqual([false, false, false, true, true])
    const clock = (await readClock()) + 1
    const moved = { ...buildEntry(9, clock), sort: sortKey(start, buildEntry(9).id) }
    await Promise.all(
      [moved, buildEntry(9, clock, false)].map((entry) =>
        server.writer.put('all', entry, 'cached'),
      ),
    )
    expect(await readClock()).toBeGreaterThanOrEqual(clock)
  })

  test('has the right total after two servers split it at different entries', async () => {
    const [riak, hooks] = [memoryRiak(), {} as Hooks]
    const [slow, fast] = [openServer(interceptRiak(riak, hooks)), openServer(riak)]
    hooks.afterPut = async ({ key }) => {
      if (key !== 'all') await publish(fast, 41)
    }
    await Promise.all(Array.from({ length: 41 }, (_, n) => publish(slow, n)))
    expect((await readPage(fast)).page.total).toBe(42)
    expect(await idsIn(fast)).toHaveLength(42)
  })
})

test('a tombstone removes a same-version entry written by an older server', async () => {
  const { writer, reader } = openServer(memoryRiak())
  await writer.put('all', buildEntry(1), 'fresh')
  await writer.put('all', buildEntry(1, 1_000, false), 'fresh')
  expect(await reader.all('all', 'edit')).toEqual([])
})

/** Adds entries through random servers, on virtual time. @returns the bytes that were put. */
async function measureBusyListing(serverCount: number, gapMs: number, latencyMs: number) {
  const scheduler = new Scheduler()
  const clock: Clock = {
    nowMs: () => scheduler.epochMs + scheduler.nowMs,
    monotonicMs: () => scheduler.nowMs,
    after: (ms, task) => scheduler.after(ms, task),
    afterTurn: (task) => void scheduler.after(0, task),
  }
  const [arrivals, network] = [seededRandom(1), seededRandom(2)]
  const delay = () => scheduler.sleep(latencyMs / 2 + (network.uint32() % latencyMs))
  let bytes = 0
  const riak = interceptRiak(memoryRiak(clock), {
    beforeGet: delay,
    afterPut: delay,
    beforePut(_at, { value }) {
      bytes += value.length
      return delay()
    },
  })
  const servers = Array.from({ length: serverCount }, () => openServer(riak, clock))
  await scheduler.run(async () => {
    const puts = []
    for (let n = 0; n < 200; n++) {
      const { writer } = servers[arrivals.uint32() % serverCount]!
      puts.push(writer.put('all', buildEntry(n), 'cached'))
      await scheduler.sleep(arrivals.uint32() % (2 * gapMs))
    }
    const lastMs = scheduler.nowMs
    await Promise.all(puts)
    expect(scheduler.nowMs - lastMs).toBeLessThan(3_000)
    expect(await idsIn(servers[0]!)).toHaveLength(200)
  })
  return bytes
}

test.each([
  [10, 4, 2],
  [25, 40, 2.5],
  [200, 4, 1.2],
])(
  'with an entry every %i ms and %i ms of latency, four servers put less than %d times the bytes of one',
  async (gapMs, latencyMs, factor) => {
    const one = await measureBusyListing(1, gapMs, latencyMs)
    const four = await measureBusyListing(4, gapMs, latencyMs)
    expect(four).toBeLessThan(factor * one)
  },
)
