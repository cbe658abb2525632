/**
 * A retraction makes a post less public, as unpublishing or closing comments does. A save that has not seen one never
 * undoes it. Pure.
 *
 * Comparing values is not enough: a draft that was published and unpublished again looks unchanged. So each retraction
 * stores a unique tag in its revision, later revisions inherit it, and a save that reverses the retraction drops it. In a
 * merge, a tag that the base lacks is a retraction that the other side has not seen. Clocks play no part.
 *
 * Source: the observed-remove set of Shapiro, Preguiça, Baquero, Zawirski 2011, "Conflict-free Replicated Data Types".
 */

import { hashId, isSameJson } from '../canonical-json.ts'
import { sortedUnique } from '../lattice.ts'
import { textFieldNames, type PostFields } from './fields/post-fields.ts'
import type { RevisionFields, Visibility } from './schema.ts'

const retractions = [
  'unpublished',
  'deleted',
  'unlisted',
  'commentsClosed',
  'postponed',
  'webOnly',
] as const
export type Retraction = (typeof retractions)[number]

/** The retraction that each field can hold. A deleted post is also unpublished. */
export const retractedFields: ReadonlyMap<string, Retraction> = new Map([
  ['status', 'unpublished'],
  ['publishedAt', 'postponed'],
  ['unlisted', 'unlisted'],
  ['commentsClosed', 'commentsClosed'],
  ['webOnly', 'webOnly'],
])

/** Concurrent tags beyond this limit are replaced by a single tag, which counts as a new retraction. */
const tagsMax = 16

/** Whether the fields have the value that the retraction sets. */
function isInEffect(fields: Partial<Visibility>, retraction: Retraction): boolean {
  if (retraction === 'unpublished') return fields.status === 'draft' || fields.status === 'deleted'
  if (retraction === 'deleted') return fields.status === 'deleted'
  if (retraction === 'postponed') return typeof fields.publishedAt === 'string'
  return fields[retraction] === true
}

/** Whether the values alone prove a retraction. First revisions have no tags, and others may lack them. */
function isEvident({ status, publishedAt }: Visibility, retraction: Retraction): boolean {
  if (retraction !== 'unpublished') return retraction !== 'postponed'
  // Users enter dates in whole seconds, so a date with milliseconds was set by the server on publication.
  return status === 'deleted' || (publishedAt !== null && Date.parse(publishedAt) % 1_000 !== 0)
}

/**
 * A stored revision may keep the tags of a reversed retraction, so a tag is valid only while the field has the
 * retracted value.
 */
function readTags(fields: Visibility, retraction: Retraction): readonly string[] {
  if (!isInEffect(fields, retraction)) return []
  return fields.retractions?.[retraction] ?? (isEvident(fields, retraction) ? ['untagged'] : [])
}

export function isRetracted(fields: Visibility, retraction: Retraction): boolean {
  return readTags(fields, retraction).length > 0
}

/** Identifies the retractions that are in effect. */
export function listRetractionTags(fields: Visibility): readonly string[] {
  return retractions.flatMap((retraction) =>
    readTags(fields, retraction).map((tag) => `${retraction} ${tag}`),
  )
}

export function reversesRetraction(base: Visibility, saved: Visibility): boolean {
  return retractions.some(
    (retraction) => isRetracted(base, retraction) && !isRetracted(saved, retraction),
  )
}

/** The fields in which `saved` has a retraction that `base` lacks. */
export function pickNewRetractions(base: Visibility, saved: Visibility): Partial<PostFields> {
  const isNew = ([name]: [string, unknown]): boolean => {
    const retraction = retractedFields.get(name)
    return (
      retraction !== undefined && isRetracted(saved, retraction) && !isRetracted(base, retraction)
    )
  }
  return Object.fromEntries(Object.entries(saved).filter(isNew))
}

export function isRetractedSince(
  base: Visibility,
  side: Visibility,
  retraction: Retraction,
): boolean {
  const baseTags = readTags(base, retraction)
  return readTags(side, retraction).some((tag) => !baseTags.includes(tag))
}

function withTags(
  { retractions: _replaced, ...fields }: RevisionFields,
  choose: (retraction: Retraction) => readonly string[],
): RevisionFields {
  const entries = retractions.flatMap((retraction) => {
    const tags = isInEffect(fields, retraction) ? sortedUnique(choose(retraction)) : []
    return tags.length === 0
      ? []
      : [[retraction, tags.length > tagsMax ? [makeTag(tags)] : tags] as const]
  })
  return entries.length === 0 ? fields : { ...fields, retractions: Object.fromEntries(entries) }
}

const makeTag = (seed: unknown): string => hashId(seed).slice(0, 16)

/** The retractions that a request explicitly sets, even if its base already has these values. */
export function statedRetractions(
  input: Partial<PostFields>,
  nowMs: number,
): readonly Retraction[] {
  return retractions.filter((retraction) =>
    retraction === 'postponed'
      ? Date.parse(input.publishedAt ?? '') > nowMs
      : isInEffect(input, retraction),
  )
}

/**
 * Tags the retractions of a save, and drops the tags of those that it reverses.
 *
 * @param request - identifies the save; its hash is the tag.
 */
export function tagRetractions(
  base: RevisionFields,
  saved: RevisionFields,
  stated: readonly string[],
  request: unknown,
): RevisionFields {
  const isNew = (retraction: Retraction): boolean => {
    if (stated.includes(retraction)) return true
    if (retraction === 'postponed') return isPublishedLater(saved, base)
    return !isInEffect(base, retraction)
  }
  return withTags(saved, (retraction) => {
    if (isNew(retraction)) return [makeTag(request)]
    const isAdvanced = retraction === 'postponed' && isPublishedLater(base, saved)
    return isAdvanced ? [] : readTags(base, retraction)
  })
}

/** Whether `tagRetractions` tagged any of these retractions with `request`. */
export function isTaggedBy(fields: Visibility, request: unknown): boolean {
  return Object.values(fields.retractions ?? {}).some((tags) => tags.includes(makeTag(request)))
}

/** Gives `fields` the tags that every side has seen: those of their base, and those that they all have. */
export function withCommonTags(
  fields: RevisionFields,
  base: Visibility,
  sides: readonly Visibility[],
): RevisionFields {
  return withTags(fields, (retraction) => {
    const after = sides.map((side) => readTags(side, retraction))
    const common = after.flat().filter((tag) => after.every((tags) => tags.includes(tag)))
    return [...readTags(base, retraction), ...common]
  })
}

/** Gives merged fields the tags that neither side has dropped. */
export function mergeRetractionTags(
  merged: RevisionFields,
  base: Visibility,
  sides: readonly Visibility[],
): RevisionFields {
  return withTags(merged, (retraction) => {
    const before = readTags(base, retraction)
    const after = sides.map((side) => readTags(side, retraction))
    return after
      .flat()
      .filter((tag) => !before.includes(tag) || after.every((tags) => tags.includes(tag)))
  })
}

/** Applies the retractions of a head that cannot be merged yet, because it is unknown whether they were seen. */
export function applyRetractions(shown: RevisionFields, other: Visibility): RevisionFields {
  const has = (retraction: Retraction): boolean => isRetracted(other, retraction)
  if (!retractions.some(has)) return shown
  const restricted: RevisionFields = {
    ...shown,
    ...(has('unpublished') && shown.status === 'published' && { status: 'draft' }),
    ...(has('unlisted') && { unlisted: true }),
    ...(has('commentsClosed') && { commentsClosed: true }),
    ...(has('webOnly') && { webOnly: true }),
    ...(has('postponed') && !isPublishedLater(shown, other) && { publishedAt: other.publishedAt }),
  }
  return withTags(restricted, (each) => [...readTags(shown, each), ...readTags(other, each)])
}

/** False if either has no publication date. */
export function isPublishedLater(a: Visibility, b: Visibility): boolean {
  return Date.parse(a.publishedAt ?? '') > Date.parse(b.publishedAt ?? '')
}

const contentNames = [
  'title',
  'body',
  ...textFieldNames,
  'tags',
  'author',
  'relations',
  'data',
] as const

/** Whether the content differs, as opposed to where and to whom it is shown. */
export function isEdited(before: PostFields, after: PostFields): boolean {
  return contentNames.some((name) => !isSameJson(before[name], after[name]))
}
