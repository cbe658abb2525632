/**
 * Implements `--against REV`: runs the same suites for two builds in separate processes, alternating rounds.
 *
 *     main --against REV ──▶ main (this build)    ◀─┐ each sends "turn" before a round and waits
 *                       └──▶ main (other build)   ◀─┘ for "go", so only one runs at a time
 */

import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Failure, BuildResults } from './report.ts'

/** A child either requests its next turn or reports its results. */
type ChildMessage = { readonly turn: true } | BuildResults

/** The environment variable that holds the folder of the build under test. */
export const programVariable = 'RINGPOST_BENCH_PROGRAM'

/** @param args - the benchmark arguments without `--against`. @param folders - one per build. */
export async function measureInTurn(
  args: readonly string[],
  folders: readonly string[],
): Promise<BuildResults[]> {
  const sides = folders.map((folder) => startChild(args, folder))
  const stop = (): void => {
    for (const { child } of sides) child.kill('SIGTERM')
  }
  process.once('SIGINT', stop).once('SIGTERM', stop)
  // Otherwise the first round of one build competes with the other's warm-up.
  await Promise.all(sides.map(({ atTurn }) => atTurn()))
  while (sides.some(({ isOver }) => !isOver())) {
    for (const side of sides) if (!side.isOver()) await side.go()
  }
  process.off('SIGINT', stop).off('SIGTERM', stop)
  return sides.map(({ end }) => end())
}

function startChild(args: readonly string[], folder: string) {
  const child: ChildProcess = fork(fileURLToPath(new URL('main.ts', import.meta.url)), args, {
    execArgv: ['--import', 'tsx'],
    env: { ...process.env, [programVariable]: folder },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  let measured: BuildResults | undefined
  let code: number | string | undefined
  let waiting = 0
  let wake = (): void => undefined
  child.on('message', (message: ChildMessage) => {
    if ('results' in message) measured = message
    else waiting += 1
    wake()
  })
  child.on('exit', (status, signal) => {
    code = status ?? signal ?? 'unknown'
    wake()
  })
  const isAtTurn = (): boolean => code !== undefined || waiting > 0
  const atTurn = async (): Promise<void> => {
    while (!isAtTurn()) {
      await new Promise<void>((resolve) => {
        wake = resolve
      })
    }
  }
  return {
    child,
    atTurn,
    isOver: () => code !== undefined,
    end: (): BuildResults => measured ?? { results: [], failures: [endedEarly(code)] },
    /** Resolves when the child requests its next turn or exits. */
    go: async () => {
      await atTurn()
      if (code !== undefined) return
      waiting -= 1
      // Ignore send errors: the `exit` handler reports a child that has just exited.
      child.send('go', () => undefined)
      await atTurn()
    },
  }
}

function endedEarly(code: number | string | undefined): Failure {
  return { names: [], reason: `the process exited with ${code ?? 'unknown'}` }
}

/** Whether this process is one of the two that are compared. */
export function isComparisonChild(): boolean {
  return process.env[programVariable] !== undefined
}

/** During a comparison, waits until the other build is idle. Otherwise returns immediately. */
export async function takeTurn(): Promise<void> {
  if (!isComparisonChild()) return
  const goSignal = new Promise((resolve) => process.once('message', resolve))
  process.send?.({ turn: true } satisfies ChildMessage)
  await goSignal
}

/** Sends the results and closes the IPC channel, which would keep the process alive. */
export function sendResults(measured: BuildResults): void {
  process.send?.(measured satisfies ChildMessage, () => process.disconnect?.())
}
