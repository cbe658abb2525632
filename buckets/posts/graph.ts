/**
 * The history of a post as a graph: finds common ancestors of revisions. Pure.
 *
 *     r1 ◀── r2 ◀── r4 ◀── h1       nearest common ancestors of h1 and h2: r3 and r4 (criss-cross)
 *        ◀── r3 ◀── h2              stub: a revision that is named as a parent, but not known
 *
 * Invariant: a result without `stubs` is exact, although a post stores only part of its history. With
 * stubs it may change when these are known. Parents have smaller clocks than their children, so the stubs
 * that may be the newest are read first.
 *
 * Source: git's merge-base algorithm (commit-reach.c) for the idea of dominated candidates.
 */

import { compareText } from '../../src/common/encoding/text.ts'
import { byClock, joinLineage, toLineage, type Lineage } from '../lattice.ts'
import type { Revision, PostValue } from './schema.ts'

export interface Graph {
  /** Known revisions by id. Duplicates keep the smallest clock. */
  readonly known: ReadonlyMap<string, Lineage>
}

export function buildRevisionGraph(value: PostValue, bases: ReadonlyMap<string, Revision>): Graph {
  const known = new Map<string, Lineage>()
  for (const version of [...value.heads, ...value.ancestors, ...bases.values()]) {
    const other = known.get(version.id)
    const lineage = toLineage(version)
    known.set(version.id, other === undefined ? lineage : joinLineage(other, lineage))
  }
  return { known }
}

/** The ids themselves and all their ancestors, stubs included. */
export function collectAncestors(graph: Graph, ids: Iterable<string>): ReadonlySet<string> {
  const reached = new Set<string>()
  const stack = [...ids]
  for (let id = stack.pop(); id !== undefined; id = stack.pop()) {
    if (reached.has(id)) continue
    reached.add(id)
    stack.push(...(graph.known.get(id)?.parents ?? []))
  }
  return reached
}

export interface MergeBases {
  /** Common ancestors that are not ancestors of other common ancestors, ascending by (clock, id). */
  readonly ids: readonly string[]
  /** The revisions to read next before `ids` is certain, newest candidates only. */
  readonly stubs: readonly string[]
  /** Those of `ids` that are newer than every stub, so that no unread revision can descend from them. */
  readonly certain: readonly string[]
}

/** Nearest common ancestors of two sets of revisions. A revision counts as its own ancestor. */
export function findMergeBases(
  graph: Graph,
  left: readonly string[],
  right: readonly string[],
): MergeBases {
  const fromLeft = collectAncestors(graph, left)
  const fromRight = collectAncestors(graph, right)
  const common = [...fromLeft].filter((id) => fromRight.has(id))
  const below = collectAncestors(
    graph,
    common.flatMap((id) => graph.known.get(id)?.parents ?? []),
  )
  const nearest = common.filter((id) => !below.has(id))
  const bounds = clockBounds(graph, new Set([...fromLeft, ...fromRight]))
  // Ancestors of a common ancestor cannot be nearer than it. If one of several nearest ones descends from
  // another, that is found when they are merged into a base.
  const dominated = new Set([...common, ...below])
  const stubs = [...bounds.keys()].filter((id) => !dominated.has(id))
  const newestBound = stubs.reduce((max, id) => Math.max(max, bounds.get(id) ?? 0), 0)
  return {
    ids: nearest.sort(revisionOrder(graph)),
    stubs: stubs.filter((id) => (bounds.get(id) ?? 0) >= newestBound).sort(compareText),
    certain: nearest.filter((id) => (graph.known.get(id)?.clock ?? -1) >= newestBound),
  }
}

/**
 * Gives each group of revisions an additional, virtual parent, which descends from their nearest common ancestors.
 *
 * @param groups - by the id of the new parent, oldest first.
 */
export function addCommonParents(
  graph: Graph,
  groups: ReadonlyMap<string, readonly Lineage[]>,
): Graph {
  if (groups.size === 0) return graph
  const known = new Map(graph.known)
  for (const [id, members] of groups) {
    const parents = members
      .map((member) => member.parents)
      .reduce((a, b) => (a.join() === b.join() ? a : findMergeBases({ known }, a, b).ids))
    known.set(id, { id, parents, clock: Math.min(...members.map(({ clock }) => clock)) })
    for (const member of members)
      known.set(member.id, { ...member, parents: [...member.parents, id] })
  }
  return { known }
}

/** Returns the ids that are ancestors of other ids in the list. */
export function findSuperseded(graph: Graph, ids: readonly string[]): ReadonlySet<string> {
  const superseded = new Set<string>()
  for (const id of ids) {
    const below = collectAncestors(graph, graph.known.get(id)?.parents ?? [])
    for (const other of ids) if (other !== id && below.has(other)) superseded.add(other)
  }
  return superseded
}

/** Ascending by (clock, id); unknown revisions come first. */
export function revisionOrder(graph: Graph): (a: string, b: string) => number {
  const getVersion = (id: string): Lineage => graph.known.get(id) ?? { id, parents: [], clock: -1 }
  return (a, b) => byClock(getVersion(a), getVersion(b))
}

/** An upper bound for the clock of each stub: the smallest clock among its children. */
function clockBounds(graph: Graph, ids: ReadonlySet<string>): ReadonlyMap<string, number> {
  const bounds = new Map<string, number>()
  for (const id of ids) {
    const version = graph.known.get(id)
    if (version === undefined) continue
    for (const parent of version.parents) {
      if (graph.known.has(parent)) continue
      bounds.set(parent, Math.min(version.clock, bounds.get(parent) ?? Infinity))
    }
  }
  return bounds
}
