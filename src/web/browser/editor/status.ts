/** The save status, the error banner and the list of other editors. */

import { formatPlural } from '../admin/format.ts'
import { createElement, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { personColour } from '../working-copy/carets.ts'

type Content = readonly (Node | string)[]

/**
 * Returns a function that updates a live region only when its text changes. It does not compare with the DOM, which the
 * browser may have translated.
 */
function liveRegion(element: Element): (...content: Content) => void {
  let shown: string | undefined
  return (...content) => {
    const text = content
      .map((part) => (typeof part === 'string' ? part : part.textContent))
      .join('')
    if (text !== shown) element.replaceChildren(...content)
    shown = text
  }
}

/** `#kept` shows the save status. */
const statusElement = requireElement('#kept', Element)
const setStatus = liveRegion(statusElement)
const setPresence = liveRegion(requireElement('#others', Element))

/** `#trouble` is the error banner. */
export const showError = liveRegion(requireElement('#trouble', Element))

/** @param isAnnounced - false for routine autosaves, which would interrupt a screen reader at every pause. */
export function showStatus(text: string, isAnnounced = true): void {
  const ariaLive = isAnnounced ? 'polite' : 'off'
  if (statusElement.ariaLive !== ariaLive) statusElement.ariaLive = ariaLive
  setStatus(text)
}

export const hintElement = createElement('p', { className: 'hint', role: 'status' })
const hintMs = 10_000
let hintTimer: number | undefined

/** @param button - keeps the hint on the page until the caller replaces it. */
export function showHint(text: string, button?: HTMLElement): void {
  hintElement.textContent = text
  clearTimeout(hintTimer)
  if (button) hintElement.append(' ', button)
  else hintTimer = window.setTimeout(() => hintElement.replaceChildren(), hintMs)
}

export function showPresence(names: readonly string[]): void {
  if (names.length === 0) {
    setPresence()
    return
  }
  const list = new Intl.ListFormat(document.documentElement.lang).format(names)
  const title = formatPlural(messages.editorScript.othersEditing, names.length, { names: list })
  const avatars = names.map((name) => {
    const [initial = ''] = name
    const avatar = createElement(
      'span',
      { className: 'avatar', ariaHidden: 'true', title },
      initial,
    )
    avatar.style.background = personColour(name)
    return avatar
  })
  setPresence(...avatars, createElement('span', { className: 'unseen' }, title))
}
