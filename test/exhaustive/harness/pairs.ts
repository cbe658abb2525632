/** The cases of two operations on one object, by two users on two servers whose clocks differ. */

import type { Allowed, Operation, Scene, Subject } from './subject.ts'
import { inSequence, Trial, type Case, type Write } from './trial.ts'
import type { Server } from './world.ts'

/** Longer than a case, so that the clocks can reverse the order of its writes. */
export const skewMs = 30_000

interface Pair {
  readonly scene: Scene
  readonly trial: Trial
  readonly first: Operation
  readonly second: Operation
  readonly servers: readonly [Server, Server]
}

/** The facts after two operations that have not seen each other. */
export function concurrently({ subject, initial }: Scene, a: Operation, b: Operation): Allowed {
  const allowed = { ...inSequence(initial, [a, b]) }
  if (a.isFinal || b.isFinal) return allowed
  for (const [name, ours] of Object.entries(a.effect)) {
    const theirs = b.effect[name] ?? ours
    if (theirs === ours) continue
    if (a.isRetraction !== b.isRetraction) allowed[name] = [a.isRetraction ? ours : theirs]
    // Asking for the value that was already there is not a change.
    else if (ours === initial[name] || theirs === initial[name]) allowed[name] = [ours, theirs]
    else {
      allowed[name] = [ours, theirs]
      const isSilent = a.isRetraction ?? subject.lastWriteWins?.includes(name)
      if (isSilent !== true) allowed['hasConflict'] = [true]
    }
    if (allowed['hasConflict']?.[0] === false) allowed['hasConflict'] = [false, true]
  }
  return { ...allowed, ...subject.whenConcurrent?.(a, b), ...subject.whenConcurrent?.(b, a) }
}

/** Starts a partition that both sides notice. */
function isolate(
  { trial, servers }: Pair,
  server: Server,
  replica = trial.world.store.clone(),
): void {
  trial.isolate(server, replica)
  for (const each of servers) each.isDegraded = true
}

/** @param earlier - an operation that the server may know of. @returns whether the write was acknowledged. */
async function submit(
  { trial }: Pair,
  write: Write,
  server: Server,
  earlier?: Operation,
): Promise<boolean> {
  const { status, isAcknowledged } = await trial.send(write, server)
  const { name, mayBeRejected } = write.operation
  const isExcused = mayBeRejected !== undefined || (earlier?.isRetraction && status < 500)
  if (!isAcknowledged && (!isExcused || status === 500)) trial.fail(`"${name}" was rejected`)
  return isAcknowledged
}

/** The second user sees the first one's change. @param retry - where the first request arrives again afterwards. */
async function runInOrder(pair: Pair, retry?: 'connected' | 'isolated'): Promise<boolean> {
  const { scene, trial, first, second, servers } = pair
  if (retry !== undefined && first.notIdempotent !== undefined) return false
  const third = trial.world.startServer(2 * skewMs)
  const firstWrite = await trial.prepare(first, servers[0], 0)
  if (retry === 'isolated') {
    // A server that is cut off accepts only credentials that it has recently verified.
    await trial.prepare(first, third, 0)
    isolate(pair, third)
  }
  if (!(await submit(pair, firstWrite, servers[0]))) return false
  const secondWrite = await trial.prepareIfOffered(second, servers[1], 1)
  if (secondWrite === undefined) return false
  const { subject, initial } = scene
  const expected = (await submit(pair, secondWrite, servers[1], first))
    ? { ...inSequence(initial, [first, second]), ...subject.whenOrdered?.(first, second, false) }
    : inSequence(initial, [first])
  if (retry === undefined) return trial.expectOneOf(expected)
  await trial.send(firstWrite, third)
  // A server that has seen neither write stores the retry as the last write.
  const isLastWrite =
    retry === 'isolated' && subject.lastWriteWins?.some((name) => name in first.effect) === true
  // A repeated retraction may count as a new one, which hides more and destroys nothing.
  const repeated = first.isRetraction || isLastWrite ? [concurrently(scene, first, second)] : []
  return trial.expectOneOf(expected, ...repeated)
}

/** The second user sees the first one's change, but then reaches only replicas that have missed it. */
async function runOnStaleReplicas(pair: Pair, isServerStale = false): Promise<boolean> {
  const { scene, trial, first, second, servers } = pair
  const { subject, initial } = scene
  const firstWrite = await trial.prepare(first, servers[0], 0)
  const stale = trial.world.store.clone()
  if (!(await submit(pair, firstWrite, servers[0]))) return false
  const secondWrite = await trial.prepareIfOffered(second, servers[1], 1)
  if (secondWrite === undefined) return false
  isolate(pair, servers[1], stale)
  const server = isServerStale ? await trial.startIsolated(secondWrite, stale) : servers[1]
  const { isAcknowledged, status } = await trial.send(secondWrite, server)
  const isExcused =
    !subject.isAlwaysWritable ||
    first.isFinal === true ||
    (second.mayBeRejected ?? second.mustRead) !== undefined
  if (!isAcknowledged && (!isExcused || status === 500)) trial.fail(`"${second.name}" was rejected`)
  const expected = [
    { ...inSequence(initial, [first, second]), ...subject.whenOrdered?.(first, second, false) },
  ]
  // A request that does not name what its user saw counts as concurrent.
  if (second.follows === undefined || first.isRetraction)
    expected.push(concurrently(scene, first, second))
  if (!isAcknowledged) expected.push(inSequence(initial, [first]))
  return trial.expectOneOf(...expected)
}

/** Both users load their forms before either submits. */
async function runConcurrently(pair: Pair, isPartitioned: boolean): Promise<boolean> {
  const { scene, trial, first, second, servers } = pair
  if (second.follows !== undefined) return false
  const firstWrite = await trial.prepare(first, servers[0], 0)
  const secondWrite = await trial.prepare(second, servers[1], 1)
  if (isPartitioned) isolate(pair, servers[1])
  if (!(await submit(pair, firstWrite, servers[0]))) return false
  const isDone = await submit(pair, secondWrite, servers[1], isPartitioned ? undefined : first)
  const undone = isDone ? [] : [inSequence(scene.initial, [first])]
  const ordered = isPartitioned ? {} : scene.subject.whenOrdered?.(first, second, true)
  return trial.expectOneOf({ ...concurrently(scene, first, second), ...ordered }, ...undone)
}

/** A stale form goes to the server that stored a retraction, which now reaches only replicas that have missed it. */
async function runAgainstMemory(pair: Pair): Promise<boolean> {
  const { scene, trial, first, second, servers } = pair
  const firstWrite = await trial.prepare(first, servers[0], 0)
  const secondWrite = await trial.prepare(second, servers[0], 1)
  const stale = trial.world.store.clone()
  if (!(await submit(pair, firstWrite, servers[0]))) return false
  isolate(pair, servers[0], stale)
  const { isAcknowledged } = await trial.send(secondWrite, servers[0])
  const both = concurrently(scene, first, second)
  const ordered = { ...both, ...scene.subject.whenOrdered?.(first, second, true) }
  const undone = isAcknowledged ? [] : [inSequence(scene.initial, [first])]
  return trial.expectOneOf(both, ordered, ...undone)
}

const schedules: Readonly<Record<string, (pair: Pair) => Promise<boolean>>> = {
  afterwards: (pair) => runInOrder(pair),
  'afterwards, on stale replicas': runOnStaleReplicas,
  'before a retry': (pair) => runInOrder(pair, 'connected'),
  'before a retry across a partition': (pair) => runInOrder(pair, 'isolated'),
  'from a stale form': (pair) => runConcurrently(pair, false),
  'across a partition': (pair) => runConcurrently(pair, true),
}

export const shareFact = (a: Operation, b: Operation): boolean =>
  Object.keys(a.effect).some((name) => name in b.effect)

/** The operations that can run after this one. */
export const listPartners = ({ operations }: Subject, first: Operation): Operation[] =>
  operations.filter((other) => other !== first && (other.follows ?? first.name) === first.name)

export function listPairCases(scene: Scene, first: Operation): Case[] {
  return listPartners(scene.subject, first).flatMap((second) => {
    const toCase = (
      schedule: string,
      run: (pair: Pair) => Promise<boolean>,
      aheadMs = 0,
    ): Case => ({
      name: `"${second.name}" ${schedule}`,
      run() {
        const trial = new Trial(scene)
        const servers = [trial.world.startServer(), trial.world.startServer(aheadMs)] as const
        return run({ scene, trial, first, second, servers })
      },
    })
    const cases = Object.entries(schedules).flatMap(([schedule, run]) => [
      toCase(`${schedule}, with its clock ahead`, run, skewMs),
      toCase(`${schedule}, with its clock behind`, run, -skewMs),
    ])
    if (first.isRetraction && second.follows === undefined)
      cases.push(toCase('on the same server, with a stale form and replicas', runAgainstMemory))
    if ((first.isRetraction || shareFact(first, second)) && second.namesNoVersion === undefined)
      cases.push(toCase('afterwards, on a stale server', (pair) => runOnStaleReplicas(pair, true)))
    return cases
  })
}
