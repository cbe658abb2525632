/**
 * `load.tail`: a large blog with a long tail of readers, crawlers and unknown URLs, while an author types.
 *
 *     generate-store.ts ─▶ data ─▶ ringpost serve ◀─ 1,000 requests and 10 keystrokes per round
 *
 * A round is a number of requests instead of a duration, so two builds get the same requests in the same order.
 */

import { cpSync } from 'node:fs'
import { setTimeout as rest } from 'node:timers/promises'
import { cpuMs } from './machine.ts'
import { residentMib } from './memory.ts'
import type { MixLoad, MixRound, Weights } from './mix-load.ts'
import { type RunningServer, freshFolder, startServe } from './program.ts'
import { readSite } from './read-site.ts'
import { tailKinds } from './request-kinds.ts'
import { sizeSlug } from './size-posts.ts'
import { prepareStore, waitForSearchIndex } from './size-suite.ts'
import { median, summarise } from './statistics.ts'
import type { Context, Suite } from './suite.ts'
import { startWorker } from './worker.ts'
import { type Writer, createWriters } from './writers.ts'
import { metricsHeaders, metricsToken } from '../support/metrics-token.ts'

const postsDefault = 20_000
/** The newest posts, which get the comments. */
const commentedPosts = 100
const weights: Weights = {
  ...{ post: 50, home: 10, tag: 4, feed: 3, search: 2, comment: 0.5 },
  ...{ crawl: 20, unknown: 5, api: 5.5 },
}
const requestsPerRound = 1_000
const connections = 8
const roundSecondsMax = 300
/** An author's five keystrokes per second, at the average request rate of 40 million views a day. */
const keysPerRound = 10
const keyMs = 200
const draftChars = 60_000

/** What the server has used since it started. */
interface Usage {
  readonly cpuMs: number
  readonly riakRequests: number
}

export const tailSuite: Suite = {
  names: ['load.tail', 'load.tail.riak', 'load.tail.memory'],
  isExtra: true,

  async run(context) {
    const { timedRounds, turn, logProgress } = context
    const { server, runRound } = await prepare(context)
    const warmUpRounds = Math.ceil(timedRounds / 2)
    const rounds: MixRound['all'][] = []
    const total = { cpuMs: 0, riakRequests: 0 }
    const sizes: number[] = []
    for (let round = 0; round < warmUpRounds + timedRounds; round++) {
      await turn()
      const before = await readUsage(server)
      const result = await runRound(round)
      const after = await readUsage(server)
      const cpu = after.cpuMs - before.cpuMs
      const riakRequests = after.riakRequests - before.riakRequests
      const mib = residentMib(server.pid, 'RssAnon') ?? 0
      logProgress(
        `load.tail: ${cpu} ms of CPU, ${riakRequests} Riak requests, ${Math.round(mib)} MiB; ${describeLatencies(result)}`,
      )
      if (round < warmUpRounds) continue
      rounds.push(result.all)
      sizes.push(mib)
      total.cpuMs += cpu
      total.riakRequests += riakRequests
    }
    const responses = timedRounds * requestsPerRound
    const { perSecond, p50, p99 } = summarise(rounds)
    const [riak, peak] = [total.riakRequests / responses, Math.max(...sizes)]
    const cpuMicros = (total.cpuMs * 1_000) / responses
    for (const result of [
      { name: 'load.tail', value: perSecond, unit: 'requests/s', p50, p99, cpuMicros },
      { name: 'load.tail.riak', value: riak, unit: 'requests', p50, p99 },
      { name: 'load.tail.memory', value: peak, unit: 'MiB', p50: median(sizes), p99: peak },
    ] as const) {
      if (context.wants(result.name)) context.addResult({ ...result, floor: 0 })
    }
  },
}

async function prepare(context: Context) {
  const { cleanUp, logProgress, posts: count = postsDefault } = context
  const folder = freshFolder('tail')
  cleanUp(folder.remove)
  // The load writes, and `--keep` must give the next run the same store.
  cpSync(await prepareStore(context, count, 'realistic'), folder.path, { recursive: true })
  const server = await startServe(folder.path, {
    ...context,
    env: { TRUST_PROXY: '1', RINGPOST_METRICS_TOKEN: metricsToken },
  })
  cleanUp(server.stop)
  logProgress('load.tail: waiting for the search index')
  await waitForSearchIndex(server)
  const site = await readSite(server.url, commentedPosts)
  const older = count - site.posts.length
  const olderPosts = Array.from({ length: older }, (_, n) => `/posts/${sizeSlug(older - 1 - n)}`)
  const load = startWorker<MixLoad>('mix-load.ts')
  cleanUp(load.end)
  await load.call('setSite', { ...site, olderPosts })
  const writers = await createWriters(server, { count: 1, chars: draftChars })

  async function runRound(round: number): Promise<MixRound> {
    const options = { weights, connections, seconds: roundSecondsMax, requests: requestsPerRound }
    const [result] = await Promise.all([
      load.call('round', { ...options, seed: 1 + round }),
      ...writers.map((writer) => type(writer, server.url)),
    ])
    assertServed(result)
    return result
  }
  return { server, runRound }
}

async function type(writer: Writer, url: string): Promise<void> {
  for (let key = 0; key < keysPerRound; key++) {
    writer.press(writer.client.body.length - 1, key)
    await Promise.all([writer.exchange(url, key < keysPerRound - 1), rest(keyMs)])
  }
}

async function readUsage({ url, pid }: RunningServer): Promise<Usage> {
  const metrics = await (await fetch(`${url}/metrics`, { headers: metricsHeaders })).text()
  const counts = metrics.match(/(?<=^ringpost_riak_request_seconds_count\S* )\d+/gm)
  if (counts === null) throw new Error(`${url}/metrics does not count Riak requests`)
  return {
    cpuMs: cpuMs(pid) ?? 0,
    riakRequests: counts.reduce((sum, count) => sum + Number(count), 0),
  }
}

/** A rejection is cheap, so it would improve the result. */
function assertServed({ statuses }: MixRound): void {
  const rejected = Object.entries(statuses).filter(
    ([name]) => name !== 'unknown 404' && !/ (?:200|303|304)$/.test(name),
  )
  if (rejected.length > 0) throw new Error(`unexpected statuses: ${rejected.join('; ')}`)
}

function describeLatencies({ kinds }: MixRound): string {
  return `p50 ms: ${tailKinds.map((kind) => `${kind} ${kinds[kind]?.p50.toFixed(0) ?? '-'}`).join(', ')}`
}
