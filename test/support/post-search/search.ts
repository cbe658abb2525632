/** Searches histories of one post for a violation of `model.ts`: all short ones, or random longer ones. */

import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { actions, defaultActionNames, type ActionName } from './model.ts'
import { createWorld, findViolation, runStep, type Setup, type Step, type World } from './world.ts'

export interface SearchResult {
  readonly histories: number
  /** The shortest failing history that was found, one step per line. */
  readonly failure: string | undefined
}

export const setups: readonly Setup[] = (['replica', 'nothing', 'retried create'] as const).flatMap(
  (sideB) =>
    (['exact', 'B ahead', 'B behind', 'frozen'] as const).flatMap((clocks) =>
      (['published', 'draft'] as const).map((status) => ({ status, sideB, clocks })),
    ),
)

const actionNames = Object.keys(actions) as readonly ActionName[]

function possibleSteps({ responses }: World, names: readonly ActionName[]): readonly Step[] {
  const bases = ['*' as const, ...responses.flatMap(({ post }, at) => (post ? [at] : []))]
  // A repeated request with neither a base revision nor an idempotency key is a new save.
  const retries = responses.flatMap(({ write }, at) =>
    write && (write.ifMatch !== '*' || actions[write.action].hasIdempotencyKey) ? [at] : [],
  )
  return (['A', 'B'] as const).flatMap((side): readonly Step[] => [
    ...names.flatMap((action) =>
      bases.map((base) => ({ kind: 'save' as const, side, action, base })),
    ),
    ...retries.map((step) => ({ kind: 'retry' as const, side, step })),
    { kind: 'receive', side, what: 'post' },
    { kind: 'receive', side, what: 'everything' },
  ])
}

function describeStep(step: Step): string {
  if (step.kind === 'receive') return `receive ${step.what}`
  if (step.kind === 'retry') return `retry ${step.step}`
  return `${step.action}, based on ${step.base}`
}

/** @returns the next state, or a description of the failing history. */
async function advance(world: World, step: Step): Promise<World | string> {
  const outcome = await runStep(world, step)
    .then(async (next) => (await findViolation(next)) ?? next)
    .catch((error: unknown) => `a request failed: ${String(error)}`)
  if (typeof outcome !== 'string') return outcome
  const lines = [...world.steps, step].map(
    (each, at) => `${at + 1}. ${each.side}: ${describeStep(each)}`,
  )
  return [`0. A: create ${JSON.stringify(world.setup)}`, ...lines, outcome].join('\n')
}

/** Every history of up to `depth` steps, shortest first. */
export async function searchAll(
  from: readonly Setup[],
  names: readonly ActionName[],
  depth: number,
): Promise<SearchResult> {
  return searchFrom(await Promise.all(from.map(createWorld)), names, depth)
}

async function searchFrom(
  start: readonly World[],
  names: readonly ActionName[],
  depth: number,
): Promise<SearchResult> {
  let histories = 0
  let worlds = start
  for (let length = 1; length <= depth; length++) {
    const longer: World[] = []
    for (const world of worlds) {
      for (const step of possibleSteps(world, names)) {
        histories++
        const next = await advance(world, step)
        if (typeof next === 'string') return { histories, failure: next }
        if (length < depth) longer.push(next)
      }
    }
    worlds = longer
  }
  return { histories, failure: undefined }
}

/** Every history in which side B retries a save of side A, followed by up to `depth` steps. */
export async function searchAfterRetry(
  from: readonly Setup[],
  save: Pick<Extract<Step, { kind: 'save' }>, 'action' | 'base'>,
  names: readonly ActionName[],
  depth: number,
): Promise<SearchResult> {
  const worlds = from.map(async (setup) => {
    const saved = await runStep(await createWorld(setup), { kind: 'save', side: 'A', ...save })
    return runStep(saved, { kind: 'retry', side: 'B', step: 1 })
  })
  return searchFrom(await Promise.all(worlds), names, depth)
}

/** One history per seed, checked after every step. Each seed has its own setup and mix of actions. */
export async function searchRandom(
  firstSeed: number,
  seeds: number,
  length: number,
  from: readonly ActionName[] = defaultActionNames,
): Promise<SearchResult> {
  for (let histories = 1; histories <= seeds; histories++) {
    const seed = firstSeed + histories - 1
    const random = seededRandom(seed)
    const pick = <T>(list: readonly T[]): T => list[random.uint32() % list.length]!
    // Related actions are neighbours in the table.
    const related = from.slice(random.uint32() % from.length).slice(0, 3)
    const names = [...related, ...Array.from({ length: pick([0, 1, 3]) }, () => pick(from))]
    let world = await createWorld(pick(setups))
    while (world.steps.length < length) {
      const isSave = pick([true, true, true, false])
      const step = pick(
        possibleSteps(world, names).filter(({ kind }) => (kind === 'save') === isSave),
      )
      const next = await advance(world, step)
      if (typeof next === 'string') {
        return {
          histories,
          failure: `seed ${seed}\n${await shrink(world.setup, [...world.steps, step], next)}`,
        }
      }
      world = next
    }
  }
  return { histories: seeds, failure: undefined }
}

/** @returns the failure; undefined where there is none, or a step is impossible. */
async function runHistory(setup: Setup, steps: readonly Step[]): Promise<string | undefined> {
  let world = await createWorld(setup)
  for (const step of steps) {
    if (!possibleSteps(world, actionNames).map(describeStep).includes(describeStep(step)))
      return undefined
    const next = await advance(world, step)
    if (typeof next === 'string') return next
    world = next
  }
  return undefined
}

/** Removes steps while the history still fails. References to a removed step try each earlier one. */
async function shrink(setup: Setup, steps: readonly Step[], failure: string): Promise<string> {
  for (let removed = steps.length; removed >= 1; removed--) {
    for (let substitute = 0; substitute < removed; substitute++) {
      const renumber = (at: number): number =>
        at === removed ? substitute : at - Number(at > removed)
      const fewer = steps.toSpliced(removed - 1, 1).map((step) => {
        if (step.kind === 'retry') return { ...step, step: renumber(step.step) }
        return step.kind === 'save' && step.base !== '*'
          ? { ...step, base: renumber(step.base) }
          : step
      })
      const shorter = await runHistory(setup, fewer)
      if (shorter !== undefined) return shrink(setup, fewer, shorter)
    }
  }
  return failure
}
