/**
 * Schedules outbound handoff: ownership transfers, and hinted handoff from fallback vnodes.
 *
 *     tick ──▶ ring.transfers() ──▶ copy, and forward new writes ──▶ ring.transferred()
 *          └─▶ fallback vnode ──primary up, vnode idle──▶ hinted handoff
 *
 * Invariants: at most `handoffConcurrency` transfers run concurrently. Every write is forwarded until the ring names
 * the new owner, so that later reads do not miss it. A write that cannot be forwarded goes by hinted handoff after
 * ownership changes. A future owner keeps the data it receives even while the ring still names the old owner.
 *
 * Source: basho/riak_core src/riak_core_vnode_manager.erl, riak_core_handoff_manager.erl.
 */

import { errorMessage } from '../../common/errors.ts'
import type { Clock, Log, Timer } from '../../common/ports.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import { bkeyName, type Bkey } from '../objects/disk-keys.ts'
import { encodeObject } from '../objects/object-codec.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import {
  runHandoff,
  type SenderDeps,
  type HandoffJob,
  type HandoffProgress,
  sendObjects,
} from './handoff.ts'
import { findOtherOwner } from '../ring/ring.ts'
import type { RingManager } from '../ring/ring-manager.ts'

/** The part of the ring that the manager uses. */
export type HandoffRing = Pick<
  RingManager,
  'ring' | 'transfers' | 'isIncomingPartition' | 'transferred'
>

export interface HandoffManagerOptions extends Omit<SenderDeps, 'shouldContinue'> {
  readonly ring: HandoffRing
  readonly clock: Clock
  readonly log: Log
  readonly timers: Pick<ClusterTimers, 'handoffTickMs' | 'vnodeInactivityMs' | 'handoffConcurrency'>
}

/** An active transfer, as shown by `riak-admin`. */
export interface ActiveHandoff extends HandoffJob, HandoffProgress {
  /** Epoch ms. */
  readonly startedMs: number
}

export interface HandoffReport {
  readonly active: readonly ActiveHandoff[]
  /** Partitions waiting for hinted handoff. */
  readonly waiting: readonly { readonly partition: number; readonly to: string }[]
}

/** Write forwarding state of a partition during an ownership transfer. */
interface Forwarding {
  readonly to: string
  /** The latest write for each key that has not been forwarded yet. */
  readonly unsent: Map<string, { readonly at: Bkey; readonly object: RiakObject }>
  isSending: boolean
  /** The copy is complete: only the unsent writes are missing. */
  isComplete: boolean
}

export class HandoffManager {
  readonly #options: HandoffManagerOptions
  readonly #active = new Map<number, ActiveHandoff>()
  readonly #forwarding = new Map<number, Forwarding>()
  /** Time of the last write to each non-empty local partition, whether primary or fallback. */
  readonly #lastWriteMs = new Map<number, number>()
  /** Cleared by `riak-admin handoff disable outbound`. Active transfers finish, but no new ones start. */
  isOutboundOn = true
  #tickTimer: Timer | undefined
  #isStopped = false
  /** Maximum concurrent outbound transfers (`riak-admin transfer-limit`). */
  limit: number

  constructor(options: HandoffManagerOptions) {
    this.#options = options
    this.limit = options.timers.handoffConcurrency
    options.vnodes.watch((partition, at, _before, after) => {
      if (after !== undefined) this.#onWrite(partition, at, after)
    })
  }

  /** Finds the partitions on the disk, then looks for work at every tick. */
  async start(): Promise<void> {
    const { backend, ring, clock } = this.#options
    for (let partition = 0; partition < ring.ring().size; partition++) {
      const hasData = !(await backend.isEmpty(partition))
      if (hasData && !this.#lastWriteMs.has(partition))
        this.#lastWriteMs.set(partition, clock.monotonicMs())
    }
    this.#scheduleTick()
  }

  stop(): void {
    this.#isStopped = true
    this.#tickTimer?.cancel()
  }

  report(): HandoffReport {
    const { owners } = this.#options.ring.ring()
    const waiting = this.#fallbackPartitions().map((partition) => ({
      partition,
      to: owners[partition] ?? '',
    }))
    return { active: [...this.#active.values()], waiting }
  }

  /** Non-empty partitions that another node owns and that are not being transferred to this node. */
  #fallbackPartitions(): readonly number[] {
    const fallbacks = [...this.#lastWriteMs.keys()].filter((partition) =>
      this.#isFallback(partition),
    )
    return fallbacks.toSorted((a, b) => a - b)
  }

  #isFallback(partition: number): boolean {
    const { self, ring } = this.#options
    return findOtherOwner(ring, self, partition) !== undefined
  }

  #scheduleTick(): void {
    const { clock, timers } = this.#options
    this.#tickTimer = clock.after(timers.handoffTickMs, () => {
      this.#tick()
      if (!this.#isStopped) this.#scheduleTick()
    })
  }

  #tick(): void {
    const { ring, clock, timers } = this.#options
    const transfers = ring.transfers()
    this.#pruneForwarding(transfers)
    for (const { partition, to } of transfers) {
      const isUnderWay = this.#forwarding.get(partition)?.isComplete === true
      if (!isUnderWay && this.#canStart(partition, to)) void this.#transferOwnership(partition, to)
    }
    const { owners } = ring.ring()
    for (const partition of this.#fallbackPartitions()) {
      const owner = owners[partition]
      const idleMs = clock.monotonicMs() - (this.#lastWriteMs.get(partition) ?? 0)
      if (owner === undefined || idleMs < timers.vnodeInactivityMs) continue
      if (this.#canStart(partition, owner)) void this.#runHintedHandoff(partition, owner)
    }
  }

  #canStart(partition: number, to: string): boolean {
    const isFree = this.#active.size < this.limit && !this.#active.has(partition)
    return isFree && this.isOutboundOn && this.#options.peers.isServing(to)
  }

  /** Copies the partition to its new owner and forwards all further writes. */
  async #transferOwnership(partition: number, to: string): Promise<void> {
    const forwarding = { to, unsent: new Map(), isSending: false, isComplete: false }
    this.#forwarding.set(partition, forwarding)
    const isDone = await this.#run({ kind: 'ownership', partition, to })
    if (isDone && (await this.#forwardWrites(partition, forwarding))) {
      forwarding.isComplete = true
      // Forward writes that arrived since the copy finished.
      void this.#forwardWrites(partition, forwarding)
      this.#options.ring.transferred(partition)
    } else this.#forwarding.delete(partition)
  }

  async #runHintedHandoff(partition: number, to: string): Promise<void> {
    const isDone = await this.#run({ kind: 'hinted', partition, to })
    if (isDone && (await this.#options.backend.isEmpty(partition)))
      this.#lastWriteMs.delete(partition)
  }

  /** @returns false if the transfer must be retried. */
  async #run(job: HandoffJob): Promise<boolean> {
    const { clock, log } = this.#options
    const { kind, partition, to } = job
    const progress = { kind, partition, to, startedMs: clock.nowMs(), objects: 0, bytes: 0 }
    this.#active.set(partition, progress)
    try {
      // Stop if this node becomes the owner during the handoff.
      const shouldContinue = (): boolean =>
        !this.#isStopped && (kind !== 'hinted' || this.#isFallback(partition))
      await runHandoff({ ...this.#options, shouldContinue }, job, progress)
      log.write('debug', 'handoff completed', { ...progress })
      return !this.#isStopped
    } catch (error) {
      log.write('info', 'handoff failed and will be retried', {
        ...job,
        reason: errorMessage(error),
      })
      return false
    } finally {
      this.#active.delete(partition)
    }
  }

  #onWrite(partition: number, at: Bkey, object: RiakObject): void {
    this.#lastWriteMs.set(partition, this.#options.clock.monotonicMs())
    const forwarding = this.#forwarding.get(partition)
    if (forwarding === undefined) return
    forwarding.unsent.set(bkeyName(at), { at, object })
    // Writes are queued until the copy finishes.
    if (forwarding.isComplete) void this.#forwardWrites(partition, forwarding)
  }

  /** @returns whether all writes so far have reached the new owner. */
  async #forwardWrites(partition: number, forwarding: Forwarding): Promise<boolean> {
    if (forwarding.isSending) return false
    forwarding.isSending = true
    const { peers, log } = this.#options
    try {
      while (forwarding.unsent.size > 0) {
        const written = [...forwarding.unsent.values()]
        forwarding.unsent.clear()
        const copies = written.map(({ at, object }) => ({ at, bytes: encodeObject(object) }))
        await sendObjects(peers, { partition, to: forwarding.to }, copies)
      }
      return true
    } catch (error) {
      // Hinted handoff delivers these writes once ownership has changed.
      log.write('info', 'could not forward writes to the new owner', { partition, error })
      return false
    } finally {
      forwarding.isSending = false
    }
  }

  /** Stops forwarding for transfers that have completed or been cancelled. */
  #pruneForwarding(transfers: readonly { readonly partition: number }[]): void {
    for (const [partition, { isComplete }] of this.#forwarding) {
      const isPlanned = transfers.some((transfer) => transfer.partition === partition)
      if (!isPlanned && isComplete) this.#forwarding.delete(partition)
    }
  }
}
