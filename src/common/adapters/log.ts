/** Structured logging: one JSON object per line, on standard error. */

import { destination, pino, type DestinationStream } from 'pino'
import type { Log, LogLevel } from '../ports.ts'

/** The buffer size while the log is not writable. Further lines are dropped. */
const logBufferBytesMax = 1_048_576

export interface LogOptions {
  /** Lines below it are dropped. */
  readonly level: LogLevel
  /** Default: standard error, without a buffer, so that no line is lost in a crash. */
  readonly to?: DestinationStream
}

/** An `error` among the fields keeps its message, stack and cause. */
function serialisable(fields: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const entries = Object.entries(fields).map(([name, value]) => [
    name,
    value instanceof Error ? pino.stdSerializers.errWithCause(value) : value,
  ])
  return Object.fromEntries(entries) as Record<string, unknown>
}

/** Escapes characters that are valid in JSON but that a terminal treats as control codes or line breaks. */
function escaped(to: DestinationStream): DestinationStream {
  const code = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
  return {
    write: (line) => {
      to.write(line.replace(/[\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/g, code))
    },
  }
}

/**
 * Lines that fail to write, e.g. on a full disk, are retried with the next line. Logging errors never stop the process.
 */
function standardError(): DestinationStream {
  const to = destination({ fd: 2, sync: true, maxLength: logBufferBytesMax })
  to.on('error', () => undefined)
  return to
}

export function openLog(options: LogOptions): Log {
  const { level } = options
  const logger = pino(
    {
      level,
      base: { pid: process.pid },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      messageKey: 'event',
    },
    // defence: log-injection
    escaped(options.to ?? standardError()),
  )
  return {
    write: (lineLevel, event, fields = {}) => logger[lineLevel](serialisable(fields), event),
  }
}
