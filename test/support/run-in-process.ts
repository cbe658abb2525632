/** Runs a command of `ringpost` in the test's process, which saves about a second of CPU time. */

import { syncBuiltinESMExports } from 'node:module'
import os from 'node:os'
import { Readable } from 'node:stream'
import v8 from 'node:v8'
import { CommanderError } from 'commander'
import { vi } from 'vitest'

import { createProgram } from '../../src/cli/commands/program.ts'
import { limitConcurrency } from '../../src/common/concurrency/async.ts'
import { packageVersion } from '../../src/common/package-version.ts'
import { CommandError } from '../../src/common/terminal/command-error.ts'
import { systemTerminal } from '../../src/common/terminal/terminal.ts'
import type { runToEnd } from './program.ts'

/** A command replaces the environment, the working directory and the standard streams. */
const serialise = limitConcurrency(1)

/**
 * Like `runToEnd`, for the variations of a command that another test runs as a process. The output omits the log, and
 * the command must not start a process.
 *
 * @throws any error that is not a usage error or a `CommandError`.
 */
export const runInProcess: typeof runCommand = (...args) => serialise(() => runCommand(...args))

async function runCommand(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  { input = '', cwd = '.' } = {},
): ReturnType<typeof runToEnd> {
  const result = { code: 0, stdout: '', output: '' }
  const printStderr = (text: unknown): boolean => {
    result.output += String(text)
    return true
  }
  const print = (text: unknown): boolean => {
    result.stdout += String(text)
    return printStderr(text)
  }
  const original = { env: process.env, cwd: process.cwd() }
  process.chdir(cwd)
  process.env = { LOG_LEVEL: 'error', ...env }
  const spies = [
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([input]) as never),
    vi.spyOn(process.stdout, 'write').mockImplementation(print),
    vi.spyOn(process.stderr, 'write').mockImplementation(printStderr),
    // These would slow down every later test of this worker.
    vi.spyOn(os, 'setPriority').mockReturnValue(),
    vi.spyOn(v8, 'setFlagsFromString').mockReturnValue(),
  ]
  syncBuiltinESMExports()
  try {
    await createProgram(systemTerminal(), packageVersion).parseAsync(args, { from: 'user' })
    return result
  } catch (error) {
    if (error instanceof CommanderError) return { ...result, code: error.exitCode === 0 ? 0 : 2 }
    if (!(error instanceof CommandError)) throw error
    return { ...result, code: error.exitCode, output: result.output + error.message }
  } finally {
    for (const spy of spies) spy.mockRestore()
    syncBuiltinESMExports()
    process.env = original.env
    process.chdir(original.cwd)
  }
}
