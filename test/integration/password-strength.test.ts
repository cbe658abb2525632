/** The password strength check in a real worker thread with its dictionaries. */

import { expect, test } from 'vitest'

import { createPasswordChecker } from '../../src/assembly/startup/machine.ts'
import { workerThreads } from '../../src/common/adapters/worker-threads.ts'
import { recordingLog } from '../support/open-blog.ts'
import { realClock } from '../support/real-clock.ts'

test('checks concurrent passwords in a worker thread without logging anything', async () => {
  const log = recordingLog()
  const checkPassword = createPasswordChecker({ threads: workerThreads(), clock: realClock(), log })
  const results = await Promise.all([
    checkPassword('dragon12345', []),
    checkPassword('seven quiet herons at dawn', []),
    checkPassword('sunniva2026', ['Sunniva']),
  ])
  expect(results.map((problem) => problem !== undefined)).toEqual([true, false, true])
  expect(log.lines).toEqual([])
}, 120_000)

test('falls back to a length check and logs it when the worker thread fails', async () => {
  const log = recordingLog()
  const threads = {
    start: () => ({
      post: () => undefined,
      onMessage: () => undefined,
      onEnd: (ended: (reason: string) => void) => {
        ended('out of memory')
      },
      terminate: () => Promise.resolve(),
    }),
  }
  const checkPassword = createPasswordChecker({ threads, clock: realClock(), log })
  expect(await checkPassword('dragon12345', [])).toBeUndefined()
  expect(log.lines.map(({ event }) => event)).toEqual([
    'password strength check failed; only the length was checked',
  ])
})
