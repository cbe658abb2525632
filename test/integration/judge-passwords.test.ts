/** The real thread, its dictionaries, and what is left of them in the server. */

import { expect, test } from 'vitest'

import { createPasswordChecker } from '../../src/bootstrap/machine.ts'
import { workerThreads } from '../../src/runtime/worker-threads.ts'
import { recordingLog } from '../support/open-blog.ts'
import { realClock } from '../support/real-clock.ts'

test('passwords are judged in a thread, one after the other, and nothing is said of it in the log', async () => {
  const log = recordingLog()
  const judge = createPasswordChecker({ threads: workerThreads(), clock: realClock(), log })
  const said = await Promise.all([
    judge('dragon12345', []),
    judge('seven quiet herons at dawn', []),
    judge('sunniva2026', ['Sunniva']),
  ])
  expect(said.map((words) => words !== undefined)).toEqual([true, false, true])
  expect(log.lines).toEqual([])
}, 120_000)

test('where no thread can be had, a password that is long enough is taken, and the log says so', async () => {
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
  const judge = createPasswordChecker({ threads, clock: realClock(), log })
  expect(await judge('dragon12345', [])).toBeUndefined()
  expect(log.lines.map(({ event }) => event)).toEqual([
    'password strength check failed; only the length was checked',
  ])
})
