/**
 * Runs part of a benchmark in a child process, so that the load generator, baseline and server never share an event
 * loop.
 *
 *     main: startWorker('http-load.ts') ── {id, name, args} ──▶ worker: exposeToParent({measure})
 *           call(…) ◀────────────────── {id, value | error} ──┘
 *
 * A worker exits when the IPC channel to its parent closes.
 */

import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'

interface Call {
  readonly id: number
  readonly name: string
  readonly args: unknown
}

type Reply =
  | { readonly id: number; readonly value: unknown }
  | { readonly id: number; readonly error: string }

/** A worker's methods. Arguments and results must be JSON values. */
export type Calls = Readonly<Record<string, (args: never) => unknown>>

export interface Worker<C extends Calls> {
  readonly pid: number
  /** @throws if the method throws or the worker exits. */
  call<N extends keyof C & string>(
    name: N,
    args: Parameters<C[N]>[0],
  ): Promise<Awaited<ReturnType<C[N]>>>
  readonly end: () => Promise<void>
}

/** @param file - relative to this folder. */
export function startWorker<C extends Calls>(file: string): Worker<C> {
  const path = fileURLToPath(new URL(file, import.meta.url))
  const child = fork(path, {
    execArgv: ['--import', 'tsx'],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  const waiting = new Map<number, { resolve: (value: never) => void; reject: (e: Error) => void }>()
  let next = 0
  child.on('message', (message: Reply) => {
    const call = waiting.get(message.id)
    waiting.delete(message.id)
    if ('error' in message) call?.reject(new Error(`${file}: ${message.error}`))
    else call?.resolve(message.value as never)
  })
  child.on('exit', (code, signal) => {
    const error = new Error(`${file} exited (${code ?? signal})`)
    for (const call of waiting.values()) call.reject(error)
    waiting.clear()
  })
  return {
    pid: child.pid ?? 0,
    call: (name, args) =>
      new Promise((resolve, reject) => {
        const id = next++
        waiting.set(id, { resolve, reject })
        child.send({ id, name, args } satisfies Call, (error) => {
          if (error !== null) reject(error)
        })
      }),
    end: () => stopWorker(child),
  }
}

async function stopWorker(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const ended = once(child, 'exit')
  if (child.connected) child.disconnect()
  // Kill a worker that does not exit after its channel closes.
  const killTimer = setTimeout(() => child.kill('SIGKILL'), 5_000)
  await ended
  clearTimeout(killTimer)
}

/** Registers the methods that the parent may call. */
export function exposeToParent(calls: Calls): void {
  process.on('message', (call: Call) => {
    void handleCall(calls, call).then((reply) => process.send?.(reply))
  })
  process.on('disconnect', () => process.exit(0))
}

async function handleCall(calls: Calls, { id, name, args }: Call): Promise<Reply> {
  try {
    const run = calls[name]
    if (run === undefined) throw new Error(`no call named ${name}`)
    return { id, value: await run(args as never) }
  } catch (error) {
    return { id, error: error instanceof Error ? (error.stack ?? error.message) : String(error) }
  }
}
