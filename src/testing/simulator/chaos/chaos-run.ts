/** Runs a scenario beside a schedule of faults, and heals the cluster however the run ends. */

import { once, setMaxListeners } from 'node:events'

import { CommandError } from '../../../common/terminal/command-error.ts'
import { convergenceMsMax } from '../convergence.ts'
import type { Outcome } from '../model/outcome.ts'
import type { Plan } from '../model/plan.ts'
import type { Violation } from '../model/report.ts'
import { formatSeconds } from '../report/text-report.ts'
import { Scenario } from '../scenario.ts'
import { accounts } from '../workloads/accounts.ts'
import { apps } from '../workloads/apps.ts'
import { comments } from '../workloads/comments.ts'
import { maintenance } from '../workloads/maintenance.ts'
import { newPosts } from '../workloads/new-posts.ts'
import { posts } from '../workloads/posts.ts'
import type { Workload } from '../workloads/workload.ts'
import type { ScheduledFault } from './fault-schedule.ts'
import { describeFault, RealSystem, type RealSystemOptions } from './real-system.ts'

/** The other workloads send email, register another site, or do not use HTTP. */
export const chaosWorkloads: Readonly<Record<string, Workload>> = {
  posts,
  newPosts,
  comments,
  accounts,
  apps,
}

const firstCheckpointMs = 20_000
const checkpointsMs = [
  firstCheckpointMs,
  40_000,
  70_000,
  120_000,
  180_000,
  300_000,
  convergenceMsMax,
]

function formatRound(unmet: readonly Violation[], elapsedMs: number): string {
  const prefix = `After ${formatSeconds(elapsedMs)}`
  if (unmet.length === 0)
    return `${prefix}, every check passes. Repeating them after an index rebuild`
  const nextMs = checkpointsMs.find((ms) => ms > elapsedMs)
  const next = nextMs === undefined ? '' : `. Next check at ${formatSeconds(nextMs)}`
  return `${prefix}, not met yet: ${unmet.map(({ rule }) => rule).join('; ')}${next}`
}

export interface ChaosRunOptions extends Omit<RealSystemOptions, 'servers' | 'isolatedNode'> {
  readonly plan: Plan
  readonly faults: readonly ScheduledFault[]
  readonly trace: (line: string) => void
}

export class ChaosRun {
  readonly #options: ChaosRunOptions
  readonly #finished = new AbortController()
  readonly #system: RealSystem
  readonly #scenario: Scenario<RealSystem>
  /** The latest command or server start. The cleanup waits for it, so that a heal cannot overtake its partition. */
  #pending: Promise<void> = Promise.resolve()
  #unmet: readonly Violation[] = []

  constructor(options: ChaosRunOptions) {
    this.#options = options
    setMaxListeners(0, this.#finished.signal)
    const isolatedNode = options.faults.find(({ kind }) => kind === 'partition')?.target
    this.#system = new RealSystem({
      ...options,
      servers: options.plan.servers,
      isolatedNode,
      signal: this.#finished.signal,
    })
    this.#scenario = new Scenario(this.#system, options.trace)
    for (const [index, address] of options.cluster.nodes.entries())
      this.#scenario.report.names.add(address, `n${index + 1}`)
  }

  /** Returns the results so far if the signal aborts. */
  async run(): Promise<Outcome> {
    const { signal, cluster } = this.#options
    try {
      signal.throwIfAborted()
      await Promise.race([this.#runScenario(), once(signal, 'abort')])
      const { summary, recording } = this.#scenario.summarise(
        cluster.nodes.map((_, index) => `n${index + 1}`),
      )
      const interruption = signal.aborted && { interrupted: { unmet: this.#unmet } }
      return { summary: { ...summary, ...interruption }, recording }
    } finally {
      await this.#cleanUp()
    }
  }

  async #runScenario(): Promise<void> {
    const { plan, terminal } = this.#options
    for (const server of this.#system.servers) await this.#track(() => server.start())
    await this.#scenario.setUp(Object.entries({ ...chaosWorkloads, maintenance }))
    await Promise.all([this.#scenario.perform(plan.steps), this.#injectFaults()])
    terminal.printStderr(
      `Checking the result in ${formatSeconds(firstCheckpointMs)}, for up to ${convergenceMsMax / 60_000} minutes. Ctrl-C reports the results so far`,
    )
    await this.#scenario.recoverAndCheck({
      checkpointsMs,
      onRound: (unmet, elapsedMs) => {
        this.#unmet = unmet.map((each) => this.#scenario.report.withNames(each))
        terminal.printStderr(formatRound(unmet, elapsedMs))
      },
    })
  }

  async #injectFaults(): Promise<void> {
    const { scheduler } = this.#system
    const { timeline } = this.#scenario
    const { faults, terminal } = this.#options
    const startMs = scheduler.nowMs
    for (const fault of faults) {
      const description = describeFault(fault)
      await scheduler.sleep(startMs + fault.startMs - scheduler.nowMs)
      timeline.faultCount++
      timeline.setFaults([description], scheduler.nowMs)
      await this.#track(() => this.#system.inject(fault))
      terminal.printStderr(`${description.host} is ${description.detail}`)
      await scheduler.sleep(startMs + fault.endMs - scheduler.nowMs)
      await this.#track(() => this.#system.recover())
      timeline.setFaults([], scheduler.nowMs)
      terminal.printStderr(`${description.host} is back`)
    }
  }

  #track(start: () => Promise<void>): Promise<void> {
    this.#finished.signal.throwIfAborted()
    this.#pending = start()
    return this.#pending
  }

  async #cleanUp(): Promise<void> {
    this.#finished.abort()
    await Promise.allSettled([this.#pending])
    try {
      await this.#system.recover()
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      throw new CommandError(
        `${error.message}\nThe cluster was NOT healed. Fix that command and run it yourself.`,
      )
    } finally {
      await Promise.all(this.#system.servers.map((server) => server.close()))
    }
  }
}
