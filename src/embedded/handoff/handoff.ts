/**
 * Sends a partition to another node in batches, each acknowledged before the next is sent.
 *
 *     ownership   copy all ──▶ copy what was written meanwhile ──▶ the old owner keeps its data
 *     hinted      offer by clock ──▶ copy what is wanted ──▶ delete what is unchanged ──▶ nothing is left
 *
 * Invariant: an object is deleted only after the receiver has stored it, and only if it has not changed since it was
 * read. Corrupt objects are skipped. Hinted handoff also deletes them, as in Riak, or it would retry the partition
 * forever. A failed handoff restarts from the first object and loses no data. `handoff-manager.ts` does the scheduling.
 *
 * Source: basho/riak_core src/riak_core_handoff_sender.erl `start_fold/5`.
 */

import { z } from 'zod'
import { type Peers, PeerError, service, bytesSchema } from '../peers/peers.ts'
import type { VnodeBackend, StoredObject } from '../vnode/backend.ts'
import type { LocalVnodes } from '../vnode/local-vnodes.ts'
import { tryDecodeObject, decodeObject } from '../objects/object-codec.ts'
import { type Vclock, descends, gregorianSeconds } from '../objects/vclock.ts'
import type { Clock } from '../../common/ports.ts'
import type { Buckets } from '../ring/buckets.ts'
import type { VnodeSettings } from '../vnode/vnode-transport.ts'
import { bkeySchema } from '../vnode/cluster-vnodes.ts'

/** Time for the receiver to store a batch (`handoff_receive_timeout`). */
const handoffBatchMsMax = 120_000

const partition = z.int().nonnegative()
const dot = z.object({ actor: bytesSchema, counter: z.int(), timestamp: z.int() })
const offers = z.array(z.object({ at: bkeySchema, vclock: z.array(dot).readonly() }))
const copies = z.array(z.object({ at: bkeySchema, bytes: bytesSchema })).readonly()

/** Rejected if the receiver has reached its concurrency limit. */
const beginService = service('handoff.begin', partition)
/** The reply indicates which of the objects the receiver needs. */
const offerService = service('handoff.offer', z.object({ partition, offers }), z.array(z.boolean()))
/** Replies once all objects are on disk. */
const storeService = service('handoff.store', z.object({ partition, copies }))
const endService = service('handoff.end', partition)

/** Handoff batch limits, as in Riak. */
const handoffBatchBytes = 1_048_576
const handoffBatchObjects = 500

export type HandoffKind = 'ownership' | 'hinted'

export interface HandoffJob {
  readonly kind: HandoffKind
  readonly partition: number
  readonly to: string
}

export interface HandoffProgress {
  objects: number
  bytes: number
}

export interface SenderDeps {
  readonly self: string
  readonly peers: Peers
  readonly backend: VnodeBackend
  readonly vnodes: LocalVnodes
  /** Checked between batches and before deleting. Returning false stops the handoff. */
  readonly shouldContinue: () => boolean
}

interface HandoffObject extends StoredObject {
  /** Undefined if the object is corrupt. */
  readonly vclock: Vclock | undefined
}

/** @throws PeerError if the receiver is down, rejects the handoff or times out. */
export async function runHandoff(
  deps: SenderDeps,
  job: HandoffJob,
  progress: HandoffProgress,
): Promise<void> {
  const { kind, partition, to } = job
  const { peers } = deps
  const ms = handoffBatchMsMax
  const send = async (batch: readonly HandoffObject[]): Promise<void> => {
    let copies = batch.flatMap(({ at, bytes, vclock }) => (vclock ? [{ at, bytes, vclock }] : []))
    if (kind === 'hinted' && copies.length > 0) {
      const offers = copies.map(({ at, vclock }) => ({ at, vclock }))
      const wanted = await peers.call(to, offerService, { partition, offers }, ms)
      copies = copies.filter((_, n) => wanted[n])
    }
    if (copies.length > 0) await sendObjects(peers, job, copies)
    progress.objects += copies.length
    progress.bytes += copies.reduce((sum, { bytes }) => sum + bytes.length, 0)
    if (kind !== 'hinted' || !deps.shouldContinue()) return
    const vnode = { partition, node: deps.self }
    await Promise.all(batch.map(({ at, vclock }) => deps.vnodes.drop(vnode, at, vclock)))
  }
  await peers.call(to, beginService, partition, ms)
  try {
    let batch: HandoffObject[] = []
    let bytes = 0
    for await (const copy of deps.backend.objects(partition)) {
      batch.push({ ...copy, vclock: tryDecodeObject(copy.bytes)?.vclock })
      bytes += copy.bytes.length
      if (bytes < handoffBatchBytes && batch.length < handoffBatchObjects) continue
      await send(batch)
      batch = []
      bytes = 0
      if (!deps.shouldContinue()) return
    }
    await send(batch)
  } finally {
    await peers.call(to, endService, partition, ms).catch(() => undefined)
  }
}

/**
 * Resolves once the receiver has stored all objects.
 * @throws PeerError
 */
export function sendObjects(
  peers: Peers,
  { partition, to }: Omit<HandoffJob, 'kind'>,
  copies: readonly StoredObject[],
): Promise<void> {
  return peers.call(to, storeService, { partition, copies }, handoffBatchMsMax)
}

/*
 * The handoff receiver merges each object like a replica put, so stale objects never win and duplicates have no effect.
 *
 * Invariants: `store` replies once the entire batch is on disk; at most `handoffConcurrency` inbound transfers run
 * concurrently; no object is rejected, since that would block the rest of the partition.
 *
 * Source: basho/riak_core src/riak_core_handoff_receiver.erl, riak_kv src/riak_kv_vnode.erl `handle_handoff_data/2`.
 */

export interface ReceiverOptions {
  readonly peers: Peers
  readonly vnodes: LocalVnodes
  readonly buckets: Buckets
  readonly clock: Clock
  readonly concurrency: number
  /** False after `riak-admin handoff disable inbound`. Active transfers finish, but no new ones start. */
  readonly isOpen: () => boolean
}

/** An inbound transfer. */
interface Incoming {
  readonly from: string
  readonly lastActiveMs: number
}

/** Settings that keep every sibling, for objects whose bucket type has not propagated to this node yet. */
const losslessSettings: VnodeSettings = {
  allowMult: true,
  lastWriteWins: false,
  dvvEnabled: true,
  prune: { small: 50, big: 50, young: 20, old: 86_400 },
}

export function receiveHandoffs(options: ReceiverOptions): void {
  const { peers, vnodes, clock, concurrency, isOpen } = options
  const incoming = new Map<string, Incoming>()
  /** Forwarded writes keep arriving after a handoff ends, and do not count as a transfer. */
  const recordActivity = (from: string, partition: number): void => {
    const id = `${partition} ${from}`
    if (incoming.has(id)) incoming.set(id, { from, lastActiveMs: clock.monotonicMs() })
  }
  // Release a failed sender's slots, so that other senders do not have to wait.
  peers.onChange((node, isUp) => {
    if (isUp) return
    for (const [id, { from }] of incoming) if (from === node) incoming.delete(id)
  })
  peers.handle(beginService, (from, partition) => {
    if (!isOpen()) throw new PeerError(peers.self, 'handoff_inbound_off')
    const now = clock.monotonicMs()
    for (const [id, { lastActiveMs }] of incoming) {
      if (now - lastActiveMs > handoffBatchMsMax) incoming.delete(id)
    }
    if (incoming.size >= concurrency) throw new PeerError(peers.self, 'max_concurrency')
    incoming.set(`${partition} ${from}`, { from, lastActiveMs: now })
  })
  peers.handle(endService, (from, partition) => void incoming.delete(`${partition} ${from}`))
  peers.handle(offerService, async (from, { partition, offers }) => {
    recordActivity(from, partition)
    const vnode = { partition, node: peers.self }
    const stored = await vnodes.getMany(offers.map(({ at }) => ({ vnode, at })))
    return offers.map(({ vclock }, n) => {
      const local = stored[n]
      return local?.kind !== 'object' || !descends(local.object.vclock, vclock)
    })
  })
  peers.handle(storeService, async (from, { partition, copies }) => {
    recordActivity(from, partition)
    await Promise.all(copies.map((copy) => store(options, partition, copy)))
  })
}

function store(
  options: ReceiverOptions,
  partition: number,
  { at, bytes }: StoredObject,
): Promise<void> {
  const { peers, vnodes, buckets, clock } = options
  const settings = buckets.settings(at) ?? losslessSettings
  const startedAt = gregorianSeconds(clock)
  const put = { at, object: decodeObject(bytes), settings, startedAt, isRepair: true }
  return new Promise((resolve, reject) => {
    vnodes.put({ partition, node: peers.self }, put, (_, event) => {
      if (event.kind === 'stored') resolve()
      if (event.kind === 'failed') reject(new PeerError(peers.self, event.reason))
    })
  })
}
