/** `ringpost simulate`: runs seeds on worker processes, and shrinks the first failure. */

import { availableParallelism } from 'node:os'

import { assert } from '../../../common/errors.ts'
import { pluralise } from '../../../common/encoding/text.ts'
import { systemClock } from '../../../common/adapters/system-clock.ts'
import { CommandError } from '../../../common/terminal/command-error.ts'
import { showProgress } from '../../../common/terminal/progress.ts'
import {
  formatCliCommand,
  quoteShellArgument,
  type Terminal,
} from '../../../common/terminal/terminal.ts'
import { analyseFailure } from '../failure.ts'
import type { Plan } from '../model/plan.ts'
import { renderReport } from '../report/html-report.tsx'
import { assertWritable, writeOutput } from '../report/output-file.ts'
import { formatCounts, formatSummary, formatTopology, sumCounts } from '../report/text-report.ts'
import { shrink } from '../shrink.ts'
import { restrictRun, selectRuns, type Run, type Selection } from './select-runs.ts'
import { WorkerProcess, type WorkerResult } from './worker-process.ts'

export interface SimulateFlags extends Selection {
  readonly workers?: number
  readonly shrinkRuns: number
  readonly savePlan?: string
  readonly trace?: boolean
  readonly logs?: readonly string[]
  readonly html?: string
  readonly json?: boolean
}

interface Finished extends Run {
  readonly result: WorkerResult
}

const formatCommand = (args: readonly string[]): string =>
  formatCliCommand(['simulate', ...args].map(quoteShellArgument).join(' '))
const hasFailed = ({ result }: Finished): boolean => result.summary.violations.length > 0

/** One entry of `runs` in the JSON output. */
function toJson({ name, plan, args, result }: Finished) {
  const { seed, nodes, servers, workloads } = plan
  const { summary, hash, messages, simulatedMs, cpuMs, peakMemoryMiB } = result
  return {
    name,
    seed,
    ok: summary.violations.length === 0,
    trace: hash,
    nodes,
    servers,
    workloads,
    steps: plan.steps.length,
    ...summary,
    messages,
    simulatedMs,
    cpuMs,
    peakMemoryMiB,
    replay: formatCommand(args),
  }
}

/** @returns every run's summary, and the full result of the first failing run, or else of the first run. */
async function runAll(
  runs: readonly (() => Run)[],
  workers: readonly WorkerProcess[],
  { logs }: SimulateFlags,
  terminal: Terminal,
) {
  const progress = runs.length > 1 ? showProgress(terminal, systemClock(), 'runs') : undefined
  const summaries: ReturnType<typeof toJson>[] = []
  const queue = runs.entries()
  let featured: (Finished & { readonly rank: number }) | undefined
  let done = 0
  const work = async (worker: WorkerProcess): Promise<void> => {
    for (const [index, createRun] of queue) {
      const run = createRun()
      const finished = { ...run, result: await worker.run(run.plan, { logs }) }
      const rank = hasFailed(finished) ? index : runs.length + index
      if (rank < (featured?.rank ?? Infinity)) featured = { ...finished, rank }
      summaries[index] = toJson(finished)
      if (hasFailed(finished)) progress?.printLine(`${run.name} failed`)
      progress?.reached(++done)
    }
  }
  progress?.begin(runs.length)
  await Promise.all(workers.map(work)).finally(() => progress?.end())
  assert(featured !== undefined, 'there is at least one run')
  return { summaries, featured }
}

async function shrinkFailure(
  failure: Finished,
  worker: WorkerProcess,
  runsMax: number,
  terminal: Terminal,
): Promise<Finished> {
  const rule = failure.result.summary.violations[0]?.rule ?? ''
  const violates = ({ summary }: WorkerResult): boolean =>
    summary.violations.some((violation) => violation.rule === rule)
  const { unrelated } = analyseFailure(failure.plan, failure.result)
  // Stopping at the first violation is several times faster, but can end in a plan that merely converges late.
  for (const options of [{ stopAt: rule }, {}]) {
    const progress = showProgress(terminal, systemClock(), 'runs')
    let done = 0
    const fails = async (candidate: Plan): Promise<boolean> => {
      const result = await worker.run(candidate, options)
      progress.reached(++done)
      return violates(result)
    }
    progress.begin(runsMax)
    const plan = await shrink(failure.plan, fails, runsMax, unrelated).finally(() => progress.end())
    if (plan === failure.plan) break
    const result = await worker.run(plan)
    const steps = plan.steps.map(({ id }) => id)
    if (violates(result))
      return { ...restrictRun(failure, { steps, variant: plan.variant }), result }
  }
  return failure
}

function printResults(
  summaries: readonly ReturnType<typeof toJson>[],
  featured: Finished,
  flags: SimulateFlags,
  print: Terminal['print'],
): void {
  if (flags.trace === true || flags.logs !== undefined) print(featured.result.trace.join('\n'))
  const hasBlog = featured.plan.servers > 0
  if (summaries.length === 1) {
    print(`${featured.name}: ${formatTopology(featured.plan)}`)
    print(`trace ${featured.result.hash}`)
    print(formatSummary(featured.result.summary, hasBlog))
    return
  }
  const failures = summaries.filter(({ ok }) => !ok)
  for (const failure of failures) print(`${failure.name}: ${formatSummary(failure, hasBlog)}\n`)
  print(
    `${summaries.length} runs: ${summaries.length - failures.length} passed, ${failures.length} failed`,
  )
  print(formatCounts(sumCounts(summaries), hasBlog))
}

export async function runSimulate(terminal: Terminal, flags: SimulateFlags): Promise<void> {
  const runs = await selectRuns(flags)
  await assertWritable('--html', flags.html)
  await assertWritable('--save-plan', flags.savePlan)
  const print = flags.json === true ? () => undefined : terminal.print
  const workerCount = Math.min(runs.length, flags.workers ?? availableParallelism())
  const workers = [
    new WorkerProcess(),
    ...Array.from({ length: workerCount - 1 }, () => new WorkerProcess()),
  ] as const
  try {
    const { summaries, featured } = await runAll(runs, workers, flags, terminal)
    printResults(summaries, featured, flags, print)
    if (flags.html !== undefined) {
      const { name, plan, args, result } = featured
      const command = ['npx ringpost simulate', ...args.map(quoteShellArgument)].join(' ')
      const description = `${formatTopology(plan)}. Simulated time, trace ${result.hash}.`
      await writeOutput(
        flags.html,
        renderReport({ ...result, title: `Simulation, ${name}`, description, command }),
      )
      print(`Report for ${name}: ${flags.html}`)
    }

    const ok = !hasFailed(featured)
    const savePlan = async ({ plan }: Finished): Promise<void> => {
      if (flags.savePlan !== undefined)
        await writeOutput(flags.savePlan, `${JSON.stringify(plan)}\n`)
    }
    // Shrinking takes minutes, and may be interrupted.
    await savePlan(featured)
    let shrunk: Finished = featured
    if (!ok && flags.shrinkRuns > 0 && flags.steps === undefined) {
      terminal.printStderr(`Shrinking ${featured.name} (--shrink-runs 0 skips this)`)
      shrunk = await shrinkFailure(featured, workers[0], flags.shrinkRuns, terminal)
      await savePlan(shrunk)
      print(
        `\n${featured.name} shrunk from ${featured.plan.steps.length} to ${pluralise(shrunk.plan.steps.length, 'step')}`,
      )
      // The replay reports these violations, which name other steps than the original ones.
      if (shrunk !== featured)
        print(
          `trace ${shrunk.result.hash}\n${formatSummary(shrunk.result.summary, shrunk.plan.servers > 0)}`,
        )
    }
    const { subject, history } = analyseFailure(shrunk.plan, shrunk.result)
    if (flags.json === true) {
      const failure = ok ? null : { ...toJson(shrunk), steps: shrunk.plan.steps, history }
      terminal.print(JSON.stringify({ ok, ...sumCounts(summaries), runs: summaries, failure }))
    }
    if (ok) return
    print(`\nHistory of ${subject}:\n${history.join('\n')}`)
    print(`\nReplay: ${formatCommand(shrunk.args)}`)
    throw new CommandError('')
  } finally {
    for (const worker of workers) worker.stop()
  }
}
