/** Turns the options of `ringpost simulate` into plans, each with the arguments that replay it. */

import { randomInt } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { z } from 'zod'

import { CommandError } from '../../../common/terminal/command-error.ts'
import { generatePlan, optionalWorkloads, type PlanOptions } from '../generate-plan.ts'
import { countClientHosts, planSchema, selectSteps, type Plan } from '../model/plan.ts'
import { loadScenario } from '../scenario-file.ts'
import { faultGroups } from '../workloads/faults.ts'
import { workloads } from '../workloads/registry.ts'
import { poorRingNodes } from '../world/poor-claim.ts'

export interface Selection extends PlanOptions {
  readonly seed?: number
  readonly seeds?: number
  readonly from?: number
  readonly plan?: readonly string[]
  readonly steps?: readonly number[]
  readonly variant?: number | undefined
}

export interface Run {
  readonly name: string
  readonly plan: Plan
  readonly args: readonly string[]
}

function requireKnown<T>(
  option: string,
  given: readonly T[] | undefined,
  known: readonly T[],
): void {
  const unknown = given?.find((value) => !known.includes(value))
  if (unknown === undefined) return
  throw new CommandError(
    `${option}: "${String(unknown)}" is unknown; choose from ${known.join(', ')}`,
    2,
  )
}

/** @returns the operations of the scenario, if there is one, and the number of servers. */
async function resolveScenario({
  scenario,
  servers,
}: Pick<PlanOptions, 'scenario' | 'servers'>): Promise<
  Pick<PlanOptions, 'operations' | 'servers'>
> {
  if (scenario === undefined) {
    if (servers !== 0) return { servers }
    throw new CommandError(
      '--servers 0 needs --scenario FILE: the built-in workloads use blog servers',
      2,
    )
  }
  const module = await loadScenario(scenario)
  return {
    operations: Object.keys(module.operations).map((name) => `scenario.${name}`),
    servers: servers ?? module.servers,
  }
}

async function readPlan(file: string): Promise<Plan> {
  let plan: Plan
  try {
    plan = planSchema.parse(JSON.parse(readFileSync(file, 'utf8').trim()))
  } catch (error) {
    const reason = error instanceof z.ZodError ? z.prettifyError(error) : String(error)
    throw new CommandError(`${file} is not a plan written by --save-plan:\n${reason}`, 2)
  }
  const operations = plan.workloads.flatMap((name) =>
    Object.keys(workloads.get(name)?.weights ?? {}).map((operation) => `${name}.${operation}`),
  )
  operations.push(...((await resolveScenario(plan)).operations ?? []))
  const servers = plan.steps.flatMap(({ server, repeat }) => [server, repeat?.server ?? server])
  requireKnown(`${file}, workloads`, plan.workloads, [...workloads.keys(), 'scenario'])
  requireKnown(
    `${file}, operation`,
    plan.steps.map(({ operation }) => operation),
    operations,
  )
  requireKnown(`${file}, server`, servers, [...Array(countClientHosts(plan.servers)).keys()])
  return plan
}

function formatOptions(options: object): readonly string[] {
  return Object.entries(options).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  )
}

function formatArguments(seed: number, options: PlanOptions): readonly string[] {
  const { scenario, nodes, servers, workloads, faults, duration, lastWriteWins, poorRing } = options
  const quorums = options.quorums && Object.entries(options.quorums).map((pair) => pair.join('='))
  const args = formatOptions({
    scenario,
    seed,
    nodes,
    servers,
    workloads,
    faults,
    duration,
    quorums,
  })
  return [
    ...args,
    ...(poorRing === true ? ['--poor-ring'] : []),
    ...(lastWriteWins === true ? ['--last-write-wins'] : []),
  ]
}

export function restrictRun(
  { name, plan, args }: Run,
  { steps, variant }: Pick<Selection, 'steps' | 'variant'>,
): Run {
  requireKnown(
    '--steps',
    steps,
    plan.steps.map(({ id }) => id),
  )
  return {
    name,
    plan: { ...(steps ? selectSteps(plan, steps) : plan), variant: variant ?? plan.variant },
    args: [...args, ...formatOptions({ steps, variant })],
  }
}

/** @returns a function for each run, so that a long search does not hold all its plans in memory. */
export async function selectRuns(selection: Selection): Promise<readonly (() => Run)[]> {
  const { seed, seeds, from, poorRing, nodes = poorRingNodes } = selection
  requireKnown('--workloads', selection.workloads, optionalWorkloads)
  requireKnown('--faults', selection.faults, Object.keys(faultGroups))
  if (from !== undefined && seeds === undefined)
    throw new CommandError('--from needs --seeds COUNT', 2)
  if (poorRing === true && nodes !== poorRingNodes)
    throw new CommandError(`--poor-ring needs ${poorRingNodes} nodes: omit --nodes`, 2)
  if (selection.plan !== undefined) {
    const runs = selection.plan.map(async (name) => {
      const run = restrictRun(
        { name, plan: await readPlan(name), args: ['--plan', name] },
        selection,
      )
      return () => run
    })
    return Promise.all(runs)
  }
  const scenario = await resolveScenario(selection)
  const first = seeds === undefined ? (seed ?? randomInt(1_000_000)) : (from ?? 1)
  return Array.from({ length: seeds ?? 1 }, (_, offset) => () => {
    const plan = generatePlan(first + offset, { ...selection, ...scenario })
    return restrictRun(
      { name: `seed ${plan.seed}`, plan, args: formatArguments(plan.seed, selection) },
      selection,
    )
  })
}
