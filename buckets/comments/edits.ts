/**
 * Keeps the bodies that lose to a concurrent edit, for moderators. Pure.
 *
 * `text` is the latest edit, in the exact form that MapReduce jobs read. `edits` is a multi-value
 * register beside it (`../retractable.ts`). If their clocks differ, a later edit was stored in `text` alone.
 */

import { hashId } from '../canonical-json.ts'
import { mergeRetractable, readHeads, writeRetractable, type Retractable } from '../retractable.ts'
import { hasSeen } from '../displayed-version.ts'
import type { CommentEdit, CommentText, CommentValue } from './schema.ts'
import { isAsSubmitted, pickOverSubmission } from './submissions.ts'

/** An edit retains this many of the most recent bodies that it has not seen. */
const unseenMax = 16

function readRegister({ text: { body, clock }, edits }: CommentValue): Retractable<CommentEdit> {
  return edits?.clock === clock ? edits : { body, clock }
}

export function mergeEdits(a: CommentValue, b: CommentValue): Pick<CommentValue, 'edits'> {
  const winner = pickOverSubmission(a, b, 'text')
  const edits = mergeRetractable<CommentEdit>(
    readRegister(winner ?? a),
    readRegister(winner ?? b),
    () => 1,
  )
  return edits.causal === undefined ? {} : { edits }
}

/** The bodies of concurrent edits, other than the one that readers see. */
export function listOtherBodies(value: CommentValue): readonly string[] {
  const bodies = readHeads<CommentEdit>(readRegister(value)).flatMap(({ write }) => [
    ...(write.unseen ?? []),
    write.body,
  ])
  return [...new Set(bodies)].filter((body) => body !== value.text.body)
}

/** @param displayedVersion - the version of the body that was edited. Defaults to the current one. */
export function writeEdit(
  value: CommentValue,
  { body, clock }: CommentText,
  displayedVersion: string | undefined,
): Retractable<CommentEdit> {
  const isFirst = isAsSubmitted(value, 'text')
  const isStale =
    !isFirst && displayedVersion !== undefined && !hasSeen(displayedVersion, value.text.body)
  const unseen = [...listOtherBodies(value), ...(isStale ? [value.text.body] : [])].slice(
    -unseenMax,
  )
  const write = { body, clock, ...(unseen.length > 0 && { unseen }) }
  return writeRetractable<CommentEdit>(
    isFirst ? undefined : readRegister(value),
    write,
    hashId(write).slice(0, 8),
  )
}
