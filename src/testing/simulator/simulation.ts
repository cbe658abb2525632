/** Runs one plan in a simulated world. */

import './world/synchronous-zlib.ts'

import { createHash } from 'node:crypto'
import { setImmediate } from 'node:timers/promises'

import { limits } from '../../common/limits.ts'
import type { Log } from '../../common/ports.ts'
import { convergenceMsMax, sideEffectsMsMax } from './convergence.ts'
import type { Names } from './model/names.ts'
import type { Outcome } from './model/outcome.ts'
import { countClientHosts, type Plan } from './model/plan.ts'
import { Scenario } from './scenario.ts'
import { checkStoredKeys } from './stored-keys.ts'
import { getSetupAgeMs, listActiveFaults } from './workloads/faults.ts'
import { workloads } from './workloads/registry.ts'
import type { Workload } from './workloads/workload.ts'
import type { ServerOptions } from './world/blog-server.ts'
import type { CustomTypes } from './world/bucket-types.ts'
import { World } from './world/world.ts'

/** Idle minutes are most of a run's cost, so it ends at the first of these times at which every check passes. */
const earlyCheckpointsMs = [25_000, 100_000]
const settledCheckpointsMs = [convergenceMsMax, 900_000, sideEffectsMsMax]
/** The resolution of the fault bands in the report. */
const faultSampleMs = 100

export interface RunOptions {
  /** Hosts whose logs go into the trace. They do not affect its hash. */
  readonly logs?: readonly string[] | undefined
  /** Ends the run as soon as this rule is violated, even if it might hold later. For shrinking. */
  readonly stopAt?: string
}

/** Creates the workload of `Plan.scenario` before the servers start. */
export type CustomWorkload = (
  world: World,
  names: Names,
) => Pick<Workload<World>, 'setUp'> &
  Pick<ServerOptions, 'onOpen'> & { readonly bucketTypes: CustomTypes }

export interface SimulationOutcome extends Outcome {
  readonly trace: readonly string[]
  /** The names that the trace uses for posts. */
  readonly posts: readonly string[]
  /** Covers the trace and every network message. */
  readonly hash: string
  /** Network messages from the first step to the last, background traffic included. */
  readonly messages: number
  readonly simulatedMs: number
}

export function simulate(
  plan: Plan,
  options: RunOptions = {},
  custom?: CustomWorkload,
): Promise<SimulationOutcome> {
  return new Simulation(plan, options).run(custom)
}

class Simulation {
  readonly #plan: Plan
  readonly #options: RunOptions
  readonly #world: World
  readonly #scenario: Scenario<World>
  readonly #lines: string[] = []
  readonly #hash = createHash('sha256')
  #messages = 0

  constructor(plan: Plan, options: RunOptions) {
    this.#plan = { ...plan, seed: plan.seed + (plan.variant ?? 0) }
    this.#options = options
    const servesAdditionalSites = plan.workloads.includes('crossposts')
    this.#world = new World({ ...this.#plan, servesAdditionalSites }, (host) =>
      this.#createLog(host),
    )
    this.#scenario = new Scenario(this.#world, (line) => this.#trace(line))
  }

  async run(custom?: CustomWorkload): Promise<SimulationOutcome> {
    const { scheduler, network, cluster } = this.#world
    cluster.replicaLog.recordsValues = true
    const onCrash = (error: unknown): void => this.#scenario.report.addCrash(error)
    process.on('uncaughtException', onCrash)
    // A process runs one plan at a time.
    const productionLimits = { ...limits }
    // A worker thread would never respond, because the event loop does not turn.
    Object.assign(limits, { renderInlineCharsMax: Infinity }, this.#plan.limits)
    await scheduler.run(() => this.#runScenario(custom)).catch(onCrash)
    Object.assign(limits, productionLimits)
    // Node.js reports unhandled rejections only once the event loop turns.
    await setImmediate()
    process.off('uncaughtException', onCrash)
    checkStoredKeys(cluster.replicaLog.keys, this.#scenario.report)
    const { summary, recording } = this.#scenario.summarise(
      cluster.names,
      cluster.replicaLog.listObjects(this.#scenario.violations.length > 0),
    )
    return {
      summary,
      recording,
      trace: this.#lines,
      posts: this.#scenario.report.names.all,
      hash: this.#hash.update(String(network.checksum)).digest('hex').slice(0, 12),
      messages: this.#messages,
      simulatedMs: scheduler.nowMs,
    }
  }

  async #runScenario(createCustom?: CustomWorkload): Promise<void> {
    const plan = this.#plan
    const { stopAt } = this.#options
    const custom = createCustom?.(this.#world, this.#scenario.report.names)
    const builtIn = [...workloads].filter(([name]) => plan.workloads.includes(name))
    await this.#world.start(custom?.onOpen, custom?.bucketTypes)
    while (this.#world.clientHosts.length < countClientHosts(plan.servers))
      await this.#world.startClient()
    await this.#scenario.setUp(custom ? [['scenario', custom], ...builtIn] : builtIn)
    // The varying part moves the run across the product's time windows.
    this.#world.scheduler.epochMs += getSetupAgeMs(plan.steps) + (plan.seed % 10) * 60_000
    await this.#performSteps()
    if (this.#scenario.report.violations.some(({ rule }) => rule === stopAt)) return
    const checkpointsMs = [
      ...(plan.runsUntilSettled ? [] : earlyCheckpointsMs),
      ...settledCheckpointsMs,
    ]
    await this.#scenario.recoverAndCheck({ checkpointsMs, stopAt })
  }

  async #performSteps(): Promise<void> {
    const { scheduler, network } = this.#world
    const sampleFaults = (): void => {
      this.#scenario.timeline.setFaults(listActiveFaults(this.#world), scheduler.nowMs)
      timer = scheduler.after(faultSampleMs, sampleFaults)
    }
    let timer = scheduler.after(0, sampleFaults)
    const messagesBefore = network.messages
    await this.#scenario.perform(this.#plan.steps)
    this.#messages = network.messages - messagesBefore
    timer.cancel()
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
        this.#print(`${host} ${level}: ${event} ${this.#scenario.report.names.replaceIds(details)}`)
      },
    }
  }
}
