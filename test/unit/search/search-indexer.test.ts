import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import type { DeclaredFields } from '../../../buckets/posts/fields/declared-fields.ts'
import type { ContentTypeSchema } from '../../../buckets/sites/content-types.ts'
import { OperationError } from '../../../src/common/errors.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { toSearchPost } from '../../../src/search/search-post.ts'
import { createTestEngine, searchable } from '../../support/search-posts.ts'
import type { Search } from '../../../src/search/search.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog, type LogLine } from '../../support/open-blog.ts'
import {
  searchThreads,
  type SearchThreads,
} from '../../../src/testing/simulator/world/search-threads.ts'
import { memoryFile, searchOn, type MemoryFile } from '../../support/open-search.ts'
import { until } from '../../support/program.ts'
import { realClock } from '../../support/real-clock.ts'
import { runTestRestore, runTestExport, exportsFolder } from '../../support/round-trip.ts'

const stops: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const stop of stops.splice(0).reverse()) await stop()
})

interface Server {
  readonly blog: Blog
  readonly search: Search
  readonly threads: SearchThreads
  readonly lines: readonly LogLine[]
  /** Ids of posts that were read from Riak since the start. */
  readonly reads: string[]
  readonly stop: () => Promise<void>
  find(query: string): Promise<readonly string[]>
}

/** A server on the cluster `riak`, with its index in `file`. */
async function startServer(
  riak: MemoryRiakKv,
  options: {
    file?: MemoryFile
    beforeGet?: (type: string) => void | Promise<void>
    bytesMax?: number
    pendingChangesMax?: number
  } = {},
): Promise<Server> {
  const log = recordingLog()
  const reads: string[] = []
  const counted = interceptRiak(riak, {
    beforeGet: async ({ type, key }) => {
      await options.beforeGet?.(type)
      if (type === 'posts') reads.push(key)
    },
  })
  const blog = await blogOn(counted, { log })
  const threads = searchThreads(realClock())
  const search = searchOn(blog, { ...options, log, threads })
  let isStopped = false
  const stop = async (): Promise<void> => {
    if (isStopped) return
    isStopped = true
    await search.stop()
    await blog.stop()
  }
  stops.push(stop)
  search.start()
  return {
    blog,
    search,
    threads,
    lines: log.lines,
    reads,
    stop,
    async find(query) {
      const { results } = await search.find(query, { offset: 0, limit: 100 })
      return results.map(({ post }) => post.title)
    },
  }
}

const waitUntilIndexed = ({ search }: Server): Promise<boolean> =>
  until('the index is complete', 10_000, () => search.state().isComplete)

const waitForResults = (
  running: Server,
  query: string,
  titles: readonly string[],
): Promise<boolean> =>
  until(`"${query}" finds ${titles.join()}`, 10_000, async () => {
    expect(await running.find(query)).toEqual(titles)
    return true
  })

async function write(blog: Blog, title: string, body: string, more = {}): Promise<string> {
  const { post } = await blog.posts.create(
    { title, body, status: 'published', publishedAt: '2020-01-01T00:00:00Z', ...more },
    { by: 'ann' },
  )
  return post.id
}

async function seedPosts(riak: MemoryRiakKv, count: number): Promise<string[]> {
  const blog = await blogOn(riak)
  const ids: string[] = []
  for (let n = 0; n < count; n++) ids.push(await write(blog, `Post ${n}`, `heron x${n}`))
  await blog.stop()
  return ids
}

describe('the initial search index build', () => {
  test('indexes all posts and reports completion', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 40)
    const running = await startServer(riak)
    await waitUntilIndexed(running)
    expect(running.search.state()).toMatchObject({
      posts: 40,
      known: 40,
      isComplete: true,
      archive: 40,
    })
    expect(await running.find('x17')).toEqual(['Post 17'])
  })

  test('excludes draft, deleted and scheduled posts from results', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    await write(blog, 'Draft', 'otter', { status: 'draft' })
    await write(blog, 'Future', 'otter', { publishedAt: '2999-01-01T00:00:00Z' })
    const gone = await write(blog, 'Deleted', 'otter')
    await blog.posts.save(gone, { status: 'deleted' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    await write(blog, 'Shown', 'otter')
    await blog.stop()
    const running = await startServer(riak)
    await waitUntilIndexed(running)
    expect(await running.find('otter')).toEqual(['Shown'])
  })

  test('retries through a store outage', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 5)
    let failures = 2
    const running = await startServer(riak, {
      beforeGet: (type) => {
        if (type === 'posts' && failures-- > 0) throw new OperationError('BLOG_UNAVAILABLE', 'away')
      },
    })
    await waitUntilIndexed(running)
    expect(running.search.state().posts).toBe(5)
    expect(running.lines.map(({ event }) => event)).toContain(
      'search indexing failed and will be retried',
    )
  })

  test('skips post bodies beyond the size limit and logs that once', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 20)
    const running = await startServer(riak, { bytesMax: 1 })
    await waitUntilIndexed(running)
    expect(await running.find('Post 3')).toEqual(['Post 3'])
    expect((await running.search.find('x3', { offset: 0, limit: 5 })).total).toBe(0)
    expect(running.lines.filter(({ event }) => event.includes('index is full'))).toHaveLength(1)
  })
})

describe('search after a write', () => {
  test('reflects a local create, edit and delete immediately', async () => {
    const running = await startServer(memoryRiak())
    await waitUntilIndexed(running)
    const id = await write(running.blog, 'New', 'otter')
    await waitForResults(running, 'otter', ['New'])
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await running.blog.posts.save(id, { body: 'badger' }, change)
    await waitForResults(running, 'badger', ['New'])
    await waitForResults(running, 'otter', [])
    await running.blog.posts.save(id, { status: 'deleted' }, change)
    await waitForResults(running, 'badger', [])
  })

  test('refreshes a cached excerpt after an edit on another server', async () => {
    const riak = memoryRiak()
    const running = await startServer(riak)
    await waitUntilIndexed(running)
    const id = await write(running.blog, 'Pond', 'An otter')
    const excerpt = async (): Promise<string | undefined> => {
      const { results } = await running.search.find('Pond', { offset: 0, limit: 1 })
      return results[0]?.text.map(({ text }) => text).join('')
    }
    await waitForResults(running, 'otter', ['Pond'])
    expect([await excerpt(), await excerpt()]).toEqual(['An otter', 'An otter'])
    const remote = await blogOn(riak)
    await remote.posts.save(id, { body: 'A heron' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    expect(await excerpt()).toBe('A heron')
    await remote.stop()
  })

  test('finds another server’s post and reads it only once', async () => {
    const riak = memoryRiak()
    const local = await startServer(riak)
    await waitUntilIndexed(local)
    const remote = await blogOn(riak)
    const id = await write(remote, 'Elsewhere', 'otter')
    await waitForResults(local, 'otter', ['Elsewhere'])
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await remote.posts.save(id, { body: 'badger' }, change)
    await waitForResults(local, 'badger', ['Elsewhere'])
    await waitForResults(local, 'otter', [])
    local.reads.length = 0
    await new Promise((later) => setTimeout(later, 1_500))
    expect(local.reads).toEqual([])
    await remote.stop()
  })

  test('finds another server’s post on the first search after an idle period', async () => {
    const riak = memoryRiak()
    const local = await startServer(riak)
    await waitUntilIndexed(local)
    const remote = await blogOn(riak)
    await write(remote, 'Elsewhere', 'otter')
    await new Promise((later) => setTimeout(later, 1_100))
    expect(local.reads.filter((key) => key !== '')).toEqual([])
    expect(await local.find('otter')).toEqual(['Elsewhere'])
    await remote.stop()
  })

  test('indexes a bulk import incrementally and reports the backlog', async () => {
    const riak = memoryRiak()
    let isSlow = false
    const local = await startServer(riak, {
      beforeGet: async (type) => {
        if (isSlow && type === 'posts') await new Promise((later) => setTimeout(later, 5))
      },
    })
    await waitUntilIndexed(local)
    isSlow = true
    await seedPosts(riak, 300)
    const behind = await until('a backlog is reported', 10_000, async () => {
      await local.find('heron')
      const state = local.search.state()
      return state.unread > 0 && state.posts > 0 && state
    })
    expect(behind.isComplete).toBe(false)
    expect(behind.posts + behind.unread).toBeLessThanOrEqual(300)
    await until('all are found', 15_000, () => local.search.state().posts === 300)
    await waitUntilIndexed(local)
    expect(local.search.state().unread).toBe(0)
  })

  test('drops a cached result that another server unpublished', async () => {
    const riak = memoryRiak()
    const [id = ''] = await seedPosts(riak, 3)
    let reads = 0
    const local = await startServer(riak, {
      beforeGet: (type) => Promise.resolve(void (reads += type === 'posts' ? 1 : 0)),
    })
    await waitUntilIndexed(local)
    const found = async (): Promise<number> =>
      (await local.search.find('heron', { offset: 0, limit: 10 })).results.length
    await until('a search reads no post', 15_000, async () => {
      reads = 0
      return (await found()) === 3 && reads === 0
    })
    const remote = await blogOn(riak)
    await remote.posts.save(id, { status: 'draft' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    await until('it is left out', 10_000, async () => (await found()) === 2)
    await remote.stop()
  })
})

describe('the search indexer on restart', () => {
  test('reads only the posts changed since the snapshot', async () => {
    const riak = memoryRiak()
    const ids = await seedPosts(riak, 40)
    const file = memoryFile()
    const first = await startServer(riak, { file })
    await waitUntilIndexed(first)
    await first.stop()

    const meanwhile = await blogOn(riak)
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await meanwhile.posts.save(ids[7] ?? '', { body: 'marten' }, change)
    const fresh = await write(meanwhile, 'Fresh', 'marten')
    await meanwhile.stop()

    const second = await startServer(riak, { file })
    await until('it has caught up', 10_000, async () => (await second.find('marten')).length === 2)
    const read = new Set(second.reads)
    expect(read).toEqual(new Set([ids[7], fresh]))
    expect(second.search.state()).toMatchObject({ posts: 41, isComplete: true })
  })

  test('loads a complete snapshot without the store', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 10)
    const file = memoryFile()
    const first = await startServer(riak, { file })
    await waitUntilIndexed(first)
    await first.stop()
    let isDown = false
    const second = await startServer(riak, {
      file,
      beforeGet: () => {
        if (isDown) throw new OperationError('BLOG_UNAVAILABLE', 'away')
      },
    })
    isDown = true
    await waitUntilIndexed(second)
    expect(second.search.state().posts).toBe(10)
  })

  test('resumes an interrupted initial build', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 100)
    const file = memoryFile()
    let left = 40
    const first = await startServer(riak, {
      file,
      beforeGet: (type) => {
        if (type === 'posts' && left-- <= 0) throw new OperationError('BLOG_UNAVAILABLE', 'away')
      },
    })
    await until('some are read', 10_000, () => first.search.state().known >= 16)
    await first.stop()
    const known = first.search.state().known
    expect(first.search.state().isComplete).toBe(false)
    const second = await startServer(riak, { file })
    await waitUntilIndexed(second)
    expect(second.search.state().posts).toBe(100)
    expect(second.reads.length).toBeLessThanOrEqual(100 - known)
  })

  test('logs a corrupt snapshot and rebuilds the index', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 10)
    const file = memoryFile()
    file.bytes = new Uint8Array(5_000).fill(7)
    const running = await startServer(riak, { file })
    await waitUntilIndexed(running)
    expect(running.search.state().posts).toBe(10)
    expect(running.lines.map(({ event }) => event)).toContain(
      'the search snapshot is unusable; rebuilding the index',
    )
    await until('it is saved', 10_000, () => file.replacements > 0)
  })

  test('logs a failed snapshot write and keeps serving searches', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 3)
    const file = memoryFile()
    file.failure = new Error('no space left on the device')
    const running = await startServer(riak, { file })
    await waitUntilIndexed(running)
    expect(await running.find('heron')).toHaveLength(3)
    await until('the failure is logged', 10_000, () =>
      running.lines.some(({ event }) => event === 'the search index could not be saved'),
    )
  })
})

describe('search finds restored posts with old timestamps', () => {
  /** A blog with a post of today, and the export of one that was written last year. */
  async function withOldExport(): Promise<{ riak: MemoryRiakKv; bring: () => Promise<unknown> }> {
    const folder = exportsFolder()
    onTestFinished(() => folder.remove())
    const clock = { ...realClock(), nowMs: () => Date.now() - 365 * 86_400_000 }
    const old = await blogOn(memoryRiak(), { clock })
    await write(old, 'Old', 'walrus')
    await runTestExport(old, folder.at('old'))
    const riak = memoryRiak()
    await seedPosts(riak, 1)
    return { riak, bring: async () => runTestRestore(await blogOn(riak), folder.at('old')) }
  }

  test('on a server that runs during the import', async () => {
    const { riak, bring } = await withOldExport()
    const running = await startServer(riak)
    await waitUntilIndexed(running)
    await bring()
    await waitForResults(running, 'walrus', ['Old'])
  })

  test('on a server whose snapshot predates the import', async () => {
    const { riak, bring } = await withOldExport()
    const file = memoryFile()
    const before = await startServer(riak, { file })
    await waitUntilIndexed(before)
    await before.stop()
    await bring()
    await waitForResults(await startServer(riak, { file }), 'walrus', ['Old'])
  })
})

describe('when the search thread crashes', () => {
  test('a new thread loads the snapshot and catches up', async () => {
    const riak = memoryRiak()
    await seedPosts(riak, 20)
    const file = memoryFile()
    const running = await startServer(riak, { file })
    await waitUntilIndexed(running)
    await until('it is saved', 10_000, () => file.bytes !== undefined)
    running.reads.length = 0
    running.threads.crash('out of memory')
    await write(running.blog, 'Meanwhile', 'marten')
    await until(
      'search has recovered',
      20_000,
      async () => (await running.find('marten')).length === 1,
    )
    expect(await running.find('x17')).toEqual(['Post 17'])
    expect(running.threads.count).toBe(2)
    expect(new Set(running.reads.filter((key) => key !== '')).size).toBeLessThan(20)
  })

  test('searches fail with BLOG_UNAVAILABLE until it restarts', async () => {
    const running = await startServer(memoryRiak())
    await waitUntilIndexed(running)
    running.threads.crash('out of memory')
    await expect(running.find('otter')).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
  })
})

test('the search indexer rescans after a burst of writes overflows its queue', async () => {
  const riak = memoryRiak()
  const running = await startServer(riak, { pendingChangesMax: 2 })
  await waitUntilIndexed(running)
  const count = 50
  await Promise.all(
    Array.from({ length: count }, (_, n) => write(running.blog, `Post ${n}`, 'otter')),
  )
  await until('all are found', 15_000, () => running.search.state().posts === count)
})

test('the search index accepts a version with a lower clock only if completeUntilMs is after the indexed clock', () => {
  const { put, find } = createTestEngine(searchable('post', { text: 'heron', changedMs: 50 }))
  const countAfterPut = (more: { completeUntilMs?: number }): number => {
    put(searchable('post', { text: 'otter', changedMs: 40, ...more }))
    return find('otter').total
  }
  const reads = [{}, { completeUntilMs: 45 }, { completeUntilMs: 55 }]
  expect(reads.map(countAfterPut)).toEqual([0, 0, 1])
})

test('replaces a snapshot of 0.6.0, which has hidden text and no facets', async () => {
  const riak = memoryRiak()
  const blog = await blogOn(riak)
  const id = await write(blog, 'Birds', 'A heron\n\n[^a]: An otter')
  const post = toSearchPost((await blog.postScan.readMany([id])).get(id)!, {})
  await blog.stop()
  const facts = { markMs: post.changedMs + 86_400_000, isWhole: true }
  const old = { ...post, text: 'A heron An otter', facets: [] }
  const bytes = createTestEngine(old).ask('save', facts)
  new DataView(bytes.buffer).setUint32(8, 6, true)

  const file = { ...memoryFile(), bytes }
  const running = await startServer(riak, { file })
  await waitForResults(running, 'heron', ['Birds'])
  await waitForResults(running, 'otter', [])
  const at = { offset: 0, limit: 1, filter: [['kind:post']] }
  expect((await running.search.find('heron', at)).total).toBe(1)
  expect((await running.search.find('ottre', at)).meant).toBeUndefined()
  await running.stop()
  const restarted = createTestEngine()
  expect(restarted.ask('load', { bytes: file.bytes }).state.posts).toBe(1)
  expect(restarted.ask('unknown', { changes: [post] })).toEqual([])
})

describe('a removed custom field', () => {
  const declareEvent = (blog: Blog, properties: ContentTypeSchema['properties']) =>
    blog.changeSettings(
      { kinds: [{ name: 'event', schema: { type: 'object', title: 'Event', properties } }] },
      'ann',
    )
  const event = {
    title: 'Fair',
    status: 'published',
    type: 'event',
    data: { phone: 'otter' },
  } as const

  test('leaves a snapshot that was saved before the removal', async () => {
    const [riak, file] = [memoryRiak(), memoryFile()]
    const first = await startServer(riak, { file })
    await declareEvent(first.blog, { phone: { type: 'string' } })
    await first.blog.posts.create(event, { by: 'ann' })
    await waitForResults(first, 'otter', ['Fair'])
    await first.stop()
    const blog = await blogOn(riak)
    await declareEvent(blog, {})
    await blog.stop()

    const second = await startServer(riak, { file })
    await waitForResults(second, 'fair', ['Fair'])
    expect(await second.find('otter')).toEqual([])
  })

  test('does not hide its posts on a server that counts purges, as one with a data folder does', async () => {
    const file = { ...memoryFile(), countPurges: async () => 0 }
    const server = await startServer(memoryRiak(), { file })
    await declareEvent(server.blog, { phone: { type: 'string' } })
    await server.blog.posts.create(event, { by: 'ann' })
    await waitForResults(server, 'otter', ['Fair'])
    expect(await server.search.flush?.(10_000)).toBe(true)
    await declareEvent(server.blog, {})
    await waitForResults(server, 'fair', ['Fair'])
    expect(await server.find('otter')).toEqual([])
  })

  test('is not matched by a document that waits to be indexed again', () => {
    const fields = { type: 'event', included: ['phone'], omitted: [] }
    const { ask } = createTestEngine(searchable('current', { text: 'otter', fields }))
    const count = (declared: DeclaredFields | undefined): number =>
      ask('find', { query: 'otter', nowMs: 2_000, declared, offset: 0, limit: 9 }).total
    expect([{}, { event: ['phone'] }, { event: [] }, undefined].map(count)).toEqual([1, 1, 0, 0])
  })
})
