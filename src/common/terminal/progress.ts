/** Reports progress as a bar on a terminal, and otherwise as periodic lines or IPC messages. */

import { MultiBar, Presets } from 'cli-progress'
import type { Clock } from '../ports.ts'
import type { Terminal } from './terminal.ts'

export interface Progress {
  /** @param total - 0 if it is unknown. */
  readonly begin: (total: number) => void
  readonly reached: (done: number) => void
  /** Prints a line above the bar. */
  readonly printLine: (text: string) => void
  readonly end: () => void
}

/** Formats an import's summary line. */
export function formatImportCounts(
  counts: Readonly<Record<'created' | 'updated' | 'unchanged' | 'failed', number>>,
): string {
  const { created, updated, unchanged, failed } = counts
  return `created ${created}, updated ${updated}, unchanged ${unchanged}, failed ${failed}`
}

/** Time between two lines. */
const lineIntervalMs = 5_000

/** @param label - the unit, e.g. `posts`. */
export function showProgress(terminal: Terminal, clock: Clock, label: string): Progress {
  return terminal.isInteractive
    ? createBarProgress(terminal, label)
    : createLineProgress(terminal, clock, label)
}

function createBarProgress(terminal: Terminal, label: string): Progress {
  const bars = new MultiBar(
    {
      stream: process.stderr,
      format: `{bar} {value}/{total} ${label}  {duration_formatted}`,
      hideCursor: true,
      clearOnComplete: true,
      fps: 10,
      gracefulExit: false,
    },
    Presets.shades_classic,
  )
  let single: ReturnType<MultiBar['create']> | undefined
  return {
    begin: (total) => {
      single = bars.create(total, 0)
    },
    reached: (done) => single?.update(done),
    printLine: (text) => {
      if (single === undefined) terminal.printStderr(text)
      else bars.log(`${text}\n`)
    },
    end: () => bars.stop(),
  }
}

function createLineProgress(terminal: Terminal, clock: Clock, label: string): Progress {
  let total = 0
  let done = 0
  let reportedAtMs = 0
  let reportedCount = -1
  const report = (): void => {
    reportedAtMs = clock.monotonicMs()
    reportedCount = done
    if (terminal.send !== undefined) terminal.send({ progress: { done, total, what: label } })
    else terminal.printStderr(total > 0 ? `${done} of ${total} ${label}` : `${done} ${label}`)
  }
  return {
    begin: (count) => {
      total = count
      reportedAtMs = clock.monotonicMs()
    },
    reached: (count) => {
      done = count
      // Objects can be added after they were counted.
      if (total > 0) total = Math.max(total, done)
      if (clock.monotonicMs() - reportedAtMs >= lineIntervalMs) report()
    },
    printLine: (text) => terminal.printStderr(text),
    end: () => {
      if (done !== reportedCount) report()
    },
  }
}
