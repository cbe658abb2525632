/**
 * `size.*`: measures blogs of 10, 10,000 or a million posts. The baseline is the smallest blog in the run.
 *
 *     generate-store.ts ─▶ data ─▶ ringpost index verify, index rebuild
 *                            └───▶ ringpost serve ◀─ one connection: pages, searches, saves
 *                                  smallest blog  ◀─ the same requests, in alternating rounds
 */

import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import { systemClock } from '../../src/runtime/system-clock.ts'
import type { HttpLoad } from './http-load.ts'
import { makeStore } from './made-store.ts'
import { measureBeside } from './measure.ts'
import { watchMemory } from './memory.ts'
import { createToken } from './pages-part.ts'
import type { Context, Part } from './part.ts'
import { type Served, freshFolder, startProgram, startServe } from './program.ts'
import type { Unit } from './report.ts'
import { sizeId, sizeSlug, sizeTag, sizeWord } from './size-posts.ts'
import { median, percentile } from './statistics.ts'
import { type Worker, startWorker } from './worker.ts'

const sizesDefault = [10, 10_000]
/** The number of posts and search terms sampled from across the blog. */
const inTurn = 500
const saves = 20
const wholeMsMax = 3_600_000
const html = { accept: 'text/html,*/*;q=0.8', 'accept-encoding': 'gzip, deflate, br, zstd' }
/** A Ringpost cookie makes the request bypass the page cache. */
const visitor = { ...html, cookie: 'ringpost_fresh=1' }

interface Blog {
  readonly posts: number
  readonly data: string
  /** Reports a result with the smallest blog as its baseline. @param p99 - ms, or MiB for memory. */
  readonly tell: (name: string, value: number, unit: Unit, p99?: number) => void
}

const ofCommands = ['size.verify', 'size.rebuild']
const ofServer = [
  ...['size.start', 'size.search.ready', 'size.memory', 'size.page.cached'],
  ...['size.home', 'size.post', 'size.tag', 'size.search', 'size.save'],
]

export const sizePart: Part = {
  names: [...ofCommands, ...ofServer],
  isExtra: true,

  async run(context) {
    const load = startWorker<HttpLoad>('http-load.ts')
    context.cleanUp(load.end)
    const floors = new Map<string, number>()
    let smallest: Served | undefined
    for (const posts of context.sizes.length === 0 ? sizesDefault : context.sizes) {
      const blog: Blog = {
        posts,
        data: await dataOf(context, posts),
        tell(name, value, unit, p99 = value) {
          // Large blogs are slow, so print each result immediately.
          context.tell(`  ${name} ${value.toFixed(1)} ${unit}`)
          const floor = floors.get(name) ?? value
          floors.set(name, floor)
          const times = unit === 's' ? 1_000 : 1
          const shown = { p50: value * times, p99: p99 * times, floor }
          if (context.wants(name)) context.done({ name: `${name}@${posts}`, value, unit, ...shown })
        },
      }
      context.tell(`size: ${posts} posts`)
      await measureCommands(context, blog)
      if (!ofServer.some(context.wants)) continue
      const server = await measureStart(context, blog)
      smallest ??= server
      await measurePages(context, blog, load, [server, smallest])
      if (context.wants('size.save')) await measureSaves(blog, server)
      if (server !== smallest) await server.stop()
    }
  },
}

/** Reuses or generates a store with the given number of posts. */
async function dataOf({ keep, cleanUp, tell }: Context, posts: number): Promise<string> {
  const folder = keep === undefined ? freshFolder('size') : { path: keep, remove: () => undefined }
  cleanUp(folder.remove)
  const path = join(folder.path, String(posts))
  if (existsSync(path)) return path
  tell(`size: generating a store of ${posts} posts`)
  const begun = `${path}-begun`
  rmSync(begun, { recursive: true, force: true })
  mkdirSync(begun, { recursive: true })
  await startProgram({ args: ['index', 'verify'], env: { RINGPOST_DATA: begun } }).done()
  await makeStore(begun, posts, systemClock())
  renameSync(begun, path)
  return path
}

async function measureCommands(context: Context, { data, tell }: Blog): Promise<void> {
  for (const verb of ['verify', 'rebuild']) {
    if (!context.wants(`size.${verb}`)) continue
    const beganMs = performance.now()
    const { profileFolder } = context
    const env = { RINGPOST_DATA: data }
    const running = startProgram({ args: ['index', verb], env, profileFolder })
    const memory = watchMemory(running.pid, 200)
    await running.done().finally(memory.stop)
    const most = Math.max(0, ...memory.samples().map(({ mib }) => mib))
    context.tell(`  index ${verb}: peak ${Math.round(most)} MiB`)
    tell(`size.${verb}`, (performance.now() - beganMs) / 1_000, 's')
  }
}

/** Measures a cold start without a saved search index, until the first page and until the index is complete. */
async function measureStart(context: Context, { data, tell }: Blog): Promise<Served> {
  rmSync(join(data, 'search'), { recursive: true, force: true })
  const beganMs = performance.now()
  const seconds = (): number => (performance.now() - beganMs) / 1_000
  const server = await startServe(data, context)
  context.cleanUp(server.stop)
  const memory = watchMemory(server.pid, 500)
  await textOf(`${server.url}/`)
  tell('size.start', seconds(), 's')
  // Poll with a rare word, so that the query does not slow down indexing.
  const asked = `${server.url}/api/search?q=${sizeWord(30_000)}`
  while (!(await textOf(asked)).includes('"isWhole":true')) {
    if (seconds() > wholeMsMax / 1_000) throw new Error('timed out waiting for the search index')
    await rest(200)
  }
  tell('size.search.ready', seconds(), 's')
  const sizes = memory.stop().map(({ mib }) => mib)
  tell('size.memory', sizes.at(-1) ?? 0, 'MiB', Math.max(...sizes))
  return server
}

async function textOf(address: string, init?: RequestInit): Promise<string> {
  const answer = await fetch(address, init)
  const text = await answer.text()
  if (!answer.ok) throw new Error(`${address} responded with ${answer.status}: ${text}`)
  return text
}

async function measurePages(
  context: Context,
  { posts }: Blog,
  load: Worker<HttpLoad>,
  [server, smallest]: readonly [Served, Served],
): Promise<void> {
  const spread = (count: number): readonly number[] => {
    const step = Math.max(1, count / inTurn)
    return Array.from({ length: Math.min(count, inTurn) }, (_, n) => Math.floor(n * step))
  }
  const words = spread(2_000).map((n) => `/search?q=${sizeWord(n)}`)
  for (const [name, pathsOf, headers] of [
    ['size.page.cached', () => ['/'], html],
    ['size.home', () => ['/'], visitor],
    ['size.post', (of: number) => spread(of).map((n) => `/posts/${sizeSlug(n)}`), visitor],
    ['size.tag', () => [`/tags/${sizeTag}`], visitor],
    ['size.search', () => words, visitor],
  ] as const) {
    if (!context.wants(name)) continue
    const round = (of: Served, paths: readonly string[]) => (seconds: number) =>
      load.call('round', { url: of.url, paths, headers, connections: 1, seconds })
    await measureBeside(context, {
      name: `${name}@${posts}`,
      unit: 'requests/s',
      pid: server.pid,
      program: round(server, pathsOf(posts)),
      floor: round(smallest, pathsOf(1)),
    })
  }
}

/** Changes a post's title, which rewrites its entry in every listing. */
async function measureSaves({ data, posts, tell }: Blog, { url }: Served): Promise<void> {
  const authorization = `Bearer ${await createToken(data)}`
  const address = `${url}/api/posts/${sizeId(posts - 1)}`
  const headers = { authorization, 'content-type': 'application/json', 'if-match': '*' }
  const times: number[] = []
  for (let n = 0; n < saves; n++) {
    const body = JSON.stringify({ title: `Saved ${n} times` })
    const beganMs = performance.now()
    await textOf(address, { method: 'PATCH', headers, body })
    times.push(performance.now() - beganMs)
  }
  const sorted = times.toSorted((a, b) => a - b)
  tell('size.save', median(times), 'ms', percentile(sorted, 0.99))
}
