/** The `--html` report: one file without scripts or external resources. */

import { raw } from 'hono/html'
import type { FC } from 'hono/jsx'
import { renderToString } from 'hono/jsx/dom/server'

import type { Outcome } from '../model/outcome.ts'
import { getExplanation, getStatement } from '../model/report.ts'
import { TimeScale } from './chart.tsx'
import { listFindings, type Finding } from './findings.ts'
import { ReplicaCharts } from './replica-charts.tsx'
import { styles } from './styles.ts'
import { formatInterruption, formatSeconds, formatTime } from './text-report.ts'
import { TimelineChart } from './timeline-chart.tsx'
import { Diff } from './value-tables.tsx'

export interface ReportInput extends Outcome {
  readonly title: string
  readonly description: string
  /** The command that replays the run. */
  readonly command?: string
}

const Figures: FC<Outcome> = ({ summary, recording }) => {
  const { acknowledged, rejected, unavailable, merged, lost, undone, convergedMs, checksPassedMs } =
    summary
  const upperBound = checksPassedMs === null ? 'unknown' : `≤ ${formatSeconds(checksPassedMs)}`
  const hasBlog = recording.hosts.some((name) => name.startsWith('s'))
  const figures = {
    Faults: summary.faults,
    Acknowledged: acknowledged,
    ...(hasBlog && { Merged: merged }),
    Rejected: rejected,
    ...(hasBlog && { Lost: lost, 'Retractions undone': undone }),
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

/** Further cases are collapsed, so that the timeline stays near the top. */
const casesMax = 3

const Cases: FC<{ findings: readonly Finding[] }> = ({ findings }) => (
  <ul class="cases">
    {findings.map(({ step, detail, words }) => {
      const [cause, ...lines] = getExplanation(detail)
      return (
        <li>
          <b>✖ {step ? `${step.label} at ${formatTime(step.atMs)}` : 'final checks'}</b>{' '}
          {getStatement(detail)}
          {cause !== undefined && <div>{cause}</div>}
          {lines.length > 0 && <Diff lines={lines} words={words} />}
        </li>
      )
    })}
  </ul>
)

const Violations: FC<{ findings: readonly Finding[] }> = ({ findings }) => (
  <section class="violation">
    <h2>Violations</h2>
    {[...new Set(findings.map(({ violation }) => violation))].map((violation) => {
      const cases = findings.filter((finding) => finding.violation === violation)
      return (
        <>
          <h3>
            {violation.invariant}: expected that {violation.rule}
          </h3>
          <Cases findings={cases.slice(0, casesMax)} />
          {cases.length > casesMax && (
            <details>
              <summary>{cases.length - casesMax} more</summary>
              <Cases findings={cases.slice(casesMax)} />
            </details>
          )}
        </>
      )
    })}
  </section>
)

export function renderReport({ title, description, command, ...outcome }: ReportInput): string {
  const scale = new TimeScale(outcome)
  const { violations, interrupted } = outcome.summary
  const findings = listFindings(outcome)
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
          {violations.length > 0 && <Violations findings={findings} />}
          <TimelineChart {...outcome} findings={findings} scale={scale} />
          <ReplicaCharts {...outcome.recording} findings={findings} scale={scale} />
        </main>
      </body>
    </html>
  )
  return `<!doctype html>${renderToString(page)}\n`
}
