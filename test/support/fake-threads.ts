/** Mock worker threads that the test controls. */

import type { Thread, Threads } from '../../src/common/ports.ts'

export interface FakeThread {
  readonly posted: readonly unknown[]
  readonly isTerminated: boolean
  /** Emits a message from the worker. */
  emit(message: unknown): void
  break(reason: string): void
}

export interface FakeThreads extends Threads {
  /** All threads, in start order. */
  readonly started: readonly FakeThread[]
}

export function createFakeThreads(): FakeThreads {
  const started: FakeThread[] = []
  return {
    started,
    start(): Thread {
      const posted: unknown[] = []
      let receive: (message: unknown) => void = () => undefined
      let ended: (reason: string) => void = () => undefined
      let isTerminated = false
      started.push({
        posted,
        get isTerminated() {
          return isTerminated
        },
        emit: (message) => {
          if (!isTerminated) receive(message)
        },
        break: (reason) => ended(reason),
      })
      return {
        post: (message) => void posted.push(message),
        onMessage: (handler) => void (receive = handler),
        onEnd: (handler) => void (ended = handler),
        async terminate() {
          isTerminated = true
        },
      }
    },
  }
}
