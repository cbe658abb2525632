import { expect, test, vi } from 'vitest'
import { listenForShutdown } from '../../../src/terminal/shutdown.ts'

/** Synchronous, so that nothing else in the process meets the spies. @returns the exit code; undefined: it stops in order. */
function exitAfterSignals(atMs: readonly number[]): unknown {
  const ending = listenForShutdown({ tell: () => undefined })
  const receive = process.listeners('SIGINT').at(-1)
  const now = vi.spyOn(performance, 'now')
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never)
  try {
    for (const ms of atMs) {
      now.mockReturnValue(ms)
      receive?.('SIGINT')
    }
    expect(ending.isRequested()).toBe(true)
    return exit.mock.calls[0]?.[0]
  } finally {
    now.mockRestore()
    exit.mockRestore()
    ending.dispose()
  }
}

test('one Ctrl-C stops `npm start` in order, although the terminal and npm both send it', () => {
  expect(exitAfterSignals([5_000, 5_020])).toBeUndefined()
})

test('another Ctrl-C, a second later, ends the program at once', () => {
  expect(exitAfterSignals([5_000, 5_020, 6_000, 6_020])).toBe(130)
})
