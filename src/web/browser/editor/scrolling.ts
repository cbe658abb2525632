/** Keeps the caret's line steady, and clear of the sticky bars. */

import { requireElement } from '../shared/dom.ts'
import { body } from './body.ts'

/** With an on-screen keyboard open, phones pan the visible area away from the edge that the bars stick to. */
export function followVisualViewport(toolbar: HTMLElement): void {
  const update = (): void => {
    const top = visualViewport?.scale === 1 ? visualViewport.offsetTop : 0
    toolbar.style.setProperty('--viewport-top', `${top}px`)
  }
  for (const name of ['resize', 'scroll']) visualViewport?.addEventListener(name, update)
}

export function measureStickyBars(): number {
  const bars = ['.writing-bar', '.formatting'].flatMap(
    (selector) => document.querySelector<HTMLElement>(selector) ?? [],
  )
  return bars
    .filter((bar) => getComputedStyle(bar).position === 'sticky')
    .reduce((height, bar) => height + bar.offsetHeight, 0)
}

/** @returns a function that scrolls a visible caret back to where it is now on the screen, or else just below the bars. */
export function saveCaretPosition(): () => void {
  // Until the top bar sticks, scrolling would move its buttons.
  const isStuck = requireElement('.writing-bar', Element).getBoundingClientRect().top < 1
  const before = isStuck ? body.view.measureCaretTop() : undefined
  return () => {
    if (!body.hasFocus || before === undefined || before < 0 || before > innerHeight) return
    if (body.view.measureCaretTop() === undefined) body.view.scrollToCaret()
    const after = body.view.measureCaretTop() ?? before
    scrollBy(0, after - Math.max(before, measureStickyBars()))
  }
}
