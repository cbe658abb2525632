/**
 * Handles Ctrl-C and SIGTERM. The first signal starts a graceful shutdown, and the second exits immediately. Shutdown
 * also starts when a parent that does not forward signals, such as npx, exits.
 */

import { constants } from 'node:os'
import { isAlive, findParentPids } from './processes.ts'
import type { Terminal } from './terminal.ts'

export interface Shutdown {
  readonly requested: Promise<void>
  isRequested(): boolean
  /** Requests shutdown, as a signal would. */
  readonly request: () => void
  /** Removes the signal handlers. */
  dispose(): void
}

const parentPollMs = 200
/** Signals within this window count as one, because npm forwards the Ctrl-C that the terminal already delivered. */
const sameSignalMs = 1_000

let running = 0

/** Whether this process runs until it is stopped, as a server does. */
export function isLongRunning(): boolean {
  return running > 0
}

/** @param options.canForce - false if the cleanup must finish even after a second signal. */
export function listenForShutdown(
  { printStderr }: Pick<Terminal, 'printStderr'>,
  { canForce }: { readonly canForce: boolean } = { canForce: true },
): Shutdown {
  const { promise: requested, resolve: resolveRequested }: PromiseWithResolvers<void> =
    Promise.withResolvers()
  let isRequested = false
  let requestedAtMs = 0
  const onSignal = (signal: NodeJS.Signals): void => {
    if (isRequested) {
      if (!canForce || performance.now() - requestedAtMs < sameSignalMs) return
      printStderr('Forced exit.')
      // The shell convention for termination by a signal.
      process.exit(128 + constants.signals[signal])
    }
    isRequested = true
    requestedAtMs = performance.now()
    printStderr(`${signal}: stopping.${canForce ? ' Repeat to exit immediately.' : ''}`)
    resolveRequested()
  }
  const signals: NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP']
  for (const signal of signals) process.on(signal, onSignal)
  running += 1
  const request = (): void => {
    if (!isRequested) onSignal('SIGTERM')
  }
  const parents = findParentPids()
  const watch = setInterval(() => {
    if (!parents.every(isAlive)) request()
  }, parentPollMs).unref()
  if (parents.length === 0) clearInterval(watch)
  return {
    requested,
    isRequested: () => isRequested,
    request,
    dispose: () => {
      running -= 1
      clearInterval(watch)
      for (const signal of signals) process.off(signal, onSignal)
    },
  }
}
