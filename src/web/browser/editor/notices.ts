/** Keeps edit conflicts and notices about replaced edits in the top bar, where they stay in view. */

import type { Fields } from '../admin/post-form.ts'
import { requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'
import { showParts } from './form.ts'
import { saveCaretPosition } from './scrolling.ts'

const bar = requireElement('.writing-bar', HTMLElement)

const findConflicts = () => document.querySelector<HTMLDetailsElement>('#edit-conflicts')

/** On a phone, the keyboard and the expanded conflicts would leave no room for the text. `#said` is focused on load. */
const smallScreen = matchMedia('(width <= 34rem), (height <= 30rem)')

const needsRoom = (): boolean =>
  smallScreen.matches && document.activeElement?.matches('#panes :not(#said), :read-write') === true

export const hasConflicts = (): boolean => findConflicts() !== null

/** The status to show instead of "Saved", while a conflict is open or its resolution is unpublished. */
export function readConflictStatus(): string | undefined {
  if (hasConflicts()) return messages.editorScript.savedWithConflict
  return document.querySelector('#closes-on-update')?.textContent
}

/**
 * Expands the edit conflicts and moves the focus to them.
 * @returns false if there are none.
 */
export function focusConflicts(): boolean {
  const conflicts = findConflicts()
  if (conflicts === null) return false
  conflicts.open = true
  conflicts.querySelector('summary')?.focus({ preventScroll: true })
  return true
}

export function setUpNotices(): void {
  placeNotices()
  const collapse = (): void => {
    if (needsRoom()) findConflicts()?.removeAttribute('open')
  }
  document.addEventListener('focusin', collapse)
  smallScreen.addEventListener('change', collapse)
}

function placeNotices(): void {
  const notices = requireElement('#unsaved', Element)
  const isUrgent = hasConflicts() || notices.querySelector('[name=dismiss]') !== null
  if (isUrgent === bar.contains(notices)) return
  if (isUrgent) bar.append(notices)
  else requireElement('#said', Element).after(notices)
}

function replaceParts(parts: Fields): void {
  const previous = findConflicts()
  const restoreFocus = (): void => {
    if (!focusConflicts()) body.view.focus()
  }
  showParts(parts, previous?.contains(document.activeElement) ? restoreFocus : undefined)
  findConflicts()?.toggleAttribute('open', previous?.open ?? !needsRoom())
  placeNotices()
}

export function showPartsAndNotices(parts: Fields | undefined): void {
  if (parts === undefined) return
  const restoreCaret = saveCaretPosition()
  const barHeight = bar.offsetHeight
  replaceParts(parts)
  if (bar.offsetHeight !== barHeight) restoreCaret()
}
