/** Check results and their formatting. */

import { joinWithAnd } from '../../../common/encoding/text.ts'
import { limits } from '../../../common/limits.ts'

/** For `--json`: these names must not change. */
export type CheckName =
  | 'runtime'
  | 'configuration'
  | 'akismet'
  | 'mail'
  | 'search'
  | 'accounts'
  | 'comments'
  | 'nodes'
  | 'security'
  | 'cluster'
  | 'ring'
  | 'versions'
  | 'clocks'
  | 'bucket-types'
  | 'write-quorums'
  | 'synced-writes'
  | 'dotted-versions'
  | 'secondary-indexes'
  | 'jobs'
  | 'settled'
  | 'handoff'
  | 'disks'
  | 'centres'
  | 'restore'
  | 'siblings'
  | 'values'
  | 'quarantine'
  | 'listings'
  | 'verification'
  | 'export'
  | 'sites'

export interface Finding {
  /** Defaults to the check that produced the finding. */
  readonly check?: CheckName
  /** `ok` and `note` need no action. For `wrong`, `advice` says what to do. */
  readonly state: 'ok' | 'note' | 'wrong'
  /** A sentence without a full stop, which names the node, type, key or variable. */
  readonly what: string
  /** What to do, if possible as a command. */
  readonly advice?: string | undefined
  /** Removed by `summariseOutage` before the finding is reported. */
  readonly outageRole?: OutageRole
}

/** How a finding relates to a node that is down. */
export type OutageRole =
  /** A node's address does not respond. The node may still serve the cluster. */
  | 'unreachable'
  /** The other members cannot reach a node. */
  | 'cause'
  /** Expected while a node is down. */
  | 'effect'
  /** The check has no result, which a node that is down explains. */
  | 'unchecked'

export function withOutageRole(outageRole: OutageRole, finding: Finding): Finding {
  return { ...finding, outageRole }
}

export type Findings = readonly Finding[]

export type NamedFinding = Finding & { readonly check: CheckName }

export function withCheckName(check: CheckName, findings: Findings): readonly NamedFinding[] {
  return findings.map((finding) => ({ check, ...finding }))
}

export function ok(what: string): Finding {
  return { state: 'ok', what }
}

export function note(what: string, advice?: string): Finding {
  return { state: 'note', what, advice }
}

export function wrong(what: string, advice: string): Finding {
  return { state: 'wrong', what, advice }
}

/** Formats a finding as one line, followed by its indented advice. */
export function formatFinding({ state, what, advice }: Finding): string {
  const first = `${state.padEnd(5)}  ${what}`
  return advice === undefined ? first : `${first}\n${advice.replace(/^/gm, '       ')}`
}

/** `a`, `a and b`, `a, b and c`; more than `namedMax` end in `and 4 more`. */
export function formatNames(names: readonly string[], namedMax = 5): string {
  const shown = names.slice(0, namedMax)
  const rest = names.length - shown.length
  return joinWithAnd(rest > 0 ? [...shown, `${rest} more`] : shown)
}

export function formatNodes(nodes: readonly { readonly node: string }[]): string {
  return formatNames(nodes.map(({ node }) => node))
}

/** `5 min ago`, `3 h ago`, `12 days ago`. */
export function formatAge(ms: number): string {
  const hours = ms / 3_600_000
  if (hours < 1) return `${Math.round(ms / 60_000)} min ago`
  return hours < 48 ? `${Math.round(hours)} h ago` : `${Math.round(hours / 24)} days ago`
}

const lineCharsMax = 160

/** Shortens a text to one line: Riak's errors may be Erlang terms of many lines. */
export function toSingleLine(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > lineCharsMax ? `${line.slice(0, lineCharsMax)}…` : line
}

/**
 * Truncates a long list of findings.
 * @param more - formats the note about the omitted ones.
 */
export function truncateFindings(findings: Findings, more: (count: number) => string): Findings {
  const rest = findings.length - limits.checkNamedMax
  return rest > 0 ? [...findings.slice(0, limits.checkNamedMax), note(more(rest))] : findings
}
