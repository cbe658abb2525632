import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { OperationError } from '../../../src/kernel/errors.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import type { Search } from '../../../src/search/search.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { interceptRiak } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog, type LogLine } from '../../support/open-blog.ts'
import { searchThreads, type SearchThreads } from '../../../src/simulator/world/search-threads.ts'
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
async function server(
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

const whole = ({ search }: Server): Promise<boolean> =>
  until('the index is complete', 10_000, () => search.state().isWhole)

const finds = (on: Server, query: string, titles: readonly string[]): Promise<boolean> =>
  until(`"${query}" finds ${titles.join()}`, 10_000, async () => {
    expect(await on.find(query)).toEqual(titles)
    return true
  })

async function write(blog: Blog, title: string, body: string, more = {}): Promise<string> {
  const { post } = await blog.posts.create(
    { title, body, status: 'published', publishedAt: '2020-01-01T00:00:00Z', ...more },
    { by: 'ann' },
  )
  return post.id
}

async function writeSome(riak: MemoryRiakKv, count: number): Promise<string[]> {
  const blog = await blogOn(riak)
  const ids: string[] = []
  for (let n = 0; n < count; n++) ids.push(await write(blog, `Post ${n}`, `heron x${n}`))
  await blog.stop()
  return ids
}

describe('the initial search index build', () => {
  test('indexes all posts and reports completion', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 40)
    const on = await server(riak)
    await whole(on)
    expect(on.search.state()).toMatchObject({ posts: 40, known: 40, isWhole: true, archive: 40 })
    expect(await on.find('x17')).toEqual(['Post 17'])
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
    const on = await server(riak)
    await whole(on)
    expect(await on.find('otter')).toEqual(['Shown'])
  })

  test('retries through a store outage', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 5)
    let failures = 2
    const on = await server(riak, {
      beforeGet: (type) => {
        if (type === 'posts' && failures-- > 0) throw new OperationError('BLOG_UNAVAILABLE', 'away')
      },
    })
    await whole(on)
    expect(on.search.state().posts).toBe(5)
    expect(on.lines.map(({ event }) => event)).toContain(
      'search indexing failed and will be retried',
    )
  })

  test('skips post bodies beyond the size limit and logs that once', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 20)
    const on = await server(riak, { bytesMax: 1 })
    await whole(on)
    expect(await on.find('Post 3')).toEqual(['Post 3'])
    expect((await on.search.find('x3', { offset: 0, limit: 5 })).total).toBe(0)
    expect(on.lines.filter(({ event }) => event.includes('index is full'))).toHaveLength(1)
  })
})

describe('search after a write', () => {
  test('reflects a local create, edit and delete immediately', async () => {
    const on = await server(memoryRiak())
    await whole(on)
    const id = await write(on.blog, 'New', 'otter')
    await finds(on, 'otter', ['New'])
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await on.blog.posts.save(id, { body: 'badger' }, change)
    await finds(on, 'badger', ['New'])
    await finds(on, 'otter', [])
    await on.blog.posts.save(id, { status: 'deleted' }, change)
    await finds(on, 'badger', [])
  })

  test('refreshes a cached excerpt after an edit on another server', async () => {
    const riak = memoryRiak()
    const on = await server(riak)
    await whole(on)
    const id = await write(on.blog, 'Pond', 'An otter')
    const excerpt = async (): Promise<string | undefined> => {
      const { results } = await on.search.find('Pond', { offset: 0, limit: 1 })
      return results[0]?.text.map(({ text }) => text).join('')
    }
    await finds(on, 'otter', ['Pond'])
    expect([await excerpt(), await excerpt()]).toEqual(['An otter', 'An otter'])
    const there = await blogOn(riak)
    await there.posts.save(id, { body: 'A heron' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    expect(await excerpt()).toBe('A heron')
    await there.stop()
  })

  test('of another server, or of a command, is found, and read once', async () => {
    const riak = memoryRiak()
    const here = await server(riak)
    await whole(here)
    const there = await blogOn(riak)
    const id = await write(there, 'Elsewhere', 'otter')
    await finds(here, 'otter', ['Elsewhere'])
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await there.posts.save(id, { body: 'badger' }, change)
    await finds(here, 'badger', ['Elsewhere'])
    await finds(here, 'otter', [])
    here.reads.length = 0
    await new Promise((later) => setTimeout(later, 1_500))
    expect(here.reads).toEqual([])
    await there.stop()
  })

  test('finds another server’s post on the first search after an idle period', async () => {
    const riak = memoryRiak()
    const here = await server(riak)
    await whole(here)
    const there = await blogOn(riak)
    await write(there, 'Elsewhere', 'otter')
    await new Promise((later) => setTimeout(later, 1_100))
    expect(here.reads.filter((key) => key !== '')).toEqual([])
    expect(await here.find('otter')).toEqual(['Elsewhere'])
    await there.stop()
  })

  test('indexes a bulk import incrementally and reports the backlog', async () => {
    const riak = memoryRiak()
    let isSlow = false
    const here = await server(riak, {
      beforeGet: async (type) => {
        if (isSlow && type === 'posts') await new Promise((later) => setTimeout(later, 5))
      },
    })
    await whole(here)
    isSlow = true
    await writeSome(riak, 300)
    const behind = await until('a backlog is reported', 10_000, async () => {
      await here.find('heron')
      const state = here.search.state()
      return state.unread > 0 && state.posts > 0 && state
    })
    expect(behind.isWhole).toBe(false)
    expect(behind.posts + behind.unread).toBeLessThanOrEqual(300)
    await until('all are found', 15_000, () => here.search.state().posts === 300)
    await whole(here)
    expect(here.search.state().unread).toBe(0)
  })

  test('drops a cached result that another server unpublished', async () => {
    const riak = memoryRiak()
    const [id = ''] = await writeSome(riak, 3)
    let reads = 0
    const here = await server(riak, {
      beforeGet: (type) => Promise.resolve(void (reads += type === 'posts' ? 1 : 0)),
    })
    await whole(here)
    const found = async (): Promise<number> =>
      (await here.search.find('heron', { offset: 0, limit: 10 })).results.length
    await until('a search reads no post', 15_000, async () => {
      reads = 0
      return (await found()) === 3 && reads === 0
    })
    const there = await blogOn(riak)
    await there.posts.save(id, { status: 'draft' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    await until('it is left out', 10_000, async () => (await found()) === 2)
    await there.stop()
  })
})

describe('the search indexer on restart', () => {
  test('reads only the posts changed since the snapshot', async () => {
    const riak = memoryRiak()
    const ids = await writeSome(riak, 200)
    const file = memoryFile()
    const first = await server(riak, { file })
    await whole(first)
    await first.stop()

    const meanwhile = await blogOn(riak)
    const change = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await meanwhile.posts.save(ids[7] ?? '', { body: 'marten' }, change)
    const fresh = await write(meanwhile, 'Fresh', 'marten')
    await meanwhile.stop()

    const second = await server(riak, { file })
    await until('it has caught up', 10_000, async () => (await second.find('marten')).length === 2)
    const read = new Set(second.reads)
    expect(read).toEqual(new Set([ids[7], fresh]))
    expect(second.search.state()).toMatchObject({ posts: 201, isWhole: true })
  })

  test('loads a complete snapshot without the store', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 10)
    const file = memoryFile()
    const first = await server(riak, { file })
    await whole(first)
    await first.stop()
    let isAway = false
    const second = await server(riak, {
      file,
      beforeGet: () => {
        if (isAway) throw new OperationError('BLOG_UNAVAILABLE', 'away')
      },
    })
    isAway = true
    await whole(second)
    expect(second.search.state().posts).toBe(10)
  })

  test('resumes an interrupted initial build', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 100)
    const file = memoryFile()
    let left = 40
    const first = await server(riak, {
      file,
      beforeGet: (type) => {
        if (type === 'posts' && left-- <= 0) throw new OperationError('BLOG_UNAVAILABLE', 'away')
      },
    })
    await until('some are read', 10_000, () => first.search.state().known >= 16)
    await first.stop()
    const known = first.search.state().known
    expect(first.search.state().isWhole).toBe(false)
    const second = await server(riak, { file })
    await whole(second)
    expect(second.search.state().posts).toBe(100)
    expect(second.reads.length).toBeLessThanOrEqual(100 - known)
  })

  test('logs a corrupt snapshot and rebuilds the index', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 10)
    const file = memoryFile()
    file.bytes = new Uint8Array(5_000).fill(7)
    const on = await server(riak, { file })
    await whole(on)
    expect(on.search.state().posts).toBe(10)
    expect(on.lines.map(({ event }) => event)).toContain(
      'the search snapshot is unusable; rebuilding the index',
    )
    await until('it is saved', 10_000, () => file.replacements > 0)
  })

  test('logs a failed snapshot write and keeps serving searches', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 3)
    const file = memoryFile()
    file.failure = new Error('no space left on the device')
    const on = await server(riak, { file })
    await whole(on)
    expect(await on.find('heron')).toHaveLength(3)
    await until('the failure is logged', 10_000, () =>
      on.lines.some(({ event }) => event === 'the search index could not be saved'),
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
    await writeSome(riak, 1)
    return { riak, bring: async () => runTestRestore(await blogOn(riak), folder.at('old')) }
  }

  test('on a server that runs during the import', async () => {
    const { riak, bring } = await withOldExport()
    const on = await server(riak)
    await whole(on)
    await bring()
    await finds(on, 'walrus', ['Old'])
  })

  test('on a server whose snapshot predates the import', async () => {
    const { riak, bring } = await withOldExport()
    const file = memoryFile()
    const before = await server(riak, { file })
    await whole(before)
    await before.stop()
    await bring()
    await finds(await server(riak, { file }), 'walrus', ['Old'])
  })
})

describe('when the search thread crashes', () => {
  test('a new thread loads the snapshot and catches up', async () => {
    const riak = memoryRiak()
    await writeSome(riak, 20)
    const file = memoryFile()
    const on = await server(riak, { file })
    await whole(on)
    await until('it is saved', 10_000, () => file.bytes !== undefined)
    on.reads.length = 0
    on.threads.crash('out of memory')
    await write(on.blog, 'Meanwhile', 'marten')
    await until('search has recovered', 20_000, async () => (await on.find('marten')).length === 1)
    expect(await on.find('x17')).toEqual(['Post 17'])
    expect(on.threads.count).toBe(2)
    expect(new Set(on.reads.filter((key) => key !== '')).size).toBeLessThan(20)
  })

  test('searches fail with BLOG_UNAVAILABLE until it restarts', async () => {
    const on = await server(memoryRiak())
    await whole(on)
    on.threads.crash('out of memory')
    await expect(on.find('otter')).rejects.toMatchObject({ code: 'BLOG_UNAVAILABLE' })
  })
})

test('the search indexer rescans after a burst of writes overflows its queue', async () => {
  const riak = memoryRiak()
  const on = await server(riak, { pendingChangesMax: 2 })
  await whole(on)
  const count = 50
  await Promise.all(Array.from({ length: count }, (_, n) => write(on.blog, `Post ${n}`, 'otter')))
  await until('all are found', 15_000, () => on.search.state().posts === count)
})
