/**
 * `size.*`: measures blogs of 10, 10,000 or a million posts. The baseline is the smallest blog in the run.
 *
 *     generate-store.ts ─▶ data ─▶ ringpost index verify, index rebuild
 *                            └───▶ ringpost serve ◀─ one connection: pages, searches, saves
 *                                  smallest blog  ◀─ the same requests, in alternating rounds
 */

import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { dayMs } from '../../src/common/time/time-zone.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import type { HttpLoad } from './http-load.ts'
import { makeStore } from './generate-store.ts'
import { measureWithBaseline } from './measure.ts'
import { watchMemory } from './memory.ts'
import { createToken } from './pages-suite.ts'
import type { Context, Suite } from './suite.ts'
import { type RunningServer, freshFolder, startNode, startProgram, startServe } from './program.ts'
import { waitForIndex } from './search-index.ts'
import type { Unit } from './report.ts'
import { type PostLength, sizeId, sizeSlug, sizeTag, sizeWord } from './size-posts.ts'
import { median, percentile } from './statistics.ts'
import { type Worker, startWorker } from './worker.ts'

const sizesDefault = [10, 10_000]
/** The number of posts and search terms sampled from across the blog. */
const sampleSize = 500
const saves = 20
const indexTimeoutMs = 3_600_000
const html = { accept: 'text/html,*/*;q=0.8', 'accept-encoding': 'gzip, deflate, br, zstd' }
/** A Ringpost cookie makes the request bypass the page cache. */
const uncachedHeaders = { ...html, cookie: 'ringpost_fresh=1' }

interface Blog {
  readonly posts: number
  readonly data: string
  /** Reports a result with the smallest blog as its baseline. @param p99 - ms, or MiB for memory. */
  readonly report: (name: string, value: number, unit: Unit, p99?: number) => void
}

const commandBenchmarks = ['size.verify', 'size.rebuild', 'size.heap.verify', 'size.heap.rebuild']
const serverBenchmarks = [
  ...['size.start', 'size.search.ready', 'size.memory', 'size.page.cached'],
  ...['size.home', 'size.post', 'size.tag', 'size.search', 'size.save'],
]

export const sizeSuite: Suite = {
  names: [...commandBenchmarks, ...serverBenchmarks],
  isExtra: true,

  async run(context) {
    const load = startWorker<HttpLoad>('http-load.ts')
    context.cleanUp(load.end)
    const floors = new Map<string, number>()
    let smallest: RunningServer | undefined
    for (const posts of context.sizes.length === 0 ? sizesDefault : context.sizes) {
      const blog: Blog = {
        posts,
        data: await prepareStore(context, posts),
        report(name, value, unit, p99 = value) {
          // Large blogs are slow, so print each result immediately.
          context.logProgress(`  ${name} ${value.toFixed(1)} ${unit}`)
          const floor = floors.get(name) ?? value
          floors.set(name, floor)
          const times = unit === 's' ? 1_000 : 1
          const shown = { p50: value * times, p99: p99 * times, floor }
          if (context.wants(name))
            context.addResult({ name: `${name}@${posts}`, value, unit, ...shown })
        },
      }
      context.logProgress(`size: ${posts} posts`)
      await measureCommands(context, blog)
      await measureHeap(context, blog)
      if (!serverBenchmarks.some(context.wants)) continue
      const server = await measureStart(context, blog)
      smallest ??= server
      await measurePages(context, blog, load, [server, smallest])
      if (context.wants('size.save')) await measureSaves(blog, server)
      if (server !== smallest) await server.stop()
    }
  },
}

/** Reuses or generates a store with the given number of posts. */
export async function prepareStore(
  { keep, cleanUp, logProgress }: Context,
  posts: number,
  length: PostLength = 'short',
): Promise<string> {
  const folder = keep === undefined ? freshFolder('size') : { path: keep, remove: () => undefined }
  cleanUp(folder.remove)
  const path = join(folder.path, length === 'short' ? String(posts) : `${posts}-${length}`)
  if (existsSync(path)) return path
  logProgress(`size: generating a store of ${posts} posts`)
  const partialPath = `${path}-begun`
  rmSync(partialPath, { recursive: true, force: true })
  mkdirSync(partialPath, { recursive: true })
  await startProgram({
    args: ['token', 'create', '--name', 'bench'],
    env: { RINGPOST_DATA: partialPath },
  }).done()
  // All posts get one save time. If it were within the last day, every poll for changes would list them all.
  const clock = { ...systemClock(), nowMs: () => Date.now() - 2 * dayMs }
  await makeStore(partialPath, posts, clock, length)
  renameSync(partialPath, path)
  return path
}

async function measureCommands(context: Context, { data, report }: Blog): Promise<void> {
  for (const subcommand of ['verify', 'rebuild']) {
    if (!context.wants(`size.${subcommand}`)) continue
    const beganMs = performance.now()
    const { profileFolder } = context
    const env = { RINGPOST_DATA: data }
    const running = startProgram({ args: ['index', subcommand], env, profileFolder })
    const memory = watchMemory(running.pid, 200)
    await running.done().finally(memory.stop)
    const peak = Math.max(0, ...memory.samples().map(({ mib }) => mib))
    context.logProgress(`  index ${subcommand}: peak ${Math.round(peak)} MiB`)
    report(`size.${subcommand}`, (performance.now() - beganMs) / 1_000, 's')
  }
}

/** The node runs in its own process, so that only the command's heap counts. */
async function measureHeap(context: Context, { data, report }: Blog): Promise<void> {
  const probe = new URL('heap-probe.js', import.meta.url).href
  const env = { RINGPOST_DATA: data, NODE_OPTIONS: `--expose-gc --import ${probe}` }
  for (const subcommand of ['verify', 'rebuild']) {
    if (!context.wants(`size.heap.${subcommand}`)) continue
    const node = await startNode(data)
    const running = startProgram({ args: ['index', subcommand], env })
    await running.done().finally(node.stop)
    const [, bytes] = await running.waitForOutput(/^peak heap (\d+)$/m)
    report(`size.heap.${subcommand}`, Number(bytes) / 2 ** 20, 'MiB')
  }
}

/** Measures a cold start without a saved search index, until the first page and until the index is complete. */
async function measureStart(context: Context, { data, report }: Blog): Promise<RunningServer> {
  rmSync(join(data, 'search'), { recursive: true, force: true })
  const beganMs = performance.now()
  const seconds = (): number => (performance.now() - beganMs) / 1_000
  const server = await startServe(data, context)
  context.cleanUp(server.stop)
  const memory = watchMemory(server.pid, 500)
  await fetchText(`${server.url}/`)
  report('size.start', seconds(), 's')
  await waitForSearchIndex(server)
  report('size.search.ready', seconds(), 's')
  const sizes = memory.stop().map(({ mib }) => mib)
  report('size.memory', sizes.at(-1) ?? 0, 'MiB', Math.max(...sizes))
  return server
}

export function waitForSearchIndex({ url }: RunningServer): Promise<void> {
  // Poll with a rare word, so that the query does not slow down indexing.
  return waitForIndex(`${url}/api/search?q=${sizeWord(30_000)}`, indexTimeoutMs)
}

async function fetchText(endpoint: string, init?: RequestInit): Promise<string> {
  const response = await fetch(endpoint, init)
  const text = await response.text()
  if (!response.ok) throw new Error(`${endpoint} responded with ${response.status}: ${text}`)
  return text
}

async function measurePages(
  context: Context,
  { posts }: Blog,
  load: Worker<HttpLoad>,
  [server, smallest]: readonly [RunningServer, RunningServer],
): Promise<void> {
  const spread = (count: number): readonly number[] => {
    const step = Math.max(1, count / sampleSize)
    return Array.from({ length: Math.min(count, sampleSize) }, (_, n) => Math.floor(n * step))
  }
  const words = spread(2_000).map((n) => `/search?q=${sizeWord(n)}`)
  for (const [name, listPaths, headers] of [
    ['size.page.cached', () => ['/'], html],
    ['size.home', () => ['/'], uncachedHeaders],
    ['size.post', (of: number) => spread(of).map((n) => `/posts/${sizeSlug(n)}`), uncachedHeaders],
    ['size.tag', () => [`/tags/${sizeTag}`], uncachedHeaders],
    ['size.search', () => words, uncachedHeaders],
  ] as const) {
    if (!context.wants(name)) continue
    const round = (of: RunningServer, paths: readonly string[]) => (seconds: number) =>
      load.call('round', { url: of.url, paths, headers, connections: 1, seconds })
    await measureWithBaseline(context, {
      name: `${name}@${posts}`,
      unit: 'requests/s',
      pid: server.pid,
      program: round(server, listPaths(posts)),
      floor: round(smallest, listPaths(1)),
    })
  }
}

/** Changes a post's title, which rewrites its entry in every listing. */
async function measureSaves({ data, posts, report }: Blog, { url }: RunningServer): Promise<void> {
  const authorization = `Bearer ${await createToken(data)}`
  const endpoint = `${url}/api/posts/${sizeId(posts - 1)}`
  const headers = { authorization, 'content-type': 'application/json', 'if-match': '*' }
  const times: number[] = []
  for (let n = 0; n < saves; n++) {
    const body = JSON.stringify({ title: `Saved ${n} times` })
    const beganMs = performance.now()
    await fetchText(endpoint, { method: 'PATCH', headers, body })
    times.push(performance.now() - beganMs)
  }
  const sorted = times.toSorted((a, b) => a - b)
  report('size.save', median(times), 'ms', percentile(sorted, 0.99))
}
