/** Opens a search whose index runs in the test's own thread. */

import type { Clock, Log, Threads, AtomicFile } from '../../src/common/ports.ts'
import { openSearch, type Search } from '../../src/search/search.ts'
import type { SearchIndexerDeps } from '../../src/search/indexer-deps.ts'
import { recordingLog } from './open-blog.ts'
import { realClock } from './real-clock.ts'
import { searchThreads } from '../../src/testing/simulator/world/search-threads.ts'

export interface MemoryFile extends AtomicFile {
  bytes: Uint8Array | undefined
  failure: Error | undefined
  replacements: number
}

export function memoryFile(): MemoryFile {
  return {
    bytes: undefined,
    failure: undefined,
    replacements: 0,
    async read() {
      return this.bytes
    },
    async replace(bytes) {
      if (this.failure) throw this.failure
      this.replacements += 1
      this.bytes = bytes.slice()
    },
  }
}

/** Runs timers without a delay on the event loop, so that the indexer's job wakes while a virtual clock stands still. */
function withImmediateTimers(clock: Clock): Clock {
  return {
    ...clock,
    after(delayMs, task) {
      if (delayMs > 0) return clock.after(delayMs, task)
      const immediate = setImmediate(task)
      return { cancel: () => clearImmediate(immediate) }
    },
  }
}

export function searchOn(
  blog: SearchIndexerDeps['blog'],
  options: {
    readonly clock?: Clock
    readonly log?: Log
    readonly file?: AtomicFile
    readonly threads?: Threads
    readonly bytesMax?: number
    readonly pendingChangesMax?: number
  } = {},
): Search {
  const clock = options.clock ?? realClock()
  return openSearch({
    blog,
    clock: withImmediateTimers(clock),
    log: options.log ?? recordingLog(),
    threads: options.threads ?? searchThreads(clock),
    file: options.file ?? memoryFile(),
    program: new URL('about:blank'),
    pendingChangesMax: options.pendingChangesMax,
    ...(options.bytesMax === undefined ? {} : { bytesMax: options.bytesMax }),
  })
}

/** Options for `openTestApp`, so that its pages offer search. The index is never started. */
export const withSearch = {
  search: ({ blog, clock }: Pick<SearchIndexerDeps, 'blog' | 'clock'>): Search =>
    searchOn(blog, { clock }),
}
