/**
 * Turns a user's choices for a post's open conflicts into one save.
 *
 * Pure. Invariants: conflicts without a choice stay open, and only the conflicting lines change. Lines that were edited
 * after the conflict arose are not overwritten, and their conflict stays open.
 */

import { isTextField } from '../../../../buckets/posts/fields/post-fields.ts'
import {
  formatPart,
  getFieldName,
  joinFields,
  parsePart,
  splitFields,
} from '../../../../buckets/posts/field-parts.ts'
import type { OpenConflict } from '../../../../buckets/posts/schema.ts'
import { isSameLines, sliceLines } from '../../../../buckets/text/merge-text.ts'
import { splitLines, type Range } from '../../../../buckets/text/hunks.ts'
import { findSimilarPairs, sharesHalf, subtract } from '../../../../buckets/text/similarity.ts'
import { findWords } from '../../../../buckets/text/tokens.ts'
import type { ConflictView, PostInput, PostView } from '../blog.ts'
import { movedSimilarityMin } from './find-moves.ts'
import { keepBoth, type BothVersions } from './keep-both.ts'
import { unavailableConflictPrefix } from '../revision-views.ts'

export const resolutions = ['later', 'shown', 'hidden', 'both', 'own'] as const
export type Resolution = (typeof resolutions)[number]

export interface Choice {
  readonly resolution: Resolution
  /** The custom text for the resolution `own`. */
  readonly customText: string
}

/** A choice has this id if its user saw the hidden text, which may have become unavailable since. */
export const getStoredId = ({ id }: ConflictView): string =>
  id.replace(unavailableConflictPrefix, '')

/** Whether the choice `both` is accepted. */
export function canKeepBoth({ field, hidden, shown }: ConflictView): boolean {
  const isText = field === 'body' || isTextField(field)
  return isText && hidden.text.trim() !== '' && shown.text.trim() !== ''
}

/** Keeps the indentation of the first line, which nests a list item or makes a code block. */
export const trimBlankLines = (text: string): string => text.replace(/^\s*\n/, '').trimEnd()

/** @param body - the text that `at` refers to. */
export function combineSides(
  { base, hidden, shown, at }: ConflictView,
  body: string,
): BothVersions {
  const [before, after] = at
    ? [sliceLines(body, [0, at[0]]), sliceLines(body, [at[1], Infinity])]
    : ['', '']
  // A side may have ended its own revision.
  const endLine = (text: string): string =>
    after === '' || /(^|\n)$/.test(text) ? text : `${text}\n`
  return keepBoth({
    versions: [hidden.text, shown.text].map(endLine),
    base: base === null || base.isUnreadable ? undefined : endLine(base.text),
    before,
    after,
  })
}

/** Whether an interface offers the choice `both`. */
export const offersBoth = (conflict: ConflictView, body: string): boolean =>
  isInPlace(conflict) && canKeepBoth(conflict) && combineSides(conflict, body).isOffered

/** Whether the field accepts custom replacement text. */
export function allowsCustomText({ field }: ConflictView): boolean {
  return isTextField(field) || ['title', 'body', 'slug'].includes(field)
}

/** Whether its lines are still in the text, so that they can be replaced. */
export function isInPlace({ field, at }: ConflictView): boolean {
  return field !== 'body' || at !== undefined
}

/** The current text of a field other than the body, unless that is the conflict's shown side. */
export function findLaterText(
  post: PostView,
  { field, part, shown }: ConflictView,
): string | undefined {
  if (field === 'body') return undefined
  const text = formatPart(post, part ?? field)
  return text === shown.text ? undefined : text
}

/** A choice replaces the field's current text, so the admin displays that as the shown side. */
export function withLaterText(post: PostView, conflict: ConflictView): ConflictView {
  const text = conflict.shown.isUnreadable ? undefined : findLaterText(post, conflict)
  if (text === undefined) return conflict
  return { ...conflict, shown: { ...conflict.shown, text, by: '', savedAt: post.updatedAt } }
}

export interface ResolvedChanges {
  readonly input: PostInput
  /** The ids of the conflicts that this save resolves. */
  readonly resolves: readonly string[]
}

export function applyResolutions(
  post: Pick<PostView, 'body' | 'data' | 'relations' | 'tagNames'> &
    Partial<Pick<PostView, 'conflicts'>>,
  conflicts: readonly ConflictView[],
  choices: ReadonlyMap<string, Choice>,
): ResolvedChanges {
  const resolves: string[] = []
  const parts = new Map<string, unknown>()
  const replacements: Replacement[] = []
  const stored = new Map(post.conflicts?.map((each) => [each.id, each]))
  const repeated = findRepeatedRestores(
    conflicts.filter((each) => choices.get(getStoredId(each))?.resolution === 'hidden'),
    stored,
  )
  for (const conflict of conflicts) {
    const id = getStoredId(conflict)
    const choice = choices.get(id)
    if (choice === undefined || choice.resolution === 'later') continue
    if (choice.resolution === 'shown') {
      resolves.push(id)
      continue
    }
    const text = chosenText(conflict, choice, post.body)
    if (text === undefined || repeated.has(conflict)) continue
    if (conflict.field !== 'body') {
      const part = conflict.part ?? conflict.field
      parts.set(part, conflict.hidden.value ?? parsePart(text, part))
      resolves.push(id)
    } else if (conflict.at !== undefined && matchesBody(post.body, conflict)) {
      replacements.push({ id, at: conflict.at, text, stored: stored.get(id) })
    }
  }
  const body = replaceLines(post.body, replacements)
  resolves.push(...body.done)
  if (body.text !== post.body) parts.set('body', body.text)
  const resolved = joinFields(new Map([...splitFields(post), ...parts]))
  const fields = Object.entries({ data: {}, relations: [], tagNames: [], ...resolved })
  const changed = new Set([...parts.keys()].map(getFieldName))
  const input = Object.fromEntries(fields.filter(([name]) => changed.has(name)))
  return { input, resolves }
}

/**
 * If one author deleted a paragraph, a second moved it and a third moved or reworded it, two conflicts hide it.
 *
 * @returns the conflicts whose hidden side would restore such text a second time.
 */
function findRepeatedRestores(
  conflicts: readonly ConflictView[],
  stored: ReadonlyMap<string, OpenConflict>,
): ReadonlySet<ConflictView> {
  const restores = conflicts.flatMap((conflict) => {
    const { at, base, hidden, shown } = conflict
    if (!at || splitLines(hidden.text).length <= splitLines(shown.text).length) return []
    const words = subtract(findWords(hidden.text), findWords(shown.text))
    const isInBase = sharesHalf(words, findWords(base?.text ?? ''))
    return { conflict, words, isInBase, revision: hidden.revision, stored: stored.get(conflict.id) }
  })
  const passages = restores.map(({ words }) => words)
  return new Set(
    findSimilarPairs(passages, passages).flatMap(({ from, to, similarity }) => {
      const first = restores[from]
      const second = restores[to]
      if (!first || !second || from >= to || similarity < movedSimilarityMin) return []
      // Similar lines are distinct if one revision has both, or each has its own original in the base.
      const isApart =
        first.stored?.base !== second.stored?.base ||
        Math.max(
          countBaseLinesBetween(first.stored, second.stored),
          countBaseLinesBetween(second.stored, first.stored),
        ) >= 0
      const isDistinct =
        first.revision === second.revision || (first.isInBase && second.isInBase && isApart)
      return isDistinct ? [] : second.conflict
    }),
  )
}

/**
 * Whether the body has the conflict's lines at the expected position. The post may have been read before its conflicts.
 */
function matchesBody(body: string, { at, shown }: ConflictView): boolean {
  return at !== undefined && isSameLines(sliceLines(body, at), shown.text)
}

/** @returns undefined if the chosen version is unavailable. */
function chosenText(
  conflict: ConflictView,
  { resolution, customText }: Choice,
  body: string,
): string | undefined {
  const { hidden, shown } = conflict
  if (resolution === 'own') return withSurroundingWhitespace(customText, shown.text || hidden.text)
  if (hidden.isUnreadable) return undefined
  if (resolution === 'hidden') return hidden.text
  if (shown.isUnreadable) return undefined
  return combineSides(conflict, body).text
}

/** Adds the blank lines around the old text, which separate paragraphs and are not in the form. */
function withSurroundingWhitespace(text: string, old: string): string {
  if (text.trim() === '') return ''
  const [before = ''] = /^\s*\n/.exec(old) ?? []
  const after = old.slice(old.trimEnd().length)
  return before + trimBlankLines(text) + after
}

interface Replacement {
  readonly id: string
  readonly at: Range
  readonly text: string
  readonly stored: OpenConflict | undefined
}

/** @returns the number of lines between two conflicts in their base, or a negative number unless the first precedes the second. */
function countBaseLinesBetween(upper?: OpenConflict, lower?: OpenConflict): number {
  if (!upper?.range || !lower?.range || upper.base !== lower.base) return -1
  const above = upper.range.base
  const below = lower.range.base
  return above[0] < below[1] ? below[0] - above[1] : -1
}

function compareLastFirst(a: Replacement, b: Replacement): number {
  const [aFrom, aTo] = a.stored?.range?.base ?? a.at
  const [bFrom, bTo] = b.stored?.range?.base ?? b.at
  return b.at[0] - a.at[0] || b.at[1] - a.at[1] || bFrom - aFrom || bTo - aTo
}

/**
 * Replaces from the last line to the first, so that line numbers stay valid. If two conflicts are about the same lines, one
 * stays open. Insertions at one position keep the order of their lines in the base.
 */
function replaceLines(
  body: string,
  replacements: readonly Replacement[],
): { readonly text: string; readonly done: readonly string[] } {
  const lines = [...splitLines(body)]
  const done: string[] = []
  let below: Replacement | undefined
  for (const replacement of replacements.toSorted(compareLastFirst)) {
    const { id, at, text } = replacement
    const [from, to] = at
    if (below && to > below.at[0]) continue
    if (from === below?.at[1]) {
      const distance = countBaseLinesBetween(replacement.stored, below.stored)
      if (distance < 0) continue
      // In an empty body, neither insertion includes a blank line to separate the paragraphs.
      if (distance > 0 && body.trim() === '' && text !== '' && below.text !== '')
        lines.splice(from, 0, '\n')
    }
    below = replacement
    const startsLine = text === '' || from === 0 || lines[from - 1]?.endsWith('\n') === true
    const endsLine = text === '' || text.endsWith('\n') || to >= lines.length
    if (!startsLine) lines[from - 1] = `${lines[from - 1] ?? ''}\n`
    lines.splice(from, to - from, `${text}${endsLine ? '' : '\n'}`)
    done.push(id)
  }
  return { text: lines.join(''), done }
}
