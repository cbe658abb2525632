/**
 * Runs and reports on the background processes that make replicas converge: handoff, active anti-entropy and node
 * repair. None of them runs on a standalone node.
 *
 * Source: basho/riak_kv src/riak_kv_app.erl, riak_kv_entropy_manager.erl.
 */

import { z } from 'zod'
import { EntropyManager, type EntropyReport } from '../entropy/entropy-manager.ts'
import { HandoffManager, type HandoffReport } from '../handoff/handoff-manager.ts'
import { receiveHandoffs } from '../handoff/handoff.ts'
import { findMissing, NodeRepair } from './node-repair.ts'
import type { ResolvedNodeOptions } from './node-options.ts'
import type { BucketId } from '../objects/requests.ts'
import type { QueryDeps } from '../query/coverage.ts'
import type { Buckets } from '../ring/buckets.ts'
import type { RingManager } from '../ring/ring-manager.ts'
import type { VnodeActors, VnodeIdentity } from '../vnode/actor.ts'
import type { VnodeBackend } from '../vnode/backend.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import type { LocalVnodes } from '../vnode/local-vnodes.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import { service, type Service } from '../peers/peers.ts'

export interface HealingDeps {
  readonly vnodes: LocalVnodes
  readonly actors: VnodeActors
  readonly backend: VnodeBackend
  readonly buckets: Buckets
  readonly ringSize: number
  readonly membership: RingManager
  readonly queries: QueryDeps
  /** Reads all replicas of a key, so that read repair updates the stale ones. */
  readonly repair: (at: Bkey) => Promise<void>
}

/** Exchanges run one at a time, so a short timeout keeps a failed node from delaying the rest for a minute. */
export const repairingRead = { r: 'all', timeoutMs: 5_000 } as const

/** The settings of `riak-admin transfer-limit` and `handoff`. */
export interface HandoffSettings {
  /** Maximum concurrent transfers. */
  readonly limit: number
  readonly outbound: boolean
  readonly inbound: boolean
  /** The port for incoming transfers. */
  readonly port: number
}

const change = z.object({ limit: z.int(), outbound: z.boolean(), inbound: z.boolean() }).partial()
const settingsService = service('handoff.settings', change, z.custom<HandoffSettings>())
const reportService = service('handoff.report', z.undefined(), z.custom<HandoffReport>())
/** A member that does not reply within this time is reported as down. */
const callTimeoutMs = 5_000
/** Riak's defaults, shown by a node without a cluster. */
const standaloneSettings: HandoffSettings = { limit: 2, outbound: true, inbound: true, port: 8_099 }

export class NodeHealing {
  readonly #self: string
  readonly #deps: HealingDeps
  readonly #clock: ResolvedNodeOptions['clock']
  readonly #cluster: ResolvedNodeOptions['cluster']
  readonly #handoffs: HandoffManager | undefined
  readonly #entropy: EntropyManager | undefined
  readonly #nodeRepair: NodeRepair | undefined
  #isInboundOn = true

  constructor({ cluster, name: self, clock, log, disk }: ResolvedNodeOptions, deps: HealingDeps) {
    this.#self = self
    this.#deps = deps
    this.#clock = clock
    this.#cluster = cluster
    if (cluster === undefined) return
    const { peers, ring, timers } = cluster
    const { vnodes, buckets, backend } = deps
    receiveHandoffs({
      peers,
      vnodes,
      buckets,
      clock,
      concurrency: timers.handoffConcurrency,
      isOpen: () => this.#isInboundOn,
    })
    const shared = { self, peers, disk, clock, log, timers }
    const handoffs = new HandoffManager({ ...shared, ring, vnodes, backend })
    this.#handoffs = handoffs
    this.#entropy = new EntropyManager({ ...deps, ...shared, ring: () => ring.ring() })
    const { membership, queries, repair } = deps
    this.#nodeRepair = new NodeRepair({
      ...shared,
      repair,
      ring: () => membership.state(),
      missing: async function* () {
        // A new disk knows no bucket types yet.
        const others = membership.ring().members.filter((node) => node !== self && peers.isUp(node))
        for (const node of others) await membership.metadata.exchange(node)
        const types = buckets.types.list().flatMap(({ type, active }) => (active ? [type] : []))
        yield* findMissing({ self, queries, vnodes, types })
      },
    })
    peers.handle(reportService, () => handoffs.report())
    peers.handle(settingsService, (_from, change) => {
      handoffs.limit = change.limit ?? handoffs.limit
      handoffs.isOutboundOn = change.outbound ?? handoffs.isOutboundOn
      this.#isInboundOn = change.inbound ?? this.#isInboundOn
      const { limit, isOutboundOn: outbound } = handoffs
      return { limit, outbound, inbound: this.#isInboundOn, port: peers.address.port }
    })
  }

  /** Starts node repair, handoff and anti-entropy. */
  async start(): Promise<void> {
    await this.#nodeRepair?.start()
    this.#deps.membership.onChange(() => this.#nodeRepair?.ringChanged())
    await this.#handoffs?.start()
    await this.#entropy?.start()
  }

  /** Whether no handoff is active or pending. */
  isDrained(): boolean {
    const { active, waiting } = this.handoffReport()
    return active.length + waiting.length === 0
  }

  handoffReport(): HandoffReport {
    return this.#handoffs?.report() ?? { active: [], waiting: [] }
  }

  nowMs(): number {
    return this.#clock.nowMs()
  }

  /** Returns each member's active and pending transfers, or undefined for an unreachable member. */
  transfers(): Promise<ReadonlyMap<string, HandoffReport | undefined>> {
    return this.#callMembers(reportService, undefined, this.handoffReport())
  }

  /** Updates and returns the handoff settings of one member or all members. Changes last until a restart. */
  handoffSettings(
    change: Partial<Omit<HandoffSettings, 'port'>> = {},
    node?: string,
  ): Promise<ReadonlyMap<string, HandoffSettings | undefined>> {
    return this.#callMembers(settingsService, change, standaloneSettings, node)
  }

  /** @param standaloneReply - returned if this node has no cluster. */
  async #callMembers<Request, Reply>(
    peerService: Service<Request, Reply>,
    request: Request,
    standaloneReply: Reply,
    node?: string,
  ): Promise<ReadonlyMap<string, Reply | undefined>> {
    if (this.#cluster === undefined) return new Map([[this.#self, standaloneReply]])
    const { peers, ring } = this.#cluster
    const replies = (node === undefined ? ring.ring().members : [node]).map(async (name) => {
      return [
        name,
        await peers.call(name, peerService, request, callTimeoutMs).catch(() => undefined),
      ] as const
    })
    return new Map(await Promise.all(replies))
  }

  /** Reads an object's replicas directly from the local vnodes, without a quorum. */
  async copies(
    of: BucketId,
    key: Uint8Array,
  ): Promise<readonly { readonly partition: number; readonly object: RiakObject }[]> {
    const { vnodes, ringSize } = this.#deps
    const reads = Array.from({ length: ringSize }, (_, partition) => ({
      vnode: { partition, node: this.#self },
      at: { ...of, key },
    }))
    const replies = await vnodes.getMany(reads)
    return replies.flatMap((reply, partition) =>
      reply.kind === 'object' ? [{ partition, object: reply.object }] : [],
    )
  }

  /** Returns the identities of the local primary and fallback vnodes, by partition. */
  vnodeIdentities(owners: readonly string[]): ReadonlyMap<number, VnodeIdentity> {
    const fallbacks = this.handoffReport().waiting.map(({ partition }) => partition)
    const local = [...owners.keys()].filter(
      (id) => owners[id] === this.#self || fallbacks.includes(id),
    )
    return new Map(local.map((id) => [id, this.#deps.actors.identity(id)]))
  }

  /** Returns this node's exchange statistics, which are empty on a standalone node. */
  entropyReport(): readonly EntropyReport[] {
    return this.#entropy?.report() ?? []
  }

  stopHandoffs(): void {
    this.#nodeRepair?.stop()
    this.#handoffs?.stop()
  }

  /** Call it after the vnodes have stopped: their last writes still change the hash trees. */
  async stop(): Promise<void> {
    await this.#entropy?.stop()
  }
}
