/**
 * `load.mix`, `load.peak` and `load.memory`: a complete blog under heavy mixed traffic.
 *
 *     posts ─▶ ringpost import ─▶ data ─▶ ringpost serve ◀─ pages, feeds, searches, comments
 *                                             └ resident memory, sampled meanwhile
 *
 * `load.mix` is a closed loop that measures throughput. `load.peak` is an open loop at 60% of that throughput that
 * measures latency and memory growth. Any status other than 200, 303 or 304 fails the suite, because cheap rejections
 * would inflate the result.
 */

import { cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { corpusPath } from '../support/corpus.ts'
import { makePosts, writePosts } from './blog-data.ts'
import { cpuMs, stolenMs } from './machine.ts'
import { memorySlope, watchMemory, type MemorySample } from './memory.ts'
import type { MixFloor } from './mix-floor.ts'
import { kinds } from './request-kinds.ts'
import type { MixLoad, MixOptions, MixRound, Weights } from './mix-load.ts'
import type { Context, Suite } from './suite.ts'
import { type RunningServer, freshFolder, startProgram, startServe } from './program.ts'
import { readSite } from './read-site.ts'
import { waitForIndex } from './search-index.ts'
import { recordWarmResponse } from './warm-response.ts'
import { type Round, median, pairRounds, summarise, throughput } from './statistics.ts'
import { type Worker, startWorker } from './worker.ts'

const weights: Weights = { home: 50, post: 30, tag: 10, feed: 6, search: 3, comment: 1 }
/** Closed-loop clients pile up on search, the slowest request. With more, a slow machine sheds searches. */
const mixConnections = 16
const peakConnections = 64
/** A share of the measured capacity, because a fixed rate overloads a slow machine and idles a fast one. */
const peakShare = 0.6
/** Without `TEST_CORPUS`, about as many posts are generated. */
const realPosts = corpusPath('nodejs-blog')
const generatedPosts = 1_000
/** Long enough for a p99 that rests on dozens of requests. */
const roundSeconds = 2
const mixRounds = 9
/** Long enough to warm up the JIT and request every page. */
const warmUpSeconds = 10
const browser = { 'accept-encoding': 'gzip, deflate, br, zstd', accept: 'text/html,*/*;q=0.8' }

/** The blog server and the load generators for it and for the baseline. */
interface Fixture {
  readonly server: RunningServer
  readonly load: Worker<MixLoad>
  readonly floor: Worker<MixLoad>
}

export const loadSuite: Suite = {
  names: ['load.mix', 'load.peak', 'load.memory'],

  async run(context) {
    const { cleanUp, logProgress, wants } = context
    const folder = freshFolder('load')
    cleanUp(folder.remove)
    const data = await importBlog(context, folder.path)
    const server = await startServe(data, {
      ...context,
      // Use the production sync setting, and trust a proxy so that visitors have distinct IP addresses.
      sync: true,
      env: { TRUST_PROXY: '1' },
    })
    cleanUp(server.stop)
    const fixture = await prepare(context, server)
    logProgress('load: warming up')
    // Statuses are not checked yet: with cold caches, a slow machine sheds some searches.
    await fixture.load.call('round', { ...roundOptions(0), seconds: warmUpSeconds })
    await fixture.floor.call('round', roundOptions(0))
    const capacity = await measureMix(context, fixture)
    if (wants('load.peak') || wants('load.memory')) await measurePeak(context, fixture, capacity)
  },
}

/**
 * Imports the real corpus if it is available and `--posts` is not set, otherwise generated posts. @returns the data
 * folder.
 *
 * @param step - imports only every nth post, unless `--posts` is set.
 */
export async function importBlog(
  { logProgress, posts }: Context,
  folder: string,
  step = 1,
): Promise<string> {
  const isReal = posts === undefined && realPosts !== undefined
  const blog = join(folder, 'blog')
  const count = posts ?? Math.ceil(generatedPosts / step)
  logProgress(`${isReal ? "the Node.js project's blog" : `a blog of ${count} posts`} is imported`)
  if (isReal) copyPosts(realPosts, blog, step)
  else writePosts(blog, makePosts(count))
  const data = join(folder, 'data')
  const args = ['import', blog, '--storage-sync', 'off']
  await startProgram({ args, env: { RINGPOST_DATA: data } }).done()
  return data
}

function copyPosts(from: string, to: string, step: number): void {
  const posts = readdirSync(from, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.mdx?$/.test(file))
    .toSorted()
  const skipped = new Set(posts.filter((_, n) => n % step !== 0).map((file) => join(from, file)))
  cpSync(from, to, { recursive: true, dereference: true, filter: (path) => !skipped.has(path) })
}

/** The baseline server replays the blog's responses for the home page, newest post and most used tag. */
async function prepare({ logProgress, cleanUp }: Context, server: RunningServer): Promise<Fixture> {
  const { url } = server
  logProgress('load: reading every post once')
  const site = await readSite(url)
  await waitForIndex(`${url}/api/search?q=blog`)
  const load = startWorker<MixLoad>('mix-load.ts')
  cleanUp(load.end)
  await load.call('setSite', site)
  const record = (path = '/') => recordWarmResponse(`${url}${path}`, browser)
  const floorServer = startWorker<MixFloor>('mix-floor.ts')
  cleanUp(floorServer.end)
  const floorUrl = await floorServer.call('start', {
    home: await record(),
    post: await record(site.posts[0]?.path),
    tag: await record(site.tags[0]),
    feed: await record('/feed.atom'),
    search: await record(`/search?q=${encodeURIComponent(site.words[0] ?? 'blog')}`),
  })
  const floor = startWorker<MixLoad>('mix-load.ts')
  cleanUp(floor.end)
  await floor.call('setSite', { ...site, url: floorUrl })
  return { server, load, floor }
}

function roundOptions(round: number): MixOptions {
  return { weights, connections: mixConnections, seconds: roundSeconds, seed: 1 + round }
}

/** @returns the server's capacity in requests per second. */
async function measureMix(context: Context, fixture: Fixture): Promise<number> {
  const name = 'load.mix'
  const rounds = Array.from({ length: mixRounds }, (_, round) => roundOptions(1 + round))
  const { measured, floors, cpuMicros } = await alternate(context, fixture, name, rounds)
  const { perSecond, p50, p99 } = summarise(measured)
  if (context.wants(name)) {
    const rates = pairRounds(measured.map(throughput), floors.map(throughput))
    context.addResult({ name, ...rates, unit: 'requests/s', p50, p99, cpuMicros })
  }
  return perSecond
}

async function measurePeak(context: Context, fixture: Fixture, capacity: number): Promise<void> {
  const { loadSeconds, wants, addResult, logProgress } = context
  const name = 'load.peak'
  const perSecond = Math.ceil(capacity * peakShare)
  logProgress(
    `${name}: ${perSecond}/s, ${peakShare * 100}% of the measured ${Math.round(capacity)}/s`,
  )
  const rounds = Array.from({ length: Math.ceil(loadSeconds / roundSeconds) }, (_, round) => ({
    ...roundOptions(1 + mixRounds + round),
    connections: peakConnections,
    perSecond,
  }))
  const memory = watchMemory(fixture.server.pid, loadSeconds < 120 ? 1_000 : 5_000)
  const { measured, floors, cpuMicros } = await alternate(
    context,
    fixture,
    name,
    rounds,
    memory.samples,
  )
  const samples = memory.stop()
  if (wants(name)) {
    const { p50, p99 } = summarise(measured)
    const tail = (round: Round): number => round.p99
    addResult({
      name,
      ...pairRounds(measured.map(tail), floors.map(tail)),
      unit: 'ms',
      p50,
      p99,
      cpuMicros,
    })
  }
  if (wants('load.memory') && samples.length > 2) {
    const sizes = samples.map(({ mib }) => mib)
    addResult({
      name: 'load.memory',
      // Per minute under load: the server is idle during the baseline's rounds.
      value: memorySlope(samples) * (1 + floors.length / measured.length),
      unit: 'MiB/min',
      p50: median(sizes),
      p99: Math.max(...sizes),
      floor: 0,
    })
  }
}

/** Runs each round on the server and then, if the benchmark is selected, on the baseline. */
async function alternate(
  context: Context,
  fixture: Fixture,
  name: string,
  rounds: readonly MixOptions[],
  memory?: () => readonly MemorySample[],
) {
  const measured: Round[] = []
  const floors: Round[] = []
  const micros: number[] = []
  for (const options of rounds) {
    const { result, cpuMicros } = await measureRound(
      context,
      fixture,
      name,
      options,
      memory?.().at(-1),
    )
    measured.push(result.all)
    micros.push(...cpuMicros)
    if (context.wants(name)) floors.push((await fixture.floor.call('round', options)).all)
  }
  return { measured, floors, cpuMicros: micros.length === 0 ? undefined : median(micros) }
}

async function measureRound(
  { turn, logProgress }: Context,
  { server, load }: Fixture,
  name: string,
  of: MixOptions,
  memory?: MemorySample,
): Promise<{ readonly result: MixRound; readonly cpuMicros: readonly number[] }> {
  await turn()
  const before = cpuMs(server.pid)
  const loadBefore = cpuMs(load.pid)
  const stolenBefore = stolenMs()
  const result = await load.call('round', of)
  assertServed(result)
  const after = cpuMs(server.pid)
  const loadAfter = cpuMs(load.pid)
  if (before === undefined || after === undefined) return { result, cpuMicros: [] }
  const coreMs = result.all.seconds * 1_000
  const cores = `cores ${((after - before) / coreMs).toFixed(2)}`
  const loadCores = `load generator ${(((loadAfter ?? 0) - (loadBefore ?? 0)) / coreMs).toFixed(2)}`
  const stolen = `steal ${((stolenMs() - stolenBefore) / coreMs).toFixed(2)}`
  logProgress(`${name}: ${describeRound(result, memory)}; ${cores}, ${loadCores}, ${stolen}`)
  return { result, cpuMicros: [((after - before) * 1_000) / result.all.operations] }
}

function assertServed({ statuses }: MixRound): void {
  const rejected = Object.entries(statuses).filter(([name]) => !/ (?:200|303|304)$/.test(name))
  if (rejected.length > 0) {
    const list = rejected.map(([name, count]) => `${name}: ${count} times`).join(', ')
    throw new Error(`unexpected statuses: ${list}`)
  }
}

function describeRound(
  { all, kinds: of, left }: MixRound,
  memory: MemorySample | undefined,
): string {
  const byKind = kinds.flatMap((kind) => {
    const stats = of[kind]
    return stats === undefined ? [] : [`${kind} ${stats.p50.toFixed(1)}/${stats.p99.toFixed(1)}`]
  })
  const rate = Math.round(all.operations / all.seconds)
  const late = left === 0 ? '' : `, ${left} still queued at the end`
  const resident = memory === undefined ? '' : `, ${Math.round(memory.mib)} MiB`
  return `${rate}/s, p50/p99 ms ${all.p50.toFixed(1)}/${all.p99.toFixed(1)} (${byKind.join(', ')})${late}${resident}`
}
