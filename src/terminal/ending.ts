/**
 * Ctrl-C and SIGTERM: the first one stops the program in order, the second one at once. The end of a process that
 * started it and passes on no signal, such as npx, stops it, too.
 */

import { constants } from 'node:os'
import { isAlive, startersOfThis } from './processes.ts'
import type { Terminal } from './terminal.ts'

export interface Ending {
  readonly asked: Promise<void>
  isAsked(): boolean
  /** Stops the program like a signal. */
  readonly ask: () => void
  /** Removes the signal handlers. */
  forget(): void
}

const lookMs = 200
/** A signal within this time after the first is the same one: a terminal sends Ctrl-C to npm, too, which passes it on. */
const sameSignalMs = 1_000

let running = 0

/** Whether this program runs until it is ended. */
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
      tell('Ended at once.')
      // As a shell tells of a program that was ended by a signal.
      process.exit(128 + constants.signals[signal])
    }
    isAsked = true
    askedAtMs = performance.now()
    tell(`${signal}: stopping.${canForce ? ' Once more ends it at once.' : ''}`)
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
