/** The cases of what readers get from running servers. The reference is a new server on the healed cluster. */

import { reject } from './faults.ts'
import { listPartners, shareFact } from './pairs.ts'
import type { Operation, Scene } from './subject.ts'
import { Trial, type Case } from './trial.ts'
import { send } from './user.ts'
import type { Server, World } from './world.ts'

/** Requests the subject's public pages. @returns an entry for each of its texts on each page that shows it. */
function browse({ subject }: Scene, world: World, server = world.startServer()): Promise<string[]> {
  const { paths = [], texts = [] } = subject.pages ?? {}
  const load = async (path: string): Promise<string[]> => {
    const { status, text } = await send(server, { method: 'GET', path, headers: {} })
    if (status === 500) throw new Error(`${path} returns an internal error`)
    const shown = status === 200 ? texts.filter((each) => text.includes(each)) : []
    return shown.map((each) => `"${each}" at ${path}`)
  }
  return world.step(async () => (await Promise.all(paths.map(load))).flat())
}

async function browseHealed(scene: Scene, trial: Trial): Promise<string[]> {
  const world = trial.heal()
  const server = world.startServer()
  await world.step(() => server.blog.sweeper.sweepOnce(0))
  return browse(scene, world, server)
}

function expectSubset(trial: Trial, some: string[], all: string[], problem: string): true {
  const extra = some.filter((each) => !all.includes(each))
  return extra.length === 0 || trial.fail(`${problem} ${extra.join(', ')}`)
}

const situations = [
  'the same server',
  'another server',
  'a server that was cut off',
  'a server in a later outage',
] as const

/** The server has cached the pages before the write. The delays are those of docs/caching.md. */
async function runWithCache(
  scene: Scene,
  operation: Operation,
  situation: (typeof situations)[number],
): Promise<boolean> {
  const trial = new Trial(scene)
  const { world } = trial
  const writer = world.startServer()
  const server = situation === 'the same server' ? writer : world.startServer()
  await world.step(() => server.app.start())
  try {
    await browse(scene, world, server)
    const write = await trial.prepare(operation, writer, 0)
    const { intercept } = server
    if (situation === 'a server that was cut off') trial.isolate(server)
    await trial.send(write, writer)
    if (situation === 'a server that was cut off') {
      await browse(scene, world, server)
      for (const replica of trial.replicas) world.store.receive(replica)
      Object.assign(server, { intercept, isDegraded: false })
      await world.wait(60_000)
    }
    const isOutage = situation === 'a server in a later outage'
    if (isOutage) {
      await world.wait(60_000)
      Object.assign(server, { intercept: reject, isDegraded: true })
    }
    const shown = await browse(scene, world, server)
    const current = await browseHealed(scene, trial)
    if (!isOutage) expectSubset(trial, current, shown, 'readers do not see')
    return expectSubset(trial, shown, current, 'readers still see')
  } finally {
    await world.step(() => server.app.close())
  }
}

/**
 * A user sees a retraction, and then writes twice through replicas that have missed it. Readers of those replicas must
 * see nothing that is private both before and after the partition.
 */
async function runInPartition(
  scene: Scene,
  retraction: Operation,
  edits: readonly Operation[],
): Promise<boolean> {
  const trial = new Trial(scene)
  const { world } = trial
  const [one, reader] = [world.startServer(), world.startServer()]
  const before = await browse(scene, world, reader)
  const stale = world.store.clone()
  trial.isolate(reader, stale)
  await trial.send(await trial.prepare(retraction, one, 0), one)
  let other: Server | undefined
  for (const edit of edits) {
    const write = await trial.prepareIfOffered(edit, other ?? one, 1)
    if (write === undefined) return false
    other ??= await trial.startIsolated(write, stale)
    await trial.send(write, other)
    const shown = [...(await browse(scene, world, other)), ...(await browse(scene, world, reader))]
    const permitted = [...before, ...(await browseHealed(scene, trial))]
    expectSubset(trial, shown, permitted, `after "${edit.name}", readers see`)
  }
  return true
}

export function listReaderCases(scene: Scene, operation: Operation): Case[] {
  if (scene.subject.pages === undefined) return []
  const cached = situations
    .filter((situation) => operation.isRetraction ?? situation !== 'a server in a later outage')
    .map((situation) => ({
      name: `readers of ${situation}`,
      run: () => runWithCache(scene, operation, situation),
    }))
  if (!operation.isRetraction) return cached
  const edits = listPartners(scene.subject, operation).filter(
    (edit) => !edit.isRetraction && !edit.follows && !shareFact(edit, operation),
  )
  const partitioned = edits.map((edit) => ({
    name: `readers during a partition, after "${edit.name}" and another edit`,
    run: () => runInPartition(scene, operation, [edit, ...edits.slice(0, 1)]),
  }))
  return [...cached, ...partitioned]
}
