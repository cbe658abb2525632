/**
 * Output of Riak's Clique-based commands: text and tables, or CSV and JSON with `--format=csv|json`. Pure.
 *
 *     | primary |182687704666362864775460604089535377456991567872 |8 |     every cell centred
 *
 * Source: basho/clique src/clique_human_writer.erl, clique_csv_writer.erl, clique_json_writer.erl, clique_table.erl.
 */

import { failed, ok, type ConsoleResult } from './result.ts'
import { table } from './table.ts'

/** Column name → cell. Numbers beyond 2^53 are `bigint`. */
export type Row = Readonly<Record<string, string | number | bigint>>

export type Report = readonly (
  | { readonly text: string }
  /** At least one row; all have the same columns. */
  | { readonly rows: readonly Row[] }
)[]

export type Format = 'human' | 'csv' | 'json'

export interface CliqueOptions {
  readonly format: Format
  readonly node: string | undefined
  /** Whether `--all` was given, which targets every member. */
  readonly isAll: boolean
  /** The positional arguments. */
  readonly positionals: readonly string[]
}

/** Parses `--format=csv`, `--node=N`, `--node N`, `-n N`, `--all` and `-a` in any position. */
export function readOptions(args: readonly string[]): CliqueOptions {
  const words: string[] = []
  const options = new Map<string, string>()
  let isAll = false
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] ?? ''
    if (arg === '--all' || arg === '-a') {
      isAll = true
      continue
    }
    const [, name, , value] = /^(--format|--node|-n)(=(.*))?$/.exec(arg) ?? []
    if (name === undefined) words.push(arg)
    else options.set(name === '-n' ? '--node' : name, value ?? args[++index] ?? '')
  }
  const format = options.get('--format')
  return {
    format: format === 'csv' || format === 'json' ? format : 'human',
    node: options.get('--node'),
    isAll,
    positionals: words,
  }
}

export function printReport(report: Report, format: Format = 'human'): ConsoleResult {
  if (format === 'json') {
    const parts = report.map((part) =>
      'text' in part ? JSON.stringify({ type: 'text', ...part }) : jsonTable(part),
    )
    return ok(`[${parts.join(',')}]`)
  }
  const lines = report.flatMap((part) => {
    if (format === 'csv') return 'text' in part ? [] : csv(part.rows)
    return 'text' in part ? part.text.split('\n') : [...formatTable(part.rows), '']
  })
  return ok(...lines)
}

export function invalid(...lines: readonly string[]): ConsoleResult {
  return failed(lines, '{error,1}')
}

function formatTable(rows: readonly Row[]): readonly string[] {
  const columns = Object.keys(rows[0] ?? {})
  return table(
    columns.map((name) => [name, name.length]),
    rows.map((row) => columns.map((name) => String(row[name]))),
  )
}

function csv(rows: readonly Row[]): string[] {
  const columns = Object.keys(rows[0] ?? {})
  const lines = rows.map((row) => columns.map((name) => String(row[name]).trim()).join(','))
  return [columns.join(','), ...lines].map((line) => `${line}\r`)
}

function jsonTable({ rows }: { readonly rows: readonly Row[] }): string {
  const value = (cell: string | number | bigint): string =>
    typeof cell === 'string' ? JSON.stringify(cell) : String(cell)
  const objects = rows.map((row) => {
    const fields = Object.entries(row).map(
      ([name, cell]) => `${JSON.stringify(name)}:${value(cell)}`,
    )
    return `{${fields.join(',')}}`
  })
  return `{"type":"table","table":[${objects.join(',')}]}`
}
