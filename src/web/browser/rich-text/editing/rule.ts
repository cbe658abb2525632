/** Input rules that work the same after a key and after an IME composition. */

import { InputRule, type InputRuleOptions } from 'prosemirror-inputrules'
import type { Transaction } from 'prosemirror-state'

import { marks } from '../schema.ts'
import { placeCaret } from './edits.ts'

/** The complete match is in the document between `from` and `to`, and the caret is after it. */
export type RuleEdit = (
  tr: Transaction,
  match: RegExpMatchArray,
  from: number,
  to: number,
) => boolean

/** A match may contain inline code, but not start or end in it. */
export function createRule(pattern: RegExp, edit: RuleEdit, options?: InputRuleOptions): InputRule {
  return new InputRule(
    pattern,
    ({ tr, doc }, match, from, replacedEnd, typed) => {
      const $end = doc.resolve(replacedEnd)
      if (!$end.parent.isTextblock || from < $end.start()) return null
      const to = from + match[0].length
      if (typed !== '') tr.insertText(typed, to - typed.length, replacedEnd)
      if ([from, to - 1].some((at) => tr.doc.rangeHasMark(at, at + 1, marks.code))) return null
      placeCaret(tr, to)
      return edit(tr, match, from, to) ? tr.scrollIntoView() : null
    },
    options,
  )
}
