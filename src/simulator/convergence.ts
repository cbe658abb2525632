/** Checks the final state through every server, at growing intervals after the recovery, up to the documented deadlines. */

import { StoreError } from '../kernel/errors.ts'
import { UnexpectedResponse } from './clients/client.ts'
import { Observer } from './clients/observer.ts'
import { Report, type Violation } from './model/report.ts'
import type { WorkloadRun } from './workloads/workload.ts'
import type { BlogServer } from './world/blog-server.ts'
import type { World } from './world/world.ts'

/** Time for nodes to reconnect and hand off. */
const reconnectMs = 15_000
/** Everything but email and webmentions must be correct this long after the faults have ended. */
const convergenceMsMax = 480_000
/** Those wait for the lease of a crashed server, and back off after errors. */
const sideEffectsMsMax = 1_800_000
/** Idle minutes are most of a run's cost, so it ends at the first of these times at which every check passes. */
const checkpointsMs = [25_000, 100_000, convergenceMsMax, 900_000, sideEffectsMsMax]
/** A server that had no readers may serve one stale page while it renders the current one. */
const revalidationMs = 2_000

export interface ConvergenceOptions {
  readonly world: World
  readonly runs: readonly WorkloadRun[]
  readonly runsUntilSettled: boolean
  readonly stopAt: string | undefined
  readonly trace: (line: string) => void
}

type Check = ((observer: Observer) => unknown) | undefined

async function observe(
  servers: readonly BlogServer[],
  checks: readonly Check[],
  isSettled: boolean,
): Promise<readonly Violation[]> {
  const round = { report: new Report(), isSettled, views: new Map<string, string>() }
  for (const check of checks) {
    const observations = servers.map(async (server) => {
      try {
        await check?.(new Observer(server, round))
      } catch (error) {
        if (!(error instanceof UnexpectedResponse || error instanceof StoreError)) throw error
        round.report.require(
          false,
          'convergence',
          'requests succeed after the recovery',
          `${server.host.name} ${error.message}`,
        )
      }
    })
    await Promise.all(observations)
  }
  return round.report.violations
}

export async function checkConvergence(options: ConvergenceOptions): Promise<readonly Violation[]> {
  const { world, runs, runsUntilSettled, stopAt, trace } = options
  const { scheduler, servers } = world
  const checks = runs.map(({ check }) => check)
  const recoveredAtMs = scheduler.nowMs
  await scheduler.sleep(reconnectMs)
  let violations = await observe(
    [world.server(0)],
    runs.map(({ reconnect }) => reconnect),
    false,
  )
  if (violations.length > 0) return violations

  for (const elapsedMs of checkpointsMs) {
    const isSettled = elapsedMs >= convergenceMsMax
    if (runsUntilSettled && !isSettled) continue
    await scheduler.sleep(recoveredAtMs + elapsedMs - scheduler.nowMs)
    violations = await observe(servers, checks, isSettled)
    if (violations.length > 0 && elapsedMs !== checkpointsMs[0]) {
      await scheduler.sleep(revalidationMs)
      violations = await observe(servers, checks, isSettled)
    }
    for (const { rule, detail } of violations)
      trace(`not met after ${elapsedMs / 1_000} s: ${rule}: ${detail}`)
    if (violations.length === 0) {
      trace(`converged within ${elapsedMs / 1_000} s`)
      // A rebuild must not hide anything, so the checks are repeated after one.
      const rebuild: Check = (observer) => observer.store(({ jobs }) => jobs.rebuild())
      return observe(
        [world.server(0)],
        [rebuild, ...checks, ...runs.map(({ finish }) => finish)],
        isSettled,
      )
    }
    const isOverdue = isSettled && violations.some(({ invariant }) => invariant !== 'side-effects')
    if (isOverdue || violations.some(({ rule }) => rule === stopAt)) break
  }
  return violations
}
