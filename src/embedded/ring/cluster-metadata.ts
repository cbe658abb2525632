/**
 * Cluster metadata: bucket types, the properties of buckets, users and their rights, the same on every member.
 *
 *     put ──▶ disk ──▶ every member that is up ──▶ answered
 *     a link stands, or gossip is due:
 *       a ──"what I have, by hash"──▶ b ──"what you lack; send me these"──▶ a ──▶ b
 *
 * Invariants: an acknowledged change survives a restart; a member that was unreachable gets it from the next
 * member it has a link with, in whatever order they restart. Memory never holds what the disk does not.
 * Not here: how two changes are merged (`metadata-entry.ts`), what properties mean (`bucket-props.ts`).
 *
 * Source: basho/riak_core src/riak_core_metadata_manager.erl, riak_core_metadata_exchange_fsm.erl.
 */

import { z } from 'zod'
import { hash } from 'node:crypto'
import type { Random, Disk, DiskChange } from '../../kernel/ports.ts'
import { PeerError, type Peers, service } from '../peers/peers.ts'
import { metaKeys, parseRecord } from '../objects/meta-keys.ts'
import type { BucketPropsMap } from './bucket-props.ts'
import {
  entryFromJson,
  entryToJson,
  mergeEntries,
  replaced,
  settled,
  type MetadataEntry,
  metadataEntrySchema,
} from './metadata-entry.ts'
import { atATime, Listeners } from '../../kernel/async.ts'
import { latin1, toBytes } from '../../kernel/bytes.ts'

/** More than a healthy member needs to write a record, less than an operator would wait. */
const tellMs = 2_000
/** No member may write another's own records. */
const sharedName = z.string().refine((name) => metaKeys.isShared(toBytes(name)))
const entriesService = service(
  'metadata.entries',
  z.array(z.tuple([sharedName, metadataEntrySchema]).readonly()).readonly(),
)
/** `isAll`: the hashes name every entry that the sender has. The reply has what the sender lacks, and names what is wanted. */
const hashesService = service(
  'metadata.hashes',
  z.object({ hashes: z.map(sharedName, z.string()), isAll: z.boolean() }),
  z.custom<{ readonly entries: GossipedEntries; readonly wanted: readonly string[] }>(),
)

type GossipedEntries = readonly (readonly [key: string, entry: MetadataEntry])[]

/** The members that metadata is shared with. */
export interface MetadataSharers {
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
  private sharers: MetadataSharers | undefined
  /** Changes run one after another, so that none overwrites what another just read. */
  private readonly inTurn = atATime(1)

  /** @param node - its name. */
  constructor(disk: Disk, random: Random, node: string) {
    this.disk = disk
    this.actor = `${node}/${Buffer.from(random.bytes(4)).toString('hex')}`
  }

  /** Reads the disk; must come first. */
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
      const props = settled(entry)
      if (props !== undefined) yield [toBytes(name), props]
    }
  }

  get(key: Uint8Array): BucketPropsMap | undefined {
    const entry = this.entries.get(latin1(key))
    return entry === undefined ? undefined : settled(entry)
  }

  /** Calls `listener` after every change, made here or by another member. */
  onChange(listener: (keys: readonly Uint8Array[]) => void): void {
    this.listeners.add(listener)
  }

  /** Resolves when this disk and every member that is up have it. @param props - `undefined` removes the old ones. */
  async put(key: Uint8Array, props: BucketPropsMap | undefined): Promise<void> {
    const name = latin1(key)
    const told = await this.inTurn(async () => {
      const entry = replaced(this.entries.get(name), this.actor, props)
      await this.store([[name, entry]])
      return [[name, entry]] as const
    })
    await this.tell(told)
  }

  /** Whether every other member has the same entry for `key`; a member that does not answer counts as no. */
  async isEverywhere(key: Uint8Array): Promise<boolean> {
    const { sharers } = this
    if (sharers === undefined) return true
    const request = { hashes: this.hashes([latin1(key)]), isAll: false }
    const answers = sharers.others().map(async (node) => {
      const { entries, wanted } = await sharers.peers.call(node, hashesService, request, tellMs)
      return entries.length === 0 && wanted.length === 0
    })
    const same = await Promise.allSettled(answers)
    return same.every((answer) => answer.status === 'fulfilled' && answer.value)
  }

  /** From here on changes are sent to the other members, and theirs are accepted. */
  share(sharers: MetadataSharers): void {
    this.sharers = sharers
    const { peers } = sharers
    const requireMember = (from: string): void => {
      if (!sharers.others().includes(from)) throw new PeerError(from, 'not_member')
    }
    peers.answer(entriesService, (from, entries) => {
      requireMember(from)
      return this.merge(entries)
    })
    peers.answer(hashesService, (from, { hashes, isAll }) => {
      requireMember(from)
      const names = [...new Set([...hashes.keys(), ...(isAll ? this.entries.keys() : [])])]
      const mine = this.hashes(names)
      const differing = names.filter((name) => mine.get(name) !== hashes.get(name))
      return {
        entries: this.named(differing),
        wanted: differing.filter((name) => hashes.has(name)),
      }
    })
    peers.onChange((node, isUp) => {
      if (isUp) void this.exchange(node)
    })
  }

  /** Makes this node's metadata and that of `node` equal; does nothing where it cannot be reached. */
  async exchange(node: string): Promise<void> {
    const { sharers } = this
    if (sharers === undefined || !sharers.others().includes(node)) return
    try {
      const all = { hashes: this.hashes([...this.entries.keys()]), isAll: true }
      const { entries, wanted } = await sharers.peers.call(node, hashesService, all, tellMs)
      await this.merge(entries)
      if (wanted.length === 0) return
      await sharers.peers.call(node, entriesService, this.named(wanted), tellMs)
    } catch {
      // The link closed: the next link, or the next gossip, begins anew.
    }
  }

  private async tell(entries: GossipedEntries): Promise<void> {
    const { sharers } = this
    if (sharers === undefined) return
    const up = sharers.others().filter((node) => sharers.peers.isUp(node))
    await Promise.allSettled(
      up.map((node) => sharers.peers.call(node, entriesService, entries, tellMs)),
    )
  }

  private merge(told: GossipedEntries): Promise<void> {
    if (told.length === 0) return Promise.resolve()
    return this.inTurn(async () => {
      const news = told.flatMap(([name, theirs]) => {
        const mine = this.entries.get(name)
        const entry = mine === undefined ? theirs : mergeEntries(mine, theirs)
        const isNew = mine === undefined || print(entry) !== print(mine)
        return isNew ? [[name, entry] as const] : []
      })
      if (news.length > 0) await this.store(news)
    })
  }

  private async store(entries: GossipedEntries): Promise<void> {
    const changes = entries.map(([name, entry]): DiskChange => {
      return { kind: 'put', key: toBytes(name), value: Buffer.from(print(entry)) }
    })
    await this.disk.write(changes, { sync: true })
    for (const [name, entry] of entries) this.entries.set(name, entry)
    this.listeners.tell(entries.map(([name]) => toBytes(name)))
  }

  private named(names: readonly string[]): GossipedEntries {
    return names.flatMap((name) => {
      const entry = this.entries.get(name)
      return entry === undefined ? [] : [[name, entry] as const]
    })
  }

  private hashes(names: readonly string[]): Map<string, string> {
    return new Map(
      this.named(names).map(([name, entry]) => [name, hash('sha1', print(entry), 'base64')]),
    )
  }
}

function print(entry: MetadataEntry): string {
  return JSON.stringify(entryToJson(entry))
}
