/**
 * Derives a plan from a seed. Each seed uses only some workloads, operations and faults, at rates of its own: a uniform
 * mix rarely repeats the few operations that a particular bug needs.
 *
 * Source: Groce, Zhang, Eide, Chen and Regehr, "Swarm Testing", ISSTA 2012.
 */

import { Choices } from './model/choices.ts'
import type { Plan, Step } from './model/plan.ts'
import { workloads } from './workloads/registry.ts'

/** Posts and comments have the most intricate merges, so they are chosen more often. */
const candidates = [
  ...[...workloads.keys()].filter((name) => name !== 'faults' && name !== 'maintenance'),
  ...['posts', 'posts', 'comments'],
]

/** @returns operation names, each repeated according to its weight in this run. */
function chooseOperations(choose: Choices, workload: string): readonly string[] {
  const operations = Object.entries(workloads.get(workload)?.weights ?? {}).flatMap(
    ([name, weight]) =>
      Array<string>(weight * choose.one([0, 1, 1, 3])).fill(`${workload}.${name}`),
  )
  return operations.length > 0 ? operations : chooseOperations(choose, workload)
}

/**
 * Turns a third of the requests into rivals of the step before them: another operation of its workload, on another server.
 * An operation's first choice is its target, so sharing the seed aims both at the same post, comment or account.
 */
function withRaces(
  steps: readonly Step[],
  choose: Choices,
  requests: readonly string[],
  servers: number,
): readonly Step[] {
  const result: Step[] = []
  for (const step of steps) {
    const previous = result.at(-1) ?? step
    const workload = previous.operation.replace(/\w+$/, '')
    const rivals = requests.filter(
      (each) => each.startsWith(workload) && each !== previous.operation,
    )
    if (rivals.length > 0 && requests.includes(step.operation) && choose.oneIn(3)) {
      const server = (previous.server + 1) % servers
      result.push({ ...step, operation: choose.one(rivals), server, seed: previous.seed })
    } else result.push(step)
  }
  return result
}

export function generatePlan(seed: number): Plan {
  const choose = new Choices(~seed)
  const nodes = choose.one([3, 4, 5, 5])
  const servers = choose.one([2, 2, 3])
  const chosen = [
    ...new Set([choose.one(candidates), choose.one(candidates), choose.one(candidates)]),
  ]
  const requests = chosen.flatMap((name) => chooseOperations(choose, name))
  const maintenance = chooseOperations(choose, 'maintenance')
  const faults = chooseOperations(choose, 'faults')
  const faultInterval = choose.one([8, 16, 40])
  const repeatInterval = choose.one([3, 8, 20])
  /** Most runs have a partition from an early step on, whatever other faults they draw. */
  const partitionStep = choose.oneIn(4) ? -1 : choose.below(30)

  const steps: Step[] = []
  let atMs = 0
  let server = 0
  for (let id = 0, count = choose.one([40, 80, 120]); id < count; id++) {
    const pool = choose.oneIn(faultInterval) ? faults : choose.oneIn(30) ? maintenance : requests
    const operation = id === partitionStep ? 'faults.partition' : choose.one(pool)
    const isFault = operation.startsWith('faults.')
    // A fault strikes while the previous request is in flight, and at its server.
    atMs += choose.below(isFault ? 40 : choose.one([20, 400, 2_000]))
    if (!isFault) server = choose.below(servers)
    const repeat = {
      afterMs: choose.below(choose.one([5, 1_000, 15_000])),
      server: choose.below(servers),
    }
    const isRepeated = !isFault && choose.oneIn(repeatInterval)
    steps.push({
      id,
      operation,
      atMs,
      server,
      seed: choose.below(1_000_000),
      ...(isRepeated && { repeat }),
    })
    // Sometimes the cluster has detected the partition before the next request.
    if (operation.startsWith('faults.partition') && choose.oneIn(2)) atMs += 15_000
  }
  return {
    seed,
    nodes,
    servers,
    ringSize: choose.one([8, 8, 16]),
    workloads: [...chosen, 'maintenance', 'faults'],
    runsUntilSettled: choose.oneIn(chosen.includes('deliveries') ? 2 : 20),
    steps: choose.oneIn(2) ? withRaces(steps, choose, requests, servers) : steps,
  }
}
