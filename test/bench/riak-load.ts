/** Worker that reads and writes through the built `connectRiak` facade, which uses the official client. */

import { randomBytes } from 'node:crypto'
import { formatKey, valueBytes } from './riak-keys.ts'
import { measureLoops } from './loops.ts'
import type { Round } from './statistics.ts'
import { connectBuilt } from './connect-built.ts'
import { exposeToParent } from './worker.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'

export interface RoundOptions {
  readonly kind: 'get' | 'put'
  readonly concurrency: number
  readonly seconds: number
}

export type RiakLoad = {
  /** Connects and stores every key once. */
  fill: (at: { readonly address: string; readonly keys: number }) => Promise<void>
  round: (options: RoundOptions) => Promise<Round>
  close: (none: object) => Promise<void>
}

const content = { contentType: 'application/octet-stream' }
const values = Array.from({ length: 64 }, () => randomBytes(valueBytes))
let riak: RiakKv | undefined
let keys = 0

const at = (n: number): { type: string; bucket: string; key: string } => ({
  type: 'default',
  bucket: 'bench',
  key: formatKey(n),
})

function requireClient(): RiakKv {
  if (riak === undefined) throw new Error('the client is not connected')
  return riak
}

function valueAt(n: number): Uint8Array {
  return values[n % values.length] ?? new Uint8Array(valueBytes)
}

exposeToParent({
  async fill({ address, keys: count }) {
    riak = await connectBuilt(address)
    keys = count
    let next = 0
    const fillSome = async (): Promise<void> => {
      for (let n = next++; n < keys; n = next++) {
        await requireClient().put(at(n), { ...content, value: valueAt(n) })
      }
    }
    await Promise.all(Array.from({ length: 32 }, fillSome))
  },

  round({ kind, concurrency, seconds }) {
    const kv = requireClient()
    const anyKey = (): number => Math.floor(Math.random() * keys)
    const get = async (): Promise<void> => {
      const found = await kv.get(at(anyKey()))
      if (found?.siblings[0]?.value.length !== valueBytes) throw new Error('unexpected value')
    }
    const put = async (n: number): Promise<void> => {
      await kv.put(at(anyKey()), { ...content, value: valueAt(n) })
    }
    return measureLoops(kind === 'get' ? get : put, { concurrency, seconds })
  },

  async close() {
    await riak?.stop()
  },
} satisfies RiakLoad)
