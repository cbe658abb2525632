/** The frame that all charts of a report share: named lanes above one time axis. */

import type { Child, FC } from 'hono/jsx'

import type { Outcome } from '../model/outcome.ts'
import type { Finding } from './findings.ts'
import { formatSeconds, formatTime } from './text-report.ts'

const width = 1_120
const labelWidth = 84
const marginRight = 20
const marginTop = 20
const axisHeight = 34
/** An upper estimate for the font of a band's label. */
const characterWidth = 6.3

export class TimeScale {
  readonly startMs: number
  readonly endMs: number
  readonly recoveredAtMs: number

  constructor({ recording: { startMs, recoveredAtMs }, summary }: Outcome) {
    this.startMs = startMs
    this.recoveredAtMs = Math.max(startMs, recoveredAtMs)
    this.endMs = this.recoveredAtMs + Math.min(summary.convergedMs ?? 0, 60_000) + 8_000
  }

  x(atMs: number): number {
    const share = Math.min(1, Math.max(0, (atMs - this.startMs) / (this.endMs - this.startMs)))
    return Math.round(labelWidth + share * (width - labelWidth - marginRight))
  }

  ticks(): readonly number[] {
    const spanMs = this.endMs - this.startMs
    const stepMs = [2_000, 5_000, 10_000, 30_000, 60_000].find((ms) => spanMs / ms <= 15) ?? 300_000
    const first = Math.ceil(this.startMs / stepMs)
    return Array.from(
      { length: Math.ceil(this.endMs / stepMs) - first },
      (_, index) => (first + index) * stepMs,
    )
  }
}

export interface Lane {
  readonly name: string
  readonly height: number
  readonly content: Child
}

/** A line through the chart at each violation. Where labels would overlap, it is only a short tick. */
const ViolationLines: FC<{ scale: TimeScale; findings: readonly Finding[]; bottom: number }> = ({
  scale,
  findings,
  bottom,
}) => {
  const byX = new Map(findings.map((each) => [scale.x(each.step?.atMs ?? Infinity), each]))
  let freeX = 0
  const lines = [...byX]
    .sort(([a], [b]) => a - b)
    .map(([x, { step, detail }]) => {
      const label = `✖ ${step?.label ?? 'final checks'}`
      const length = label.length * characterWidth + 8
      const left = Math.min(x - 4, width - length)
      const fits = left >= freeX
      if (fits) freeX = left + length
      return (
        <g class="violation line">
          <title>{detail}</title>
          <path d={`M${x} ${marginTop - 4}V${fits ? bottom : marginTop + 4}`} />
          {fits && (
            <text x={left} y="12">
              {label}
            </text>
          )}
        </g>
      )
    })
  return <>{lines}</>
}

export const Chart: FC<{
  label: string
  findings: readonly Finding[]
  scale: TimeScale
  lanes: readonly Lane[]
}> = ({ label, scale, lanes, findings }) => {
  const top = (index: number): number =>
    lanes.slice(0, index).reduce((sum, { height }) => sum + height + 4, marginTop)
  const bottom = top(lanes.length)
  const recoveryX = scale.x(scale.recoveredAtMs)
  return (
    <div class="scroll" tabindex={0} role="group" aria-label={label}>
      <svg viewBox={`0 0 ${width} ${bottom + axisHeight}`} role="img" aria-label={label}>
        {lanes.map(({ name, height, content }, index) => (
          <g transform={`translate(0 ${top(index)})`}>
            <text class="name" y={height / 2 + 4}>
              {name}
            </text>
            <rect
              class="lane"
              x={labelWidth}
              width={width - labelWidth - marginRight}
              height={height}
              rx="3"
            />
            {content}
          </g>
        ))}
        {scale.ticks().map((atMs) => (
          <text class="tick" x={scale.x(atMs)} y={bottom + 14}>
            {formatSeconds(atMs)}
          </text>
        ))}
        <path class="recovery" d={`M${recoveryX} ${marginTop - 4}V${bottom}`} />
        <text class="tick" x={recoveryX} y={bottom + 28}>
          faults end
        </text>
        <ViolationLines scale={scale} findings={findings} bottom={bottom} />
      </svg>
    </div>
  )
}

interface BandProps {
  readonly scale: TimeScale
  readonly period: { readonly startMs: number; readonly endMs: number }
  readonly kind: string
  readonly label: string
  readonly y?: number
  readonly height: number
}

/** A period in a lane. Its label is always a tooltip, and is also drawn if it fits. */
export const Band: FC<BandProps> = ({ scale, period, kind, label, y = 0, height }) => {
  const x = scale.x(period.startMs)
  const length = Math.max(1, scale.x(period.endMs) - x - 1)
  return (
    <g class={kind}>
      <title>{`${formatTime(Math.max(period.startMs, scale.startMs))}: ${label}`}</title>
      <rect x={x} y={y} width={length} height={height} rx="2" />
      {height >= 18 && label.length * characterWidth + 8 < length && (
        <text x={x + 5} y={y + 13}>
          {label}
        </text>
      )}
    </g>
  )
}

/** @param entries - descriptions by CSS class. */
export const Legend: FC<{ entries: Readonly<Record<string, string>> }> = ({ entries }) => (
  <ul class="legend">
    {Object.entries(entries).map(([kind, text]) => (
      <li class={kind}>{text}</li>
    ))}
  </ul>
)

interface TableProps {
  readonly title: string
  readonly head: readonly string[]
  readonly rows: readonly (readonly Child[])[]
}

export const Table: FC<TableProps> = ({ title, head, rows }) => (
  <div class="scroll" tabindex={0} role="group" aria-label={title}>
    <table>
      <thead>
        <tr>
          {head.map((cell) => (
            <th scope="col">{cell}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            {row.map((cell) => (
              <td>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </div>
)

/** A table that starts collapsed. */
export const DataTable: FC<TableProps> = (props) => (
  <details>
    <summary>{props.title}</summary>
    <Table {...props} />
  </details>
)
