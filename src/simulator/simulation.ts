/**
 * Runs one plan.
 *
 *     form the cluster ─▶ set up ─▶ steps and faults ─▶ recover ─▶ check (`convergence.ts`)
 */

import './world/synchronous-zlib.ts'

import { createHash } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'

import { StoreError } from '../kernel/errors.ts'
import type { Log } from '../kernel/ports.ts'
import { Actor } from './clients/actor.ts'
import { bearer, signInRequest } from './clients/api.ts'
import { Client, UnexpectedResponse } from './clients/client.ts'
import { checkConvergence } from './convergence.ts'
import { History } from './model/history.ts'
import type { Plan, Step } from './model/plan.ts'
import { Report, type Violation } from './model/report.ts'
import { skewMsMax } from './workloads/faults.ts'
import { workloads } from './workloads/registry.ts'
import {
  administrator,
  initialPassword,
  siteTitle,
  type Fixture,
  type WorkloadRun,
} from './workloads/workload.ts'
import { ServerDown } from './world/blog-server.ts'
import { World } from './world/world.ts'

/** Every request must finish this soon after the faults have ended. */
const requestMsMax = 120_000

export interface RunOptions {
  /** Hosts whose logs go into the trace. They do not affect its hash. */
  readonly logs?: readonly string[]
  /** Ends the run as soon as this rule is violated, even if it might hold later. For shrinking. */
  readonly stopAt?: string
}

export interface Outcome {
  readonly violations: readonly Violation[]
  readonly trace: readonly string[]
  /** Covers the trace and every network message. */
  readonly hash: string
  readonly messages: number
  readonly virtualMs: number
}

export function simulate(plan: Plan, options: RunOptions = {}): Promise<Outcome> {
  return new Simulation(plan, options).run()
}

class Simulation {
  readonly #plan: Plan
  readonly #options: RunOptions
  readonly #world: World
  /** Violations during the steps, which no later state can make up for. */
  readonly #report = new Report()
  readonly #runs = new Map<string, WorkloadRun>()
  readonly #lines: string[] = []
  readonly #hash = createHash('sha256')

  constructor(plan: Plan, options: RunOptions) {
    this.#plan = plan
    this.#options = options
    this.#world = new World(plan, (host) => this.#createLog(host))
  }

  async run(): Promise<Outcome> {
    const { scheduler, network } = this.#world
    const onCrash = (error: unknown): void => {
      const detail = (error instanceof Error && error.stack) || String(error)
      this.#report.require(false, 'no-crash', 'no error goes unhandled', detail)
    }
    process.on('uncaughtException', onCrash)
    const final = await scheduler.run(() => this.#scenario()).catch(onCrash)
    // Node.js reports unhandled rejections only once the event loop turns.
    await setImmediate()
    process.off('uncaughtException', onCrash)
    return {
      violations: [...this.#report.violations, ...(final ?? [])],
      trace: this.#lines,
      hash: this.#hash.update(String(network.checksum)).digest('hex').slice(0, 12),
      messages: network.messages,
      virtualMs: scheduler.nowMs,
    }
  }

  async #scenario(): Promise<readonly Violation[]> {
    const world = this.#world
    const { scheduler } = world
    const { stopAt } = this.#options
    await world.start()
    await this.#setUp()
    const unfinished = new Set<Step>()
    const startMs = scheduler.nowMs
    const waitForSteps = async (timeoutMs: number): Promise<void> => {
      const deadlineMs = scheduler.nowMs + timeoutMs
      while (unfinished.size > 0 && scheduler.nowMs < deadlineMs) await scheduler.sleep(100)
    }
    for (const step of this.#plan.steps) {
      await scheduler.sleep(startMs + step.atMs - scheduler.nowMs)
      unfinished.add(step)
      void this.#perform(step).finally(() => unfinished.delete(step))
    }
    await waitForSteps(20_000)
    if (this.#report.violations.some(({ rule }) => rule === stopAt)) return []
    await world.recover()
    this.#trace('all faults have ended')
    await waitForSteps(requestMsMax)
    for (const { id, operation } of unfinished) {
      this.#report.require(false, 'availability', 'every request finishes', `#${id} ${operation}`)
    }
    return checkConvergence({
      world,
      runs: [...this.#runs.values()],
      runsUntilSettled: this.#plan.runsUntilSettled,
      stopAt,
      trace: (line) => this.#trace(line),
    })
  }

  async #setUp(): Promise<void> {
    const world = this.#world
    const client = new Client(world.server(0), this.#report)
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
    const fixture: Fixture = {
      world,
      client,
      token: bearer(token),
      session: cookies,
      settings: new History(),
    }
    for (const [name, workload] of workloads) {
      if (this.#plan.workloads.includes(name)) this.#runs.set(name, await workload.setUp(fixture))
    }
    // The administrator has used every server before the first fault.
    for (const server of world.servers) {
      await client.request({ to: 'GET /api/settings', headers: fixture.token }, server)
      await client.request({ to: 'GET /admin/login', headers: fixture.session }, server)
    }
    await world.scheduler.sleep(6_000)
    // The setup is in the past even by a slow clock. The varying part moves the run across the product's time windows.
    world.scheduler.epochMs += 2 * skewMsMax + (this.#plan.seed % 10) * 60_000
  }

  async #perform(step: Step): Promise<void> {
    const [workload = '', name = ''] = step.operation.split('.')
    const operation = this.#runs.get(workload)?.operations[name]
    if (operation === undefined)
      throw new Error(`the plan has an unknown operation: ${step.operation}`)
    const world = this.#world
    const trace = (line: string): void => this.#trace(`#${step.id} ${step.operation}: ${line}`)
    const actor = new Actor({
      world,
      step,
      server: world.server(step.server),
      report: this.#report,
      trace,
    })
    try {
      await operation(actor)
    } catch (error) {
      const isFailedRead =
        error instanceof ServerDown ||
        error instanceof UnexpectedResponse ||
        error instanceof StoreError
      if (!isFailedRead) throw error
      trace(error.message)
    }
    await actor.finish()
  }

  #trace(line: string): void {
    this.#hash.update(`${this.#world.network.checksum} ${line}`)
    this.#print(line)
  }

  #print(line: string): void {
    this.#lines.push(`${(this.#world.scheduler.nowMs / 1_000).toFixed(3).padStart(8)}  ${line}`)
  }

  #createLog(host: string): Log {
    return {
      write: (level, event, fields = {}) => {
        if (this.#options.logs?.includes(host) !== true) return
        const details = JSON.stringify(fields, (_key, value: unknown) =>
          value instanceof Error ? value.stack : value,
        )
        this.#print(`${host} ${level}: ${event} ${details}`)
      },
    }
  }
}
