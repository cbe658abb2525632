/**
 * Runs seeds against each mutant until one fails, and prints a table. Arguments filter by `group/name`.
 *
 * It cannot run under tsx, whose loader turns each dynamic import into real I/O, which stalls a simulation.
 */

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { pathToFileURL } from 'node:url'

import type * as Planning from '../../../src/testing/simulator/generate-plan.ts'
import type { Plan } from '../../../src/testing/simulator/model/plan.ts'
import type { Violation } from '../../../src/testing/simulator/model/report.ts'
import type * as Simulation from '../../../src/testing/simulator/simulation.ts'
import { instrument } from './instrument.ts'
import { mutants, type Mutant } from './mutants.ts'

const seedsMax = 20

const filters = process.argv.slice(2)
const selected = Object.entries(mutants)
  .flatMap(([group, members]) =>
    Object.entries(members).map(([name, mutant]) => [`${group}/${name}`, mutant] as const),
  )
  .filter(([name]) => filters.length === 0 || filters.some((word) => name.includes(word)))
if (selected.length === 0) throw new Error(`no mutant matches "${filters.join(' ')}"`)

/** If this process is killed, the next build removes the folder. */
const folder = `.dist-${process.pid}`
process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
cpSync('dist', folder, { recursive: true })

let active: string | undefined
Object.assign(globalThis, {
  mutation: { isActive: (name: string) => name === active, identity: (value: unknown) => value },
})

for (const file of new Set(selected.map(([, mutant]) => mutant.file))) {
  const inFile = new Map(selected.filter(([, mutant]) => mutant.file === file))
  const code = instrument(file, readFileSync(file, 'utf8'), inFile)
  writeFileSync(`${folder}/${file.replace(/\.tsx?$/, '.js')}`, code)
}

const load = (name: string): Promise<unknown> =>
  import(pathToFileURL(`${folder}/src/testing/simulator/${name}.js`).href)
const { simulate } = (await load('simulation')) as typeof Simulation
const { generatePlan } = (await load('generate-plan')) as typeof Planning

async function findViolations(plan: Plan, mutant?: string): Promise<readonly Violation[]> {
  active = mutant
  return (await simulate(plan)).summary.violations
}

/** The violations without a mutant, by the options that replay the run. */
const controls = new Map<string, readonly Violation[]>()

async function findFailingSeed(name: string, { workloads }: Mutant) {
  for (let seed = 1; seed <= seedsMax; seed++) {
    const plan = generatePlan(seed, { workloads })
    const [violation] = await findViolations(plan, name)
    if (violation === undefined) continue
    const options = `--seed ${seed} --workloads ${workloads.join()}`
    const control = controls.get(options) ?? (await findViolations(plan))
    controls.set(options, control)
    if (control[0] === undefined) return { seed, rule: violation.rule }
    console.error(`${options} also fails without a mutant: ${control[0].rule}`)
    process.exitCode = 1
  }
  return undefined
}

const caught = new Set<string>()
console.log('| mutant | seeds | violated rule |\n|---|---|---|')
for (const [name, mutant] of selected) {
  const failure = await findFailingSeed(name, mutant)
  if (failure) caught.add(name)
  console.log(`| ${name} | ${failure?.seed ?? '**missed**'} | ${failure?.rule ?? ''} |`)
}
for (const group of Object.keys(mutants)) {
  const members = selected.filter(([name]) => name.startsWith(`${group}/`))
  const { length } = members.filter(([name]) => caught.has(name))
  if (members.length > 0)
    console.log(`${group}: ${length} of ${members.length} caught within ${seedsMax} seeds`)
}
