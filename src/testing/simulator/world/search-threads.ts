/** Runs the search worker in the calling thread, one message per turn of the given clock. */

import type { Clock, Thread, Threads } from '../../../common/ports.ts'
import {
  createSearchHandler,
  type ThreadRequest,
  type WorkerSettings,
} from '../../../search/engine.ts'

export interface SearchThreads extends Threads {
  /** How many workers were started. */
  count: number
  /** Stops the current worker, as a crash would. */
  crash(reason: string): void
}

export function searchThreads(clock: Clock): SearchThreads {
  let crash: (reason: string) => void = () => undefined
  return {
    count: 0,
    crash: (reason) => crash(reason),
    start(_file, { data }): Thread {
      this.count += 1
      let onMessage: (message: unknown) => void = () => undefined
      let onEnd: (reason: string) => void = () => undefined
      let isStopped = false
      const deliver = <T>(message: T, receive: (copy: T) => void): void => {
        const copy = structuredClone(message)
        clock.afterTurn(() => {
          if (!isStopped) receive(copy)
        })
      }
      const handle = createSearchHandler(data as WorkerSettings, clock, (reply) =>
        deliver(reply, (copy) => onMessage(copy)),
      )
      crash = (reason) => {
        isStopped = true
        onEnd(reason)
      }
      return {
        post: (message) => deliver(message as ThreadRequest, handle),
        onMessage: (handler) => void (onMessage = handler),
        onEnd: (handler) => void (onEnd = handler),
        terminate: () => Promise.resolve(void (isStopped = true)),
      }
    },
  }
}
