/**
 * `cluster.*`: measures real node processes on one machine against fixed targets.
 *
 *     three nodes: idle memory ─▶ gets and puts on 64 connections      five nodes: startup time
 *     three nodes with 100,000 objects ─▶ a fourth joins under continuous reads
 */

import { join } from 'node:path'
import type { ClusterLoad } from './cluster-load.ts'
import { type Laboratory, startLaboratory } from './laboratory.ts'
import { cpuMs } from './machine.ts'
import { residentMib } from './memory.ts'
import type { Context, Suite } from './suite.ts'
import { freshFolder } from './program.ts'
import { keyCount } from './riak-keys.ts'
import { type Round, median, pairRounds, summarise, throughput } from './statistics.ts'
import { warmUpSeconds } from './measure.ts'
import { type Worker, startWorker } from './worker.ts'

const connections = 64
/** Targets for three nodes on two cores. Real Riak 3.2 reaches 900–1,700 gets/s and 1,000–1,260 puts/s. */
const targets = { get: 3_000, put: 2_500 } as const
const startSecondsMax = 10
const memoryMibMax = 150
const joinedKeys = 100_000
/** The fourth node's share of the data, plus ten percentage points. */
const movedPercentMax = 100 / 4 + 10

export const clusterSuite: Suite = {
  names: ['cluster.get', 'cluster.put', 'cluster.memory', 'cluster.start', 'cluster.join'],

  async run(context) {
    const { wants } = context
    if (wants('cluster.start')) await measureStart(context)
    if (['get', 'put', 'memory'].some((name) => wants(`cluster.${name}`)))
      await measureLoad(context)
    if (wants('cluster.join')) await measureJoin(context)
  },
}

async function open({ cleanUp, profileFolder }: Context, nodes: number): Promise<Laboratory> {
  const folder = freshFolder('cluster')
  cleanUp(folder.remove)
  const laboratory = await startLaboratory(join(folder.path, 'data'), nodes, { profileFolder })
  cleanUp(laboratory.stop)
  return laboratory
}

async function measureStart(context: Context): Promise<void> {
  context.logProgress('cluster.start: five nodes')
  const seconds: number[] = []
  for (let round = 0; round < context.rounds; round++) {
    await context.turn()
    const laboratory = await open(context, 5)
    seconds.push(laboratory.startSeconds)
    await laboratory.stop()
  }
  const ms = seconds.map((one) => one * 1_000)
  context.addResult({
    name: 'cluster.start',
    ...pairRounds(seconds, startSecondsMax),
    unit: 's',
    p50: median(ms),
    p99: Math.max(...ms),
  })
}

async function fill(
  { cleanUp }: Context,
  laboratory: Laboratory,
  keys: number,
): Promise<Worker<ClusterLoad>> {
  const load = startWorker<ClusterLoad>('cluster-load.ts')
  cleanUp(load.end)
  const addresses = (await laboratory.nodes()).map(({ pb }) => `${pb.host}:${pb.port}`)
  await load.call('fill', { addresses, connections, keys })
  return load
}

async function measureLoad(context: Context): Promise<void> {
  const { wants, logProgress, addResult } = context
  const laboratory = await open(context, 3)
  const pids = (await laboratory.nodes()).map(({ pid }) => pid)
  if (wants('cluster.memory')) {
    const sizes = pids.map((pid) => residentMib(pid) ?? Number.NaN)
    const largest = Math.max(...sizes)
    addResult({
      name: 'cluster.memory',
      value: largest,
      unit: 'MiB',
      floor: memoryMibMax,
      p50: median(sizes),
      p99: largest,
    })
  }
  const kinds = (['get', 'put'] as const).filter((kind) => wants(`cluster.${kind}`))
  if (kinds.length === 0) return
  logProgress(`cluster: storing ${keyCount} objects`)
  const load = await fill(context, laboratory, keyCount)
  for (const kind of kinds) {
    logProgress(`cluster.${kind}`)
    const { rounds, cpuMicros } = await measureRounds(context, load, kind, pids)
    const { p50, p99 } = summarise(rounds)
    const rates = pairRounds(rounds.map(throughput), targets[kind])
    addResult({ name: `cluster.${kind}`, ...rates, unit: 'ops/s', p50, p99, cpuMicros })
  }
}

/** @returns the rounds and the CPU time per operation, summed over all nodes. */
async function measureRounds(
  context: Context,
  load: Worker<ClusterLoad>,
  kind: 'get' | 'put',
  pids: readonly number[],
): Promise<{ readonly rounds: readonly Round[]; readonly cpuMicros: number }> {
  const totalCpuMs = (): number => pids.reduce((sum, pid) => sum + (cpuMs(pid) ?? Number.NaN), 0)
  const { seconds, timedRounds: count, turn } = context
  await load.call('round', { kind, seconds: warmUpSeconds(context) })
  const rounds: Round[] = []
  let spentMs = 0
  for (let round = 0; round < count; round++) {
    await turn()
    const before = totalCpuMs()
    rounds.push(await load.call('round', { kind, seconds }))
    spentMs += totalCpuMs() - before
  }
  const operations = rounds.reduce((sum, round) => sum + round.operations, 0)
  return { rounds, cpuMicros: (spentMs * 1_000) / operations }
}

async function measureJoin(context: Context): Promise<void> {
  const { logProgress, addResult } = context
  const laboratory = await open(context, 3)
  logProgress(`cluster.join: storing ${joinedKeys} objects`)
  const load = await fill(context, laboratory, joinedKeys)
  const before = await countVnodePuts(laboratory)
  const watching = load.call('watch', {})
  const beganMs = performance.now()
  await laboratory.join('dev4')
  const seconds = (performance.now() - beganMs) / 1_000
  await load.call('stop', {})
  const { reads, failed, p50, p99 } = await watching
  if (failed > 0) throw new Error(`${failed} of ${reads} reads failed while a node joined`)
  const moved = (await countVnodePuts(laboratory)) - before
  logProgress(
    `cluster.join: ${seconds.toFixed(1)} s, ${moved} replicas moved, ${reads} concurrent reads`,
  )
  const value = (moved * 100) / (3 * joinedKeys)
  addResult({ name: 'cluster.join', value, unit: '%', floor: movedPercentMax, p50, p99 })
}

async function countVnodePuts(laboratory: Laboratory): Promise<number> {
  const counts = (await laboratory.nodes()).map(async ({ http }) => {
    const response = await fetch(`http://${http?.host}:${http?.port}/stats`)
    const { vnode_puts_total: puts } = (await response.json()) as { vnode_puts_total: number }
    return puts
  })
  return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0)
}
