/** The `--html` report: one file without scripts or external resources. */

import { raw } from 'hono/html'
import type { FC } from 'hono/jsx'
import { renderToString } from 'hono/jsx/dom/server'

import type { Outcome } from '../model/outcome.ts'
import type { Violation } from '../model/report.ts'
import { TimeScale } from './chart.tsx'
import { ReplicaCharts } from './replica-charts.tsx'
import { styles } from './styles.ts'
import { formatInterruption, formatSeconds } from './text-report.ts'
import { TimelineChart } from './timeline-chart.tsx'

export interface ReportInput extends Outcome {
  readonly title: string
  readonly description: string
  /** The command that replays the run. */
  readonly command?: string
}

const Figures: FC<Outcome> = ({ summary }) => {
  const { acknowledged, rejected, unavailable, merged, lost, undone, convergedMs, checksPassedMs } =
    summary
  const upperBound = checksPassedMs === null ? 'unknown' : `≤ ${formatSeconds(checksPassedMs)}`
  const figures = {
    Faults: summary.faults,
    Acknowledged: acknowledged,
    Merged: merged,
    Rejected: rejected,
    Lost: lost,
    'Retractions undone': undone,
    Availability: `${Math.floor(100 - (100 * unavailable) / Math.max(1, acknowledged + rejected))} %`,
    'Time to converge': convergedMs === null ? upperBound : formatSeconds(convergedMs),
  }
  return (
    <dl>
      {Object.entries(figures).map(([name, value]) => (
        <div>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

const Violations: FC<{ violations: readonly Violation[] }> = ({ violations }) => (
  <section>
    <h2>Violations</h2>
    {violations.map(({ invariant, rule, cases }) => (
      <>
        <h3>
          {invariant}: expected that {rule}
        </h3>
        <ul>
          {cases.map((detail) => (
            <li>{detail}</li>
          ))}
        </ul>
      </>
    ))}
  </section>
)

export function renderReport({ title, description, command, ...outcome }: ReportInput): string {
  const scale = new TimeScale(outcome)
  const { violations, interrupted } = outcome.summary
  const hasPassed = violations.length === 0 && !interrupted
  const page = (
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{`${title} · Ringpost`}</title>
        <style>{raw(styles)}</style>
      </head>
      <body>
        <main>
          <h1>
            {title}{' '}
            <span class={hasPassed ? 'acknowledged' : 'violation'}>
              {hasPassed ? 'Passed' : interrupted ? 'Interrupted' : 'Failed'}
            </span>
          </h1>
          <p>
            {description} {command !== undefined && <code>{command}</code>}
          </p>
          <Figures {...outcome} />
          {interrupted && formatInterruption(interrupted.unmet).map((line) => <p>{line}</p>)}
          {violations.length > 0 && <Violations violations={violations} />}
          <TimelineChart {...outcome} scale={scale} />
          <ReplicaCharts {...outcome.recording} scale={scale} />
        </main>
      </body>
    </html>
  )
  return `<!doctype html>${renderToString(page)}\n`
}
