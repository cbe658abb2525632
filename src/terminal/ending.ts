/**
 * Handles Ctrl-C and SIGTERM. The first signal starts a graceful shutdown, and the second exits immediately. Shutdown
 * also starts when a parent that does not forward signals, such as npx, exits.
 */

import { constants } from 'node:os'
import { isAlive, startersOfThis } from './processes.ts'
import type { Terminal } from './terminal.ts'

export interface Ending {
  readonly asked: Promise<void>
  isAsked(): boolean
  /** Requests shutdown, as a signal would. */
  readonly ask: () => void
  /** Removes the signal handlers. */
  forget(): void
}

const lookMs = 200
/** Signals within this window count as one, because npm forwards the Ctrl-C that the terminal already delivered. */
const sameSignalMs = 1_000

let running = 0

/** Whether this process runs until it is stopped, as a server does. */
export function runsUntilEnded(): boolean {
  return running > 0
}

/** @param options.canForce - false if the cleanup must finish even after a second signal. */
export function listenForEnding(
  { tell }: Pick<Terminal, 'tell'>,
  { canForce }: { readonly canForce: boolean } = { canForce: true },
): Ending {
  let resolveAsked = (): void => undefined
  const asked = new Promise<void>((resolve) => {
    resolveAsked = resolve
  })
  let isAsked = false
  let askedAtMs = 0
  const receive = (signal: NodeJS.Signals): void => {
    if (isAsked) {
      if (!canForce || performance.now() - askedAtMs < sameSignalMs) return
      tell('Forced exit.')
      // The shell convention for termination by a signal.
      process.exit(128 + constants.signals[signal])
    }
    isAsked = true
    askedAtMs = performance.now()
    tell(`${signal}: stopping.${canForce ? ' Repeat to exit immediately.' : ''}`)
    resolveAsked()
  }
  const signals: NodeJS.Signals[] = ['SIGINT', 'SIGTERM', 'SIGHUP']
  for (const signal of signals) process.on(signal, receive)
  running += 1
  const ask = (): void => {
    if (!isAsked) receive('SIGTERM')
  }
  const starters = startersOfThis()
  const watch = setInterval(() => {
    if (!starters.every(isAlive)) ask()
  }, lookMs).unref()
  if (starters.length === 0) clearInterval(watch)
  return {
    asked,
    isAsked: () => isAsked,
    ask,
    forget: () => {
      running -= 1
      clearInterval(watch)
      for (const signal of signals) process.off(signal, receive)
    },
  }
}
