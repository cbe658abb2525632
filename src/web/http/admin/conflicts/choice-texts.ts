/** Finds the text that choosing an author gives. In the body, it includes the other author's edits that did not collide. */

import { mergeChoices } from '../../../../../buckets/text/merge-choices.ts'
import { lineMap, sliceLines } from '../../../../../buckets/text/merge-text.ts'
import { isBlank } from '../../../../common/text.ts'
import type { ConflictView } from '../../../../store/blog/blog.ts'
import { passageCharsMax } from './passages.ts'

interface Dispute {
  readonly field: ConflictView['field']
  readonly base?: string | undefined
  readonly versions: readonly { readonly text: string }[]
}

/** @returns a text for each version. */
export function listChoiceTexts({ field, base, versions }: Dispute): readonly string[] {
  const texts = versions.map(({ text }) => text)
  if (field !== 'body' || base === undefined || texts.length !== 2) return texts
  if ([base, ...texts].some(({ length }) => length > passageCharsMax)) return texts
  const [earlier = '', later = ''] = texts
  const choices = mergeChoices({ base, earlier, later })
  return [choices.earlier, choices.later]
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
