/** Reads, writes and queries the head and the records of one feed. */

import {
  feedField,
  feedHeads,
  feedRecords,
  feedTerm,
  type FeedHead,
  type FeedIndex,
  type FeedRecord,
} from '../../../buckets/changes/bucket.ts'
import { sleep } from '../../common/concurrency/async.ts'
import type { ChangeAudience, ReadTuning, WriteTuning } from '../blog/blog.ts'
import type { ClusterPhase, PhasePolicy } from '../objects/cluster-phase.ts'
import type { StoreCore } from '../objects/core.ts'
import type { MergedObject } from '../objects/merged-object.ts'

/** Timeouts that last longer than this count as a fault. */
const holdMsMax = 30_000
const holdRetryMs = 1_000

export type StoredRecord = MergedObject<FeedRecord>

/** A position in an index. Without `source`, it follows all entries with this `order`. */
export interface Position {
  readonly order: number
  readonly source?: string | undefined
}

export interface IndexEntry extends Position {
  readonly source: string
}

export class FeedStore {
  readonly name: string
  readonly #core: StoreCore
  readonly #key: string
  /** Monotonic. */
  #heldSinceMs: number | undefined

  constructor(core: StoreCore, audience: ChangeAudience, centre: string | undefined) {
    this.#core = core
    this.name = centre === undefined ? audience : `${audience}@${centre}`
    this.#key = `changes/${this.name}`
  }

  phase(): ClusterPhase {
    return this.#core.cluster.phase()
  }

  /** Whether nothing can be confirmed now. After a mere timeout, `verifyDeliveries` decides. */
  hasFault(): boolean {
    return this.#core.cluster.policy().deliveries === 'rewind'
  }

  /** Whether the step just taken counts (`advance`), must be verified again (`hold`), or is repeated after a fault. */
  async verifyDeliveries(): Promise<PhasePolicy['deliveries']> {
    const verdict = await this.#core.cluster.verifyDeliveries()
    if (verdict === 'hold') return (await this.hold()) ? 'hold' : 'rewind'
    this.#heldSinceMs = undefined
    return verdict
  }

  /**
   * Pauses after a timeout.
   * @returns whether to retry: no fault is known, and the timeouts have not lasted too long.
   */
  async hold(): Promise<boolean> {
    const { clock } = this.#core
    if (this.hasFault()) return false
    this.#heldSinceMs ??= clock.monotonicMs()
    if (clock.monotonicMs() - this.#heldSinceMs >= holdMsMax) return false
    await sleep(clock, holdRetryMs)
    return true
  }

  /** Whether reads are current and index queries complete, according to the last ring probe. */
  isReliable(): boolean {
    return this.#core.cluster.policy().deliveries === 'advance'
  }

  /** Like `isReliable`, but probes the ring first, in case a node has just failed. */
  async verifyReliable(): Promise<boolean> {
    return (await this.#core.cluster.verifySettled()) && this.isReliable()
  }

  async readHead(tuning?: ReadTuning): Promise<FeedHead | undefined> {
    return (await this.#core.objects.read(feedHeads, this.#key, 'merge', tuning))?.value
  }

  async raiseHead(fields: Partial<FeedHead>): Promise<void> {
    const delta: FeedHead = { schema: 1, sequence: 0, auditedMs: 0, importedMs: 0, ...fields }
    await this.#core.objects.mergeInto(feedHeads, this.#key, delta)
  }

  read(source: string): Promise<StoredRecord | undefined> {
    return this.#core.objects.read(feedRecords, `${this.#key}/${source}`, 'edit')
  }

  async isAbsent(source: string): Promise<boolean> {
    const { status } = await this.#core.objects.lookUp(
      feedRecords,
      `${this.#key}/${source}`,
      'edit',
    )
    return status === 'absent'
  }

  put(
    record: FeedRecord,
    before: StoredRecord | undefined,
    tuning?: WriteTuning,
  ): Promise<StoredRecord> {
    const key = `${this.#key}/${record.source}`
    return this.#core.objects.put(feedRecords, key, record, before, tuning)
  }

  /** Lists entries in ascending order, from `after` (exclusive) to `until` (inclusive). */
  async query(
    index: FeedIndex,
    range: { readonly after: Position; readonly until: Position; readonly limit: number },
  ): Promise<readonly IndexEntry[]> {
    // `~` sorts after every source, and `!` before every character of an id.
    const toBound = ({ order, source = '~' }: Position): string =>
      `${feedTerm(this.name, index, order, source)}!`
    const from = toBound(range.after)
    const to = toBound(range.until)
    if (from >= to) return []
    const { entries } = await this.#core.riak.queryIndex({
      type: feedRecords.type,
      bucket: this.#core.site,
      field: feedField,
      from,
      to,
      returnTerms: true,
      maxResults: range.limit,
    })
    return entries.map(({ key, term = '' }) => ({
      order: Number.parseInt(term.slice(`${this.name}/${index}/`.length), 10),
      source: key.slice(this.#key.length + 1),
    }))
  }
}

/** Splits `posts/<post>` or `comments/<post>/<comment>`. */
export function parseSource(source: string): { readonly postId: string; readonly id: string } {
  const [, postId = '', id = postId] = source.split('/')
  return { postId, id }
}
