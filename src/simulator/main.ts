/** `npm run simulate`: searches seeds, replays one, or shrinks a failure. See README.md. */

import './world/synchronous-zlib.ts'

import { readFileSync, writeFileSync } from 'node:fs'
import { Command, Option } from 'commander'

import { generatePlan } from './generate-plan.ts'
import { planSchema, type Plan } from './model/plan.ts'
import { shrink } from './shrink.ts'
import { simulate, type Outcome, type RunOptions } from './simulation.ts'
import { workloads } from './workloads/registry.ts'

const print = (line: string): void => void process.stdout.write(`${line}\n`)

/** @param source - a seed, a range of seeds, or the path of a plan. */
function* readPlans(source: string): Generator<readonly [name: string, plan: Plan]> {
  const [, first, last = first] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(source) ?? []
  if (Number(first) <= Number(last)) {
    for (let seed = Number(first); seed <= Number(last); seed++)
      yield [`seed ${seed}`, generatePlan(seed)]
    return
  }
  try {
    yield [source, planSchema.parse(JSON.parse(readFileSync(source, 'utf8')))]
  } catch (error) {
    program.error(`"${source}" is not a seed (7), a range (1-100) or a plan file: ${String(error)}`)
  }
}

async function runAndReport(
  name: string,
  plan: Plan,
  options: RunOptions & { trace?: boolean },
): Promise<Outcome> {
  const before = process.cpuUsage()
  const outcome = await simulate(plan, options)
  const { user, system } = process.cpuUsage(before)
  const { violations, hash, messages, virtualMs } = outcome
  if (options.trace === true || options.logs !== undefined) outcome.trace.forEach(print)
  const cost = `${plan.steps.length} steps, ${messages} messages, ${Math.round(virtualMs / 1_000)} s simulated`
  print(
    `${name}: ${violations.length === 0 ? 'ok' : 'FAILED'}, trace ${hash}, ${cost}, ${((user + system) / 1e6).toFixed(1)} s CPU`,
  )
  for (const { invariant, rule, detail } of violations)
    print(`  ${invariant} violated: ${rule}: ${detail}`)
  if (violations.length > 0) process.exitCode = 1
  return outcome
}

async function shrinkFailure(plan: Plan, rule: string): Promise<Plan> {
  const fails = (options: RunOptions) => async (candidate: Plan) =>
    (await simulate(candidate, options)).violations.some((each) => each.rule === rule)
  // Stopping at the first violation is several times faster, but can end in a plan that merely converges late.
  const quick = await shrink(plan, fails({ stopAt: rule }))
  const shrunk = (await fails({})(quick)) ? quick : await shrink(plan, fails({}))
  // Without the tag catalog that `maintenance` creates, the final index rebuild needs a settled cluster.
  return shrunk.workloads.includes('maintenance') ? shrunk : { ...shrunk, runsUntilSettled: true }
}

interface Options extends RunOptions {
  readonly trace?: boolean
  readonly only?: string
  readonly bail?: boolean
  readonly shrink?: string
}

async function main(sources: readonly string[], options: Options): Promise<void> {
  for (const source of sources) {
    for (const [name, plan] of readPlans(source)) {
      if (options.only !== undefined && !plan.workloads.includes(options.only)) continue
      const [violation] = (await runAndReport(name, plan, options)).violations
      if (violation === undefined) continue
      if (options.shrink !== undefined) {
        const shrunk = await shrinkFailure(plan, violation.rule)
        writeFileSync(options.shrink, `${JSON.stringify(shrunk)}\n`)
        await runAndReport(options.shrink, shrunk, { trace: true })
        return
      }
      if (options.bail === true) return
    }
  }
}

const program: Command = new Command('npm run simulate --')
  .description(
    'Searches for violations of the consistency guarantees. Exits with 1 if it finds one.',
  )
  .argument('<runs...>', 'seeds (7), ranges of seeds (1-100) or plan files')
  .option('--trace', 'print every request and fault')
  .option('--logs <hosts>', 'also print the logs of these hosts, such as s0,n2', (list) =>
    list.split(','),
  )
  .addOption(
    new Option('--only <workload>', 'skip seeds without this workload').choices([
      ...workloads.keys(),
    ]),
  )
  .option('--bail', 'stop at the first failure')
  .option(
    '--shrink <file>',
    'stop at the first failure, shrink its plan and write that to the file',
  )
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .action(main)

await program.parseAsync()
