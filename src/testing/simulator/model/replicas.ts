/** Names and compares recorded replicas by their vector clocks. */

import type { ObjectHistory, Replica } from '../world/replica-log.ts'

export type ReplicaState = 'current' | 'stale' | 'diverged' | 'siblings'

/** A, B, … Z, AA, BB, … */
export const nameActor = (index: number): string =>
  String.fromCharCode(65 + (index % 26)).repeat(1 + index / 26)

export function formatReplica({ clock, siblings }: Replica): string {
  const counters = clock.flatMap((counter, actor) =>
    counter > 0 ? `${nameActor(actor)}${counter}` : [],
  )
  return counters.join(' ') + (siblings > 1 ? ` ×${siblings}` : '')
}

export const descends = (replica: Replica, other: Replica): boolean =>
  other.clock.every((counter, actor) => (replica.clock[actor] ?? 0) >= counter)

export function classifyReplica(replica: Replica, all: readonly Replica[]): ReplicaState {
  const unseen = all.filter((other) => !descends(replica, other))
  if (unseen.some((other) => !descends(other, replica))) return 'diverged'
  if (unseen.length > 0) return 'stale'
  return replica.siblings > 1 ? 'siblings' : 'current'
}

export function countPeakSiblings({ states }: ObjectHistory): number {
  return states
    .flatMap(({ replicas }) => replicas)
    .reduce((peak, { siblings }) => Math.max(peak, siblings), 0)
}

/** @returns how long after `sinceMs` the replicas of the slowest object first agreed, or null if they never did. */
export function measureConvergence(
  objects: readonly Pick<ObjectHistory, 'name' | 'states'>[],
  sinceMs: number,
): number | null {
  let convergedAtMs = sinceMs
  for (const { states } of objects) {
    const current = states.findLastIndex(({ atMs }) => atMs <= sinceMs)
    if (current === -1) continue
    const agreed = states
      .slice(current)
      .find(({ replicas }) =>
        replicas.every((one) => replicas.every((other) => descends(one, other))),
      )
    if (agreed === undefined) return null
    convergedAtMs = Math.max(convergedAtMs, agreed.atMs)
  }
  return convergedAtMs - sinceMs
}
