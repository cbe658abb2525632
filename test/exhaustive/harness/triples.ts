/**
 * The cases of three operations. Two leave a state that no single one can, such as siblings, a conflict or a reversed
 * retraction. The third must change only its own facts.
 */

import { isDeepStrictEqual } from 'node:util'

import { listPartners, shareFact, skewMs } from './pairs.ts'
import type { Allowed, Facts, Operation, Scene, Subject } from './subject.ts'
import { inSequence, Trial, type Case } from './trial.ts'

/** What is stale for the third operation has missed both others. */
type Schedule = 'afterwards' | 'from a stale form' | 'on stale replicas'
type Two = readonly [Operation, Operation]

/** A subject with more operations forms triples only from the pairs that need more than applying both effects. */
const smallSubjectSize = 4

const compete = (subject: Subject, a: Operation, b: Operation): boolean =>
  subject.operations.length <= smallSubjectSize ||
  (shareFact(a, b) && !isDeepStrictEqual(a.effect, b.effect)) ||
  (subject.whenConcurrent?.(a, b) ?? subject.whenConcurrent?.(b, a)) !== undefined

/** @returns the scene after both operations and handoff, or undefined if they cannot both succeed. */
async function runTwo(scene: Scene, [first, second]: Two): Promise<Scene | undefined> {
  const trial = new Trial(scene)
  const [one, other] = [trial.world.startServer(), trial.world.startServer(skewMs)]
  const firstWrite = await trial.prepare(first, one, 0)
  const concurrent = second.follows ? undefined : await trial.prepare(second, other, 1)
  if (concurrent !== undefined) trial.isolate(other)
  if (!(await trial.send(firstWrite, one)).isAcknowledged) return undefined
  const secondWrite = concurrent ?? (await trial.prepare(second, other, 1))
  if (!(await trial.send(secondWrite, other)).isAcknowledged) return undefined
  return { ...scene, world: trial.heal(), initial: await trial.observe() }
}

/** The facts after the third operation, given those that the pair has left. */
function afterThird(
  { subject, initial: facts }: Scene,
  pair: Two,
  third: Operation,
  isStale: boolean,
): Allowed {
  const allowed = { ...inSequence(facts, [third]) }
  if (third.isFinal) return allowed
  const permit = (name: string, ...values: Facts[string][]): void => {
    allowed[name] = [...(allowed[name] ?? []), ...values]
  }
  for (const [name, value] of Object.entries(facts)) {
    const writers = pair.filter(({ effect }) => name in effect)
    if (!(name in third.effect) || writers.length === 0) continue
    // A write to a disputed fact can resolve the conflict, and a stale one can cause a conflict.
    if ('hasConflict' in facts) permit('hasConflict', isStale)
    if (!isStale) continue
    const isRetracted = writers.some((each) => each.isRetraction && each.effect[name] === value)
    if (isRetracted && !third.isRetraction) allowed[name] = [value]
    else if (isRetracted || !third.isRetraction) permit(name, value)
  }
  const rules = pair.flatMap((earlier) => [
    subject.whenOrdered?.(earlier, third, isStale),
    isStale ? subject.whenConcurrent?.(earlier, third) : undefined,
    isStale ? subject.whenConcurrent?.(third, earlier) : undefined,
  ])
  // A rule for two operations can preserve what the pair has left, but cannot restore what it has lost.
  for (const [name, values] of rules.flatMap((rule) => Object.entries(rule ?? {})))
    if (isStale || name in third.effect) permit(name, ...values, facts[name]!)
  return allowed
}

async function runThird(
  before: Scene,
  after: Scene,
  pair: Two,
  third: Operation,
  schedule: Schedule,
): Promise<boolean> {
  const trial = new Trial(after)
  const server = trial.world.startServer()
  const isStale = schedule === 'from a stale form'
  const loader = isStale ? new Trial(before) : trial
  // The ids in a form come from its server's seed, which must differ from those of the pair.
  const formServer = isStale ? loader.world.startServer(0, 1_000) : server
  const write = await loader.prepareIfOffered(third, formServer, 0)
  if (write === undefined) return false
  const isIsolated = schedule === 'on stale replicas'
  const target = isIsolated ? await trial.startIsolated(write, before.world.store.clone()) : server
  const { status, isAcknowledged } = await trial.send(write, target)
  const isExcused =
    (isIsolated && !after.subject.isAlwaysWritable) ||
    third.mayBeRejected !== undefined ||
    pair.some((each) => each.isRetraction)
  if (status === 500 || (!isAcknowledged && !isExcused)) trial.fail(`"${third.name}" was rejected`)
  const undone = isAcknowledged ? [] : [inSequence(after.initial, [])]
  return trial.expectOneOf(afterThird(after, pair, third, isStale || isIsolated), ...undone)
}

function listSchedules(pair: Two, third: Operation): Schedule[] {
  const schedules: Schedule[] = third.isRetraction ? ['on stale replicas'] : []
  // Only a retraction is repeated.
  if (pair.includes(third)) return third.follows ? [] : schedules
  if (third.follows === undefined) return ['afterwards', 'from a stale form', ...schedules]
  return pair.some(({ name }) => name === third.follows) ? ['afterwards'] : []
}

export function listTripleCases(scene: Scene, first: Operation): Case[] {
  const { subject } = scene
  const { operations } = subject
  // One operation represents all that have its effect.
  const distinct = operations.filter(
    (one) =>
      !one.isFinal &&
      (one.follows ?? one === operations.find((it) => isDeepStrictEqual(it.effect, one.effect))),
  )
  if (!distinct.includes(first)) return []
  const seconds = listPartners(subject, first).filter(
    (second) =>
      second.follows ??
      (distinct.indexOf(second) > distinct.indexOf(first) && compete(subject, first, second)),
  )
  return seconds.flatMap((second) => {
    const pair = [first, second] as const
    let shared: Promise<Scene | undefined> | undefined
    return operations.flatMap((third) =>
      listSchedules(pair, third).map((schedule) => ({
        name: `"${second.name}", then a third: "${third.name}" ${schedule}`,
        async run() {
          const after = await (shared ??= runTwo(scene, pair))
          return after !== undefined && runThird(scene, after, pair, third, schedule)
        },
      })),
    )
  })
}
