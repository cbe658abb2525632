/** Worker that generates cluster load with pre-encoded frames, over connections to every node. */

import { randomBytes } from 'node:crypto'
import { importBuilt } from './built.ts'
import { measureLoops } from './loops.ts'
import { connectRaw, type RawClient } from './raw-client.ts'
import { formatKey, valueBytes } from './riak-keys.ts'
import { type Round, summariseRound } from './statistics.ts'
import { exposeToParent } from './worker.ts'
import type * as messagesModule from '../../src/riak/protocol/messages.ts'

export interface ClusterRound {
  readonly kind: 'get' | 'put'
  readonly seconds: number
}

export interface ReadStats {
  readonly reads: number
  readonly failed: number
  /** Read latency in ms. */
  readonly p50: number
  readonly p99: number
}

export type ClusterLoad = {
  /** Opens the connections round-robin across the nodes and writes every key once. */
  fill: (of: {
    readonly addresses: readonly string[]
    readonly connections: number
    readonly keys: number
  }) => Promise<void>
  round: (of: ClusterRound) => Promise<Round>
  /** Reads every key in turn until `stop`, four at a time. */
  watch: (none: object) => Promise<ReadStats>
  stop: (none: object) => void
}

const text = (value: string): Buffer => Buffer.from(value)
const bucket = text('bench')
const responseCodes = { get: 10, put: 12 } as const
let clients: readonly RawClient[] = []
let frames: Record<'get' | 'put', readonly Buffer[]> = { get: [], put: [] }
let isStopped = false
/** The number of readers during a join. One or two per node leave CPU time for the joining node. */
const watchers = 4

async function makeFrames(keys: number): Promise<void> {
  const { encodeFrame } = await importBuilt<typeof messagesModule>('src/riak/protocol/messages')
  const content_type = text('application/octet-stream')
  const values = Array.from({ length: 64 }, () => randomBytes(valueBytes))
  const numbers = Array.from({ length: keys }, (_, n) => n)
  frames = {
    get: numbers.map((n) => encodeFrame('RpbGetReq', { bucket, key: text(formatKey(n)) })),
    put: numbers.map((n) => {
      const value = values[n % values.length] ?? randomBytes(valueBytes)
      return encodeFrame('RpbPutReq', {
        bucket,
        key: text(formatKey(n)),
        content: { value, content_type },
      })
    }),
  }
}

/** @returns whether the response was as expected. */
async function sendRequest(client: RawClient, kind: 'get' | 'put', n: number): Promise<boolean> {
  const frame = frames[kind][n]
  if (frame === undefined) throw new Error(`no key ${n}`)
  const { code, bytes } = await client.request(frame)
  return code === responseCodes[kind] && (kind === 'put' || bytes > valueBytes)
}

exposeToParent({
  async fill({ addresses, connections, keys }) {
    await makeFrames(keys)
    clients = await Promise.all(
      Array.from({ length: connections }, (_, n) =>
        connectRaw(addresses[n % addresses.length] ?? ''),
      ),
    )
    let next = 0
    await Promise.all(
      clients.map(async (client) => {
        for (let n = next++; n < keys; n = next++) {
          if (!(await sendRequest(client, 'put', n))) throw new Error(`key ${n} was not stored`)
        }
      }),
    )
  },

  round({ kind, seconds }) {
    const free = [...clients]
    const operation = async (): Promise<void> => {
      const client = free.pop()
      if (client === undefined) throw new Error('more loops than connections')
      const n = Math.floor(Math.random() * frames[kind].length)
      if (!(await sendRequest(client, kind, n))) throw new Error(`unexpected response to a ${kind}`)
      free.push(client)
    }
    return measureLoops(operation, { concurrency: clients.length, seconds })
  },

  async watch() {
    isStopped = false
    const times: number[] = []
    let next = 0
    let failed = 0
    await Promise.all(
      clients.slice(0, watchers).map(async (client) => {
        while (!isStopped) {
          const beganMs = performance.now()
          if (!(await sendRequest(client, 'get', next++ % frames.get.length))) failed++
          times.push(performance.now() - beganMs)
        }
      }),
    )
    const { p50, p99 } = summariseRound(Float64Array.from(times), 1)
    return { reads: times.length, failed, p50, p99 }
  },

  stop() {
    isStopped = true
  },
} satisfies ClusterLoad)
