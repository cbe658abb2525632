/**
 * Global setup and teardown for a live run:
 *
 *     RIAK_NODES or a local node ─▶ install types and module (RIAK_ADMIN) ─▶ probes ─▶ tests
 *     delete the keys of this run and of interrupted runs ─▶ stop the local node
 *
 * Skipped tests and the reasons are printed once, before the first test.
 */

import type { TestProject } from 'vitest/node'
import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { cryptoRandom } from '../../src/common/adapters/crypto-random.ts'
import type { LiveCluster } from './cluster.ts'
import { connectTo } from './connection.ts'
import {
  assertJobs,
  assertTypes,
  installModule,
  installTypes,
  loadContractJobs,
  unloadContractJobs,
} from './install.ts'
import {
  assertIndexes,
  hasContractJobs,
  probeJobLanguages,
  probeNodes,
  listMembers,
  reapsTombstones,
  errorMessage,
} from './probe.ts'
import { createRunPrefix } from './names.ts'
import { startLocalNode } from './local-node.ts'
import { removeAll } from './cleanup.ts'

const log = (text: string): void => console.log(`live  ${text}`)

interface Target {
  readonly name: string
  readonly nodes: readonly string[]
  readonly riakAdmin: string | undefined
  readonly power: LiveCluster['power']
  end(): Promise<void>
}

export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const target = await chooseTarget()
  let riak: RiakKv | undefined
  let loadedBy: string | undefined
  let isPrepared = false
  const names = createRunPrefix(Date.now(), () => cryptoRandom().uint32())
  const reinstall = async (): Promise<void> => {
    // The module should stay installed, but a restarted node may have lost it.
    if (!isPrepared || target.riakAdmin === undefined || typeof target.power === 'string') return
    await installModule(target.riakAdmin, log)
  }
  const tearDown = (): Promise<void> =>
    runAll([
      async () => riak && clean(riak, names),
      async () => loadedBy !== undefined && unloadContractJobs(loadedBy),
      reinstall,
      async () => riak?.stop(),
      () => target.end(),
    ])
  try {
    log(`on ${target.name}`)
    for (const line of await probeNodes(target.nodes)) log(line)
    riak = await connectTo(target.nodes)
    const { riakAdmin } = target
    if (riakAdmin !== undefined && (await loadContractJobs(riakAdmin))) loadedBy = riakAdmin
    const live = await prepare(riak, target, names)
    project.provide('live', live)
    isPrepared = true
    logPlan(live)
    return tearDown
  } catch (error) {
    await tearDown().catch((teardownError: unknown) =>
      log(`teardown also failed: ${errorMessage(teardownError)}`),
    )
    throw error
  }
}

/** Runs all steps in order, even after a failure, then throws the first error. */
async function runAll(steps: readonly (() => Promise<unknown>)[]): Promise<void> {
  const failures: unknown[] = []
  for (const step of steps) {
    try {
      await step()
    } catch (error) {
      failures.push(error)
    }
  }
  if (failures.length > 0) throw failures[0]
}

async function chooseTarget(): Promise<Target> {
  const { riakNodes, riakAdmin } = readEnvironment()
  if (riakNodes === undefined) {
    const localNode = await startLocalNode()
    return {
      name: 'a local embedded node (RIAK_NODES is not set)',
      nodes: [localNode.address],
      riakAdmin: localNode.riakAdmin,
      power: { stop: localNode.stop, start: localNode.start },
      end: () => localNode.end(),
    }
  }
  const stop = process.env['RINGPOST_LIVE_STOP'] ?? ''
  const start = process.env['RINGPOST_LIVE_START'] ?? ''
  const power =
    stop === '' || start === ''
      ? 'RINGPOST_LIVE_STOP and RINGPOST_LIVE_START are not set: no node may be taken down'
      : { stop, start }
  const name = `the Riak nodes ${riakNodes.join(', ')}`
  return { name, nodes: riakNodes, riakAdmin, power, end: () => Promise.resolve() }
}

async function prepare(riak: RiakKv, target: Target, names: string): Promise<LiveCluster> {
  const { nodes, riakAdmin, power, name } = target
  if (riakAdmin !== undefined) await installTypes(riakAdmin, log)
  const bucket = `${names}probe`
  await assertTypes(riak, bucket, riakAdmin)
  const members = await listMembers(riak, bucket)
  log(`members: ${members.join(', ')}`)
  await assertIndexes(riak, bucket)
  if (riakAdmin !== undefined) await installModule(riakAdmin, log)
  const { languages, refusals } = await probeJobLanguages(riak, bucket)
  assertJobs(languages, refusals, riakAdmin)
  log(`index jobs run in: ${languages.join(', ') || 'no language'}`)
  for (const reason of refusals) log(`  not in ${reason.split('\n', 1)[0] ?? ''}`)
  const command = process.env['RINGPOST_LIVE_RESTORE'] ?? ''
  const canRestore = command !== '' && riakAdmin !== undefined && typeof power !== 'string'
  return {
    name,
    nodes,
    members,
    names,
    languages,
    reaping: await reapsTombstones(riak, bucket),
    contractJobs: await hasContractJobs(riak, bucket),
    power,
    restore: canRestore ? { command, riakAdmin } : undefined,
    isTimed: process.env['RINGPOST_LIVE_SPEED'] === '1',
    returnSeconds: returnSeconds(process.env['RINGPOST_LIVE_RETURN'] ?? ''),
  }
}

function returnSeconds(text: string): number {
  if (text === '') return 150
  if (/^\d{1,5}$/.test(text)) return Number(text)
  throw new Error(`RINGPOST_LIVE_RETURN is "${text}": expected a number of seconds`)
}

function logPlan({ names, power, members, languages, restore }: LiveCluster): void {
  log(`will write to buckets prefixed with ${names} and delete their keys afterwards`)
  log('will run: contract, merges, moderation, blog end to end')
  if (languages.length > 0) log('will run: MapReduce golden table')
  else log('will not run: MapReduce golden table: Riak blocks MapReduce')
  if (restore !== undefined) log('will run: restore of the whole cluster')
  else
    log('will not run: restore: it needs RINGPOST_LIVE_RESTORE, RIAK_ADMIN and the outage commands')
  if (typeof power === 'string') {
    log(`will not run: loss of one node, loss of all nodes: ${power}`)
    return
  }
  log('will run: loss of all nodes')
  if (members.length > 1) log('will run: loss of one node')
  else log('will not run: loss of one node: the cluster has one node only')
}

async function clean(riak: RiakKv, names: string): Promise<void> {
  const began = performance.now()
  const { objects, buckets, types } = await removeAll(riak, names)
  const seconds = ((performance.now() - began) / 1_000).toFixed(1)
  log(`removed ${objects} objects of ${buckets} buckets in ${types} types (${seconds} s)`)
}
