/**
 * Moderation decisions: deleting, marking as spam and unapproving win over every write that has not seen them. Pure.
 *
 * `decisions` is the register that is merged (`../retractable.ts`). `moderation` is its result for the current text, in
 * the exact form that MapReduce jobs read. If the two disagree in a stored comment, `moderation` was written later,
 * and takes precedence.
 */

import { systemActors } from '../../src/common/blog/reserved-names.ts'
import { mergeRetractable, writeRetractable, type Retractable } from '../retractable.ts'
import type { CommentStatus, CommentValue, Decision, Moderation } from './schema.ts'
import { isAsSubmitted, pickOverSubmission } from './submissions.ts'

type DecisionFields = Pick<CommentValue, 'moderation' | 'decisions'>

const severity: Readonly<Record<CommentStatus, number>> = {
  approved: 0,
  pending: 1,
  spam: 2,
  deleted: 3,
}

export const isStricter = (one: CommentStatus, other: CommentStatus): boolean =>
  severity[one] > severity[other]

/** A retraction of the whole comment outranks any decision about one text. */
function strictness({ status, judged }: Decision): number {
  return severity[status] + (judged === undefined ? severity.deleted : 0)
}

function readRegister({ moderation, decisions }: DecisionFields): Retractable<Decision> {
  const isCurrent = decisions?.clock === moderation.clock && decisions.status === moderation.status
  return isCurrent ? decisions : moderation
}

function toFields(register: Retractable<Decision>, currentHash: string): DecisionFields {
  const { causal, judged = currentHash, ...decision } = register
  return {
    moderation: { ...decision, judged },
    ...(causal === undefined ? {} : { decisions: register }),
  }
}

/** @param currentHash - the hash of the merged text. */
export function mergeDecisions(
  a: CommentValue,
  b: CommentValue,
  currentHash: string,
): DecisionFields {
  const winner = pickOverSubmission(a, b, 'moderation')
  const merged = mergeRetractable<Decision>(
    readRegister(winner ?? a),
    readRegister(winner ?? b),
    strictness,
  )
  return toFields(merged, currentHash)
}

/** Replaces the decisions in `value`. A person's retraction of the current text also covers concurrent edits. */
export function writeDecision(
  value: CommentValue,
  moderation: Moderation,
  currentHash: string,
  nonce: string,
): DecisionFields {
  const { judged, ...retraction } = moderation
  const isAutomatic = moderation.by === systemActors.check || moderation.by === systemActors.server
  const isRetraction = moderation.status !== 'approved' && !isAutomatic && judged === currentHash
  const previous = isAsSubmitted(value, 'moderation') ? undefined : readRegister(value)
  return toFields(
    writeRetractable<Decision>(previous, isRetraction ? retraction : moderation, nonce),
    currentHash,
  )
}

/** Whether a retraction applies to every version of the comment's text. */
export function isRetracted(value: CommentValue): boolean {
  return readRegister(value).judged === undefined
}

/** Marks a decision without a causal history as concurrent with all others, so that its clock cannot reverse a retraction. */
export function withCausalHistory(value: CommentValue): CommentValue {
  if (readRegister(value).causal !== undefined) return value
  return { ...value, decisions: writeRetractable<Decision>(undefined, value.moderation, '') }
}

/** Replaces the text hashes in all decisions. */
export function mapTextHashes(value: CommentValue, map: (hash: string) => string): DecisionFields {
  const rehash = <D extends Decision>(decision: D): D =>
    decision.judged === undefined ? decision : { ...decision, judged: map(decision.judged) }
  const moderation = rehash(value.moderation)
  if (value.decisions === undefined) return { moderation }
  const decisions = rehash(value.decisions)
  const { causal } = decisions
  if (causal?.heads === undefined) return { moderation, decisions }
  const heads = causal.heads.map(({ id, write }) => ({ id, write: rehash(write) }))
  return { moderation, decisions: { ...decisions, causal: { ...causal, heads } } }
}
