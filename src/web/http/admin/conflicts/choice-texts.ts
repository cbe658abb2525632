/** Finds the text that choosing an author gives. In the body, it includes the other author's edits that did not collide. */

import { mergeChoices } from '../../../../../buckets/text/merge-choices.ts'
import { lineMap, mergeText, sliceLines } from '../../../../../buckets/text/merge-text.ts'
import { isBlank } from '../../../../common/encoding/text.ts'
import type { ConflictView, Overlap } from '../../../../store/blog/blog.ts'
import { passageCharsMax } from './passages.ts'

interface Dispute {
  readonly field: ConflictView['field']
  readonly base?: string | undefined
  readonly versions: readonly { readonly text: string }[]
}

/** A text for each version. Undefined if each choice gives only what its author wrote. */
type ChoiceTexts = readonly string[] | undefined

function listChoiceTexts({ field, base, versions }: Dispute): ChoiceTexts {
  if (field !== 'body' || base === undefined || versions.length !== 2) return undefined
  const [earlier = '', later = ''] = versions.map(({ text }) => text)
  if ([base, earlier, later].some(({ length }) => length > passageCharsMax)) return undefined
  const choices = mergeChoices({ base, earlier, later })
  const isComplete = choices.earlier === earlier && choices.later === later
  return isComplete ? undefined : [choices.earlier, choices.later]
}

/** Later typing can collide with a whole side, but still fit into the result of each choice. */
export function listTypedChoiceTexts(overlap: Overlap): {
  readonly choices: ChoiceTexts
  readonly hasLaterTyping: boolean
} {
  const { joined, text: current, isEdited = false } = overlap
  const choices = listChoiceTexts(overlap)
  const merged = joined !== undefined && choices?.map((text) => mergeText(joined, text, current))
  return merged && merged.every(({ conflicts }) => conflicts.length === 0)
    ? { choices: merged.map(({ text }) => text), hasLaterTyping: false }
    : { choices, hasLaterTyping: isEdited }
}

/** @returns the texts for the hidden and the shown side. */
export function listSavedChoiceTexts({ field, base, hidden, shown }: ConflictView): ChoiceTexts {
  if ([base, hidden, shown].some((side) => side?.isUnreadable)) return undefined
  return listChoiceTexts({ field, base: base?.text, versions: [hidden, shown] })
}

/** Whether a working copy that has joined both sides of a saved conflict now has the result of a choice. */
export function isChosen(
  conflict: ConflictView,
  savedBody: string,
  typed: Readonly<Record<'title' | 'body', string>>,
): boolean {
  const { field, at, hidden, shown } = conflict
  if (field !== 'body' && field !== 'title') return true
  const isPresent = (text: string): boolean => {
    if (!isBlank(text))
      return `\n${typed[field]}\n`.includes(`\n${text.replace(/^\n+|(?<!\n)\n+$/g, '')}\n`)
    const lines = at && lineMap(savedBody, typed.body)?.(at)
    return lines !== undefined && isBlank(sliceLines(typed.body, lines))
  }
  return (
    [hidden.text, shown.text].some(isPresent) ||
    (listSavedChoiceTexts(conflict) ?? []).some(isPresent)
  )
}
