/**
 * How many vnodes must answer each kind of read and write, and why.
 *
 * `pr` and `pw` are never used: they make requests fail while primary replicas are away, when this store must
 * go on working, and they do not prove that an object is absent either (measured on Riak 3.2.3).
 */

import { OperationError, StoreError, type StoreErrorCode } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { GetOptions, PutOptions } from '../../riak/riak-kv.ts'
import type { ReadTuning, WriteTuning } from '../blog/blog.ts'

/** After this a quorum write is sent again with w=dw=1. */
const quorumWriteTimeoutMs = 1_000
/** The last try, at one vnode, waits longer than a read: a busy disk must not refuse an edit. */
const lastWriteTimeoutMs = 15_000
/** After this a quorum read before a write is sent again with r=1. */
const quorumReadTimeoutMs = 1_000
/** Time for such a read with r=1 for a page, or where usually there is nothing. */
const anyVnodeTimeoutMs = 1_000
/** If a quorum does not find an object, all vnodes are asked; one that has it answers within this time. */
const absenceTimeoutMs = 500
/** Until then this is the longest timeout of a request that is followed by one that needs fewer vnodes. */
const doubtTimeoutMs = 400
/** While copies may be old, a page waits this long for all vnodes, and not again for `doubtMs` if one is later. */
const allForPageTimeoutMs = 100

export type ReadUse =
  /** A page for readers: the first vnode that has the object is enough. */
  | 'page'
  /**
   * Usually there is nothing, and a wrong "not found" does no harm: a new object is merged with what is
   * there, and settings have defaults. One attempt; no answer in time counts as "not found".
   */
  | 'expectAbsent'
  /** A page for readers while nodes are away or have just returned, when some vnodes have old copies. */
  | 'unsettledPage'
  /** A read for an editor, or before a write: must find everything that a quorum has acknowledged. */
  | 'edit'
  /** The same before a write that is merged with what is there, if it was not found. */
  | 'merge'

export interface ReadPlan {
  /** Before all others, where some vnodes may have old copies: all are waited for. Not again while one is silent. */
  readonly ifOld?: GetOptions
  readonly first: GetOptions
  /** While a quorum is silent, `first` is left out: a page reads ten objects, and would wait ten times. */
  readonly isImpatient?: boolean
  /** Last read, where one of the others failed, and none found it. */
  readonly ifFailed?: GetOptions
  /** "Not found" is enough. Otherwise `everyVnode` is asked: only all of them can say that an object is absent. */
  readonly mayMiss?: boolean
  /** No answer counts as "not found". */
  readonly isBestEffort?: boolean
}

const oneVnode: GetOptions = { r: 1, notFoundOk: false }
// A vnode that has the object answers within milliseconds. Do not wait long for one that does not answer at
// all.
export const everyVnode: GetOptions = {
  ...oneVnode,
  timeoutMs: absenceTimeoutMs,
  everywhere: true,
}
const anyVnode: GetOptions = { ...oneVnode, timeoutMs: anyVnodeTimeoutMs }
/**
 * Two of the three copies can lie on one node: no ring divides evenly among three ("Not all replicas will be on
 * distinct nodes"). If its disk is an old backup, a quorum of old copies answers, and Riak drops the write that
 * follows such a read: it has a number that the third copy has seen.
 */
const allVnodes: GetOptions = {
  r: 'all',
  notFoundOk: true,
  timeoutMs: absenceTimeoutMs,
  everywhere: true,
}

// A quorum finds every acknowledged write while its vnodes are there. With two of three away there is none,
// and shortly after their return it may say "not found" for objects that exist. The last try takes any answer, and has
// all the time that a request may take: without the post, a save on a busy cluster would be refused.
const edit: ReadPlan = {
  ifOld: allVnodes,
  first: { r: 'quorum', notFoundOk: true, timeoutMs: quorumReadTimeoutMs },
  ifFailed: { r: 1, notFoundOk: true, everywhere: true },
}

const readPlans: Readonly<Record<ReadUse, ReadPlan>> = {
  // A vnode that has just returned may be empty and say "not found". With notfound_ok=false that answer does
  // not count towards r: the read goes on until a vnode has the object, or two do not have it (basic_quorum;
  // without it, a third that does not answer would be waited for until the timeout).
  page: { first: { ...oneVnode, basicQuorum: true } },
  expectAbsent: {
    ifOld: { ...oneVnode, timeoutMs: allForPageTimeoutMs },
    first: { ...anyVnode, basicQuorum: true },
    isBestEffort: true,
  },
  // A node that was away answers as fast as the others, with old values. A quorum has what was written
  // meanwhile. If there is none in time, one vnode that has the object is enough for a page.
  unsettledPage: {
    ifOld: { ...allVnodes, timeoutMs: allForPageTimeoutMs },
    first: { r: 'quorum', notFoundOk: true, timeoutMs: limits.unsettledReadTimeoutMs },
    isImpatient: true,
    ifFailed: anyVnode,
  },
  edit,
  merge: { ...edit, mayMiss: true },
}

const writePlan: readonly PutOptions[] = [
  // Acknowledged by two of three disks: one may be lost.
  { w: 'quorum', timeoutMs: quorumWriteTimeoutMs },
  // One vnode is enough to accept an edit. If an earlier try was stored after all, storing the same bytes again changes
  // nothing.
  { w: 1, dw: 1, timeoutMs: quorumWriteTimeoutMs },
  // The node that was asked may have left the write to a silent one, which it waits for longer than that.
  { w: 1, dw: 1, timeoutMs: lastWriteTimeoutMs },
]

/** With `?r=` in the URL there is one read with that quorum, and an error if it is not met. */
export function planRead(use: ReadUse, tuning: ReadTuning | undefined): ReadPlan {
  const plan = readPlans[use]
  if (tuning?.r === undefined) return plan
  const { notFoundOk } = plan.first
  const first = { r: tuning.r, ...(notFoundOk === undefined ? {} : { notFoundOk }) }
  return { first, mayMiss: true }
}

/**
 * The tries of a write, one after the other. With `?w=` or `?dw=` there is one with these quorums, and an (indefinite)
 * error if they are not met.
 */
export function planWrite(tuning: WriteTuning | undefined): readonly PutOptions[] {
  if (tuning?.w === undefined && tuning?.dw === undefined) return writePlan
  return [{ w: tuning.w ?? 'quorum', ...(tuning.dw === undefined ? {} : { dw: tuning.dw }) }]
}

/** While a vnode is silent, it is not waited for as long: the others answer within milliseconds. */
export function inHaste<T extends GetOptions | PutOptions>(options: T): T {
  const { timeoutMs = 0 } = options
  return timeoutMs > doubtTimeoutMs ? { ...options, timeoutMs: doubtTimeoutMs } : options
}

/** Whether a request with fewer vnodes, or through another node, might succeed. */
export function isWorthAnotherTry(error: unknown): boolean {
  if (!(error instanceof StoreError)) return false
  return tryAgain.has(error.code)
}

const tryAgain: ReadonlySet<StoreErrorCode> = new Set([
  'BLOG_QUORUM_UNMET',
  'BLOG_TIMEOUT',
  'BLOG_UNAVAILABLE',
  'BLOG_OVERLOADED',
])

/** Whether a read failed because a vnode did not answer, and no other had the object. */
export function isSilence(error: unknown): boolean {
  if (!(error instanceof StoreError)) return false
  return error.code === 'BLOG_TIMEOUT' || error.code === 'BLOG_QUORUM_UNMET'
}

/** Prefers another node than the one that failed. */
export function pastNodeOf(error: unknown): { readonly avoid?: string } {
  const node = error instanceof StoreError ? error.node : undefined
  return node === undefined ? {} : { avoid: node }
}

/** If the second try was certainly not stored, the first one may be all the same. */
export function asUncertainAs(first: unknown, second: unknown): unknown {
  const mayBeStored = first instanceof StoreError && first.outcome === 'indefinite'
  if (!mayBeStored || !(second instanceof StoreError) || second.outcome === 'indefinite') {
    return second
  }
  const { code, message, node } = second
  return new OperationError(code, message, 'indefinite', { cause: second, node })
}
