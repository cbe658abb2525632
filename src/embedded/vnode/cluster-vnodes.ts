/**
 * Routes requests to any vnode in the cluster. Local vnodes are called directly, and remote ones with one message per
 * node. Objects to be written are sent in their storage encoding.
 *
 * Requests and replies are lost if the link is down, so callers need their own timeout, as in Riak. Requests for a
 * partition outside the ring are rejected. A fold continues on the new owner of a partition that has moved, because the
 * old owner deletes its data.
 *
 * Source: basho/riak_core src/riak_core_vnode_master.erl `command/4`, riak_core_vnode_proxy.erl.
 */

import { z } from 'zod'
import type { Bkey } from '../objects/disk-keys.ts'
import { decodeObject, encodeObject } from '../objects/object-codec.ts'
import { RiakError } from '../objects/requests.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import { bytesSchema as bytes, PeerError, service, type Peers } from '../peers/peers.ts'
import type { VnodeRef } from '../ring/preflist.ts'
import { findOtherOwner, type RingView } from '../ring/ring.ts'
import { atom, tuple, type Term } from '../terms/external-term.ts'
import { printTerm } from '../terms/print-term.ts'
import type {
  FoldedTerm,
  GetReply,
  OnGetReply,
  OnPutEvent,
  PutEvent,
  VnodeFolds,
  VnodePut,
  VnodeRead,
  VnodeTransport,
} from './vnode-transport.ts'

/** Long enough that a read times out only if the remote node hangs. */
const readTimeoutMs = 60_000
/** Remote folds are paginated by entry count and size. The remote node keeps no state between pages. */
const pageEntries = 1_000
const pageBytes = 1_048_576

const partition = z.int().nonnegative()
const partitions = z.array(partition)
const of = z.object({ type: bytes, bucket: bytes })
export const bkeySchema: z.ZodType<Bkey> = of.extend({ key: bytes })
const at = bkeySchema
const replies = z.custom<readonly GetReply[]>()
const flag = z.boolean()
const number = z.number()
const bound = bytes.optional()
const settings = z.object({
  allowMult: flag,
  lastWriteWins: flag,
  dvvEnabled: flag,
  prune: z.object({ small: number, big: number, young: number, old: number }),
})
const dataOp = z.object({
  form: z.enum(['counter', 'old', 'set', 'map', 'hll', 'gset']),
  by: z.custom<Term>(),
  context: z.custom<ReadonlyMap<string, number>>((events) => events instanceof Map).optional(),
})
const put = z.object({
  at,
  object: bytes,
  settings,
  startedAt: z.int(),
  isRepair: flag,
  isReceiptWanted: flag.optional(),
  dataOp: dataOp.optional(),
})

const getService = service('vnode.get', z.object({ at, partitions }), replies)
const readService = service('vnode.read', z.array(z.object({ at, partition })), replies)
/** The first partition is the coordinator of a coordinated put. */
const putService = service(
  'vnode.put',
  z.object({ id: number, partitions, isCoordinated: flag, put }),
)
/** An omitted event means that the vnode stored the object unchanged. */
const eventService = service(
  'vnode.event',
  z.object({ id: number, partition, event: z.custom<PutEvent>().optional() }),
)
const reapService = service('vnode.reap', z.object({ at, partition, tombstone: bytes }))
const keyFold = z.object({ of, from: bound, to: bound, after: bound })
const termFold = z.object({
  of,
  field: bytes,
  from: bytes,
  to: bytes,
  after: z.object({ term: bytes, key: bytes }).optional(),
})
const bucketFold = z.object({ type: bytes, after: bound })

/** A remote put that is still awaiting replies. */
interface PendingPut {
  readonly node: string
  readonly put: VnodePut
  readonly awaited: Set<number>
  readonly on: OnPutEvent
}

export class ClusterVnodes implements VnodeTransport, VnodeFolds {
  readonly keys: VnodeFolds['keys']
  readonly terms: VnodeFolds['terms']
  readonly buckets: VnodeFolds['buckets']
  readonly #peers: Peers
  readonly #local: VnodeTransport
  readonly #ring: RingView
  readonly #puts = new Map<number, PendingPut>()
  #lastId = 0

  /** Also registers the handlers that serve other nodes' requests. */
  constructor(peers: Peers, local: VnodeTransport, folds: VnodeFolds, ring: RingView) {
    this.#peers = peers
    this.#local = local
    this.#ring = ring
    this.keys = this.#paged('vnode.keys', keyFold, folds.keys.bind(folds))
    this.terms = this.#paged('vnode.terms', termFold, folds.terms.bind(folds))
    this.buckets = this.#paged('vnode.buckets', bucketFold, folds.buckets.bind(folds))
    this.#serve()
    peers.handle(eventService, (node, { id, partition, event }) => {
      const pending = this.#puts.get(id)
      if (pending?.node !== node) return
      const { put, awaited, on } = pending
      const from = { partition, node }
      if (event?.kind !== 'received') awaited.delete(partition)
      if (awaited.size === 0) this.#puts.delete(id)
      const isStored = event === undefined || event.kind === 'stored'
      if (isStored && put.isReceiptWanted !== true) on(from, { kind: 'received' })
      on(from, event ?? { kind: 'stored', object: put.object })
    })
    peers.onChange((node, isUp) => {
      if (isUp) return
      for (const [id, pending] of this.#puts) if (pending.node === node) this.#puts.delete(id)
    })
  }

  get<V extends VnodeRef>(to: readonly V[], at: Bkey, on: OnGetReply<V>): void {
    const { self } = this.#peers
    const byNode = Map.groupBy(to, ({ node }) => node)
    // Send the remote requests first, so that they overlap with the local read.
    for (const [node, vnodes] of byNode) {
      if (node === self) continue
      const request = { at, partitions: vnodes.map(({ partition }) => partition) }
      const reply = (found: readonly GetReply[]): void => {
        for (const [n, vnode] of vnodes.entries()) on(vnode, found[n] ?? nodeDown)
      }
      void this.#peers.call(node, getService, request, readTimeoutMs).then(reply, () => undefined)
    }
    const localVnodes = byNode.get(self)
    if (localVnodes !== undefined) this.#local.get(localVnodes, at, on)
  }

  async getMany(reads: readonly VnodeRead[]): Promise<readonly GetReply[]> {
    const found = new Map<VnodeRead, GetReply | undefined>()
    const requests = [...Map.groupBy(reads, ({ vnode }) => vnode.node)].map(
      async ([node, nodeReads]) => {
        const replies = await this.#readAt(node, nodeReads)
        for (const [n, read] of nodeReads.entries()) found.set(read, replies[n])
      },
    )
    await Promise.all(requests)
    return reads.map((read) => found.get(read) ?? nodeDown)
  }

  put(to: VnodeRef, put: VnodePut, on: OnPutEvent): void {
    if (to.node === this.#peers.self) this.#local.put(to, put, on)
    else this.#store(to.node, [to], put, false, on)
  }

  coordinate(to: VnodeRef, others: readonly VnodeRef[], put: VnodePut, on: OnPutEvent): void {
    if (to.node === this.#peers.self) return this.#local.coordinate(to, others, put, on)
    // Request a receipt, because the put FSM fails over unless the coordinator acknowledges promptly.
    this.#store(to.node, [to, ...others], { ...put, isReceiptWanted: true }, true, on)
  }

  reap(to: VnodeRef, at: Bkey, tombstone: RiakObject): void {
    const { node, partition } = to
    if (node === this.#peers.self) this.#local.reap(to, at, tombstone)
    else this.#peers.send(node, reapService, { at, partition, tombstone: encodeObject(tombstone) })
  }

  #store(
    node: string,
    to: readonly VnodeRef[],
    put: VnodePut,
    isCoordinated: boolean,
    on: OnPutEvent,
  ): void {
    if (!this.#peers.isUp(node)) return
    const id = ++this.#lastId
    const partitions = to.map(({ partition }) => partition)
    this.#puts.set(id, { node, put, awaited: new Set(partitions), on })
    const stored = { ...put, object: encodeObject(put.object) }
    this.#peers.send(node, putService, { id, partitions, isCoordinated, put: stored })
  }

  async #readAt(node: string, reads: readonly VnodeRead[]): Promise<readonly GetReply[]> {
    if (node === this.#peers.self) return this.#local.getMany(reads)
    const request = reads.map(({ vnode, at }) => ({ at, partition: vnode.partition }))
    return this.#peers.call(node, readService, request, readTimeoutMs).catch((error: unknown) => {
      if (!(error instanceof PeerError)) throw error
      return reads.map(() => ({ kind: 'failed', reason: error.reason }) as const)
    })
  }

  #serve(): void {
    const peers = this.#peers
    const local = this.#local
    peers.handle(getService, (_from, { at, partitions }) => {
      const vnodes = partitions.map(this.#localVnode)
      return new Promise((resolve) => {
        const found = new Map<VnodeRef, GetReply>()
        local.get(vnodes, at, (vnode, reply) => {
          if (found.set(vnode, reply).size < vnodes.length) return
          resolve(vnodes.flatMap((ref) => found.get(ref) ?? []))
        })
      })
    })
    peers.handle(readService, (_from, reads) =>
      local.getMany(reads.map(({ at, partition }) => ({ at, vnode: this.#localVnode(partition) }))),
    )
    peers.handle(putService, (from, { id, partitions, isCoordinated, put: stored }) => {
      const put = { ...stored, object: decodeObject(stored.object) }
      const on: OnPutEvent = ({ partition }, event) => {
        // `stored` implies `received`: that message is sent only where the caller counts receipts separately.
        if (event.kind === 'received' && put.isReceiptWanted !== true) return
        const isAsSent = event.kind === 'stored' && event.object === put.object
        peers.send(from, eventService, { id, partition, event: isAsSent ? undefined : event })
      }
      const vnodes = partitions.map(this.#localVnode)
      const [first, ...others] = vnodes
      if (isCoordinated && first !== undefined) local.coordinate(first, others, put, on)
      else for (const vnode of vnodes) local.put(vnode, put, on)
    })
    peers.handle(reapService, (_from, { at, partition, tombstone }) => {
      local.reap(this.#localVnode(partition), at, decodeObject(tombstone))
    })
  }

  readonly #localVnode = (partition: number): VnodeRef => {
    if (partition >= this.#ring.ring().size) throw new RangeError(`no partition ${partition}`)
    return { partition, node: this.#peers.self }
  }

  /**
   * Exposes a local fold to peers.
   * @returns a fold that works on a vnode of any node.
   */
  #paged<
    Entry extends Uint8Array | FoldedTerm,
    Fold extends { readonly after?: Entry | undefined },
  >(
    name: string,
    schema: z.ZodType<Fold>,
    read: (vnode: VnodeRef, fold: Fold) => AsyncIterable<Entry, void>,
  ): typeof read {
    const peers = this.#peers
    const page = z.custom<{ entries: Entry[]; isLast: boolean }>()
    const pageService = service(name, z.object({ partition, fold: schema }), page)
    peers.handle(pageService, async (_from, { partition, fold }) => {
      const entries: Entry[] = []
      let size = 0
      for await (const entry of foldVnode(this.#localVnode(partition), fold, true)) {
        size += entry instanceof Uint8Array ? entry.length : entry.term.length + entry.key.length
        if (entries.push(entry) >= pageEntries || size >= pageBytes)
          return { entries, isLast: false }
      }
      return { entries, isLast: true }
    })
    const ring = this.#ring
    async function* foldVnode(
      vnode: VnodeRef,
      fold: Fold,
      isForPeer = false,
    ): AsyncGenerator<Entry, void> {
      const { partition } = vnode
      let { node } = vnode
      let after: Entry | undefined = fold.after
      if (node === peers.self) {
        for await (const entry of read(vnode, fold)) {
          if (findOtherOwner(ring, peers.self, partition) !== undefined) break
          yield (after = entry)
        }
        const owner = findOtherOwner(ring, peers.self, partition)
        if (owner === undefined) return
        node = owner
      }
      const failed = (error: unknown): never => {
        if (isForPeer || !(error instanceof PeerError)) throw error
        // A listing without these keys would be wrong, so it fails.
        throw new RiakError(printTerm(tuple(atom(error.reason), atom(node))))
      }
      for (;;) {
        const request = { partition, fold: { ...fold, after } }
        const { entries, isLast } = await peers
          .call(node, pageService, request, readTimeoutMs)
          .catch(failed)
        yield* entries
        if (isLast) return
        after = entries.at(-1)
      }
    }
    return foldVnode
  }
}

const nodeDown: GetReply = { kind: 'failed', reason: 'nodedown' }
