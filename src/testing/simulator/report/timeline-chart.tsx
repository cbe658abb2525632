/** A lane for each server and node, with its faults and write requests, and a lane for availability. */

import type { FC } from 'hono/jsx'

import type { Outcome } from '../model/outcome.ts'
import type { WriteAttempt } from '../model/timeline.ts'
import { Band, Chart, DataTable, Legend, type Lane, type TimeScale } from './chart.tsx'
import type { Finding } from './findings.ts'
import { formatTime } from './text-report.ts'

const availabilityIntervals = 60
const requestRows = 3

/** Symbols differ in shape as well as in colour. */
const symbols = { acknowledged: '●', merged: '◆', rejected: '○', unavailable: '▲', violation: '✖' }

const Request: FC<{
  scale: TimeScale
  attempt: WriteAttempt
  kind: keyof typeof symbols
  y: number
}> = ({ scale, attempt, kind, y }) => (
  <g class={`request ${kind}`}>
    <title>{`${attempt.label} ${attempt.operation}: ${attempt.detail}`}</title>
    <path d={`M${scale.x(attempt.startMs)} ${y}H${scale.x(attempt.endMs)}`} />
    <text x={scale.x(attempt.endMs)} y={y + 4}>
      {symbols[kind]}
    </text>
  </g>
)

function buildAvailabilityLane(scale: TimeScale, attempts: readonly WriteAttempt[]): Lane {
  const height = 16
  const intervalMs = (scale.endMs - scale.startMs) / availabilityIntervals
  const content = Array.from({ length: availabilityIntervals }, (_, index) => {
    const period = {
      startMs: scale.startMs + index * intervalMs,
      endMs: scale.startMs + (index + 1) * intervalMs,
    }
    const sent = attempts.filter(
      ({ startMs }) => startMs >= period.startMs && startMs < period.endMs,
    )
    const failed = sent.filter(({ result }) => result === 'unavailable').length
    const band = {
      scale,
      period,
      label: `${sent.length - failed} of ${sent.length} requests served`,
    }
    return (
      sent.length > 0 && (
        <>
          <Band {...band} kind="acknowledged" height={height} />
          <Band {...band} kind="unavailable" height={Math.ceil((height * failed) / sent.length)} />
        </>
      )
    )
  })
  return { name: 'availability', height, content }
}

export const TimelineChart: FC<Outcome & { scale: TimeScale; findings: readonly Finding[] }> = ({
  scale,
  recording,
  findings,
}) => {
  const attempts = recording.attempts.toSorted((a, b) => a.endMs - b.endMs)
  const faults = recording.faults.toSorted((a, b) => a.startMs - b.startMs)
  const violating = new Set(findings.map(({ attempt }) => attempt))
  const lanes = recording.hosts.map((name): Lane => {
    const role = name.startsWith('s') ? 'server' : name.startsWith('c') ? 'client' : 'node'
    const height = role === 'node' ? 22 : 54
    const bands = faults
      .filter(({ host }) => host === name)
      .map((fault) => (
        <Band
          scale={scale}
          period={fault}
          kind={fault.kind}
          label={fault.detail}
          y={fault.kind === 'skew' ? height - 3 : 0}
          height={fault.kind === 'skew' ? 3 : height - 3}
        />
      ))
    const requests = attempts
      .filter(({ server }) => server === name)
      .map((attempt, index) => (
        <Request
          scale={scale}
          attempt={attempt}
          kind={violating.has(attempt) ? 'violation' : attempt.result}
          y={23 + 10 * (index % requestRows)}
        />
      ))
    return {
      name: `${role} ${name}`,
      height,
      content: [...bands, ...requests],
    }
  })
  return (
    <section>
      <h2>Requests and faults</h2>
      <p class="symbols">
        {Object.entries(symbols).map(([kind, symbol]) => (
          <span class={kind}>
            <b>{symbol}</b> {kind}
          </span>
        ))}
      </p>
      <Legend entries={{ network: 'network fault', down: 'down', skew: 'clock skew' }} />
      <Chart
        label="Timeline of requests and faults"
        scale={scale}
        findings={findings}
        lanes={[...lanes, buildAvailabilityLane(scale, attempts)]}
      />
      <DataTable
        title="All write requests"
        head={['Time', 'Step', 'Host', 'Duration', 'Result', 'Response']}
        rows={attempts.map(({ startMs, endMs, label, operation, server, result, detail }) => [
          formatTime(endMs),
          `${label} ${operation}`,
          server,
          `${endMs - startMs} ms`,
          result,
          detail,
        ])}
      />
      <DataTable
        title="All faults"
        head={['From', 'Until', 'Host', 'Fault']}
        rows={faults.map(({ startMs, endMs, host, detail }) => [
          formatTime(startMs),
          formatTime(endMs),
          host,
          detail,
        ])}
      />
    </section>
  )
}
