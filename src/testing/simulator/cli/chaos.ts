/** `ringpost chaos`: runs the simulator's workloads and checks over HTTP against real processes. */

import { randomBytes, randomInt } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { readEnvironment } from '../../../assembly/startup/environment.ts'
import { CommandError } from '../../../common/terminal/command-error.ts'
import type { Terminal } from '../../../common/terminal/terminal.ts'
import { ChaosRun, chaosWorkloads } from '../chaos/chaos-run.ts'
import {
  expandCommand,
  faultActions,
  startEmbeddedCluster,
  useExternalCluster,
  type Cluster,
  type FaultCommands,
} from '../chaos/clusters.ts'
import { remedies, scheduleFaults, type ScheduledFault } from '../chaos/fault-schedule.ts'
import { generatePlan } from '../generate-plan.ts'
import type { Outcome } from '../model/outcome.ts'
import type { Plan } from '../model/plan.ts'
import { renderReport } from '../report/html-report.tsx'
import { assertWritable, writeOutput } from '../report/output-file.ts'
import { formatSeconds, formatSummary, formatTopology } from '../report/text-report.ts'
import { listenForShutdown } from '../../../common/terminal/shutdown.ts'

export interface ChaosFlags extends FaultCommands {
  readonly seed?: number
  readonly nodes?: number
  readonly servers: number
  readonly seconds?: number
  readonly duration?: number
  readonly riak?: string
  readonly yes?: boolean
  readonly trace?: boolean
  readonly html?: string
  readonly json?: boolean
}

/** Erlang detects a partition after at most 75 s with its default `net_ticktime`. */
const timing = {
  embedded: { seconds: 60, failureDetectionMs: 15_000 },
  external: { seconds: 300, failureDetectionMs: 90_000 },
}
/** Few enough that the checks can read each listing as one page. */
const stepCount = 160
/** The time for starting, the setup and the checks, in addition to `--seconds`. */
const overheadMsMax = 900_000

/** @returns the nodes of `--riak`, if it is given. */
function parseExternalNodes(flags: ChaosFlags): readonly string[] | undefined {
  const given = faultActions.filter((action) => (flags[action] ?? '').trim() !== '')
  if (flags.riak === undefined) {
    if (given[0] === undefined) return undefined
    throw new CommandError(`--${given[0]} needs --riak HOST:PORT,… to name the cluster's nodes`, 2)
  }
  if (given.length === 0)
    throw new CommandError(
      '--riak needs --stop and --start, or --partition and --heal, or all four',
      2,
    )
  for (const fault of ['stop', 'partition'] as const) {
    if (given.includes(fault) === given.includes(remedies[fault])) continue
    throw new CommandError(`--${fault} and --${remedies[fault]} must be given together`, 2)
  }
  let nodes: readonly string[]
  try {
    nodes = readEnvironment({ RIAK_NODES: flags.riak }).riakNodes ?? []
  } catch (error) {
    throw error instanceof CommandError
      ? new CommandError(error.message.replace('RIAK_NODES', '--riak'), 2)
      : error
  }
  if (new Set(nodes).size < 2)
    throw new CommandError('--riak needs at least two nodes, separated by commas', 2)
  return nodes
}

/** A plan of requests only, stretched over the whole run. */
function planRequests(
  { seed = randomInt(1_000_000), servers }: ChaosFlags,
  nodes: number,
  durationMs: number,
): Plan {
  const plan = generatePlan(seed, {
    nodes,
    servers,
    stepCount,
    workloads: Object.keys(chaosWorkloads),
    faults: [],
  })
  const factor = durationMs / (plan.steps.at(-1)?.atMs ?? 1)
  return { ...plan, steps: plan.steps.map((step) => ({ ...step, atMs: step.atMs * factor })) }
}

function confirmCommands(
  faults: readonly ScheduledFault[],
  { seed }: Plan,
  flags: ChaosFlags,
  { printStderr }: Terminal,
): void {
  printStderr('These commands will run:')
  for (const { kind, target, startMs, endMs } of faults) {
    if (kind === 'killServer') continue
    printStderr(`${formatSeconds(startMs).padStart(9)}  ${expandCommand(flags, kind, target)}`)
    printStderr(
      `${formatSeconds(endMs).padStart(9)}  ${expandCommand(flags, remedies[kind], target)}`,
    )
  }
  if (flags.yes !== true)
    throw new CommandError(
      `nothing was run. To break this cluster with these commands, add --seed ${seed} --yes`,
      2,
    )
}

/** Provides a temporary folder, and a signal that aborts on Ctrl-C, on a crash, and at the time limit. */
async function supervise(
  terminal: Terminal,
  limitMs: number,
  work: (folder: string, signal: AbortSignal) => Promise<Outcome>,
): Promise<readonly [Outcome, AbortSignal]> {
  const controller = new AbortController()
  const ending = listenForShutdown(terminal, { canForce: false })
  const abort = (reason: unknown): void => controller.abort(reason)
  void ending.requested.then(() =>
    abort(new CommandError('interrupted; every fault has been healed')),
  )
  const timer = setTimeout(
    abort,
    limitMs,
    new CommandError(`timed out after ${formatSeconds(limitMs)}; every fault has been healed`),
  )
  process.setUncaughtExceptionCaptureCallback(abort)
  const folder = await mkdtemp(join(tmpdir(), 'ringpost-chaos-'))
  try {
    return [await work(folder, controller.signal), controller.signal]
  } finally {
    await rm(folder, { recursive: true, force: true })
    process.setUncaughtExceptionCaptureCallback(null)
    clearTimeout(timer)
    ending.dispose()
  }
}

export async function runChaos(terminal: Terminal, flags: ChaosFlags): Promise<void> {
  const externalNodes = parseExternalNodes(flags)
  await assertWritable('--html', flags.html)
  const { seconds, failureDetectionMs } = timing[externalNodes ? 'external' : 'embedded']
  const durationMs = 1_000 * (flags.seconds ?? flags.duration ?? seconds)
  const plan = planRequests(flags, externalNodes?.length ?? flags.nodes ?? 3, durationMs)
  const faults = scheduleFaults(plan, durationMs).filter(
    ({ kind }) => externalNodes === undefined || kind === 'killServer' || flags[kind]?.trim(),
  )
  if (externalNodes) confirmCommands(faults, plan, flags, terminal)

  const site = `chaos-${randomBytes(6).toString('hex')}`
  const description = `${formatTopology(plan)}. Site ${site} on ${externalNodes?.map((node, index) => `${node} (n${index + 1})`).join(', ') ?? 'a temporary embedded cluster'}.`
  terminal.printStderr(`seed ${plan.seed}: ${description}`)
  const trace = flags.trace === true ? terminal.printStderr : () => undefined
  const [outcome, abort] = await supervise(
    terminal,
    durationMs + overheadMsMax,
    async (folder, signal) => {
      const cluster: Cluster = externalNodes
        ? useExternalCluster(externalNodes, flags)
        : await startEmbeddedCluster(join(folder, 'nodes'), plan.nodes)
      return new ChaosRun({
        plan,
        faults,
        cluster,
        site,
        folder,
        failureDetectionMs,
        terminal,
        signal,
        trace,
      })
        .run()
        .finally(() => cluster.close())
    },
  )

  const { summary } = outcome
  const ok = summary.violations.length === 0 && !summary.interrupted
  terminal.print(
    flags.json === true
      ? JSON.stringify({ ok, seed: plan.seed, site, ...summary })
      : formatSummary(summary),
  )
  if (flags.html !== undefined)
    await writeOutput(
      flags.html,
      renderReport({ ...outcome, title: `Chaos test, seed ${plan.seed}`, description }),
    )
  if (summary.interrupted) abort.throwIfAborted()
  if (!ok) throw new CommandError('')
}
