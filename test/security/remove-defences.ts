/**
 * Security mutation tests (`npm run test:defences`). Removes each defence in turn, checks that one of its tests fails,
 * and prints a table. Exits with 1 if a removal goes undetected.
 *
 * An argument such as `csrf` filters by name and description. `--changed` selects defences whose function or tests
 * changed on this branch.
 */

import { resolve } from 'node:path'
import { createVitest } from 'vitest/node'

import { defences } from './defences.ts'
import { markedDefences } from './marks.ts'
import { takeAway } from './take-away.ts'
import { readTouched } from './touched.ts'

/** One runner per core on a two-core machine. */
const atOnce = 2

interface Judge {
  /** @returns the first test that fails without the defence. */
  fallen(defence: string): Promise<string | undefined>
  close(): Promise<void>
}

/** Removes the defence in a Vite transform, so the files on disk are never modified. */
async function openJudge(): Promise<Judge> {
  let gone: { readonly name: string; readonly file: string } | undefined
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
            gone?.file === id
              ? takeAway(id, code, gone.name, defences[gone.name]?.without)
              : undefined,
        },
      ],
    },
  )
  return {
    async fallen(name) {
      const file = resolve(files.get(name) ?? '')
      gone = { name, file }
      vitest.invalidateFile(file)
      const tests = await vitest.globTestSpecifications(defences[name]?.test.split(' '))
      await vitest.runTestSpecifications(tests)
      gone = undefined
      vitest.invalidateFile(file)
      const ran = tests.flatMap(({ testModule }) => testModule ?? [])
      const [broken] = ran.flatMap((each) => each.errors())
      if (broken !== undefined)
        throw new Error(`the tests fail to load without ${name}: ${broken.message}`)
      const [failed] = ran.flatMap((each) => [...each.children.allTests('failed')])
      return failed?.fullName
    },
    close: () => vitest.close(),
  }
}

const asked = process.argv.slice(2)
const words = asked.filter((word) => !word.startsWith('--')).map((word) => word.toLowerCase())
const isTouched = asked.includes('--changed') ? readTouched() : () => true
const files = markedDefences()
const all = Object.entries(defences)
const named = all.filter(([name, { against, by }]) => {
  const text = `${name} ${against} ${by}`.toLowerCase()
  return words.length === 0 || words.some((word) => text.includes(word))
})
if (named.length === 0) throw new Error(`no defence matches "${words.join(' ')}`)
const wanted = named.filter(([name, defence]) => isTouched(name, defence))
if (wanted.length < all.length) {
  console.log(
    `testing ${wanted.length} of ${all.length} defences; to test all, run npm run test:defences`,
  )
}
if (wanted.length === 0) process.exit()

const beganMs = performance.now()
const missed: string[] = []
const queue = wanted.values()

/** Processes defences from the shared queue until it is empty. */
async function work(): Promise<void> {
  const judge = await openJudge()
  for (const [name, { against, by }] of queue) {
    const fallen = await judge.fallen(name)
    if (fallen === undefined) missed.push(name)
    console.log(`| ${name} | ${against} | ${by} | ${fallen ?? '**none**'} |`)
  }
  await judge.close()
}

console.log('| defence | against | by | test that fails without it |\n|---|---|---|---|')
await Promise.all(Array.from({ length: atOnce }, work))
const seconds = Math.round((performance.now() - beganMs) / 1_000)
console.log(`${wanted.length} removed in ${seconds} s, ${missed.length} missed by their tests`)
// Override the exit code that Vitest set for the expected test failures.
process.exitCode = missed.length > 0 ? 1 : 0
