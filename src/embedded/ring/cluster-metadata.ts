/**
 * Cluster metadata, replicated to every member: bucket types, bucket properties, users and grants.
 *
 *     put ──▶ disk ──▶ broadcast to the live members ──▶ acknowledged
 *     on connect, and on each gossip round: exchange hashes, then the entries that differ
 *
 * Invariants: an acknowledged change survives a restart; an unreachable member catches up from the next member it
 * connects to, in any restart order; an entry is written to disk before it becomes visible. See `metadata-entry.ts` for
 * conflict resolution.
 *
 * Source: basho/riak_core src/riak_core_metadata_manager.erl, riak_core_metadata_exchange_fsm.erl.
 */

import { z } from 'zod'
import { hash } from 'node:crypto'
import type { Random, Disk, DiskChange } from '../../common/ports.ts'
import { PeerError, type Peers, service } from '../peers/peers.ts'
import { metaKeys, parseRecord } from '../objects/meta-keys.ts'
import type { BucketPropsMap } from './bucket-props.ts'
import {
  entryFromJson,
  entryToJson,
  mergeEntries,
  overwriteEntry,
  resolveEntry,
  type MetadataEntry,
  metadataEntrySchema,
} from './metadata-entry.ts'
import { limitConcurrency, Listeners } from '../../common/concurrency/async.ts'
import { latin1, toBytes } from '../../common/encoding/bytes.ts'

/** Long enough for a healthy member to write a record, and short enough for an operator to wait. */
const callTimeoutMs = 2_000
/** Prevents a member from writing another node's private records. */
const sharedName = z.string().refine((name) => metaKeys.isShared(toBytes(name)))
const entriesService = service(
  'metadata.entries',
  z.array(z.tuple([sharedName, metadataEntrySchema]).readonly()).readonly(),
)
/**
 * `isAll` means that the hashes cover all of the sender's entries. The reply contains the differing entries and the
 * keys that the receiver needs.
 */
const hashesService = service(
  'metadata.hashes',
  z.object({ hashes: z.map(sharedName, z.string()), isAll: z.boolean() }),
  z.custom<{ readonly entries: GossipedEntries; readonly wanted: readonly string[] }>(),
)

type GossipedEntries = readonly (readonly [key: string, entry: MetadataEntry])[]

/** The members that metadata is shared with. */
export interface MetadataPeers {
  readonly peers: Peers
  /** All members but this node, up or not. */
  others(): readonly string[]
}

export class ClusterMetadata {
  private readonly disk: Disk
  /** New at every start, so that a node whose disk was lost or restored never repeats a dot that others know. */
  private readonly actor: string
  /** Keyed by the disk key, as latin1. */
  private readonly entries = new Map<string, MetadataEntry>()
  private readonly listeners = new Listeners<[keys: readonly Uint8Array[]]>()
  private cluster: MetadataPeers | undefined
  /** Serialises changes to prevent lost updates. */
  private readonly serially = limitConcurrency(1)

  /** @param node - this node's name. */
  constructor(disk: Disk, random: Random, node: string) {
    this.disk = disk
    this.actor = `${node}/${Buffer.from(random.bytes(4)).toString('hex')}`
  }

  /** Loads the entries from disk. Must be called first. */
  async load(): Promise<void> {
    for (const range of [metaKeys.allTypes(), metaKeys.allProps(), metaKeys.allSecurity()]) {
      for await (const [key, value] of this.disk.scan(range)) {
        const entry = entryFromJson(parseRecord(value, 'bucket properties'))
        if (entry !== undefined) this.entries.set(latin1(key), entry)
      }
    }
  }

  /** Every key that has properties. */
  *[Symbol.iterator](): Generator<readonly [key: Uint8Array, props: BucketPropsMap]> {
    for (const [name, entry] of this.entries) {
      const props = resolveEntry(entry)
      if (props !== undefined) yield [toBytes(name), props]
    }
  }

  get(key: Uint8Array): BucketPropsMap | undefined {
    const entry = this.entries.get(latin1(key))
    return entry === undefined ? undefined : resolveEntry(entry)
  }

  /** Calls `listener` after every change, made here or by another member. */
  onChange(listener: (keys: readonly Uint8Array[]) => void): void {
    this.listeners.add(listener)
  }

  /**
   * Resolves once this node and all live members have stored the entry.
   * @param props - undefined deletes it.
   */
  async put(key: Uint8Array, props: BucketPropsMap | undefined): Promise<void> {
    const name = latin1(key)
    const updates = await this.serially(async () => {
      const entry = overwriteEntry(this.entries.get(name), this.actor, props)
      await this.store([[name, entry]])
      return [[name, entry]] as const
    })
    await this.broadcast(updates)
  }

  /** Whether every other member has the same entry for `key`. False if any member does not reply. */
  async isPropagated(key: Uint8Array): Promise<boolean> {
    const { cluster } = this
    if (cluster === undefined) return true
    const request = { hashes: this.hashes([latin1(key)]), isAll: false }
    const replies = cluster.others().map(async (node) => {
      const { entries, wanted } = await cluster.peers.call(
        node,
        hashesService,
        request,
        callTimeoutMs,
      )
      return entries.length === 0 && wanted.length === 0
    })
    const results = await Promise.allSettled(replies)
    return results.every((reply) => reply.status === 'fulfilled' && reply.value)
  }

  /** Starts replicating changes to and from the other members. */
  share(cluster: MetadataPeers): void {
    this.cluster = cluster
    const { peers } = cluster
    const requireMember = (from: string): void => {
      if (!cluster.others().includes(from)) throw new PeerError(from, 'not_member')
    }
    peers.handle(entriesService, (from, entries) => {
      requireMember(from)
      return this.merge(entries)
    })
    peers.handle(hashesService, (from, { hashes, isAll }) => {
      requireMember(from)
      const names = [...new Set([...hashes.keys(), ...(isAll ? this.entries.keys() : [])])]
      const local = this.hashes(names)
      const differing = names.filter((name) => local.get(name) !== hashes.get(name))
      return {
        entries: this.entriesByName(differing),
        wanted: differing.filter((name) => hashes.has(name)),
      }
    })
    peers.onChange((node, isUp) => {
      if (isUp) void this.exchange(node)
    })
  }

  /** Synchronises metadata with `node`, unless it is unreachable. */
  async exchange(node: string): Promise<void> {
    const { cluster } = this
    if (cluster === undefined || !cluster.others().includes(node)) return
    try {
      const all = { hashes: this.hashes([...this.entries.keys()]), isAll: true }
      const { entries, wanted } = await cluster.peers.call(node, hashesService, all, callTimeoutMs)
      await this.merge(entries)
      if (wanted.length === 0) return
      await cluster.peers.call(node, entriesService, this.entriesByName(wanted), callTimeoutMs)
    } catch {
      // The link closed. The next connection or gossip round retries.
    }
  }

  private async broadcast(entries: GossipedEntries): Promise<void> {
    const { cluster } = this
    if (cluster === undefined) return
    const up = cluster.others().filter((node) => cluster.peers.isUp(node))
    await Promise.allSettled(
      up.map((node) => cluster.peers.call(node, entriesService, entries, callTimeoutMs)),
    )
  }

  private merge(updates: GossipedEntries): Promise<void> {
    if (updates.length === 0) return Promise.resolve()
    return this.serially(async () => {
      const changed = updates.flatMap(([name, remote]) => {
        const local = this.entries.get(name)
        const entry = local === undefined ? remote : mergeEntries(local, remote)
        const isNew = local === undefined || serialiseEntry(entry) !== serialiseEntry(local)
        return isNew ? [[name, entry] as const] : []
      })
      if (changed.length > 0) await this.store(changed)
    })
  }

  private async store(entries: GossipedEntries): Promise<void> {
    const changes = entries.map(([name, entry]): DiskChange => {
      return { kind: 'put', key: toBytes(name), value: Buffer.from(serialiseEntry(entry)) }
    })
    await this.disk.write(changes, { sync: true })
    for (const [name, entry] of entries) this.entries.set(name, entry)
    this.listeners.emit(entries.map(([name]) => toBytes(name)))
  }

  private entriesByName(names: readonly string[]): GossipedEntries {
    return names.flatMap((name) => {
      const entry = this.entries.get(name)
      return entry === undefined ? [] : [[name, entry] as const]
    })
  }

  private hashes(names: readonly string[]): Map<string, string> {
    return new Map(
      this.entriesByName(names).map(([name, entry]) => [
        name,
        hash('sha1', serialiseEntry(entry), 'base64'),
      ]),
    )
  }
}

function serialiseEntry(entry: MetadataEntry): string {
  return JSON.stringify(entryToJson(entry))
}
