/** Finds the text that choosing an author gives. In the body, it includes the other author's edits that did not collide. */

import { mergeChoices } from '../../../../../buckets/text/merge-choices.ts'
import { lineMap, mergeText, sliceLines } from '../../../../../buckets/text/merge-text.ts'
import { isBlank } from '../../../../common/text.ts'
import type { ConflictView, Overlap } from '../../../../store/blog/blog.ts'
import { passageCharsMax } from './passages.ts'

interface Dispute {
  readonly field: ConflictView['field']
  readonly base?: string | undefined
  readonly versions: readonly { readonly text: string }[]
}

/** @returns a text for each version. */
function listChoiceTexts({ field, base, versions }: Dispute): readonly string[] {
  const texts = versions.map(({ text }) => text)
  if (field !== 'body' || base === undefined || texts.length !== 2) return texts
  if ([base, ...texts].some(({ length }) => length > passageCharsMax)) return texts
  const [earlier = '', later = ''] = texts
  const choices = mergeChoices({ base, earlier, later })
  return [choices.earlier, choices.later]
}

/** Later typing can collide with a whole side, but still fit into the result of each choice. */
export function listTypedChoiceTexts(overlap: Overlap): {
  readonly texts: readonly string[]
  readonly lacksLaterTyping: boolean
} {
  const { versions, joined, text: current, isEdited = false } = overlap
  const texts = listChoiceTexts(overlap)
  const isWhole = versions.every(({ text }, at) => text === texts[at])
  if (isWhole || joined === undefined) return { texts, lacksLaterTyping: isEdited }
  const merged = texts.map((text) => mergeText(joined, text, current))
  return merged.some(({ conflicts }) => conflicts.length > 0)
    ? { texts, lacksLaterTyping: isEdited }
    : { texts: merged.map(({ text }) => text), lacksLaterTyping: false }
}

/** @returns the texts for the hidden and the shown side. */
export function listSavedChoiceTexts(conflict: ConflictView): readonly string[] {
  const { field, base, hidden, shown } = conflict
  const isKnown = [base, hidden, shown].every((side) => side?.isUnreadable === false)
  return listChoiceTexts({
    field,
    base: isKnown ? base?.text : undefined,
    versions: [hidden, shown],
  })
}

/** Whether a working copy that has joined both sides of a saved conflict now has the result of a choice. */
export function isChosen(
  conflict: ConflictView,
  savedBody: string,
  typed: Readonly<Record<'title' | 'body', string>>,
): boolean {
  const { field, at, hidden, shown } = conflict
  if (field !== 'body' && field !== 'title') return true
  const isRemoved = (): boolean => {
    const lines = at && lineMap(savedBody, typed.body)?.(at)
    return lines !== undefined && isBlank(sliceLines(typed.body, lines))
  }
  return [hidden.text, shown.text, ...listSavedChoiceTexts(conflict)].some((text) =>
    isBlank(text)
      ? isRemoved()
      : `\n${typed[field]}\n`.includes(`\n${text.replace(/^\n+|(?<!\n)\n+$/g, '')}\n`),
  )
}
