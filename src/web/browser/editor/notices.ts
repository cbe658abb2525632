/** Keeps edit conflicts and notices about replaced edits in the top bar, where they stay in view. */

import type { EditorView } from '@codemirror/view'

import type { Fields } from '../admin/post-form.ts'
import { requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { showParts } from './form.ts'

const bar = requireElement('.writing-bar', HTMLElement)

const findConflicts = () => document.querySelector<HTMLDetailsElement>('#edit-conflicts')

/** On a phone, the keyboard and the expanded conflicts would leave no room for the text. */
const smallScreen = matchMedia('(width <= 34rem), (height <= 30rem)')

export const hasConflicts = (): boolean => findConflicts() !== null

/** The status to show instead of "Saved", while a conflict is open or its resolution is unpublished. */
export function readConflictStatus(): string | undefined {
  if (hasConflicts()) return messages.editorScript.savedWithConflict
  return document.querySelector('#closes-on-update')?.textContent
}

/** Expands the edit conflicts and moves the focus to them. @returns false if there are none. */
export function focusConflicts(): boolean {
  const conflicts = findConflicts()
  if (conflicts === null) return false
  conflicts.open = true
  conflicts.querySelector('summary')?.focus({ preventScroll: true })
  return true
}

export function setUpNotices(): void {
  placeNotices()
  requireElement('#panes', Element).addEventListener('focusin', () => {
    if (smallScreen.matches) findConflicts()?.removeAttribute('open')
  })
}

function placeNotices(): void {
  const notices = requireElement('#unsaved', Element)
  const isUrgent = hasConflicts() || notices.querySelector('[name=dismiss]') !== null
  if (isUrgent === bar.contains(notices)) return
  if (isUrgent) bar.append(notices)
  else requireElement('#said', Element).after(notices)
}

function replaceParts(view: EditorView, parts: Fields): void {
  const previous = findConflicts()
  const restoreFocus = (): void => {
    if (!focusConflicts()) view.focus()
  }
  showParts(parts, previous?.contains(document.activeElement) ? restoreFocus : undefined)
  findConflicts()?.toggleAttribute(
    'open',
    previous?.open ?? !(view.hasFocus && smallScreen.matches),
  )
  placeNotices()
}

/** The line with the caret keeps its position on the screen, unless a new notice would cover it. */
export function showPartsAndNotices(view: EditorView, parts: Fields | undefined): void {
  if (parts === undefined) return
  const readCaretTop = () => view.coordsAtPos(view.state.selection.main.head)?.top
  const [before, barHeight] = [readCaretTop(), bar.offsetHeight]
  replaceParts(view, parts)
  if (!view.hasFocus || bar.offsetHeight === barHeight) return
  if (before === undefined || before < 0 || before > innerHeight) return
  const covered = bar.offsetHeight + requireElement('.formatting', HTMLElement).offsetHeight
  scrollBy(0, (readCaretTop() ?? before) - Math.max(before, covered))
}
