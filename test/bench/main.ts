/**
 * `npm run bench`: measures Ringpost against a baseline ("floor") from the same run. See README.md for the options.
 *
 * Exit code: 0 on success, 1 if a suite failed (other results are still printed), 2 for invalid arguments.
 */

import { mkdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { isSide, measureInTurn, takeTurn, tellResults } from './against.ts'
import { clusterPart } from './cluster-part.ts'
import { jobsPart } from './jobs-part.ts'
import { loadPart } from './load-part.ts'
import { describeMachine } from './machine.ts'
import { mergePart } from './merge-part.ts'
import { pagesPart } from './pages-part.ts'
import { buildOther } from './other-build.ts'
import type { Context, Part } from './part.ts'
import { buildIfOld, root } from './program.ts'
import { type Failure, type Shown, showComparison, showJson, showTable } from './report.ts'
import { riakPart } from './riak-part.ts'
import { mailPart } from './mail-part.ts'
import { peerPart } from './peer-part.ts'
import { searchPart } from './search-part.ts'
import { simulatorPart } from './simulator-part.ts'
import { sizePart } from './size-part.ts'
import { togetherPart } from './together-part.ts'
import { wordpressPart } from './wordpress-part.ts'

const parts: readonly Part[] = [
  riakPart,
  mergePart,
  pagesPart,
  wordpressPart,
  jobsPart,
  searchPart,
  clusterPart,
  loadPart,
  sizePart,
  peerPart,
  mailPart,
  togetherPart,
  simulatorPart,
]
const names = parts.flatMap((part) => part.names)

interface Settings {
  readonly isJson: boolean
  readonly only: readonly string[]
  readonly seconds: number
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
      seconds: { type: 'string', default: '1.5' },
      rounds: { type: 'string', default: '3' },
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
  const sizes = values.posts?.split(',').map((text) => count('--posts', text)) ?? []
  return {
    isJson: values.json,
    only,
    seconds: positive('--seconds', values.seconds),
    rounds: Math.ceil(positive('--rounds', values.rounds)),
    loadSeconds: 60 * positive('--minutes', values.minutes),
    posts: sizes[0],
    sizes: sizes.toSorted((a, b) => a - b),
    keep: values.keep === undefined ? undefined : resolve(values.keep),
    profileFolder: folder === undefined ? undefined : resolve(folder),
    against: values.against,
  }
}

function positive(option: string, text: string): number {
  const number = Number(text)
  if (number > 0 && number <= 600) return number
  throw new Error(`${option} ${text}: expected a number above 0, at most 600`)
}

function count(option: string, text: string): number {
  if (/^[1-9]\d{0,6}$/.test(text)) return Number(text)
  throw new Error(`${option} ${text}: expected a positive number of posts`)
}

/** Runs one suite and cleans up. @returns the first failure, if any. */
async function runPart(
  part: Part,
  context: Omit<Context, 'cleanUp' | 'turn'>,
): Promise<Failure | undefined> {
  const steps: (() => Promise<void> | void)[] = []
  let reason: string | undefined
  const attempt = async (work: () => Promise<void> | void): Promise<void> => {
    try {
      await work()
    } catch (error) {
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
      reason ??= text.split('\n', 1)[0]
      context.tell(`FAILED: ${text}`)
    }
  }
  const clear = async (): Promise<void> => {
    for (let step = steps.pop(); step !== undefined; step = steps.pop()) await attempt(step)
  }
  const stopEarly = (): void => {
    void clear().then(() => process.exit(1))
  }
  process.once('SIGINT', stopEarly).once('SIGTERM', stopEarly)
  await attempt(() => part.run({ ...context, turn: takeTurn, cleanUp: (step) => steps.push(step) }))
  await clear()
  process.off('SIGINT', stopEarly).off('SIGTERM', stopEarly)
  return reason === undefined ? undefined : { names: part.names.filter(context.wants), reason }
}

async function main(): Promise<number> {
  const tell = (text: string): void => {
    process.stderr.write(`${text}\n`)
  }
  let settings: Settings
  try {
    settings = readArguments(process.argv.slice(2))
  } catch (error) {
    tell(error instanceof Error ? error.message : String(error))
    return 2
  }
  const { isJson, only, profileFolder, against } = settings
  buildIfOld(tell)
  if (against !== undefined) return compare(against, tell)
  if (profileFolder !== undefined) mkdirSync(profileFolder, { recursive: true })
  const results: Shown[] = []
  const wants = (name: string): boolean =>
    only.length === 0 || only.some((prefix) => name.startsWith(prefix))
  const done = (result: Shown): void => {
    results.push(result)
  }
  const failures: Failure[] = []
  // The merge suite does not start the CLI, so it cannot measure another revision.
  const wanted = parts.filter(
    (part) => !(isSide() && part === mergePart) && !(only.length === 0 && part.isExtra),
  )
  for (const part of wanted.filter((each) => each.names.some(wants))) {
    const failure = await runPart(part, { ...settings, wants, tell, done })
    if (failure !== undefined) failures.push(failure)
  }
  tellResults({ results, failures })
  const inOrder = names.flatMap((name) =>
    // A benchmark may run at several sizes, e.g. `size.home@10000`.
    results.filter((result) => result.name.split('@')[0] === name),
  )
  process.stdout.write(
    isJson ? `${showJson(inOrder)}\n` : `${describeMachine(root)}\n\n${showTable(inOrder)}\n`,
  )
  return failures.length === 0 ? 0 : 1
}

/** Compares this build with another revision in alternating rounds. */
async function compare(revision: string, tell: (text: string) => void): Promise<number> {
  const other = buildOther(revision, tell)
  try {
    const args = withoutOption(process.argv.slice(2), '--against')
    const [own, its] = await measureInTurn(args, [root, other.path])
    if (own === undefined || its === undefined) return 1
    const results = names.flatMap((name) => own.results.filter((result) => result.name === name))
    const { text, isWhole } = showComparison({ ...own, results }, its, revision)
    process.stdout.write(`${describeMachine(root)}\n\n${text}\n`)
    return isWhole ? 0 : 1
  } finally {
    other.remove()
  }
}

function withoutOption(args: readonly string[], option: string): string[] {
  const at = args.findIndex((arg) => arg === option || arg.startsWith(`${option}=`))
  return args.toSpliced(at, args[at] === option ? 2 : 1)
}

process.exitCode = await main()
