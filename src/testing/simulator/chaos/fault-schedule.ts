/** The faults of a chaos run. They never overlap, so a real cluster is missing at most one node at a time. */

import { Choices } from '../model/choices.ts'
import type { Plan } from '../model/plan.ts'

/** The command that ends each fault of a node. */
export const remedies = { partition: 'heal', stop: 'start' } as const

export interface ScheduledFault {
  readonly kind: keyof typeof remedies | 'killServer'
  /** A node or a server, counted from 1. */
  readonly target: number
  /** From the first step. */
  readonly startMs: number
  readonly endMs: number
}

export function scheduleFaults(
  { seed, nodes, servers }: Plan,
  durationMs: number,
): readonly ScheduledFault[] {
  const choose = new Choices(seed)
  const during = (from: number, to: number) => ({
    startMs: from * durationMs,
    endMs: to * durationMs,
  })
  const numbers = Array.from({ length: nodes }, (_, index) => index + 1)
  const isolated = choose.one(numbers)
  // One server uses only the isolated node, so stopping another one tests failover rather than an outage.
  const stopped = choose.one(numbers.filter((node) => node !== isolated))
  return [
    // The longest fault, so that requests arrive both before and after the cluster has detected it.
    { kind: 'partition', target: isolated, ...during(0.05, 0.55) },
    { kind: 'killServer', target: 1 + choose.below(servers), ...during(0.6, 0.62) },
    { kind: 'stop', target: stopped, ...during(0.7, 1) },
  ]
}
