import { expect, test, vi } from 'vitest'
import { listenForShutdown } from '../../../../src/common/terminal/shutdown.ts'

/** Synchronous, so that no other code sees the spies. @returns the exit code, or undefined for a graceful shutdown. */
function exitAfterSignals(atMs: readonly number[]): unknown {
  const shutdown = listenForShutdown({ printStderr: () => undefined })
  const receive = process.listeners('SIGINT').at(-1)
  const now = vi.spyOn(performance, 'now')
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never)
  try {
    for (const ms of atMs) {
      now.mockReturnValue(ms)
      receive?.('SIGINT')
    }
    expect(shutdown.isRequested()).toBe(true)
    return exit.mock.calls[0]?.[0]
  } finally {
    now.mockRestore()
    exit.mockRestore()
    shutdown.dispose()
  }
}

test('one Ctrl-C shuts down gracefully even though both the terminal and npm deliver it', () => {
  expect(exitAfterSignals([5_000, 5_020])).toBeUndefined()
})

test('a second Ctrl-C a second later forces an immediate exit', () => {
  expect(exitAfterSignals([5_000, 5_020, 6_000, 6_020])).toBe(130)
})
