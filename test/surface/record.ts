/** `npm run record -- NAME CHECKOUT`: appends the scenarios that a frozen release's record lacks. It never changes a line. */

import { appendFileSync, existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

import { listScenarios, readRecord, recordPath } from './scenarios/records.ts'
import { startRunner } from './scenarios/scenario.ts'

const [release = '', checkout = ''] = process.argv.slice(2)
const entry = resolve(checkout, 'dist/src/index.js')
if (checkout === '' || !existsSync(entry) || !existsSync(dirname(recordPath(release)))) {
  console.error('Usage: npm run record -- NAME CHECKOUT (a frozen release and its built checkout)')
  process.exit(1)
}

const recorded = new Set(readRecord(release).map(([title]) => title))
const runner = await startRunner(resolve(checkout), await import(pathToFileURL(entry).href))
try {
  for (const [title, scenario] of Object.entries(listScenarios(release))) {
    if (recorded.has(title)) continue
    const steps = Object.entries(await runner.run(scenario))
    const lines = steps.map((step) => `${JSON.stringify([title, ...step])}\n`)
    appendFileSync(recordPath(release), lines.join(''))
    console.log(`Recorded: ${title}`)
  }
} finally {
  await runner.stop()
}
