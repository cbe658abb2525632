/**
 * Serialises the ring state for storage and gossip. Node names are listed once and referenced by index.
 *
 *     { names: [dev1, dev2], owners: [0,1,0,1,…], clock: [3,1], … }
 *
 * Anything other than a complete, valid ring decodes to `undefined`.
 *
 * Source: basho/riak_core src/riak_core_ring_manager.erl (ring files); RFC 8259.
 */

import { z } from 'zod'
import { utf8 } from '../../common/encoding/bytes.ts'
import { tryParseJson } from '../../common/encoding/json.ts'
import type { RingClock, Member, MemberStatus, RingState } from './ring-state.ts'
import { isRingSize } from './ring.ts'

const statuses: readonly MemberStatus[] = [
  'joining',
  'valid',
  'leaving',
  'exiting',
  'down',
  'invalid',
]

export function encodeRing(state: RingState): Uint8Array {
  const names = collectNames(state)
  const nameIndexes = new Map(names.map((name, index) => [name, index]))
  const index = (name: string): number => nameIndexes.get(name) ?? -1
  const counts = (clock: RingClock): number[] => names.map((name) => clock.get(name) ?? 0)
  const members = [...state.members].map(([name, { status, clock, address, place }]) => [
    index(name),
    statuses.indexOf(status),
    counts(clock),
    address.host,
    address.port,
    place ?? null,
  ])
  return Buffer.from(
    JSON.stringify({
      cluster: state.cluster,
      names,
      clock: counts(state.clock),
      version: counts(state.version),
      claimant: index(state.claimant),
      owners: state.owners.map(index),
      members,
      transfers: state.transfers.map(({ partition, from, to, isComplete }) => [
        partition,
        index(from),
        index(to),
        isComplete ? 1 : 0,
      ]),
      seen: [...state.seen].map(([name, clock]) => [index(name), counts(clock)]),
    }),
  )
}

function collectNames(state: RingState): string[] {
  const clocks = [state.clock, state.version, ...state.seen.values()]
  const actors = [...clocks, ...[...state.members.values()].map(({ clock }) => clock)].flatMap(
    (clock) => [...clock.keys()],
  )
  const named = [...state.members.keys(), ...state.seen.keys(), ...state.owners, state.claimant]
  return [...new Set([...named, ...actors])].toSorted()
}

const count = z.int().nonnegative()
const counts = z.array(count)
const ringSchema = z.object({
  cluster: z.string(),
  names: z.array(z.string()),
  clock: counts,
  version: counts,
  claimant: count,
  owners: counts,
  members: z.array(z.tuple([count, count, counts, z.string(), count, z.string().nullable()])),
  transfers: z.array(z.tuple([count, count, count, count])),
  seen: z.array(z.tuple([count, counts])),
})

export function decodeRing(bytes: Uint8Array): RingState | undefined {
  const { data } = ringSchema.safeParse(tryParseJson(utf8(bytes)))
  if (data === undefined) return undefined
  const { names, transfers } = data
  let isValid = isRingSize(data.owners.length)
  /** `fallback` only satisfies the type checker: an incomplete ring is never returned. */
  const required = <T>(value: T | undefined, fallback: T): T => {
    isValid &&= value !== undefined
    return value ?? fallback
  }
  const name = (index: number): string => required(names[index], '')
  const clock = (all: readonly number[]): RingClock => {
    isValid &&= all.length === names.length
    return new Map(
      names.flatMap((actor, index) => (all[index] === 0 ? [] : [[actor, all[index] ?? 0]])),
    )
  }
  const members = data.members.map(([index, status, seen, host, port, place]): [string, Member] => [
    name(index),
    {
      status: required(statuses[status], 'invalid'),
      clock: clock(seen),
      address: { host, port },
      place: place ?? undefined,
    },
  ])
  const ring: RingState = {
    cluster: data.cluster,
    clock: clock(data.clock),
    version: clock(data.version),
    claimant: name(data.claimant),
    owners: data.owners.map(name),
    members: new Map(members),
    transfers: transfers.map(([partition, from, to, isComplete]) => {
      return { partition, from: name(from), to: name(to), isComplete: isComplete === 1 }
    }),
    seen: new Map(data.seen.map(([index, seen]) => [name(index), clock(seen)])),
  }
  isValid &&= transfers.every(([partition]) => partition < ring.owners.length)
  return isValid && [...ring.owners, ring.claimant].every((node) => ring.members.has(node))
    ? ring
    : undefined
}
