/**
 * How long each node has been down, as two watermarks, so that a new server or command need not wait five minutes again.
 *
 *     down/<node>   when the outage began. Once the node is back, it is raised to at least `last/<node>`
 *     last/<node>   when a server last saw the node down
 *
 * Watermarks only rise, so of two servers' accounts the shorter outage wins. Both are on the Riak nodes' clock: with the
 * servers' clocks, skew could make an old observation look recent.
 */

import type { WatermarkValues } from '../../../buckets/indexes/coordination.ts'
import { observationGapMsMax } from '../objects/cluster-history.ts'

const sincePrefix = 'down/'
const lastPrefix = 'last/'
/** Two measurements of the nodes' clock can differ by this much. */
const toleranceMs = 5_000

export interface Outage {
  readonly node: string
  readonly sinceMs: number
  readonly lastMs: number
}

/** The outages whose end no server has recorded. */
export function parseOutages(marks: WatermarkValues): readonly Outage[] {
  return [...marks].flatMap(([name, lastMs]) => {
    if (!name.startsWith(lastPrefix)) return []
    const node = name.slice(lastPrefix.length)
    const sinceMs = marks.get(sincePrefix + node) ?? Infinity
    return sinceMs < lastMs ? [{ node, sinceMs, lastMs }] : []
  })
}

/** Whether a server has watched the outage until now. */
export function isObserved({ lastMs }: Outage, nowMs: number): boolean {
  return nowMs - lastMs <= observationGapMsMax && lastMs - nowMs <= toleranceMs
}

export function encodeOutage({ node, sinceMs, lastMs }: Outage): readonly [string, number][] {
  return [
    [sincePrefix + node, Math.round(sinceMs)],
    [lastPrefix + node, Math.round(lastMs)],
  ]
}

export function encodeOutageEnd({ node, lastMs }: Outage, nowMs: number): [string, number] {
  return [sincePrefix + node, Math.round(Math.max(lastMs, nowMs))]
}
