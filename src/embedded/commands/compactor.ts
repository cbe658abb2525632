/** Compacts a node's disk when `compaction-requests.ts` has a new request. A request stays due until that succeeds. */

import type { CompactionSizes } from '../../common/adapters/compact-level.ts'
import { limitConcurrency } from '../../common/concurrency/async.ts'
import { errorMessage } from '../../common/errors.ts'
import { recurring, type Recurring } from '../../common/jobs/recurring.ts'
import type { Clock, Log } from '../../common/ports.ts'
import {
  countCompactionRequests,
  createRequestsFile,
  isCompactionDue,
  recordCompaction,
} from './compaction-requests.ts'

/** A poll that finds new requests leaves them to the next one, so that a batch is compacted once. */
export const compactionPollMs = 30_000
/** Limits the delay to 90 s while requests keep arriving. */
const postponementsMax = 2

interface CompactorOptions {
  readonly compact: () => Promise<CompactionSizes>
  readonly dataFolder: string
  readonly node: string
  readonly clock: Clock
  readonly log: Log
}

export class Compactor {
  readonly #options: CompactorOptions
  readonly #polls: Recurring
  readonly #serialise = limitConcurrency(1)
  #polledRequests = 0
  #postponements = 0
  #isFailing = false
  #isStopped = false

  constructor(options: CompactorOptions) {
    this.#options = options
    this.#polls = recurring(
      options.clock,
      () => compactionPollMs,
      () => this.#poll().catch((error: unknown) => this.#warn(error)),
    )
  }

  /** Compacts in the background from now on. */
  async start(): Promise<void> {
    // A node also starts on a read-only disk.
    await createRequestsFile(this.#options.dataFolder).catch(() => undefined)
    this.#polls.start()
  }

  /** Does not wait for a compaction. Closing the disk interrupts it, and it stays due. */
  stop(): void {
    this.#isStopped = true
    void this.#polls.stop()
  }

  /** @throws Error if the disk is too full or fails. */
  compact(): Promise<CompactionSizes> {
    return this.#serialise(() => this.#compact())
  }

  /** Logs a failure instead of throwing. */
  compactIfDue(): Promise<void> {
    const { dataFolder, node } = this.#options
    return this.#serialise(async () => {
      if ((await isCompactionDue(dataFolder, node)) && !this.#isStopped) await this.#compact()
    }).catch((error: unknown) => this.#warn(error))
  }

  async #poll(): Promise<void> {
    const requests = await countCompactionRequests(this.#options.dataFolder)
    const hasNew = requests !== this.#polledRequests
    this.#polledRequests = requests
    if (hasNew && this.#postponements++ < postponementsMax) return
    this.#postponements = 0
    await this.compactIfDue()
  }

  async #compact(): Promise<CompactionSizes> {
    const { compact, dataFolder, node, log } = this.#options
    // Counted first, because a later request may concern a file that has already been rewritten.
    const requests = await countCompactionRequests(dataFolder)
    const sizes = await compact()
    await recordCompaction(dataFolder, node, requests)
    this.#isFailing = false
    log.write('info', 'compacted the data folder', { dataFolder, ...sizes })
    return sizes
  }

  /** Logs only the first of consecutive failures. */
  #warn(error: unknown): void {
    const { dataFolder, log } = this.#options
    if (this.#isFailing || this.#isStopped) return
    this.#isFailing = true
    log.write('warn', 'the data folder still has erased data; compaction will be retried', {
      dataFolder,
      reason: errorMessage(error),
    })
  }
}
