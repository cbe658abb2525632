/** Runs a CLI, sets its exit code, and prints errors as one-line messages on stderr. */

import { CommanderError, type Command } from 'commander'
import { packageVersion } from '../package-version.ts'
import { errorMessage, StoreError } from '../errors.ts'
import { keepAlive } from '../concurrency/keep-alive.ts'
import { CommandError } from './command-error.ts'
import { isLongRunning } from './shutdown.ts'
import { systemTerminal, type Terminal } from './terminal.ts'

export interface Program {
  readonly create: (terminal: Terminal, version: string) => Command
  /** The diagnostic command to suggest after a store error. */
  readonly doctor?: string
}

/** The time allowed for pending writes and closes after a command finishes. */
const graceMs = 1_000

export async function runProgram(program: Program): Promise<void> {
  const terminal = systemTerminal()
  const print = (error: unknown): void => printError(error, terminal, program.doctor)
  guardProcess(print)
  process.exitCode = await runCommand(() => program.create(terminal, packageVersion), print)
  // Report leaked handles and exit instead of hanging.
  setTimeout(() => {
    terminal.printStderr(
      `ringpost: handles left open at exit: ${process.getActiveResourcesInfo().join()}`,
    )
    process.exit()
  }, graceMs).unref()
}

/** @returns 0 on success, 1 on failure, 2 for invalid usage or configuration. */
async function runCommand(create: () => Command, print: (error: unknown) => void): Promise<number> {
  const allowExit = keepAlive()
  try {
    await create().parseAsync(process.argv.slice(2), { from: 'user' })
    return 0
  } catch (error) {
    // Commander has printed the error or the help.
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2
    if (!(error instanceof CommandError && error.message === '')) print(error)
    return error instanceof CommandError ? error.exitCode : 1
  } finally {
    allowExit()
  }
}

/**
 * Handles output errors and uncaught exceptions. A closed pipe (`| head`) ends a command, but a server continues if its
 * log reader exits or its log disk fills.
 */
function guardProcess(print: (error: unknown) => void): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (isLongRunning()) return
      if (error.code !== 'EPIPE') throw error
      process.exit(0)
    })
  }
  process.on('uncaughtException', (error) => {
    print(error)
    process.exit(1)
  })
}

function printError(error: unknown, terminal: Terminal, doctor: string | undefined): void {
  terminal.printStderr(formatError(error, doctor))
  if (process.env['LOG_LEVEL'] === 'debug' && error instanceof Error) {
    terminal.printStderr(error.stack ?? '')
  }
}

const knownToDoctor: ReadonlySet<string> = new Set(['BLOG_NO_BUCKET_TYPE', 'BLOG_UNAVAILABLE'])

function formatError(error: unknown, doctor: string | undefined): string {
  if (error instanceof CommandError) {
    return error.message
      .split('\n')
      .map((line) => `ringpost: ${line}`)
      .join('\n')
  }
  if (error instanceof StoreError) {
    const advice =
      doctor !== undefined && knownToDoctor.has(error.code) ? `; for advice, run ${doctor}` : ''
    return `ringpost: ${error.message} (${error.code})${advice}`
  }
  const message = errorMessage(error)
  const hint = 'set LOG_LEVEL=debug for a stack trace'
  return `ringpost: unexpected error: ${message.split('\n', 1)[0] ?? ''} (${hint})`
}
