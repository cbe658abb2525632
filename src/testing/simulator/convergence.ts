/** Checks the final state through every server, at growing intervals after the recovery, up to the documented deadlines. */

import { isFailedRequest } from './clients/client.ts'
import { Observer, type Round } from './clients/observer.ts'
import { getStatement, Report, type Violation } from './model/report.ts'
import type { FinalChecks } from './workloads/workload.ts'
import type { Server, System } from './world/system.ts'

/** Time for nodes to reconnect and hand off. */
const reconnectMs = 15_000
/** Everything but email and webmentions must be correct this long after the faults have ended. */
export const convergenceMsMax = 480_000
/** Email and webmentions wait for the lease of a crashed server, and back off after errors. */
export const sideEffectsMsMax = 1_800_000
/** A server that had no readers may serve one stale page while it renders the current one. */
const revalidationMs = 2_000

export interface ConvergenceOptions {
  readonly world: System
  readonly runs: readonly FinalChecks[]
  /** Times after the recovery at which the checks run, until they pass. */
  readonly checkpointsMs: readonly number[]
  /** Gives up as soon as this rule is violated. */
  readonly stopAt?: string | undefined
  /** Receives the result of each checkpoint. */
  readonly onRound?: (unmet: readonly Violation[], elapsedMs: number) => void
  readonly trace: (line: string) => void
}

export interface Convergence {
  readonly violations: readonly Violation[]
  readonly checksPassedMs: number | null
}

type Check = ((observer: Observer) => unknown) | undefined

/** Runs each check through every server. */
export async function observe(
  servers: readonly Server[],
  checks: readonly Check[],
  isSettled: boolean,
): Promise<readonly Violation[]> {
  const round: Round = { report: new Report(), isSettled, views: new Map() }
  for (const check of checks) {
    const observations = servers.map(async (server) => {
      try {
        await check?.(new Observer(server, round))
      } catch (error) {
        if (!isFailedRequest(error)) throw error
        round.report.require(
          false,
          'convergence',
          'requests succeed after the recovery',
          `A request to ${server.name} failed after the faults had ended: ${error.message}`,
        )
      }
    })
    await Promise.all(observations)
  }
  return round.report.violations
}

export async function checkConvergence(options: ConvergenceOptions): Promise<Convergence> {
  const { world, runs, checkpointsMs, stopAt, trace } = options
  const { scheduler, clientHosts } = world
  const checks = runs.map(({ check }) => check)
  const recoveredAtMs = scheduler.nowMs
  await scheduler.sleep(reconnectMs)
  let violations = await observe(
    world.servers.slice(0, 1),
    runs.map(({ reconnect }) => reconnect),
    false,
  )
  if (violations.length > 0) return { violations, checksPassedMs: null }

  for (const elapsedMs of checkpointsMs) {
    const isSettled = elapsedMs >= convergenceMsMax
    await scheduler.sleep(recoveredAtMs + elapsedMs - scheduler.nowMs)
    violations = await observe(clientHosts, checks, isSettled)
    if (violations.length > 0 && (isSettled || elapsedMs !== checkpointsMs[0])) {
      await scheduler.sleep(revalidationMs)
      violations = await observe(clientHosts, checks, isSettled)
    }
    options.onRound?.(violations, elapsedMs)
    for (const { rule, cases } of violations)
      trace(`not met after ${elapsedMs / 1_000} s: ${rule}: ${getStatement(cases[0])}`)
    if (violations.length === 0) {
      trace(`converged within ${elapsedMs / 1_000} s`)
      // A rebuild must not hide anything, so the checks are repeated after one.
      const rebuild: Check = (observer) => observer.store(({ jobs }) => jobs.rebuild())
      violations = await observe(
        world.servers.slice(0, 1),
        [rebuild, ...checks, ...runs.map(({ finish }) => finish)],
        isSettled,
      )
      return { violations, checksPassedMs: elapsedMs }
    }
    const isOverdue = isSettled && violations.some(({ invariant }) => invariant !== 'side-effects')
    if (isOverdue || violations.some(({ rule }) => rule === stopAt)) break
  }
  return { violations, checksPassedMs: null }
}
