/** Runs the built CLI in child processes, each with its own data folder and free ports. */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { programVariable } from './against.ts'

export const root: string = fileURLToPath(new URL('../../', import.meta.url))
/** The CLI of this checkout, or of the revision being compared. */
const program = join(process.env[programVariable] ?? root, 'bin/ringpost.js')
/** The benchmarks connect without the node's secret. A compared release without this flag needs none. */
const openFlags = readFileSync(join(program, '../../docs/commands.md')).includes('--riak-open')
  ? ['--riak-open']
  : []
const startMsMax = 30_000
const stopMsMax = 15_000

/** Rebuilds if any source file is newer than the build. */
export function buildIfStale(logProgress: (text: string) => void): void {
  const built = join(root, 'dist/src/main.js')
  const builtAtMs = existsSync(built) ? statSync(built).mtimeMs : 0
  if (latestModifiedMs(['src', 'buckets', 'mapreduce', 'locales']) <= builtAtMs) return
  logProgress('building')
  const build = spawnSync(process.execPath, [join(root, 'build.js')], { stdio: ['ignore', 2, 2] })
  if (build.status !== 0) throw new Error('the build failed: nothing is measured')
}

function latestModifiedMs(folders: readonly string[]): number {
  const files = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(?:tsx?|js|erl|css)$/.test(file))
      .map((file) => join(root, folder, file)),
  )
  return files.reduce((latest, file) => Math.max(latest, statSync(file).mtimeMs), 0)
}

export interface Folder {
  readonly path: string
  readonly remove: () => void
}

export function freshFolder(name: string): Folder {
  const path = mkdtempSync(join(tmpdir(), `ringpost-bench-${name}-`))
  return {
    path,
    remove: () => rmSync(path, { recursive: true, force: true, maxRetries: 3 }),
  }
}

export interface Program {
  readonly pid: number
  /** The combined stdout and stderr so far. */
  readonly output: () => string
  /** Waits for matching output. @throws with the output on a timeout or early exit. */
  readonly waitForOutput: (pattern: RegExp, withinMs?: number) => Promise<RegExpExecArray>
  /** Stops the process gracefully and waits for it. Idempotent. */
  readonly stop: () => Promise<void>
  /** Waits for the process to exit. @throws with its output unless the exit code is 0. */
  readonly done: () => Promise<void>
}

export interface StartOptions {
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  /** The folder to which a CPU profile is written on exit. */
  readonly profileFolder?: string | undefined
}

/** Starts `ringpost ARGS`. */
export function startProgram({ args, env, profileFolder }: StartOptions): Program {
  const profiling =
    profileFolder === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${profileFolder}`]
  const child = spawn(process.execPath, [...profiling, program, ...args], {
    env: { PATH: process.env['PATH'] ?? '', NODE_ENV: 'production', LOG_LEVEL: 'warn', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const watched = watch(child, `ringpost ${args.join(' ')}`)
  return {
    pid: child.pid ?? 0,
    output: watched.output,
    waitForOutput: watched.waitForOutput,
    done: async () => {
      const code = await watched.ended
      if (code !== 0) throw watched.failure(`exited with ${code}`)
    },
    stop: async () => {
      if (child.exitCode !== null || child.signalCode !== null) return
      child.kill('SIGTERM')
      const timeout = setTimeout(() => child.kill('SIGKILL'), stopMsMax)
      await watched.ended
      clearTimeout(timeout)
    },
  }
}

function watch(child: ChildProcess, name: string) {
  let output = ''
  const readers = new Set<() => void>()
  const notify = (): void => {
    for (const reader of readers) reader()
  }
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => {
      output += text
      notify()
    })
  }
  const ended = new Promise<number | string>((resolve) => {
    child.on('error', (error) => resolve(error.message))
    child.on('close', (code, signal) => resolve(code ?? signal ?? 'unknown'))
  })
  const failure = (what: string): Error => new Error(`${name} ${what}:\n${output}`)
  const waitForOutput = (pattern: RegExp, withinMs = startMsMax): Promise<RegExpExecArray> =>
    new Promise((resolve, reject) => {
      const settle = (end: () => void): void => {
        readers.delete(checkOutput)
        clearTimeout(timeout)
        end()
      }
      const checkOutput = (): void => {
        const found = pattern.exec(output)
        if (found) settle(() => resolve(found))
      }
      const timeout = setTimeout(() => {
        settle(() => reject(failure(`did not print ${String(pattern)} in time`)))
      }, withinMs)
      readers.add(checkOutput)
      checkOutput()
      void ended.then((code) => {
        settle(() => reject(failure(`exited with ${code}`)))
      })
    })
  return { output: () => output, ended, failure, waitForOutput }
}

export interface Node extends Program {
  /** `host:port`, Protocol Buffers. */
  readonly address: string
}

/** Runs `ringpost riak start` on free ports. @param dataFolder - may already contain data. */
export async function startNode(
  dataFolder: string,
  options: { readonly profileFolder?: string | undefined } = {},
): Promise<Node> {
  const started = startProgram({
    args: ['riak', 'start', ...openFlags, '--storage-sync', 'off'],
    env: { RINGPOST_DATA: dataFolder, RINGPOST_PB_PORT: '0', RINGPOST_RIAK_HTTP_PORT: '0' },
    ...options,
  })
  await started.waitForOutput(/is up/)
  return { ...started, address: nodeAddress(dataFolder) }
}

export interface RunningServer extends Program {
  readonly url: string
  /** The Protocol Buffers `host:port` of the server's embedded node. */
  readonly address: string
}

/** `ringpost serve` on free ports. @param options.sync - `storage.sync`; default off. */
export async function startServe(
  dataFolder: string,
  options: {
    readonly profileFolder?: string | undefined
    readonly sync?: boolean
    readonly env?: Readonly<Record<string, string>>
  } = {},
): Promise<RunningServer> {
  const started = startProgram({
    args: ['serve', ...openFlags, '--storage-sync', options.sync === true ? 'on' : 'off'],
    env: {
      RINGPOST_DATA: dataFolder,
      PORT: '0',
      RINGPOST_PB_PORT: '0',
      RINGPOST_RIAK_HTTP_PORT: '0',
      ...options.env,
    },
    profileFolder: options.profileFolder,
  })
  const [, url = ''] = await started.waitForOutput(/^Pages +(http:\S+)/m)
  return { ...started, url, address: nodeAddress(dataFolder) }
}

function nodeAddress(dataFolder: string): string {
  const text = readFileSync(join(dataFolder, 'riak/node.json'), 'utf8')
  const { pb } = JSON.parse(text) as { pb: { host: string; port: number } }
  return `${pb.host}:${pb.port}`
}
