/**
 * Security mutation tests (`npm run test:mutation`). Removes each defence in turn, checks that one of its tests fails,
 * and prints a table. Exits with 1 if a removal goes undetected, or if its result is inconclusive.
 *
 * An argument such as `csrf` filters by name and description. `--changed` selects defences whose function or tests
 * changed on this branch.
 */

import { resolve } from 'node:path'
import { createVitest, type TestCase, type TestSpecification } from 'vitest/node'

import { defences } from './defences.ts'
import { findMarkedDefences } from './markers.ts'
import { removeDefence } from './mutate.ts'
import { readTouched } from './touched.ts'

/** One runner per core on a two-core machine. */
const concurrency = 2

/** A timeout counts as a detection only if the test is this many times faster with the defence. */
const speedupMin = 4

interface Outcome {
  readonly verdict: 'detected' | 'missed' | 'inconclusive'
  /** The first test that fails without the defence. */
  readonly testName?: string
}

/** Matches the messages of Vitest and of `until`. */
const hasTimedOut = (test: TestCase): boolean =>
  test.result().errors?.some(({ message }) => /timed out/i.test(message)) ?? false

const getDurationMs = (test: TestCase): number => test.diagnostic()?.duration ?? 0

interface MutationRunner {
  testWithout(defence: string): Promise<Outcome>
  close(): Promise<void>
}

/** Removes the defence in a Vite transform, so the files on disk are never modified. */
async function createRunner(): Promise<MutationRunner> {
  let removed: { readonly name: string; readonly file: string } | undefined
  const vitest = await createVitest(
    {
      config: false,
      cache: false,
      // This cache is keyed by the unchanged file on disk, so every mutation of a file would run the first one's code.
      fsModuleCache: false,
      watch: false,
      include: ['test/{unit,integration}/**/*.test.{ts,tsx}'],
      testTimeout: 60_000,
      hookTimeout: 60_000,
      execArgv: ['--max-semi-space-size=64'],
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

  async function run(specifications: TestSpecification[]): Promise<TestCase[]> {
    await vitest.runTestSpecifications(specifications)
    const modules = specifications.flatMap(({ testModule }) => testModule ?? [])
    const [broken] = modules.flatMap((testModule) => testModule.errors())
    if (broken !== undefined)
      throw new Error(`the tests fail to load (removed: ${removed?.name}): ${broken.message}`)
    return modules.flatMap((testModule) => [...testModule.children.allTests()])
  }

  /** A removal can make a test hang, but so can a busy machine. Repeating the test with the defence tells them apart. */
  async function passesQuickly(timedOut: TestCase): Promise<boolean> {
    const limitMs = getDurationMs(timedOut) / speedupMin
    const control = (await run([timedOut.toTestSpecification()])).find(
      ({ id }) => id === timedOut.id,
    )
    return control?.result().state === 'passed' && getDurationMs(control) < limitMs
  }

  return {
    async testWithout(name) {
      const file = resolve(files.get(name) ?? '')
      removed = { name, file }
      vitest.invalidateFile(file)
      const tests = await run(await vitest.globTestSpecifications(defences[name]?.test.split(' ')))
      removed = undefined
      vitest.invalidateFile(file)
      const failed = tests.find((test) => test.result().state === 'failed')
      if (failed === undefined) return { verdict: 'missed' }
      if (!hasTimedOut(failed)) return { verdict: 'detected', testName: failed.fullName }
      const verdict = (await passesQuickly(failed)) ? 'detected' : 'inconclusive'
      return { verdict, testName: `${failed.fullName} (timed out)` }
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
const counts = { detected: 0, missed: 0, inconclusive: 0 }
const queue = selected.values()

/** Processes defences from the shared queue until it is empty. */
async function work(): Promise<void> {
  const runner = await createRunner()
  for (const [name, { against, by }] of queue) {
    const { verdict, testName = '' } = await runner.testWithout(name)
    counts[verdict]++
    const warning = verdict === 'detected' ? '' : `**${verdict}** `
    console.log(`| ${name} | ${against} | ${by} | ${warning}${testName} |`)
  }
  await runner.close()
}

console.log('| defence | against | by | test that fails without it |\n|---|---|---|---|')
await Promise.all(Array.from({ length: concurrency }, work))
const seconds = Math.round((performance.now() - beganMs) / 1_000)
console.log(
  `${selected.length} removed in ${seconds} s, ${counts.missed} missed by their tests, ${counts.inconclusive} inconclusive`,
)
// Override the exit code that Vitest set for the expected test failures.
process.exitCode = counts.detected === selected.length ? 0 : 1
