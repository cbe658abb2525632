/**
 * Coverage: the smallest set of live vnodes that together hold every key once. Pure.
 *
 *     N=3: the vnode of partition p holds the keys whose first primary is p, p−1 or p−2
 *     q=8: vnodes 2, 5 and 7 cover 0 1 2 │ 3 4 5 │ 6 7
 *
 * Invariant: every first primary is assigned to exactly one vnode of the plan.
 *
 * Source: basho/riak_core src/riak_core_coverage_plan.erl.
 */

import type { IsUp, VnodeRef } from '../ring/preflist.ts'
import type { Ring } from '../ring/ring.ts'

export interface CoveringVnode {
  readonly vnode: VnodeRef
  /** The keys with these first primaries are read from this vnode. */
  readonly firsts: ReadonlySet<number>
}

export type CoveragePlan = readonly CoveringVnode[] | undefined

/** Caches plans by N and the set of live nodes, since computing one takes as long as a query. */
const planCache = new WeakMap<Ring, Map<string, CoveragePlan>>()
const plansMax = 100

/** @returns `undefined` where some partition's replicas are all down: `insufficient_vnodes_available`. */
export function planCoverage(ring: Ring, n: number, isUp: IsUp): CoveragePlan {
  const up = [...new Set(ring.owners)].filter(isUp)
  const id = [n, ...up].join(' ')
  const cached = planCache.get(ring) ?? new Map<string, CoveragePlan>()
  if (cached.has(id)) return cached.get(id)
  if (cached.size >= plansMax) cached.clear()
  const plan = makePlan(ring, n, (node) => up.includes(node))
  planCache.set(ring, cached.set(id, plan))
  return plan
}

function makePlan(ring: Ring, n: number, isUp: IsUp): CoveragePlan {
  const missing = new Set(Array.from({ length: ring.size }, (_, id) => id))
  const plan: CoveringVnode[] = []
  // A client may set `n_val` far above the number of partitions.
  const reach = Math.min(n, ring.size)
  const newlyCovered = (partition: number): number[] =>
    Array.from({ length: reach }, (_, back) => (partition - back + ring.size) % ring.size).filter(
      (first) => missing.has(first),
    )
  while (missing.size > 0) {
    let best: { partition: number; node: string; firsts: number[] } | undefined
    for (const [partition, node] of ring.owners.entries()) {
      if (!isUp(node)) continue
      const firsts = newlyCovered(partition)
      if (firsts.length > (best?.firsts.length ?? 0)) best = { partition, node, firsts }
    }
    if (best === undefined) return undefined
    const { partition, node, firsts } = best
    plan.push({ vnode: { partition, node }, firsts: new Set(firsts) })
    for (const first of firsts) missing.delete(first)
  }
  return plan
}
