/** Logs retried writes at most once a minute, because a busy store can fail hundreds of writes together. */

import { formatLocation, type Location } from '../../common/cluster/location.ts'
import type { Clock, Log } from '../../common/ports.ts'

const intervalMs = 60_000

export class RetryLog {
  readonly #clock: Clock
  readonly #log: Log
  /** Retries since the last line. */
  #retries = 0
  #loggedMs = -Infinity

  constructor(clock: Clock, log: Log) {
    this.#clock = clock
    this.#log = log
  }

  record(at: Location, failure: unknown): void {
    this.#retries += 1
    const nowMs = this.#clock.monotonicMs()
    if (nowMs - this.#loggedMs < intervalMs) return
    this.#log.write('warn', 'a write failed; retrying with w=1', {
      at: formatLocation(at),
      error: String(failure),
      writes: this.#retries,
    })
    this.#retries = 0
    this.#loggedMs = nowMs
  }
}
