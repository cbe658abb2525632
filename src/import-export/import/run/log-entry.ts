/** A run's entry in the import log. It is created just before the first write, so a run without writes has none. */

import { retryWhileBusy } from '../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Blog, RecordImportSteps } from '../../../store/blog/blog.ts'
import { runId } from './post-identity.ts'

export interface LogEntry {
  readonly sinceMs: number
  /** Set it before the first write. */
  timeZone?: string
  readonly begin: () => Promise<unknown>
  readonly note: RecordImportSteps
  /** If the store fails, the next import closes the entry. */
  end(): Promise<void>
}

export function createLogEntry(
  { importLog }: Blog,
  clock: Clock,
  name = '',
  path?: string,
): LogEntry {
  const sinceMs = clock.nowMs()
  let begun: Promise<() => Promise<void>> | undefined
  const begin = (): Promise<unknown> =>
    (begun ??= retryWhileBusy(clock, () =>
      importLog.begin(name, sinceMs, runId(path, sinceMs), entry.timeZone),
    ))
  const entry: LogEntry = {
    sinceMs,
    begin,
    async note(steps) {
      if (steps.length === 0) return
      await begin()
      await importLog.note(steps)
    },
    end: async () => begun?.then((end) => retryWhileBusy(clock, end)).catch(ignoreStoreError),
  }
  return entry
}
