/** Merges the fields that decide who sees a post. A retraction wins over a side that has not seen it. Pure. */

import { compareText } from '../../src/common/encoding/text.ts'
import { isEdited, isPublishedLater, isRetractedSince, type Retraction } from './retractions.ts'
import type { RevisionFields } from './schema.ts'

interface HasFields {
  readonly fields: RevisionFields
}

/** The merged value of a field. */
export interface Choice<Side> {
  readonly value: unknown
  readonly shown: Side
  /** The side whose change is lost, if any. */
  readonly hidden: Side | undefined
}

/** @returns undefined if no retraction applies to the field, which is then merged like any other. */
export function chooseVisibility<Side extends HasFields>(
  name: string,
  base: RevisionFields,
  sides: readonly [Side, Side],
): Choice<Side> | undefined {
  if (name === 'status') return chooseDeletion(base, sides) ?? chooseDraft(base, sides)
  if (name === 'publishedAt') return chooseDate(base, sides)
  if (name === 'withdrawn') {
    const shown = findWithdrawal(base, sides)
    return shown && { value: shown.fields.withdrawn, shown, hidden: undefined }
  }
  if (name !== 'unlisted' && name !== 'commentsClosed' && name !== 'webOnly') return undefined
  const [retracted] = retracting(base, sides, name)
  const shown = retracted ?? (name === 'unlisted' ? publishedAsUnlisted(sides) : undefined)
  return shown && { value: true, shown, hidden: undefined }
}

function retracting<Side extends HasFields>(
  base: RevisionFields,
  sides: readonly Side[],
  retraction: Retraction,
): Side[] {
  return sides.filter(({ fields }) => isRetractedSince(base, fields, retraction))
}

const opposite = <Side>([a, b]: readonly [Side, Side], side: Side): Side => (side === a ? b : a)

/** The side that withdrew the post since the base; if both did, the one with the later time. */
function findWithdrawal<Side extends HasFields>(
  base: RevisionFields,
  sides: readonly Side[],
): Side | undefined {
  const isNew = ({ fields }: Side): boolean =>
    fields.withdrawn !== base.withdrawn || isRetractedSince(base, fields, 'deleted')
  return sides
    .filter((side) => side.fields.withdrawn !== undefined && isNew(side))
    .sort((a, b) => compareText(a.fields.withdrawn ?? '', b.fields.withdrawn ?? ''))
    .at(-1)
}

/** An edit survives a concurrent deletion as a draft, with a conflict. A withdrawn post stays deleted. */
function chooseDeletion<Side extends HasFields>(
  base: RevisionFields,
  sides: readonly [Side, Side],
): Choice<Side> | undefined {
  const withdrawal = findWithdrawal(base, sides)
  const deleted = withdrawal ?? retracting(base, sides, 'deleted')[0]
  if (deleted === undefined) return undefined
  const other = opposite(sides, deleted)
  const hasUnseenEdit = isEdited(base, other.fields) && isEdited(deleted.fields, other.fields)
  return hasUnseenEdit && withdrawal === undefined && other.fields.status !== 'deleted'
    ? { value: 'draft', shown: other, hidden: deleted }
    : { value: 'deleted', shown: deleted, hidden: undefined }
}

/** A publication that loses to an unpublish is reported as a conflict. */
function chooseDraft<Side extends HasFields>(
  base: RevisionFields,
  sides: readonly [Side, Side],
): Choice<Side> | undefined {
  const [shown] = retracting(base, sides, 'unpublished')
  if (shown === undefined) return undefined
  const other = opposite(sides, shown)
  if (other.fields.status !== 'published') return undefined
  return { value: 'draft', shown, hidden: base.status === 'published' ? undefined : other }
}

function chooseDate<Side extends HasFields>(
  base: RevisionFields,
  sides: readonly [Side, Side],
): Choice<Side> | undefined {
  const [first, second] = retracting(base, sides, 'postponed')
  if (first === undefined) return undefined
  const shown =
    second !== undefined && isPublishedLater(second.fields, first.fields) ? second : first
  const other = opposite(sides, shown)
  const value = shown.fields.publishedAt
  const isOverruled = ![value, base.publishedAt].includes(other.fields.publishedAt)
  return { value, shown, hidden: isOverruled ? other : undefined }
}

/**
 * Returns the side that published the post as unlisted, if the other side is unpublished. In that case neither side has
 * listed it.
 */
function publishedAsUnlisted<Side extends HasFields>(sides: readonly Side[]): Side | undefined {
  const [published, other] = sides.filter(({ fields }) => fields.status === 'published')
  return other === undefined && published?.fields.unlisted === true ? published : undefined
}
