/**
 * What all checks share: their subject, test objects, and findings.
 *
 *     Subject ──▶ check.run asks ──facts──▶ judge…, which is pure and easy to test ──▶ findings
 */

import type { Clock, Random } from '../../kernel/ports.ts'
import type { Location } from '../../kernel/location.ts'
import type { Content, RiakKv, RiakLogin } from '../../riak/riak-kv.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { AnsweringNode, AskedNode } from './ask-nodes.ts'
import { listed } from '../../kernel/counted.ts'
import { ringpostModuleName } from '../../../mapreduce/ringpost-mapreduce.ts'
import { JobRefusedError } from '../../kernel/errors.ts'

export interface StoreToExamine {
  readonly site: string
  readonly clock: Clock
  readonly random: Random
  /** `host:port` each. */
  readonly addresses: readonly string[]
  /** The store, through all nodes. */
  readonly riak: RiakKv
  readonly blog: Blog
  /** The store is an embedded node of this program or of a server. */
  readonly isEmbedded: boolean
  readonly login?: RiakLogin | undefined
  readonly riakAdmin: string | undefined
}

/** What the checks can use. */
export interface Subject extends StoreToExamine {
  /** Each address of RIAK_NODES. */
  readonly nodes: readonly AskedNode[]
  readonly answering: readonly AnsweringNode[]
  /** Also run parts that are too slow for the start of a server. */
  readonly isThorough: boolean
  /** Look at every object, however long it takes. */
  readonly isWhole: boolean
  /** The command for Riak's own tool: `riak admin`, `riak-admin` (2.x), or RIAK_ADMIN. */
  readonly admin: string
}

export interface Check {
  readonly name: CheckName
  /** Quick enough for every start of a server. */
  readonly isQuick: boolean
  /** @throws StoreError, which becomes a finding. */
  readonly run: (subject: Subject) => Findings | Promise<Findings>
}

export type Findings = readonly Finding[]

/** For test objects. No site can have this name. */
export const probeBucket = '~doctor'
export const probeContent: Content = { value: new Uint8Array([49]), contentType: 'text/plain' }

/** The place of a test object. Its key is unique, because several doctors may run at the same time. */
export function probeAt(type: string, purpose: string, random: Random): Location {
  const key = `${purpose}/${Buffer.from(random.bytes(9)).toString('base64url')}`
  return { type, bucket: probeBucket, key }
}

/** Runs `work`, which may store a test object, and deletes the object afterwards. */
export async function withProbe<T>(riak: RiakKv, at: Location, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } finally {
    // If this fails, the object stays: it does no harm.
    await riak.delete(at).catch(() => undefined)
  }
}

/**
 * Asks the nodes by a job for what Protocol Buffers do not show.
 *
 * @returns the rows of `map_TOPIC` without their tag; undefined if the job is refused, which the check of the jobs reports.
 */
export async function askByJob(
  riak: RiakKv,
  topic: 'synced' | 'unqueried',
  inputs: readonly Location[],
): Promise<readonly string[][] | undefined> {
  const map = { language: 'erlang', module: ringpostModuleName, function: `map_${topic}` } as const
  try {
    const rows = await riak.mapReduce({ inputs, query: [{ map }] })
    return rows.flatMap((row) =>
      Array.isArray(row) && row[0] === topic ? [row.slice(1).map(String)] : [],
    )
  } catch (error) {
    if (error instanceof JobRefusedError) return undefined
    throw error
  }
}

/** For `--json`: these names must not change. */
export type CheckName =
  | 'runtime'
  | 'configuration'
  | 'akismet'
  | 'mail'
  | 'accounts'
  | 'comments'
  | 'nodes'
  | 'security'
  | 'cluster'
  | 'versions'
  | 'clocks'
  | 'bucket-types'
  | 'synced-writes'
  | 'dotted-versions'
  | 'secondary-indexes'
  | 'jobs'
  | 'settled'
  | 'disks'
  | 'centres'
  | 'siblings'
  | 'values'
  | 'quarantine'
  | 'listings'
  | 'verification'
  | 'export'
  | 'sites'

export interface Finding {
  /** Absent: the name of the check that found it. */
  readonly check?: CheckName
  /** `ok`: as it should be. `note`: it works, but is worth knowing. `wrong`: `advice` says what must be done. */
  readonly state: 'ok' | 'note' | 'wrong'
  /** A sentence without a full stop, which names the node, type, key or variable. */
  readonly what: string
  /** What to do, if possible as a command. */
  readonly advice?: string | undefined
}

export type NamedFinding = Finding & { readonly check: CheckName }

export function named(check: CheckName, findings: Findings): readonly NamedFinding[] {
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

/** One line, and the lines of the advice. */
export function showFinding({ state, what, advice }: Finding): string {
  const first = `${state.padEnd(5)}  ${what}`
  return advice === undefined ? first : `${first}\n${advice.replace(/^/gm, '       ')}`
}

/** `a`, `a and b`, `a, b and c`; more than `namedMax` end in `and 4 more`. */
export function list(names: readonly string[], namedMax = 5): string {
  const named = names.slice(0, namedMax)
  const rest = names.length - named.length
  return listed(rest > 0 ? [...named, `${rest} more`] : named)
}

/** `5 min ago`, `3 h ago`, `12 days ago`. */
export function ago(ms: number): string {
  const hours = ms / 3_600_000
  if (hours < 1) return `${Math.round(ms / 60_000)} min ago`
  return hours < 48 ? `${Math.round(hours)} h ago` : `${Math.round(hours / 24)} days ago`
}

const lineCharsMax = 160

/** Shortens a text to one line: Riak's errors may be Erlang terms of many lines. */
export function inOneLine(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim()
  return line.length > lineCharsMax ? `${line.slice(0, lineCharsMax)}…` : line
}
