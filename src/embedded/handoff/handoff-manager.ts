/**
 * Decides which data leaves this node, and when: partitions that the ring gives to another owner, and writes
 * that were kept for a node that was down.
 *
 *     tick ──▶ ring.transfers() ──▶ copy, and forward new writes ──▶ ring.transferred()
 *          └─▶ data of a partition that another node owns ──owner up, at rest──▶ give it back
 *
 *     a write ──▶ is its partition being copied? ──▶ forward it at once
 *
 * Invariants: at most `handoffConcurrency` at once; until the ring names the new owner every write is forwarded,
 * so that no read misses it afterwards. A write that could not be forwarded stays here, and is given back like
 * a hint once the partition has its new owner. What was sent to a future owner stays there, although the ring
 * still names the old one.
 *
 * Source: basho/riak_core src/riak_core_vnode_manager.erl, riak_core_handoff_manager.erl.
 */

import type { Clock, Log, Timer } from '../../kernel/ports.ts'
import type { ClusterTimers } from '../ring/cluster-timers.ts'
import { bkeyName, type Bkey } from '../objects/disk-keys.ts'
import { encodeObject } from '../objects/object-codec.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import {
  runHandoff,
  type SenderWorld,
  type HandoffJob,
  type HandoffKind,
  type HandoffProgress,
  sendCopies,
} from './handoff.ts'
import type { RingManager } from '../ring/ring-manager.ts'

/** The part of the ring that the manager uses. */
export type HandoffRing = Pick<RingManager, 'ring' | 'transfers' | 'isComing' | 'transferred'>

export interface HandoffManagerOptions extends Omit<SenderWorld, 'mayGoOn'> {
  readonly ring: HandoffRing
  readonly clock: Clock
  readonly log: Log
  readonly timers: Pick<ClusterTimers, 'handoffTickMs' | 'vnodeInactivityMs' | 'handoffConcurrency'>
}

/** A transfer under way, for the console. */
export interface ActiveHandoff extends HandoffProgress {
  readonly kind: HandoffKind
  readonly partition: number
  readonly to: string
  /** Epoch ms. */
  readonly startedMs: number
}

export interface HandoffReport {
  readonly active: readonly ActiveHandoff[]
  /** Partitions that are kept for another owner. */
  readonly waiting: readonly { readonly partition: number; readonly to: string }[]
}

/** The forwarding of writes to a partition that gets a new owner. */
interface Forwarding {
  readonly to: string
  /** Writes that are not forwarded yet, the newest of each key. */
  readonly unsent: Map<string, { readonly at: Bkey; readonly object: RiakObject }>
  isSending: boolean
  /** The copy is complete: only the unsent writes are missing. */
  isComplete: boolean
}

export class HandoffManager {
  readonly #options: HandoffManagerOptions
  readonly #active = new Map<number, ActiveHandoff>()
  readonly #forwarding = new Map<number, Forwarding>()
  /** Partitions with data, whoever owns them → time of the last write. */
  readonly #held = new Map<number, number>()
  /** `riak-admin handoff disable outbound`: transfers under way end, no others begin. */
  isOutboundOn = true
  #ticking: Timer | undefined
  #isStopped = false
  /** Most outgoing transfers at once (`riak-admin transfer-limit`). */
  limit: number

  constructor(options: HandoffManagerOptions) {
    this.#options = options
    this.limit = options.timers.handoffConcurrency
    options.vnodes.watch((partition, at, _before, after) => {
      if (after !== undefined) this.#written(partition, at, after)
    })
  }

  /** Finds the partitions on the disk, then looks for work at every tick. */
  async start(): Promise<void> {
    const { backend, ring, clock } = this.#options
    for (let partition = 0; partition < ring.ring().size; partition++) {
      const isKept = !(await backend.isEmpty(partition))
      if (isKept && !this.#held.has(partition)) this.#held.set(partition, clock.monotonicMs())
    }
    this.#tickLater()
  }

  stop(): void {
    this.#isStopped = true
    this.#ticking?.cancel()
  }

  report(): HandoffReport {
    const { owners } = this.#options.ring.ring()
    const waiting = this.#foreign().map((partition) => ({ partition, to: owners[partition] ?? '' }))
    return { active: [...this.#active.values()], waiting }
  }

  /** Partitions with data that belong to another node, without a transfer to this one. */
  #foreign(): readonly number[] {
    const foreign = [...this.#held.keys()].filter((partition) => this.#isForeign(partition))
    return foreign.toSorted((a, b) => a - b)
  }

  #isForeign(partition: number): boolean {
    const { self, ring } = this.#options
    return ring.ring().owners[partition] !== self && !ring.isComing(partition)
  }

  #tickLater(): void {
    const { clock, timers } = this.#options
    this.#ticking = clock.after(timers.handoffTickMs, () => {
      this.#tick()
      if (!this.#isStopped) this.#tickLater()
    })
  }

  #tick(): void {
    const { ring, clock, timers } = this.#options
    const transfers = ring.transfers()
    this.#forgetForwarding(transfers)
    for (const { partition, to } of transfers) {
      const isUnderWay = this.#forwarding.get(partition)?.isComplete === true
      if (!isUnderWay && this.#mayBegin(partition, to)) void this.#handOver(partition, to)
    }
    const { owners } = ring.ring()
    for (const partition of this.#foreign()) {
      const owner = owners[partition]
      const restedMs = clock.monotonicMs() - (this.#held.get(partition) ?? 0)
      if (owner === undefined || restedMs < timers.vnodeInactivityMs) continue
      if (this.#mayBegin(partition, owner)) void this.#giveBack(partition, owner)
    }
  }

  #mayBegin(partition: number, to: string): boolean {
    const isFree = this.#active.size < this.limit && !this.#active.has(partition)
    return isFree && this.isOutboundOn && this.#options.peers.isServing(to)
  }

  /** The owner changes: copies the whole partition and forwards every write from now on. */
  async #handOver(partition: number, to: string): Promise<void> {
    const forwarding = { to, unsent: new Map(), isSending: false, isComplete: false }
    this.#forwarding.set(partition, forwarding)
    const isDone = await this.#run({ kind: 'ownership', partition, to })
    if (isDone && (await this.#sendOn(partition, forwarding))) {
      forwarding.isComplete = true
      // Forwards writes that came between the copy's end and this line.
      void this.#sendOn(partition, forwarding)
      this.#options.ring.transferred(partition)
    } else this.#forwarding.delete(partition)
  }

  /** Gives data that was kept for another node back to it. */
  async #giveBack(partition: number, to: string): Promise<void> {
    const isDone = await this.#run({ kind: 'hinted', partition, to })
    if (isDone && (await this.#options.backend.isEmpty(partition))) this.#held.delete(partition)
  }

  /** @returns false where the transfer has to begin again. */
  async #run(job: HandoffJob): Promise<boolean> {
    const { clock, log } = this.#options
    const { kind, partition, to } = job
    const progress = { kind, partition, to, startedMs: clock.nowMs(), objects: 0, bytes: 0 }
    this.#active.set(partition, progress)
    try {
      // This node may become the owner meanwhile: then the data stays.
      const mayGoOn = (): boolean =>
        !this.#isStopped && (kind !== 'hinted' || this.#isForeign(partition))
      await runHandoff({ ...this.#options, mayGoOn }, job, progress)
      log.write('debug', 'a partition was handed over', { ...progress })
      return !this.#isStopped
    } catch (error) {
      log.write('info', 'a handoff did not come to its end and is begun again', {
        ...job,
        reason: error instanceof Error ? error.message : String(error),
      })
      return false
    } finally {
      this.#active.delete(partition)
    }
  }

  #written(partition: number, at: Bkey, object: RiakObject): void {
    this.#held.set(partition, this.#options.clock.monotonicMs())
    const forwarding = this.#forwarding.get(partition)
    if (forwarding === undefined) return
    forwarding.unsent.set(bkeyName(at), { at, object })
    // During the copy they wait for its end.
    if (forwarding.isComplete) void this.#sendOn(partition, forwarding)
  }

  /** @returns whether the new owner has every write until now. */
  async #sendOn(partition: number, forwarding: Forwarding): Promise<boolean> {
    if (forwarding.isSending) return false
    forwarding.isSending = true
    const { peers, log } = this.#options
    try {
      while (forwarding.unsent.size > 0) {
        const written = [...forwarding.unsent.values()]
        forwarding.unsent.clear()
        const copies = written.map(({ at, object }) => ({ at, bytes: encodeObject(object) }))
        await sendCopies(peers, { partition, to: forwarding.to }, copies)
      }
      return true
    } catch (error) {
      // They stay here, and are given back like hints once the partition has its new owner.
      log.write('info', 'writes could not be sent on to a new owner yet', { partition, error })
      return false
    } finally {
      forwarding.isSending = false
    }
  }

  /** Ends the forwarding for partitions that have their new owner, or keep the old one. */
  #forgetForwarding(transfers: readonly { readonly partition: number }[]): void {
    for (const [partition, { isComplete }] of this.#forwarding) {
      const isPlanned = transfers.some((transfer) => transfer.partition === partition)
      if (!isPlanned && isComplete) this.#forwarding.delete(partition)
    }
  }
}
