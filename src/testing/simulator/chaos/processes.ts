/** Child processes of a chaos run. Each has its own process group, so Ctrl-C cannot interrupt the cleanup. */

import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import type { Socket } from 'node:net'

import { systemCode } from '../../../common/errors.ts'
import { CommandError } from '../../../common/terminal/command-error.ts'
import { starterVariable } from '../../../common/terminal/processes.ts'

const timeoutMs = 180_000
const outputLengthMax = 16_384

export class Child {
  readonly #name: string
  readonly #process: ChildProcessWithoutNullStreams
  readonly #exited: Promise<unknown>
  #output = ''

  constructor(name: string, file: string, args: readonly string[], env: NodeJS.ProcessEnv) {
    this.#name = name
    this.#process = spawn(file, args, { env, detached: true })
    const { stdin, stdout, stderr } = this.#process
    stdin.end()
    for (const stream of [stdout, stderr]) {
      stream.on(
        'data',
        (chunk) => (this.#output = (this.#output + String(chunk)).slice(-outputLengthMax)),
      )
    }
    this.#exited = once(this.#process, 'exit')
  }

  /** @returns the output so far, once it matches. */
  waitForOutput(pattern: RegExp): Promise<string> {
    const matched = new Promise<string>((resolve) => {
      this.#process.stdout.on('data', () => {
        if (pattern.test(this.#output)) resolve(this.#output)
      })
    })
    return this.#withTimeout(Promise.race([matched, this.#exited.then(() => this.#fail())]))
  }

  async waitForSuccess(): Promise<void> {
    await this.#withTimeout(this.#exited)
    // A daemon that the command started may have inherited the pipes.
    for (const stream of [this.#process.stdout, this.#process.stderr]) (stream as Socket).unref()
    if (this.#process.exitCode !== 0) this.#fail()
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    this.#process.kill(signal)
    await this.#withTimeout(this.#exited)
  }

  #withTimeout<T>(waiting: Promise<T>): Promise<T> {
    const timer = setTimeout(() => {
      this.#output += `\nTimed out after ${timeoutMs / 1_000} s.`
      try {
        process.kill(-Number(this.#process.pid), 'SIGKILL')
      } catch (error) {
        if (systemCode(error) !== 'ESRCH') throw error
      }
    }, timeoutMs)
    return waiting.finally(() => clearTimeout(timer))
  }

  #fail(): never {
    const { signalCode, exitCode } = this.#process
    const lastLines = this.#output.trim().split('\n').slice(-8).join('\n')
    throw new CommandError(
      `${this.#name} failed (${signalCode ?? `exit code ${String(exitCode)}`})\n${lastLines}`.trim(),
    )
  }
}

/** Starts this CLI without the user's configuration, so that it reaches no real data folder, cluster or mail server. */
export function spawnRingpost(args: readonly string[], variables: NodeJS.ProcessEnv): Child {
  const env = {
    PATH: process.env['PATH'],
    LOG_LEVEL: 'warn',
    [starterVariable]: String(process.pid),
    ...variables,
  }
  return new Child(
    `ringpost ${args.join(' ')}`,
    process.execPath,
    [...process.execArgv, process.argv[1] ?? '', ...args],
    env,
  )
}
