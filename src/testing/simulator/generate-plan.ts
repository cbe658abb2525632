/**
 * Derives a plan from a seed. Each seed uses only some workloads, operations and faults, at rates of its own: a uniform
 * mix rarely repeats the few operations that a particular bug needs.
 *
 * Source: Groce, Zhang, Eide, Chen and Regehr, "Swarm Testing", ISSTA 2012.
 */

import { Choices } from './model/choices.ts'
import { checkedAfterRestore, countClientHosts, type Plan, type Step } from './model/plan.ts'
import { varyPlan, withDataLoss, withLongOutage, withOneSeed } from './vary-plan.ts'
import { faultGroups } from './workloads/faults.ts'
import { workloads } from './workloads/registry.ts'
import { poorRingNodes } from './world/poor-claim.ts'
import { smallestRingSize } from './world/ring-size.ts'

/** Overrides for what the seed would choose. */
export interface PlanOptions extends Pick<
  Plan,
  'lastWriteWins' | 'poorRing' | 'quorums' | 'scenario'
> {
  readonly nodes?: number | undefined
  readonly servers?: number | undefined
  readonly workloads?: readonly string[] | undefined
  /** Keys of `faultGroups`. */
  readonly faults?: readonly string[] | undefined
  /** The operations of `scenario`, such as `scenario.edit`. They replace those of all workloads. */
  readonly operations?: readonly string[] | undefined
  /** Seconds until the last step. */
  readonly duration?: number | undefined
  readonly stepCount?: number | undefined
}

/** Excludes the two workloads that every plan includes, and the one that `--faults data-loss` adds. */
export const optionalWorkloads: readonly string[] = [...workloads.keys()].filter(
  (name) => !['faults', 'maintenance', 'completeness'].includes(name),
)

/** A step that starts within this time of a request overlaps it. */
const inFlightMs = 40

/** These are added to the workloads that a seed has drawn. */
const extraWorkloads = [
  'archive',
  'crossposts',
  'restore',
  'firstEdits',
  'absence',
  'previews',
  'replacements',
  'corrections',
  'items',
  'profiles',
]

/** Posts and comments have the most intricate merges, so they are chosen more often. */
const candidates = [
  ...optionalWorkloads.filter((name) => !extraWorkloads.includes(name)),
  'posts',
  'posts',
  'comments',
]

/** @returns operation names, each repeated according to its weight in this run. */
function chooseOperations(choose: Choices, workload: string): readonly string[] {
  const operations = Object.entries(workloads.get(workload)?.weights ?? {}).flatMap(
    ([name, weight]) =>
      Array<string>(weight && weight * choose.one([0, 1, 1, 3])).fill(`${workload}.${name}`),
  )
  return operations.length > 0 ? operations : chooseOperations(choose, workload)
}

/**
 * Turns a third of the requests into races with the previous step: another operation of its workload, on another server.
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
    const competing = requests.filter(
      (each) => each.startsWith(workload) && each !== previous.operation,
    )
    if (competing.length > 0 && requests.includes(step.operation) && choose.oneIn(3)) {
      const server = (previous.server + 1) % servers
      result.push({ ...step, operation: choose.one(competing), server, seed: previous.seed })
    } else result.push(step)
  }
  return result
}

/** Every server edits the same post at the same moment: the case that the store exists for, so no seed omits it. */
function withSimultaneousEdits(
  steps: readonly Step[],
  choose: Choices,
  servers: number,
): readonly Step[] {
  const edits = [choose.one(steps), choose.recent(steps)].flatMap(({ atMs, seed }) =>
    Array.from({ length: servers }, (_, server) => ({
      operation: 'posts.edit',
      atMs,
      server,
      seed,
    })),
  )
  return [...steps, ...edits].sort((a, b) => a.atMs - b.atMs).map((step, id) => ({ ...step, id }))
}

/** Scales the pauses between steps. Short ones keep their length, so that requests and faults still overlap. */
function withDuration(steps: readonly Step[], durationMs: number): readonly Step[] {
  const pausesMs = steps.map(({ atMs }, index) =>
    Math.max(0, atMs - (steps[index - 1]?.atMs ?? 0) - inFlightMs),
  )
  const totalMs = pausesMs.reduce((sum, ms) => sum + ms, 0)
  const extraMs = durationMs - (steps.at(-1)?.atMs ?? 0)
  let pausedMs = 0
  return steps.map((step, index) => {
    pausedMs += pausesMs[index] ?? 0
    return { ...step, atMs: step.atMs + Math.round((extraMs * pausedMs) / totalMs) }
  })
}

/** Adds a step of the workload beside one in `interval` of the existing steps. */
function withWorkload(plan: Plan, choose: Choices, workload: string, interval: number): Plan {
  const operations = chooseOperations(choose, workload)
  const firstId = 1 + Math.max(...plan.steps.map(({ id }) => id))
  const added = plan.steps
    .filter(() => choose.oneIn(interval))
    .map(({ atMs, server, seed }, index) => ({
      id: firstId + index,
      operation: choose.one(operations),
      atMs,
      server,
      seed,
    }))
  const steps = [...plan.steps, ...added].sort((a, b) => a.atMs - b.atMs)
  return { ...plan, workloads: [...plan.workloads, workload], steps }
}

function withExtraWorkloads(drawn: Plan, choose: Choices, hasLongOutage: boolean): Plan {
  let plan = drawn
  // Only on larger clusters does a partition often hide every replica of an object.
  if (plan.nodes >= 5 && choose.oneIn(3)) plan = withWorkload(plan, choose, 'archive', 3)
  // These choices are independent, so that they do not change the plans of other seeds.
  const extra = new Choices(plan.seed ^ 0x5eed_0000)
  if (extra.oneIn(8)) plan = withWorkload(plan, extra, 'crossposts', 2)
  if (extra.oneIn(12)) plan = withWorkload(plan, extra, 'restore', 12)
  if (extra.oneIn(8)) plan = withWorkload(plan, extra, 'firstEdits', 2)
  if (hasLongOutage || extra.oneIn(8)) plan = withWorkload(plan, extra, 'absence', 3)
  return plan
}

/** Runs last, with choices of its own, so that it leaves the plan's other steps as they are. */
function withFinalWorkloads(drawn: Plan): Plan {
  const choose = new Choices(drawn.seed ^ 0x11c5_0000)
  let plan = choose.oneIn(12) ? withWorkload(drawn, choose, 'previews', 3) : drawn
  if (choose.oneIn(6)) plan = withWorkload(plan, choose, 'replacements', 2)
  if (choose.oneIn(5)) plan = withWorkload(plan, choose, 'corrections', 4)
  if (choose.oneIn(6)) plan = withWorkload(plan, choose, 'items', 3)
  return choose.oneIn(8) ? withWorkload(plan, choose, 'profiles', 2) : plan
}

function withRestoreChecks(plan: Plan): Plan {
  if (!plan.workloads.includes('restore')) return plan
  return { ...plan, workloads: [...new Set([...plan.workloads, ...checkedAfterRestore])] }
}

export function generatePlan(seed: number, options: PlanOptions = {}): Plan {
  const choose = new Choices(~seed)
  // Drawn even if overridden, so that an option changes as little else as possible.
  const drawn = {
    nodes: choose.one([3, 4, 5, 5]),
    servers: choose.one([2, 2, 3]),
    workloads: [choose.one(candidates), choose.one(candidates), choose.one(candidates)],
  }
  const { servers = drawn.servers, lastWriteWins, poorRing, quorums } = options
  const { nodes = poorRing === true ? poorRingNodes : drawn.nodes } = options
  const hosts = countClientHosts(servers)
  const { scenario, operations, duration } = options
  const chosen = operations ? ['scenario'] : [...new Set(options.workloads ?? drawn.workloads)]
  const requests = operations ?? chosen.flatMap((name) => chooseOperations(choose, name))
  const maintenance = operations ?? chooseOperations(choose, 'maintenance')
  const drawnFaults = chooseOperations(choose, 'faults')
  const faults =
    options.faults?.flatMap((group) => faultGroups[group] ?? []).map((name) => `faults.${name}`) ??
    drawnFaults
  const faultInterval = choose.one([8, 16, 40])
  const repeatInterval = choose.one([3, 8, 20])
  /** Most runs have a partition from an early step on, whatever other faults they draw. */
  const drawsPartition = !choose.oneIn(4)
  const partitionStep =
    (options.faults?.includes('partition') ?? drawsPartition) ? choose.below(30) : -1

  const steps: Step[] = []
  let atMs = 0
  let server = 0
  for (let id = 0, count = options.stepCount ?? choose.one([40, 80, 120]); id < count; id++) {
    const pool =
      choose.oneIn(faultInterval) && faults.length > 0
        ? faults
        : choose.oneIn(30)
          ? maintenance
          : requests
    const operation = id === partitionStep ? 'faults.partition' : choose.one(pool)
    const isFault = operation.startsWith('faults.')
    // A fault strikes while the previous request is in flight, and at its server.
    atMs += choose.below(isFault ? inFlightMs : choose.one([20, 400, 2_000]))
    if (!isFault) server = choose.below(hosts)
    const repeat = {
      afterMs: choose.below(choose.one([5, 1_000, 15_000])),
      server: choose.below(hosts),
    }
    const isRepeated = !isFault && !operations && choose.oneIn(repeatInterval)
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
  const raced = choose.oneIn(2) ? withRaces(steps, choose, requests, hosts) : steps
  const editsPosts = !operations && (options.workloads?.includes('posts') ?? true)
  const plan = {
    seed,
    nodes,
    servers,
    ringSize: Math.max(choose.one([8, 8, 16]), smallestRingSize(nodes)),
    poorRing,
    lastWriteWins,
    quorums,
    scenario,
    workloads: operations
      ? [...chosen, 'faults']
      : [
          ...new Set([
            ...(editsPosts ? ['posts'] : []),
            ...chosen,
            ...(options.workloads ? [] : ['surfaces']),
            'maintenance',
            'faults',
          ]),
        ],
    runsUntilSettled: choose.oneIn(
      chosen.includes('deliveries') || chosen.includes('notifications') ? 2 : 20,
    ),
    steps: editsPosts ? withSimultaneousEdits(raced, choose, servers) : raced,
  }
  const isVaried = (options.faults ?? operations) === undefined
  const outage = new Choices(seed ^ 0x0ff1_0000)
  const hasLongOutage = isVaried && duration === undefined && outage.oneIn(6)
  const drawsWorkloads = !operations && !options.workloads
  const extended = withRestoreChecks(
    drawsWorkloads ? withExtraWorkloads(plan, choose, hasLongOutage) : plan,
  )
  let varied = isVaried ? varyPlan(extended, choose) : extended
  if (hasLongOutage) varied = withLongOutage(varied, outage)
  if (duration !== undefined)
    varied = { ...varied, steps: withDuration(varied.steps, 1_000 * duration) }
  if (options.faults?.includes('data-loss') === true)
    varied = withDataLoss(
      operations ? varied : withWorkload(varied, outage, 'completeness', 8),
      outage,
    )
  if (!operations) varied = withOneSeed(varied, new Choices(seed ^ 0x0e5e_0000), isVaried)
  return drawsWorkloads ? withFinalWorkloads(varied) : varied
}
