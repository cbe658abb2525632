/** Tracks a store's calls in progress, so that closing it can wait for them. */

import { Listeners } from '../common/concurrency/async.ts'
import { OperationError } from '../common/errors.ts'

export class Calls {
  readonly onClose: Listeners = new Listeners()
  readonly #running = new Set<Promise<unknown>>()
  #isClosed = false

  assertOpen(): void {
    if (this.#isClosed) throw new OperationError('BLOG_BAD_REQUEST', 'the store is closed')
  }

  async run<T>(work: () => Promise<T>): Promise<T> {
    this.assertOpen()
    const call = work()
    this.#running.add(call)
    return call.finally(() => this.#running.delete(call))
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.onClose.emit()
    await Promise.allSettled(this.#running)
  }
}
