/** The writes and faults of a run, for its summary and its HTML report. */

import type { Write } from './history.ts'

export interface WriteAttempt {
  /** The step that sent it, such as `#12`. */
  readonly label: string
  readonly operation: string
  readonly server: string
  readonly startMs: number
  readonly endMs: number
  /** `rejected` is a 4xx response. `unavailable` is a 5xx response or none, so the write may still have been stored. */
  readonly result: 'acknowledged' | 'merged' | 'rejected' | 'unavailable'
  readonly detail: string
}

export interface Fault {
  readonly host: string
  readonly kind: 'down' | 'network' | 'skew'
  readonly detail: string
}

export interface FaultPeriod extends Fault {
  readonly startMs: number
  readonly endMs: number
}

export class Timeline {
  readonly attempts: WriteAttempt[] = []
  /** Faults that have ended. */
  readonly faults: FaultPeriod[] = []
  /** The number of injected faults. One of them, such as a partition, can affect many hosts. */
  faultCount = 0
  /** The final result of each write: its first success, or else its last failure. */
  readonly results: Map<Write, WriteAttempt['result']> = new Map()
  readonly #active = new Map<string, Omit<FaultPeriod, 'endMs'>>()

  addAttempt(write: Write, attempt: WriteAttempt): void {
    this.attempts.push(attempt)
    if (!isSuccess(this.results.get(write))) this.results.set(write, attempt.result)
  }

  /** Starts the listed faults that are new, and ends those that are no longer listed. */
  setFaults(faults: readonly Fault[], nowMs: number): void {
    const current = new Map(faults.map((fault) => [`${fault.host} ${fault.detail}`, fault]))
    for (const [key, fault] of this.#active) {
      if (current.delete(key)) continue
      this.#active.delete(key)
      this.faults.push({ ...fault, endMs: nowMs })
    }
    for (const [key, fault] of current) this.#active.set(key, { ...fault, startMs: nowMs })
  }
}

export function isSuccess(result: WriteAttempt['result'] | undefined): boolean {
  return result === 'acknowledged' || result === 'merged'
}
