import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest'

import { catalogs } from '../../buckets/indexes/bucket.ts'
import { findKind } from '../../buckets/registry/lookup.ts'
import { checkSearch } from '../../src/cli/commands/checks/search.ts'
import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { jobTable } from '../../src/common/jobs/job-table.ts'
import { connectOpenSearch } from '../../src/search/opensearch/connection.ts'
import { indexDefinition } from '../../src/search/opensearch/documents.ts'
import { OpenSearchFeeder } from '../../src/search/opensearch/feeder.ts'
import { searchOnOpenSearch } from '../../src/search/opensearch/search.ts'
import { aliasOf, lagMsMax, SiteIndexes } from '../../src/search/opensearch/site-indexes.ts'
import { SearchOutageError } from '../../src/search/search-thread.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { describeFilterContract } from '../contract/search-filters.contract.ts'
import {
  describeSearchContract,
  edit,
  publish,
  titlesOf,
  waitForHits,
  waitMs,
} from '../contract/search.contract.ts'
import { overrideLimits } from '../support/limits.ts'
import { blogOn, memoryRiak, recordingLog } from '../support/open-blog.ts'
import {
  hasOpenSearch,
  startOpenSearch,
  withoutOpenSearch,
  type OpenSearchNode,
} from '../support/opensearch-node.ts'
import {
  startOpenSearchProxy,
  type Fault,
  type ProxiedRequest,
} from '../support/opensearch-proxy.ts'
import { until } from '../support/program.ts'
import { realClock } from '../support/real-clock.ts'
import { describeServerOnOpenSearch } from './opensearch-server-suite.ts'

const firstPage = { offset: 0, limit: 100 }
const isPostBulk = ({ path, body }: ProxiedRequest): boolean =>
  path.includes('_bulk') && body.includes('changedMs')

describe.skipIf(!hasOpenSearch)(
  `OpenSearch${hasOpenSearch ? '' : ` (${withoutOpenSearch})`}`,
  () => {
    let node: OpenSearchNode
    let prefixes = 0
    beforeAll(async () => {
      node = await startOpenSearch({
        settings: { 'discovery.type': 'single-node', 'node.attr.zone': 'a' },
      })
    })
    afterAll(() => node.remove())

    // Every change, rebuild and retry waits for the next run of these jobs. The built server keeps the real intervals.
    beforeAll(() => {
      const [sync, recent] = [jobTable['sync-search-index'], jobTable['index-recent-posts']]
      const original = [{ ...sync }, { ...recent }]
      const backoff = { firstMs: 100, maxMs: 400 }
      Object.assign(sync, { everyMs: 300, backoff })
      Object.assign(recent, { everyMs: 100, backoff })
      return () => {
        Object.assign(sync, original[0])
        Object.assign(recent, original[1])
      }
    })

    /** What a server starts for one site. */
    function startServer(blog: Blog, { url = node.url, prefix = `test${++prefixes}` } = {}) {
      const [clock, log] = [realClock(), recordingLog()]
      const connection = connectOpenSearch({ nodes: [url], login: undefined, prefix }, clock)
      const alias = aliasOf({ prefix, site: blog.site, centre: undefined })
      const deps = { blog, clock, log, connection, alias }
      const [search, feeder] = [searchOnOpenSearch(deps), new OpenSearchFeeder(deps)]
      const stop = async (): Promise<void> => {
        await Promise.all([search.stop(), feeder.stop()])
      }
      onTestFinished(() => stop().then(() => blog.stop()))
      search.start()
      feeder.start()
      const indexes = new SiteIndexes(alias, connection.sender({ timeoutMs: waitMs }))
      const waitUntilLive = (generation: number) =>
        until('a complete index is live', waitMs, async () => {
          const [index, ...others] = await indexes.list()
          const isLive =
            others.length === 0 && index?.isLive === true && index.generation >= generation
          return isLive && (await indexes.status()).syncedAtMs !== undefined && index
        })
      return { search, feeder, indexes, prefix, log, stop, waitUntilLive }
    }

    async function startBehindProxy(titles: readonly string[]) {
      const proxy = await startOpenSearchProxy(node.url)
      onTestFinished(() => proxy.close())
      const riak = memoryRiak()
      const blog = await blogOn(riak)
      const ids: string[] = []
      for (const title of titles) ids.push(await publish(blog, { title, body: 'otter' }))
      const url = `http://127.0.0.1:${proxy.port}`
      const server = startServer(blog, { url })
      const index = await server.waitUntilLive(0)
      return { ...server, proxy, riak, blog, ids, index, url }
    }

    describeSearchContract((blog) => startServer(blog).search)
    describeFilterContract((blog) => startServer(blog).search)

    test('receives no text of drafts, unlisted or scheduled posts', async () => {
      const { blog, proxy, search } = await startBehindProxy([])
      const hidden = { title: 'Secret', body: 'secret', tags: ['secret'], author: 'Secret' }
      await publish(blog, { ...hidden, status: 'draft' })
      await publish(blog, { ...hidden, unlisted: true })
      await publish(blog, { ...hidden, publishedAt: '2999-01-01T00:00:00Z' })
      await publish(blog, { title: 'A', body: 'otter' })
      await waitForHits(search, 'otter', ['A'])
      expect(proxy.requests.filter(({ body }) => /secret/i.test(body))).toEqual([])
    })

    test('stores only registered kinds of records in Riak', async () => {
      const { riak } = await startBehindProxy([])
      const { type } = catalogs
      const keys = (await riak.listKeys({ type, bucket: 'blog' })).filter((key) =>
        key.startsWith('search/'),
      )
      expect(keys.map((key) => findKind({ type, key })?.name)).toEqual([
        'cluster-state',
        'cluster-state',
      ])
    })

    test('rejects an update that arrives late or twice', async () => {
      const { blog, ids, proxy, search, indexes } = await startBehindProxy(['A'])
      const [id = ''] = ids
      proxy.intercept = (request) =>
        isPostBulk(request) && request.body.includes('heron') ? 'down' : undefined
      await edit(blog, id, { body: 'heron' })
      await until('the edit is sent', waitMs, () =>
        proxy.requests.some(({ body }) => body.includes('heron')),
      )
      await edit(blog, id, { status: 'draft' })
      await waitForHits(search, 'otter', [])
      const stale = proxy.requests.filter(
        (request) => isPostBulk(request) && /heron|otter/.test(request.body),
      )
      expect(stale.length).toBeGreaterThan(1)
      for (const request of stale)
        expect(await (await proxy.forward(request)).text()).toContain('version_conflict')
      expect((await indexes.status()).posts).toBe(0)
    })

    test('hides a retracted post that is still indexed', async () => {
      const { blog, ids, feeder, search } = await startBehindProxy(['A', 'B'])
      await feeder.stop()
      await edit(blog, ids[0] ?? '', { status: 'draft' })
      const response = await until('a response', waitMs, () => search.find('otter', firstPage))
      expect([titlesOf(response), response.total]).toEqual([['B'], 2])
    })

    test.each<Fault>(['down', 'hang'])(
      'reports search as unavailable while it is %s, logs that once, and recovers',
      async (fault) => {
        const { blog, proxy, search, log, url } = await startBehindProxy(['A'])
        overrideLimits({ searchTimeoutMs: 500 })
        proxy.intercept = ({ path }) =>
          fault === 'hang' && !path.includes('_search?') ? 'down' : fault
        await publish(blog, { title: 'B', body: 'otter' })
        for (let searches = 0; searches < 2; searches++) {
          const error: unknown = await search
            .find('otter', firstPage)
            .catch((thrown: unknown) => thrown)
          expect(error).toBeInstanceOf(SearchOutageError)
          expect(String(error)).not.toContain(url)
        }
        expect(log.lines.filter(({ event }) => event === 'search is unavailable')).toHaveLength(1)
        proxy.intercept = () => undefined
        await waitForHits(search, 'otter', ['A', 'B'])
      },
    )

    test('detects a write block, flags results once they are stale, and catches up afterwards', async () => {
      const { blog, search, indexes, index, prefix } = await startBehindProxy(['A'])
      const block = (isBlocked: boolean) =>
        node.request('PUT', `/${index.name}/_settings`, { 'index.blocks.write': isBlocked })
      await indexes.assertWritable(index)
      await block(true)
      await publish(blog, { title: 'B', body: 'otter' })
      await expect(indexes.assertWritable(index)).rejects.toMatchObject({
        type: 'cluster_block_exception',
      })
      const clock = { ...realClock(), nowMs: () => Date.now() + lagMsMax }
      const connection = connectOpenSearch({ nodes: [node.url], login: undefined, prefix }, clock)
      const later = searchOnOpenSearch({
        blog,
        clock,
        log: recordingLog(),
        connection,
        alias: indexes.alias,
      })
      const stale = await until('a response', waitMs, () => later.find('otter', firstPage))
      expect([titlesOf(stale), stale.state.isComplete]).toEqual([['A'], false])
      await block(false)
      await waitForHits(search, 'otter', ['A', 'B'])
    })

    test.each<Fault>(['invalid', 'too-large'])(
      'names a post that is rejected as %s, indexes the others and completes a rebuild',
      async (fault) => {
        const { blog, proxy, search, feeder, waitUntilLive } = await startBehindProxy(['A'])
        proxy.intercept = ({ body }) => (body.includes('poison') ? fault : undefined)
        const id = await publish(blog, { title: 'Bad', body: 'otter poison' })
        await publish(blog, { title: 'B', body: 'otter' })
        await waitUntilLive((await feeder.beginRebuild()).generation)
        await waitForHits(search, 'otter', ['A', 'B'])
        const failed = blog.jobRunner.failedItems('sync-search-index')
        expect(failed.list()).toMatchObject([{ key: id }])
        await edit(blog, id, { body: 'otter' })
        await waitForHits(search, 'otter', ['A', 'B', 'Bad'])
        await until('the failure is cleared', waitMs, () => failed.list().length === 0)
      },
    )

    test('keeps serving the old index until a rebuild is complete', async () => {
      const { blog, ids, proxy, search, feeder, index, waitUntilLive } = await startBehindProxy([
        'A',
        'B',
      ])
      proxy.intercept = ({ path }) =>
        path.includes('_bulk') && !path.includes(index.name) ? 'down' : undefined
      const { generation, name } = await feeder.beginRebuild()
      await until('the rebuild has begun', waitMs, () =>
        proxy.requests.some(({ path }) => path.startsWith(`/${name}.write`)),
      )
      await edit(blog, ids[0] ?? '', { status: 'draft' })
      await waitForHits(search, 'otter', ['B'])
      proxy.intercept = () => undefined
      await waitUntilLive(generation)
      await waitForHits(search, 'otter', ['B'])
    })

    test('rejects filters until an index of 0.6.0, which has no facets, is replaced', async () => {
      const { blog, proxy, url, prefix, indexes, index, stop } = await startBehindProxy(['A'])
      await stop()
      const name = `${indexes.alias}.1.format2`
      const { mappings, settings } = indexDefinition as {
        mappings: { properties: object }
        settings: object
      }
      await node.request('PUT', `/${name}`, {
        settings,
        mappings: { ...mappings, properties: { ...mappings.properties, facets: undefined } },
        aliases: { [`${name}.write`]: {} },
      })
      await indexes.activate({ ...index, name }, [index])
      proxy.intercept = ({ path }) =>
        path.includes('_bulk') && !path.includes(name) ? 'down' : undefined
      const { search, waitUntilLive } = startServer(blog, { url, prefix })
      await waitForHits(search, 'otter', ['A'])
      const filtered = { ...firstPage, filter: [['kind:post']] }
      await expect(search.find('otter', filtered)).rejects.toThrow('Filters are unavailable')
      proxy.intercept = () => undefined
      await waitUntilLive(2)
      expect(titlesOf(await search.find('otter', filtered))).toEqual(['A'])
    })

    test('builds a new index after its deletion, a cache reset or a language change', async () => {
      const { blog, search, index, waitUntilLive } = await startBehindProxy(['A'])
      let { generation } = index
      for (const cause of [
        () => node.request('DELETE', `/${index.name}`),
        () => blog.localState.reset(),
        () => blog.changeSettings({ language: 'de' }, 'ann'),
      ]) {
        await cause()
        ;({ generation } = await waitUntilLive(generation + 1))
        await waitForHits(search, 'otter', ['A'])
      }
    })

    describe('with replicas balanced across zones', () => {
      const reason = 'a multiple of total awareness attributes [4]'
      const balance = (zones: string | null) =>
        node.request('PUT', '/_cluster/settings', {
          transient: {
            'cluster.routing.allocation.awareness.attributes': zones && 'zone',
            'cluster.routing.allocation.awareness.force.zone.values': zones,
            'cluster.routing.allocation.awareness.balance': zones && true,
          },
        })
      afterEach(() => balance(null))

      async function runDoctor(prefix: string): Promise<string[]> {
        const variables = { RINGPOST_SEARCH_URL: node.url, RINGPOST_SEARCH_PREFIX: prefix }
        const findings = await checkSearch(readEnvironment(variables), { clock: realClock() })
        return findings.map(({ state, what }) => `${state}: ${what}`)
      }
      const waitForFailure = (blog: Blog) =>
        until('the admin shows a failure', waitMs, () =>
          blog.jobRunner
            .statuses()
            .flatMap(({ failedItems = [] }) => failedItems)
            .at(0),
        )

      test('reports why an index is rejected, except to readers, and recovers with two zones', async () => {
        await balance('a,b,c,d')
        const blog = await blogOn(memoryRiak())
        await publish(blog, { title: 'A', body: 'otter' })
        const { search, prefix, indexes } = startServer(blog)
        expect(await runDoctor(prefix)).toEqual([
          expect.stringMatching(/^wrong: .*attributes \[4\]/),
        ])
        expect((await waitForFailure(blog)).error).toContain(reason)
        await expect(search.find('otter', firstPage)).rejects.toThrow(
          /^Search is temporarily unavailable\.$/,
        )
        await balance('a,b')
        await waitForHits(search, 'otter', ['A'])
        expect(blog.jobRunner.statuses().filter(({ failedItems }) => failedItems)).toEqual([])
        await balance('a,b,c')
        expect(await indexes.findRejection()).toBeUndefined()
        const created = await node.request<object>('GET', `/${prefix}-*/_alias`)
        expect(Object.keys(created)).toHaveLength(1)
      })

      test('keeps the live index up to date while its replacement is rejected', async () => {
        await balance('a,b,c')
        const { blog, prefix, url, stop, index, indexes } = await startBehindProxy(['A'])
        await stop()
        await balance('a,b,c,d')
        await blog.localState.reset()
        const restartedMs = Date.now()
        startServer(blog, { prefix, url })
        await until(
          'the live index has had another pass',
          waitMs,
          async () => ((await indexes.status(index.name)).syncedAtMs ?? 0) >= restartedMs,
        )
        expect((await waitForFailure(blog)).error).toContain(reason)
        expect(await runDoctor(prefix)).toEqual([
          expect.stringMatching(/^ok: /),
          expect.stringMatching(/^note: .*attributes \[4\]/),
        ])
      })
    })

    test('replaces the index of another store, and resumes its own after a restart', async () => {
      const { stop, prefix, index, proxy, url } = await startBehindProxy(['Old'])
      await stop()
      const blog = await blogOn(memoryRiak())
      await publish(blog, { title: 'New', body: 'otter' })
      const first = startServer(blog, { prefix })
      const { name } = await first.waitUntilLive(index.generation + 1)
      await first.stop()
      await publish(blog, { title: 'Later', body: 'otter' })
      const sent = proxy.requests.length
      const second = startServer(blog, { prefix, url })
      await waitForHits(second.search, 'otter', ['New', 'Later'])
      expect((await second.waitUntilLive(0)).name).toBe(name)
      expect(proxy.requests.slice(sent).filter(({ body }) => body.includes('~en:new'))).toEqual([])
    })

    test('isolates sites whose names differ only in case or punctuation', async () => {
      const riak = memoryRiak()
      const sites = ['a.b', 'A.b', 'a_b']
      const blogs = await Promise.all(sites.map((site) => blogOn(riak, { site })))
      for (const blog of blogs) await publish(blog, { title: blog.site, body: 'otter' })
      const servers = blogs.map((blog) => startServer(blog, { prefix: 'sites' }))
      for (const [at, { search }] of servers.entries())
        await waitForHits(search, 'otter', sites.slice(at, at + 1))
    })

    test('equals a rebuild after random edits on two servers and random faults', async () => {
      const random = seededRandom(73)
      const pick = <T>(items: readonly T[]): T => items[random.uint32() % items.length] as T
      const words = ['otter', 'heron', 'badger', 'marten']
      const titles = Array.from({ length: 12 }, (_, n) => `Post ${n}`)
      const { blog, riak, ids, proxy, search, prefix, url } = await startBehindProxy(titles)
      const other = await blogOn(riak)
      startServer(other, { prefix, url })
      const faults = seededRandom(74)
      proxy.intercept = (request) =>
        isPostBulk(request)
          ? (['down', 'lost', 'partial', undefined] as const)[faults.uint32() % 4]
          : undefined
      for (let round = 0; round < 6; round++) {
        const sent = proxy.requests.filter(isPostBulk).length
        for (let edits = 0; edits < 6; edits++) {
          const status = pick(['published', 'published', 'draft'] as const)
          await edit(pick([blog, other]), pick(ids), {
            status,
            body: `${pick(words)} ${pick(words)} ${round}`,
          })
        }
        await until(
          'a write is attempted',
          waitMs,
          () => proxy.requests.filter(isPostBulk).length > sent,
        )
      }
      proxy.intercept = () => undefined
      const copy = await blogOn(riak, { centre: 'elsewhere' })
      const rebuilt = startServer(copy)
      await rebuilt.waitUntilLive(0)
      // A delayed write may still arrive at any time.
      for (const request of proxy.requests.filter(isPostBulk).toReversed())
        await proxy.forward(request)
      await until('both indexes give the same results', waitMs, async () => {
        for (const word of [...words, 'otter heron']) {
          const [actual, expected] = await Promise.all([
            search.find(word, firstPage),
            rebuilt.search.find(word, firstPage),
          ])
          expect([titlesOf(actual), actual.total]).toEqual([
            titlesOf(expected),
            expected.results.length,
          ])
        }
        return true
      })
    })

    describeServerOnOpenSearch(() => node)
  },
)
