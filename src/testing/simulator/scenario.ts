/**
 * Runs workloads against a simulated or real system.
 *
 *     set up ─▶ steps and faults ─▶ recover ─▶ check (`convergence.ts`) ─▶ optionally, restore and check again
 */

import { Actor } from './clients/actor.ts'
import { bearer, signInRequest } from './clients/api.ts'
import { Client, isFailedRequest } from './clients/client.ts'
import {
  checkConvergence,
  convergenceMsMax,
  type Convergence,
  type ConvergenceOptions,
} from './convergence.ts'
import { History } from './model/history.ts'
import { countWrites, type Outcome } from './model/outcome.ts'
import { checkedAfterRestore, type Step } from './model/plan.ts'
import { measureConvergence } from './model/replicas.ts'
import { Report, type Violation } from './model/report.ts'
import { Timeline } from './model/timeline.ts'
import { explainViolations } from './report/findings.ts'
import {
  administrator,
  initialPassword,
  siteTitle,
  type Fixture,
  type Workload,
  type WorkloadRun,
} from './workloads/workload.ts'
import type { ObjectHistory } from './world/replica-log.ts'
import type { System } from './world/system.ts'

/** Faults outlast the last step by at most this long, while requests are still in flight. */
const drainMsMax = 20_000
/** Every request must finish this soon after the faults have ended. */
const requestMsMax = 120_000

async function setUpBlog(client: Client): Promise<Pick<Fixture, 'token' | 'session'>> {
  const { token } = await client.store(async (blog) => {
    await blog.changeSettings({ title: siteTitle }, administrator)
    await blog.authors.add(
      { name: administrator, role: 'admin', password: initialPassword },
      administrator,
    )
    return blog.tokens.create({ name: administrator, scope: 'admin' })
  })
  const { cookies } = (
    await client.request(signInRequest(administrator, initialPassword))
  ).assertSuccess()
  return { token: bearer(token), session: cookies }
}

export class Scenario<W extends System> {
  /** Violations during the steps. They fail the run regardless of the final state. */
  readonly report: Report = new Report()
  readonly timeline: Timeline = new Timeline()
  readonly #world: W
  readonly #trace: (line: string) => void
  readonly #runs = new Map<string, WorkloadRun>()
  readonly #unfinished = new Set<Step>()
  readonly #stepTimesMs = new Map<Step, number>()
  #startMs: number | undefined
  #recoveredAtMs: number | undefined
  #convergence: Convergence = { violations: [], checksPassedMs: null }

  constructor(world: W, trace: (line: string) => void) {
    this.#world = world
    this.#trace = (line) => trace(this.report.names.replaceIds(line))
  }

  get violations(): readonly Violation[] {
    return [...this.report.violations, ...this.#convergence.violations]
  }

  async setUp(
    workloads: Iterable<readonly [name: string, workload: Pick<Workload<W>, 'setUp'>]>,
  ): Promise<void> {
    const world = this.#world
    const client = new Client(world.clientHost(0), this.report)
    const fixture: Fixture<W> = {
      world,
      client,
      ...(world.servers.length > 0 ? await setUpBlog(client) : { token: {}, session: {} }),
      settings: new History(),
    }
    for (const [name, workload] of workloads) this.#runs.set(name, await workload.setUp(fixture))
    // The administrator has used every server before the first fault.
    for (const server of world.servers) {
      await client.request({ to: 'GET /api/settings', headers: fixture.token }, server)
      await client.request({ to: 'GET /admin/login', headers: fixture.session }, server)
    }
    await world.scheduler.sleep(6_000)
  }

  async perform(steps: readonly Step[]): Promise<void> {
    const { scheduler } = this.#world
    this.#startMs = scheduler.nowMs
    for (const step of steps) {
      await scheduler.sleep(this.#startMs + step.atMs - scheduler.nowMs)
      this.#unfinished.add(step)
      this.#stepTimesMs.set(step, scheduler.nowMs)
      void this.#performStep(step)
        .catch((error: unknown) => this.report.addCrash(error))
        .finally(() => this.#unfinished.delete(step))
    }
    await this.#waitForSteps(drainMsMax)
  }

  async recoverAndCheck(
    options: Pick<ConvergenceOptions, 'checkpointsMs' | 'stopAt' | 'onRound'>,
  ): Promise<void> {
    const world = this.#world
    this.#recoveredAtMs = world.scheduler.nowMs
    await world.recover()
    this.#trace('all faults have ended')
    await this.#waitForSteps(requestMsMax)
    for (const { id, operation } of this.#unfinished) {
      this.report.require(
        false,
        'availability',
        'every request finishes',
        `Step #${id} (${operation}) never finished.`,
      )
    }
    this.#convergence = await checkConvergence({
      ...options,
      world,
      runs: [...this.#runs.values()],
      trace: this.#trace,
    })
    if (this.#convergence.violations.length === 0)
      await this.#restoreAndCheck(options.checkpointsMs)
  }

  async #restoreAndCheck(checkpointsMs: readonly number[]): Promise<void> {
    const restored = await this.#runs.get('restore')?.restore?.(this.#trace)
    if (restored === undefined) return
    const checks = checkedAfterRestore.flatMap((name) => this.#runs.get(name)?.check ?? [])
    const { violations } = await checkConvergence({
      world: this.#world,
      runs: [restored, ...checks.map((check) => ({ check }))],
      // The newsletter and the detection of a restore wait for a settled cluster.
      checkpointsMs: checkpointsMs.filter((ms) => ms >= convergenceMsMax),
      trace: this.#trace,
    })
    if (violations.length === 0) return
    this.#convergence = {
      violations: violations.map((each) => ({ ...each, rule: `${each.rule} after a restore` })),
      checksPassedMs: null,
    }
  }

  /** @param objects - the history of the replicas, if it could be observed. */
  summarise(nodes: readonly string[], objects?: readonly ObjectHistory[]): Outcome {
    const rename = (text: string): string => this.report.names.replaceIds(text)
    const violations = this.violations.map((each) => this.report.withNames(each))
    const recoveredAtMs = this.#recoveredAtMs ?? this.#world.scheduler.nowMs
    this.timeline.setFaults([], recoveredAtMs)
    return explainViolations({
      summary: {
        ...countWrites(this.timeline, violations),
        faults: this.timeline.faultCount,
        checksPassedMs: this.#convergence.checksPassedMs,
        convergedMs: objects === undefined ? null : measureConvergence(objects, recoveredAtMs),
        violations,
      },
      recording: {
        hosts: [...this.#world.clientHosts.map(({ name }) => name), ...nodes],
        startMs: this.#startMs ?? recoveredAtMs,
        recoveredAtMs,
        steps: [...this.#stepTimesMs].map(([{ id }, atMs]) => ({ label: `#${id}`, atMs })),
        attempts: this.timeline.attempts.map((each) => ({ ...each, detail: rename(each.detail) })),
        faults: this.timeline.faults,
        objects: objects?.map((each) => ({ ...each, name: rename(each.name) })) ?? [],
      },
    })
  }

  async #waitForSteps(timeoutMs: number): Promise<void> {
    const { scheduler } = this.#world
    const deadlineMs = scheduler.nowMs + timeoutMs
    while (this.#unfinished.size > 0 && scheduler.nowMs < deadlineMs) await scheduler.sleep(100)
  }

  async #performStep(step: Step): Promise<void> {
    const [workload = '', name = ''] = step.operation.split('.')
    const operation = this.#runs.get(workload)?.operations[name]
    if (operation === undefined)
      throw new Error(`the plan has an unknown operation: ${step.operation}`)
    // A fault that does not apply, such as a second leave, prints nothing and is not counted.
    let isUncountedFault = workload === 'faults' && name !== 'heal'
    const trace = (line: string): void => {
      if (isUncountedFault) this.timeline.faultCount++
      isUncountedFault = false
      this.#stepTimesMs.set(step, this.#world.scheduler.nowMs)
      this.#trace(`#${step.id} ${step.operation}: ${line}`)
    }
    const actor = new Actor({
      world: this.#world,
      step,
      report: this.report,
      timeline: this.timeline,
      trace,
    })
    try {
      await operation(actor)
    } catch (error) {
      if (!isFailedRequest(error)) throw error
      trace(error.message)
    } finally {
      await actor.finish()
    }
  }
}
