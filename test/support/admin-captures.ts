/** Reads `riak admin` commands and their output as captured from real Riak (`captures/admin-…`). */

import { readCapture } from './captures.ts'

export interface AdminCapture {
  readonly argv: readonly string[]
  readonly stdout: string
  /** The corrected exit code: Riak 3.2 exits with 0 even when its last line is `error`. */
  readonly exitCode: number
}

/** @param path - `admin-cluster/07-plan`. */
export function readAdminCapture(path: string): AdminCapture {
  const capture = readCapture(path)
  const end = capture.indexOf('\n')
  const [line = '', code] = capture.slice(0, end).split('  # rc=')
  const stdout = capture.slice(end + 1)
  const isFailed = /^(error|\{error,.*\})$/.test(stdout.trimEnd().split('\n').at(-1) ?? '')
  return {
    argv: line.replace(/^riak admin /, '').split(' '),
    stdout,
    exitCode: isFailed ? 1 : Number(code),
  }
}

/** Sorts the transfer counts, which real Riak prints in hash table order. */
export function normaliseLineOrder(text: string): readonly string[] {
  const lines = text.split('\n')
  const isTally = (line: string): boolean => /^ {2}\d+ (transfers|reassigned) from/.test(line)
  return [...lines.filter((line) => !isTally(line)), ...lines.filter(isTally).toSorted()]
}
