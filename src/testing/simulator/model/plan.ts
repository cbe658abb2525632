/** A plan describes one run completely. It is plain JSON, so a shrunk plan can be stored as a regression test. */

import { z } from 'zod'

import type { Topology } from '../world/world.ts'

export interface Step {
  /** Unchanged when other steps are removed. */
  readonly id: number
  /** `workload.operation`, such as `posts.unpublish` or `faults.partition`. */
  readonly operation: string
  /** From the end of the setup. */
  readonly atMs: number
  readonly server: number
  /** For the operation's own choices, which are therefore independent of other steps. */
  readonly seed: number
  /** The write is sent a second time: a duplicate if the first is still in flight, otherwise a retry. */
  readonly repeat?: { readonly afterMs: number; readonly server: number }
}

const limitNames = [
  'segmentBytesMax',
  'listingPosts',
  'postAncestorsMax',
  'mergeBaseReadsMax',
  'sweepPageKeys',
] as const

export interface Plan extends Omit<Topology, 'servesAdditionalSites'> {
  /** Runs the same steps with other ids and latencies. */
  readonly variant?: number | undefined
  /** The module that defines the workload `scenario`, relative to the working directory. */
  readonly scenario?: string | undefined
  /** Replaces values of `src/common/limits.ts`, so that a short run reaches them. */
  readonly limits?: Partial<Record<(typeof limitNames)[number], number>> | undefined
  readonly workloads: readonly string[]
  /** Runs until the cluster is settled even if the first checks pass. Newsletters and index verification wait for that. */
  readonly runsUntilSettled: boolean
  readonly steps: readonly Step[]
}

/** Without blog servers, the steps run on two Riak clients. */
export const countClientHosts = (servers: number): number => (servers === 0 ? 2 : servers)

export const getWorkload = ({ operation }: Step): string => operation.replace(/\..*/, '')

/** The workloads whose checks compare views of the store with each other, and so still apply after `restore` has lost writes. */
export const checkedAfterRestore: readonly string[] = ['changes', 'maintenance', 'surfaces']

/** Keeps the given steps and their workloads. `maintenance`, `surfaces` and `scenario` always stay, for their checks. */
export function selectSteps(plan: Plan, ids: readonly number[]): Plan {
  const steps = plan.steps.filter(({ id }) => ids.includes(id))
  const used = new Set(['maintenance', 'surfaces', 'scenario', ...steps.map(getWorkload)])
  if (used.has('restore')) for (const name of checkedAfterRestore) used.add(name)
  return { ...plan, steps, workloads: plan.workloads.filter((name) => used.has(name)) }
}

const count = z.int().nonnegative()
const quorum = z.int().min(0).max(3).exactOptional()

export const planSchema: z.ZodType<Plan> = z.object({
  seed: count,
  nodes: z.int().min(1).max(32),
  servers: z.int().min(0).max(8),
  ringSize: z.literal([8, 16, 32, 64]),
  poorRing: z.boolean().optional(),
  lastWriteWins: z.boolean().optional(),
  quorums: z.object({ r: quorum, w: quorum, pr: quorum, pw: quorum }).optional(),
  hasOneSeed: z.boolean().optional(),
  variant: count.optional(),
  scenario: z.string().optional(),
  limits: z.partialRecord(z.enum(limitNames), z.int().positive()).optional(),
  workloads: z.array(z.string()),
  runsUntilSettled: z.boolean(),
  steps: z.array(
    z.object({
      id: count,
      operation: z.string(),
      atMs: count,
      server: count,
      seed: count,
      repeat: z.object({ afterMs: count, server: count }).exactOptional(),
    }),
  ),
})
