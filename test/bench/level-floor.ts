/**
 * Baseline worker for `riak.*`: uses LevelDB directly at the same concurrency. An object's three replicas are read with
 * one `getMany` and written with one `batch`. Like a put, a write reads them first.
 */

import { randomBytes } from 'node:crypto'
import { openLevel } from '../../src/common/adapters/open-level.ts'
import { measureLoops } from './loops.ts'
import type { RoundOptions } from './riak-load.ts'
import { formatKey, valueBytes } from './riak-keys.ts'
import type { Round } from './statistics.ts'
import { exposeToParent } from './worker.ts'

type Level = Awaited<ReturnType<typeof openLevel>>

export type LevelFloor = {
  fill: (at: { readonly folder: string; readonly keys: number }) => Promise<void>
  round: (of: RoundOptions) => Promise<Round>
  close: (none: object) => Promise<void>
}

/** The size of a Riak object's vector clock and metadata. */
const overheadBytes = 100
const replicas = 3
const partitions = 64
const values = Array.from({ length: 64 }, () => randomBytes(valueBytes + overheadBytes))
const encoder = new TextEncoder()
let db: Level | undefined
let replicaKeys: Uint8Array[][] = []

function requireDb(): Level {
  if (db === undefined) throw new Error('the database is not open')
  return db
}

/** An object's replicas are adjacent on the ring but far apart on disk. */
function buildReplicaKeys(n: number): Uint8Array[] {
  // Fibonacci hashing spreads consecutive numbers around the ring, as SHA-1 does.
  const first = Math.imul(n, 0x9e3779b1) >>> 26
  return Array.from({ length: replicas }, (_, replica) =>
    encoder.encode(`${(first + replica) % partitions}/default/bench/${formatKey(n)}`),
  )
}

function pickReplicaKeys(): Uint8Array[] {
  return replicaKeys[Math.floor(Math.random() * replicaKeys.length)] ?? []
}

function changes(at: readonly Uint8Array[], n: number) {
  const value = values[n % values.length] ?? new Uint8Array(0)
  return at.map((key) => ({ type: 'put' as const, key, value }))
}

exposeToParent({
  async fill({ folder, keys }) {
    db = await openLevel({ folder })
    replicaKeys = Array.from({ length: keys }, (_, n) => buildReplicaKeys(n))
    for (let n = 0; n < keys; n += 100) {
      await db.batch(replicaKeys.slice(n, n + 100).flatMap((at) => changes(at, n)))
    }
  },

  round({ kind, concurrency, seconds }) {
    const get = async (): Promise<void> => {
      const stored = await requireDb().getMany(pickReplicaKeys())
      if (stored[0] === undefined) throw new Error('key not found')
    }
    const put = async (n: number): Promise<void> => {
      const at = pickReplicaKeys()
      await requireDb().getMany(at)
      await requireDb().batch(changes(at, n))
    }
    return measureLoops(kind === 'get' ? get : put, { concurrency, seconds })
  },

  async close() {
    await db?.close()
  },
} satisfies LevelFloor)
