/** Reports progress as a bar on a terminal, and otherwise as periodic lines or IPC messages. */

import { MultiBar, Presets } from 'cli-progress'
import type { Clock } from '../kernel/ports.ts'
import type { Terminal } from './terminal.ts'

export interface Progress {
  /** @param total - 0 if it is unknown. */
  readonly begin: (total: number) => void
  readonly reached: (done: number) => void
  /** Prints a line above the bar. */
  readonly say: (text: string) => void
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

/** @param what - the unit, e.g. `posts`. */
export function showProgress(terminal: Terminal, clock: Clock, what: string): Progress {
  return terminal.isInteractive
    ? createBarProgress(terminal, what)
    : createLineProgress(terminal, clock, what)
}

function createBarProgress(terminal: Terminal, what: string): Progress {
  const bars = new MultiBar(
    {
      stream: process.stderr,
      format: `{bar} {value}/{total} ${what}  {duration_formatted}`,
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
    say: (text) => {
      if (single === undefined) terminal.tell(text)
      else bars.log(`${text}\n`)
    },
    end: () => bars.stop(),
  }
}

function createLineProgress(terminal: Terminal, clock: Clock, what: string): Progress {
  let total = 0
  let done = 0
  let reportedAtMs = 0
  let reportedCount = -1
  const report = (): void => {
    reportedAtMs = clock.monotonicMs()
    reportedCount = done
    if (terminal.send !== undefined) terminal.send({ progress: { done, total, what } })
    else terminal.tell(total > 0 ? `${done} of ${total} ${what}` : `${done} ${what}`)
  }
  return {
    begin: (count) => {
      total = count
      reportedAtMs = clock.monotonicMs()
    },
    reached: (count) => {
      done = count
      if (clock.monotonicMs() - reportedAtMs >= lineIntervalMs) report()
    },
    say: (text) => terminal.tell(text),
    end: () => {
      if (done !== reportedCount) report()
    },
  }
}
