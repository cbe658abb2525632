/** Writes to the target under the lock, and stores the migration's records there. */

import { z } from 'zod'

import { indexType, siteType } from '../../../buckets/bucket-types.ts'
import { jsonCodec, type JsonCodec } from '../../../buckets/bucket.ts'
import { OperationError } from '../../common/errors.ts'
import { sha256 } from '../../common/encoding/ids.ts'
import { formatLocation, type Location } from '../../common/cluster/location.ts'
import type { Content, RiakKv } from '../../riak/riak-kv.ts'
import { migrationBucket, type Lock } from './lock.ts'
import {
  allReplicas,
  readObject,
  requestTimeoutMs,
  type RawObject,
  type RiakReader,
} from './raw-objects.ts'

/** Exists for each site that a migration has started to write. */
export interface SiteState {
  /** A server or command has written to this site on the target. */
  readonly isUsed: boolean
  /** Objects have changed since the last verified pass. */
  readonly isDirty: boolean
}

/** The source version of an object that was last copied or merged. */
export interface Receipt {
  readonly hash: string
  readonly modifiedMs: number
  /** Its absence from the target may be an expiry, rather than a retraction. */
  readonly mayExpire: boolean
}

export interface CounterReceipt {
  /** How much of the source's count has been added to the target. */
  readonly copied: number
  /** An increment that may have been applied, and the target's count before it. */
  readonly pending?: { readonly amount: number; readonly before: number }
  /** The outcome of an earlier increment had to be inferred. */
  readonly wasInterrupted: boolean
}

export interface StoredRecord<T> {
  readonly value: T | undefined
  write(value: T): Promise<void>
  delete(): Promise<void>
}

/** `sequence` orders the siblings that a delayed put leaves. */
type RecordCodec<T> = JsonCodec<{ schema: 1; sequence: number; value: T }>

function recordCodec<T>(value: z.ZodType<T>): RecordCodec<T> {
  return jsonCodec('migration record', z.object({ schema: z.literal(1), sequence: z.int(), value }))
}

const siteCodec = recordCodec<SiteState>(z.object({ isUsed: z.boolean(), isDirty: z.boolean() }))
const receiptCodec = recordCodec<Receipt>(
  z.object({ hash: z.string(), modifiedMs: z.number(), mayExpire: z.boolean() }),
)
const counterCodec = recordCodec<CounterReceipt>(
  z.object({
    copied: z.int(),
    pending: z.object({ amount: z.int(), before: z.int() }).exactOptional(),
    wasInterrupted: z.boolean(),
  }),
)

/** Riak's default `object.siblings.maximum`. */
const siblingsMax = 100

export function siteStateLocation(site: string): Location {
  return { type: siteType.type, bucket: migrationBucket, key: `site/${site}` }
}

/** Hashed, because keys contain usernames, slugs and tags that may be erased later. */
function receiptLocation(type: string, of: Location): Location {
  return { type, bucket: migrationBucket, key: sha256(`${of.type}/${of.bucket}/${of.key}`) }
}

export class Target {
  readonly #riak: RiakKv
  readonly #lock: Lock

  constructor(riak: RiakKv, lock: Lock) {
    this.#riak = riak
    this.#lock = lock
  }

  get reader(): RiakReader {
    return this.#riak
  }

  /**
   * Replaces the siblings in `before`. The put that removes them is sent as late as the sibling limit allows, so that
   * an interruption leaves too many values rather than too few.
   */
  async replace(at: Location, before: RawObject, contents: readonly Content[]): Promise<void> {
    const room = Math.max(0, siblingsMax - before.siblings.length)
    const replacingIndex = Math.min(contents.length - 1, room)
    for (const [index, content] of contents.entries()) {
      const context = index === replacingIndex ? before.context : undefined
      await this.#lock.assertHeld()
      await this.#riak.put(at, content, { ...allReplicas, ...(context && { context }) })
    }
  }

  /** A value written after `before` was read survives. */
  async delete(at: Location, { context }: RawObject): Promise<void> {
    if (context === undefined) return
    await this.#lock.assertHeld()
    await this.#riak.delete(at, { context, rw: 'all', timeoutMs: requestTimeoutMs })
  }

  async increment(at: Location, amount: number): Promise<void> {
    await this.#lock.assertHeld()
    await this.#riak.updateCounter(at, amount, { timeoutMs: requestTimeoutMs })
  }

  readSiteState(site: string): Promise<StoredRecord<SiteState>> {
    return this.#readRecord(siteStateLocation(site), siteCodec)
  }

  /** Receipts use a bucket type that is not synced to disk, because the next pass replaces a lost one. */
  readReceipt(of: Location): Promise<StoredRecord<Receipt>> {
    return this.#readRecord(receiptLocation(indexType.type, of), receiptCodec)
  }

  readCounterReceipt(of: Location): Promise<StoredRecord<CounterReceipt>> {
    return this.#readRecord(receiptLocation(siteType.type, of), counterCodec)
  }

  async #readRecord<T>(at: Location, codec: RecordCodec<T>): Promise<StoredRecord<T>> {
    const found = await readObject(this.#riak, at)
    const versions = found.siblings.map(({ value }) => {
      const parsed = codec.parse(value)
      if (parsed.kind === 'value') return parsed.value
      throw new OperationError('BLOG_UNREADABLE_VALUE', `${formatLocation(at)}: ${parsed.reason}`)
    })
    const [latest] = versions.sort((a, b) => b.sequence - a.sequence)
    let sequence = latest?.sequence ?? 0
    return {
      value: latest?.value,
      write: (value) => {
        const bytes = codec.encode({ schema: 1, sequence: ++sequence, value })
        return this.replace(at, found, [{ value: bytes, contentType: 'application/json' }])
      },
      delete: () => this.delete(at, found),
    }
  }
}
