/** Keeps a notice about overlapping or replaced edits in the top bar, where it stays in view. */

import type { EditorView } from '@codemirror/view'

import type { Fields } from '../admin/post-form.ts'
import { requireElement } from '../shared/dom.ts'
import { showParts } from './form.ts'

const bar = requireElement('.writing-bar', HTMLElement)

/** @returns whether the notices have moved into the bar. */
export function placeNotices(): boolean {
  const notices = requireElement('#unsaved', Element)
  const isUrgent = notices.querySelector('[name=dismiss]') !== null
  if (isUrgent === bar.contains(notices)) return false
  if (isUrgent) bar.append(notices)
  else requireElement('#said', Element).after(notices)
  return isUrgent
}

/** The line with the caret keeps its position on the screen, unless a new notice would cover it. */
export function showPartsAndNotices(view: EditorView, parts: Fields | undefined): void {
  const readCaretTop = () => view.coordsAtPos(view.state.selection.main.head)?.top
  const before = parts && view.hasFocus ? readCaretTop() : undefined
  showParts(parts)
  if (!placeNotices() || before === undefined || before < 0 || before > innerHeight) return
  const covered = bar.offsetHeight + requireElement('.formatting', HTMLElement).offsetHeight
  scrollBy(0, (readCaretTop() ?? before) - Math.max(before, covered))
}
