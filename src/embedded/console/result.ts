/** The result of a console command: its output and exit code. */

export interface ConsoleResult {
  /** Newline-terminated lines. */
  readonly stdout: string
  /** 1 if Riak's last line would be `error`, otherwise 0. Riak's own scripts exit with 0 in both cases. */
  readonly exitCode: number
  /** The caller should retry after this delay (`wait-for-service`). */
  readonly retryAfterMs?: number
}

/** Appends `ok`, which Riak 3 prints after a successful command. */
export function ok(...lines: readonly string[]): ConsoleResult {
  return plain(...lines, 'ok')
}

/** Appends the line that Riak prints after a failed command. */
export function failed(lines: readonly string[], last = 'error'): ConsoleResult {
  return { stdout: joinLines([...lines, last]), exitCode: 1 }
}

export function plain(...lines: readonly string[]): ConsoleResult {
  return { stdout: joinLines(lines), exitCode: 0 }
}

/** Returns usage text in response to invalid arguments. */
export function usage(...lines: readonly string[]): ConsoleResult {
  return { stdout: joinLines(lines), exitCode: 1 }
}

export function joinLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}
