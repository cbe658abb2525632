/** Adds to some plans the conditions that short, independent faults never produce. */

import type { Choices } from './model/choices.ts'
import { getWorkload, type Plan, type Step } from './model/plan.ts'
import { recoveryMs } from './world/absence-oracle.ts'

/** Nodes and servers have detected a partition after this long. */
const detectionMs = 15_000
/** Long enough for every worker that polls once a minute. */
const pollingMs = 70_000

/** Inserts a step before the one at `index`, and delays the rest by `pauseMs`. */
function insertStep(
  steps: readonly Step[],
  choose: Choices,
  { index, operation, pauseMs = 0 }: { index: number; operation: string; pauseMs?: number },
): readonly Step[] {
  const { atMs = 0, server = 0 } = steps[index] ?? steps.at(-1) ?? {}
  const id = 1 + Math.max(...steps.map((step) => step.id))
  return [
    ...steps.slice(0, index),
    { id, operation, atMs, server, seed: choose.below(1_000_000) },
    ...steps.slice(index).map((step) => ({ ...step, atMs: step.atMs + pauseMs })),
  ]
}

/**
 * Sends each operation to only one of two servers. Otherwise nearly every retraction is followed by a reversal on its own side
 * of the partition, which excuses any outcome of the merge.
 */
function pinOperations(steps: readonly Step[], choose: Choices): readonly Step[] {
  const servers = [...new Set(steps.map(({ server }) => server))].slice(0, 2)
  const pinned = new Map(steps.map(({ operation }) => [operation, choose.one(servers)]))
  return steps.map((step) => {
    const server = pinned.get(step.operation) ?? step.server
    return { ...step, server, ...(step.repeat && { repeat: { ...step.repeat, server } }) }
  })
}

/** One partition replaces all faults from an early step on, and lasts until the recovery: sometimes for hours. */
function withLastingPartition({ steps }: Plan, choose: Choices): readonly Step[] {
  const index = choose.below(Math.ceil(steps.length / 4))
  const requests = steps.slice(index).filter((step) => getWorkload(step) !== 'faults')
  const during = choose.oneIn(3) ? requests : pinOperations(requests, choose)
  const partitioned = insertStep([...steps.slice(0, index), ...during], choose, {
    index,
    operation: choose.one(['faults.partition', 'faults.partitionReplicas']),
    pauseMs: detectionMs,
  })
  if (!choose.oneIn(3)) return partitioned
  return insertStep(partitioned, choose, {
    index: index + 1 + choose.below(during.length),
    operation: 'faults.skipTime',
    pauseMs: pollingMs,
  })
}

/**
 * One outage replaces all faults from some step on. Requests arrive at its start, and again after more than five minutes,
 * when servers treat it as normal operation. Half of the partitions heal before the last requests.
 */
export function withLongOutage(plan: Plan, choose: Choices): Plan {
  const index = choose.below(Math.ceil(plan.steps.length / 3))
  const operation = choose.one(['faults.stopNode', 'faults.isolateNode', 'faults.partition'])
  const kept = plan.steps.filter((step, at) => at < index || getWorkload(step) !== 'faults')
  const quarter = Math.floor((kept.length - index) / 4)
  const delayed = kept.map((step, at) =>
    at > index + quarter ? { ...step, atMs: step.atMs + recoveryMs + 3 * detectionMs } : step,
  )
  const steps = insertStep(delayed, choose, { index, operation })
  if (operation === 'faults.stopNode' || choose.oneIn(2)) return { ...plan, steps }
  const heal = { index: steps.length - quarter, operation: 'faults.heal' }
  return { ...plan, steps: insertStep(steps, choose, heal) }
}

/** A node loses its data before the first step. Requests arrive once its restart no longer unsettles the cluster. */
export function withDataLoss(plan: Plan, choose: Choices): Plan {
  const loss = { index: 0, operation: 'faults.loseData', pauseMs: recoveryMs + 4 * detectionMs }
  return { ...plan, steps: insertStep(plan.steps, choose, loss) }
}

/** Servers have one seed in most plans in which nodes join or leave, and in some with the other drawn faults. */
export function withOneSeed(plan: Plan, choose: Choices, hasDrawnFaults: boolean): Plan {
  const changesRing = plan.steps.some(({ operation }) => /^faults\.(?:join|leave)$/.test(operation))
  const hasOneSeed = changesRing ? !choose.oneIn(4) : hasDrawnFaults && choose.oneIn(4)
  return hasOneSeed ? { ...plan, hasOneSeed } : plan
}

export function varyPlan(plan: Plan, choose: Choices): Plan {
  let steps = choose.oneIn(2) ? withLastingPartition(plan, choose) : plan.steps
  const insert = (operation: string, pauseMs = 0): void => {
    steps = insertStep(steps, choose, { index: choose.below(steps.length), operation, pauseMs })
  }
  if (steps === plan.steps && choose.oneIn(3))
    insert('faults.partitionReplicas', choose.one([0, detectionMs]))
  if (choose.oneIn(8)) insert('faults.slowNodes')
  if (choose.oneIn(8)) insert('faults.jumpClock')
  if (!choose.oneIn(4)) return { ...plan, steps }
  const limits = {
    segmentBytesMax: choose.one([1_024, 4_096]),
    listingPosts: 1,
    postAncestorsMax: choose.one([2, 8]),
    mergeBaseReadsMax: choose.one([4, 2_000]),
    sweepPageKeys: choose.one([8, 1_000]),
  }
  return { ...plan, steps, limits }
}
