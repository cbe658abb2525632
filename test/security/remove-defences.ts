/**
 * Security mutation tests (`npm run test:mutation`). Removes each defence in turn, checks that one of its tests fails,
 * and prints a table. Exits with 1 if a removal goes undetected.
 *
 * An argument such as `csrf` filters by name and description. `--changed` selects defences whose function or tests
 * changed on this branch.
 */

import { resolve } from 'node:path'
import { createVitest } from 'vitest/node'

import { defences } from './defences.ts'
import { findMarkedDefences } from './markers.ts'
import { removeDefence } from './mutate.ts'
import { readTouched } from './touched.ts'

/** One runner per core on a two-core machine. */
const concurrency = 2

interface MutationRunner {
  /** @returns the first test that fails without the defence. */
  findFailingTest(defence: string): Promise<string | undefined>
  close(): Promise<void>
}

/** Removes the defence in a Vite transform, so the files on disk are never modified. */
async function createRunner(): Promise<MutationRunner> {
  let removed: { readonly name: string; readonly file: string } | undefined
  const vitest = await createVitest(
    'test',
    {
      config: false,
      cache: false,
      watch: false,
      include: ['test/unit/**/*.test.{ts,tsx}'],
      testTimeout: 20_000,
      maxWorkers: 1,
      bail: 1,
      reporters: [{}],
    },
    {
      plugins: [
        {
          name: 'without a defence',
          enforce: 'pre',
          transform: (code, id) =>
            removed?.file === id
              ? removeDefence(id, code, removed.name, defences[removed.name]?.without)
              : undefined,
        },
      ],
    },
  )
  return {
    async findFailingTest(name) {
      const file = resolve(files.get(name) ?? '')
      removed = { name, file }
      vitest.invalidateFile(file)
      const tests = await vitest.globTestSpecifications(defences[name]?.test.split(' '))
      await vitest.runTestSpecifications(tests)
      removed = undefined
      vitest.invalidateFile(file)
      const ran = tests.flatMap(({ testModule }) => testModule ?? [])
      const [broken] = ran.flatMap((testModule) => testModule.errors())
      if (broken !== undefined)
        throw new Error(`the tests fail to load without ${name}: ${broken.message}`)
      const [failed] = ran.flatMap((testModule) => [...testModule.children.allTests('failed')])
      return failed?.fullName
    },
    close: () => vitest.close(),
  }
}

const args = process.argv.slice(2)
const filters = args.filter((word) => !word.startsWith('--')).map((word) => word.toLowerCase())
const isTouched = args.includes('--changed') ? readTouched() : () => true
const files = findMarkedDefences()
const all = Object.entries(defences)
const matching = all.filter(([name, { against, by }]) => {
  const text = `${name} ${against} ${by}`.toLowerCase()
  return filters.length === 0 || filters.some((word) => text.includes(word))
})
if (matching.length === 0) throw new Error(`no defence matches "${filters.join(' ')}`)
const selected = matching.filter(([name, defence]) => isTouched(name, defence))
if (selected.length < all.length) {
  console.log(
    `testing ${selected.length} of ${all.length} defences; to test all, run npm run test:mutation`,
  )
}
if (selected.length === 0) process.exit()

const beganMs = performance.now()
const missed: string[] = []
const queue = selected.values()

/** Processes defences from the shared queue until it is empty. */
async function work(): Promise<void> {
  const runner = await createRunner()
  for (const [name, { against, by }] of queue) {
    const failedTest = await runner.findFailingTest(name)
    if (failedTest === undefined) missed.push(name)
    console.log(`| ${name} | ${against} | ${by} | ${failedTest ?? '**none**'} |`)
  }
  await runner.close()
}

console.log('| defence | against | by | test that fails without it |\n|---|---|---|---|')
await Promise.all(Array.from({ length: concurrency }, work))
const seconds = Math.round((performance.now() - beganMs) / 1_000)
console.log(`${selected.length} removed in ${seconds} s, ${missed.length} missed by their tests`)
// Override the exit code that Vitest set for the expected test failures.
process.exitCode = missed.length > 0 ? 1 : 0
