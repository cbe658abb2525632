/**
 * `npm run bench`: measures Ringpost against a baseline ("floor") from the same run. See README.md for the options.
 *
 * Exit code: 0 on success, 1 if a suite failed (other results are still printed), 2 for invalid arguments.
 */

import { mkdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { inspect, parseArgs } from 'node:util'
import { isComparisonChild, measureInTurn, takeTurn, sendResults } from './against.ts'
import { apiSuite } from './api-suite.ts'
import { fieldSuite } from './field-suite.ts'
import { frontEndSuite } from './front-end-suite.ts'
import { changesSuite } from './changes-suite.ts'
import { clusterSuite } from './cluster-suite.ts'
import { editorSuite } from './editor-suite.ts'
import { mapReduceSuite } from './mapreduce-suite.ts'
import { librarySuite } from './library-suite.ts'
import { loadSuite } from './load-suite.ts'
import { describeMachine } from './machine.ts'
import { mergeAccuracySuite, realMergeSuite } from './merge-accuracy-suite.ts'
import { contentionSuite } from './contention-suite.ts'
import { mergeSuite } from './merge-suite.ts'
import { pagesSuite } from './pages-suite.ts'
import { buildOther } from './other-build.ts'
import type { Context, Suite } from './suite.ts'
import { buildIfStale, root } from './program.ts'
import {
  type Failure,
  type TableResult,
  formatComparison,
  formatJson,
  formatTable,
  sortResults,
} from './report.ts'
import { riakSuite } from './riak-suite.ts'
import { mailSuite } from './mail-suite.ts'
import { peerSuite } from './peer-suite.ts'
import { openSearchSuite } from './opensearch-suite.ts'
import { relevanceSuite } from './relevance-suite.ts'
import { searchSuite } from './search-suite.ts'
import { simulatorSuite } from './simulator-suite.ts'
import { sizeSuite } from './size-suite.ts'
import { tailSuite } from './tail-suite.ts'
import { collaborationSuite } from './collaboration-suite.ts'
import { wordpressSuite } from './wordpress-suite.ts'

const suites: readonly Suite[] = [
  riakSuite,
  mergeSuite,
  contentionSuite,
  mergeAccuracySuite,
  realMergeSuite,
  pagesSuite,
  apiSuite,
  frontEndSuite,
  fieldSuite,
  librarySuite,
  wordpressSuite,
  mapReduceSuite,
  searchSuite,
  relevanceSuite,
  openSearchSuite,
  clusterSuite,
  loadSuite,
  tailSuite,
  sizeSuite,
  changesSuite,
  peerSuite,
  mailSuite,
  collaborationSuite,
  editorSuite,
  simulatorSuite,
]
/** These do not start the CLI, so they cannot measure another revision. */
const inProcessSuites = [
  mergeSuite,
  contentionSuite,
  mergeAccuracySuite,
  realMergeSuite,
  changesSuite,
]
const names = suites.flatMap((suite) => suite.names)

interface Settings {
  readonly isJson: boolean
  readonly only: readonly string[]
  readonly seconds: number
  readonly timedRounds: number
  readonly rounds: number
  readonly loadSeconds: number
  readonly posts: number | undefined
  readonly sizes: readonly number[]
  readonly keep: string | undefined
  readonly profileFolder: string | undefined
  /** The revision to compare with. */
  readonly against: string | undefined
}

/** @throws if the arguments are invalid. */
function readArguments(args: string[]): Settings {
  const { values } = parseArgs({
    args,
    options: {
      json: { type: 'boolean', default: false },
      only: { type: 'string', multiple: true, default: [] },
      seconds: { type: 'string', default: '0.25' },
      rounds: { type: 'string' },
      minutes: { type: 'string', default: '0.5' },
      posts: { type: 'string' },
      keep: { type: 'string' },
      'cpu-prof': { type: 'string' },
      against: { type: 'string' },
    },
  })
  const only = values.only.flatMap((text) => text.split(','))
  const unknown = only.find((prefix) => !names.some((name) => name.startsWith(prefix)))
  if (unknown !== undefined) {
    throw new Error(`--only ${unknown} matches no benchmark; available: ${names.join(', ')}`)
  }
  const folder = values['cpu-prof']
  const sizes = values.posts?.split(',').map((text) => parseCount('--posts', text)) ?? []
  return {
    isJson: values.json,
    only,
    seconds: parsePositive('--seconds', values.seconds),
    timedRounds: Math.ceil(parsePositive('--rounds', values.rounds ?? '21')),
    rounds: Math.ceil(parsePositive('--rounds', values.rounds ?? '3')),
    loadSeconds: 60 * parsePositive('--minutes', values.minutes),
    posts: sizes[0],
    sizes: sizes.toSorted((a, b) => a - b),
    keep: values.keep === undefined ? undefined : resolve(values.keep),
    profileFolder: folder === undefined ? undefined : resolve(folder),
    against: values.against,
  }
}

function parsePositive(option: string, text: string): number {
  const number = Number(text)
  if (number > 0 && number <= 600) return number
  throw new Error(`${option} ${text}: expected a number above 0, at most 600`)
}

function parseCount(option: string, text: string): number {
  if (/^[1-9]\d{0,6}$/.test(text)) return Number(text)
  throw new Error(`${option} ${text}: expected a positive number of posts`)
}

/** Runs one suite and cleans up. @returns the first failure, if any. */
async function runSuite(
  suite: Suite,
  context: Omit<Context, 'cleanUp' | 'turn'>,
): Promise<Failure | undefined> {
  const steps: (() => Promise<void> | void)[] = []
  let reason: string | undefined
  const attempt = async (work: () => Promise<void> | void): Promise<void> => {
    try {
      await work()
    } catch (error) {
      const text = error instanceof Error ? inspect(error) : String(error)
      reason ??= text.split('\n', 1)[0]
      context.logProgress(`FAILED: ${text}`)
    }
  }
  // A signal also fails the suite. Two concurrent cleanups would delete a database's files before it has stopped.
  let clearing: Promise<void> | undefined
  const runSteps = async (): Promise<void> => {
    for (let step = steps.pop(); step !== undefined; step = steps.pop()) await attempt(step)
  }
  const clear = (): Promise<void> => (clearing ??= runSteps())
  const stopEarly = (): void => {
    void clear().then(() => process.exit(1))
  }
  process.once('SIGINT', stopEarly).once('SIGTERM', stopEarly)
  await attempt(() =>
    suite.run({ ...context, turn: takeTurn, cleanUp: (step) => steps.push(step) }),
  )
  await clear()
  process.off('SIGINT', stopEarly).off('SIGTERM', stopEarly)
  return reason === undefined ? undefined : { names: suite.names.filter(context.wants), reason }
}

async function main(): Promise<number> {
  const logProgress = (text: string): void => {
    process.stderr.write(`${text}\n`)
  }
  let settings: Settings
  try {
    settings = readArguments(process.argv.slice(2))
  } catch (error) {
    logProgress(error instanceof Error ? error.message : String(error))
    return 2
  }
  const { isJson, only, profileFolder, against } = settings
  buildIfStale(logProgress)
  if (against !== undefined) return compare(against, logProgress)
  if (profileFolder !== undefined) mkdirSync(profileFolder, { recursive: true })
  const results: TableResult[] = []
  const wants = (name: string): boolean =>
    only.length === 0 || only.some((prefix) => name.startsWith(prefix))
  const done = (result: TableResult): void => {
    results.push(result)
  }
  const failures: Failure[] = []
  const wanted = suites.filter(
    (suite) =>
      !(isComparisonChild() && inProcessSuites.includes(suite)) &&
      !(only.length === 0 && suite.isExtra),
  )
  for (const suite of wanted.filter((suite) => suite.names.some(wants))) {
    const failure = await runSuite(suite, {
      ...settings,
      wants,
      logProgress,
      addResult: done,
    })
    if (failure !== undefined) failures.push(failure)
  }
  sendResults({ results, failures })
  const inOrder = sortResults(results, names)
  process.stdout.write(
    isJson ? `${formatJson(inOrder)}\n` : `${describeMachine(root)}\n\n${formatTable(inOrder)}\n`,
  )
  return failures.length === 0 ? 0 : 1
}

/** Compares this build with another revision in alternating rounds. */
async function compare(revision: string, logProgress: (text: string) => void): Promise<number> {
  const other = buildOther(revision, logProgress)
  try {
    const args = withoutOption(process.argv.slice(2), '--against')
    const [current, reference] = await measureInTurn(args, [root, other.path])
    if (current === undefined || reference === undefined) return 1
    const results = sortResults(current.results, names)
    const { text, isComplete } = formatComparison({ ...current, results }, reference, revision)
    process.stdout.write(`${describeMachine(root)}\n\n${text}\n`)
    return isComplete ? 0 : 1
  } finally {
    other.remove()
  }
}

function withoutOption(args: readonly string[], option: string): string[] {
  const at = args.findIndex((arg) => arg === option || arg.startsWith(`${option}=`))
  return args.toSpliced(at, args[at] === option ? 2 : 1)
}

process.exitCode = await main()
