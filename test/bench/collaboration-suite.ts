/**
 * `together.*`: ten authors edit a 500 KB post with 20,000 earlier scattered keystrokes while a reader loads pages.
 *
 *     ten simulated editors (same requests and delays as the browser) ─▶ one server, then two ◀─ reader
 */

import { randomBytes } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as rest } from 'node:timers/promises'
import * as Y from 'yjs'

import { seeded } from './blog-data.ts'
import type { PacedReader } from './paced-reader.ts'
import { cpuMs } from './machine.ts'
import { residentMib } from './memory.ts'
import type { Suite } from './suite.ts'
import { freshFolder, startProgram, startServe } from './program.ts'
import { formatNumber } from './report.ts'
import { percentile } from './statistics.ts'
import { startWorker } from './worker.ts'
import { type Writer, createWriters } from './writers.ts'

const writerCount = 10
const earlierKeys = 20_000
/** Five keystrokes per second. Every tenth is a deletion. */
const keyMs = 200
/** The editor's intervals between sync requests. */
const pausesMs = { typing: 60, together: 200 }
const convergenceMsMax = 30_000
const randomInt = seeded(45)

export const collaborationSuite: Suite = {
  names: ['together.one', 'together.two', 'together.reader'],
  isExtra: true,

  async run({ cleanUp, logProgress, addResult, wants, loadSeconds, profileFolder }) {
    const folder = freshFolder('together')
    cleanUp(folder.remove)
    const env = { SESSION_SECRET: randomBytes(32).toString('hex') }
    const first = await startServe(folder.path, { env, sync: true, profileFolder })
    cleanUp(first.stop)
    const writers = await createWriters(first, { count: writerCount, chars: 500_000 })
    const reader = startWorker<PacedReader>('paced-reader.ts')
    cleanUp(reader.end)
    const read = (seconds: number) =>
      reader.call('read', { url: `${first.url}/posts/short`, seconds })
    await read(2)
    const idleReads = await read(5)
    const idleMib = residentMib(first.pid) ?? 0
    // The authors take turns, because concurrent edits would leave the post full of overlaps.
    for (const writer of writers) {
      await writer.exchange(first.url)
      writer.typeAllOver(earlierKeys / writerCount)
      await writer.exchange(first.url)
    }

    async function measure(name: string, urls: readonly string[], floor: number) {
      for (const writer of writers) await writer.exchange(first.url)
      const count = async () => ({
        cpu: cpuMs(first.pid) ?? 0,
        puts: await readPutCount(folder.path),
        bytes: Y.encodeStateAsUpdate(writers[0]?.client.doc ?? new Y.Doc()).length,
      })
      const before = await count()
      const [reads, { delays, keys }] = await Promise.all([
        read(loadSeconds),
        writeFor(writers, urls, loadSeconds),
      ])
      const after = await count()
      const deltaPer = (what: keyof typeof after, share: number): string =>
        formatNumber((after[what] - before[what]) / share)
      logProgress(
        `${name}: ${keys} keystrokes, ${deltaPer('bytes', keys)} bytes each; per second: ${deltaPer('puts', loadSeconds)} puts, ` +
          `${deltaPer('cpu', loadSeconds)} ms of CPU; ${formatNumber(residentMib(first.pid) ?? 0)} MiB, ${formatNumber(idleMib)} before`,
      )
      if (wants(name)) addResult({ name, ...summariseLatencies(delays), floor })
      return reads
    }

    const reads = await measure('together.one', [first.url], 500)
    if (wants('together.reader')) {
      addResult({
        name: 'together.reader',
        ...summariseLatencies(reads),
        floor: summariseLatencies(idleReads).value,
      })
    }
    if (!wants('together.two')) return
    const secondEnv = {
      RIAK_NODES: first.address,
      RINGPOST_DATA: join(folder.path, 'second'),
      PORT: '0',
    }
    const second = startProgram({ args: ['serve'], env: { ...env, ...secondEnv } })
    cleanUp(second.stop)
    const [, url = ''] = await second.waitForOutput(/^Pages +(http:\S+)/m)
    await writers[0]?.exchange(url)
    await measure('together.two', [first.url, url], 2_000)
  },
}

function summariseLatencies(samples: readonly number[]) {
  const sorted = samples.toSorted((a, b) => a - b)
  const at = (share: number): number => percentile(sorted, share)
  return { value: at(0.95), unit: 'ms', p50: at(0.5), p99: at(0.99) } as const
}

async function readPutCount(dataFolder: string): Promise<number> {
  const node = readFileSync(join(dataFolder, 'riak/node.json'), 'utf8')
  const { host, port } = (JSON.parse(node) as { http: { host: string; port: number } }).http
  const stats = await (await fetch(`http://${host}:${port}/stats`)).json()
  return (stats as { node_puts_total: number }).node_puts_total
}

/** @returns the latency in ms from each keystroke to each other editor. */
async function writeFor(writers: readonly Writer[], urls: readonly string[], seconds: number) {
  const endMs = performance.now() + seconds * 1_000
  const typedAtMs = new Map<string, number>()
  const delays: number[] = []
  let keys = 0
  const hasConverged = (): boolean =>
    writers.every(({ client }) => !client.isPending) &&
    new Set(writers.map(({ client }) => client.body.toJSON())).size === 1
  let isDone = false
  const write = async (writer: Writer, number: number): Promise<void> => {
    const { doc, body: text } = writer.client
    const url = urls[number % urls.length] ?? ''
    const onTransaction = ({ local, beforeState, afterState }: Y.Transaction): void => {
      for (const [client, end] of afterState) {
        for (let clock = beforeState.get(client) ?? 0; clock < end; clock++) {
          const sinceMs = typedAtMs.get(`${client} ${clock}`)
          if (local) typedAtMs.set(`${client} ${clock}`, performance.now())
          else if (sinceMs !== undefined) delays.push(performance.now() - sinceMs)
        }
      }
    }
    doc.on('afterTransaction', onTransaction)
    let pressed = 0
    let wake = (): void => undefined
    const type = async (): Promise<void> => {
      await rest(randomInt(keyMs))
      for (let count = 0; performance.now() < endMs; count++, keys++) {
        writer.press(randomInt(text.length), count)
        pressed++
        wake()
        await rest(keyMs / 2 + randomInt(keyMs))
      }
    }
    const syncLoop = async (): Promise<void> => {
      while (!isDone) {
        if (performance.now() > endMs + convergenceMsMax)
          throw new Error(
            `the editors still differ ${convergenceMsMax} ms after the last keystroke`,
          )
        const reported = pressed
        await writer.exchange(url, performance.now() < endMs)
        isDone ||= performance.now() > endMs && hasConverged()
        const woken = new Promise<void>((resolve) => (wake = resolve))
        await Promise.race([woken, rest(pressed > reported ? pausesMs.typing : pausesMs.together)])
      }
    }
    await Promise.all([type(), syncLoop()])
    doc.off('afterTransaction', onTransaction)
  }
  await Promise.all(writers.map(write))
  return { delays, keys }
}
