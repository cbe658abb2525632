/** The buttons and keyboard behaviour of the formatting toolbar and its menus, after the ARIA Authoring Practices. */

import { createElement } from '../shared/dom.ts'

/** @param icon - an SVG path on a 16 × 16 grid. */
export function createIconButton(label: string, icon: string | undefined): HTMLElement {
  const innerHTML = icon
    ? `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${icon}"/></svg>`
    : ''
  return createElement('button', { type: 'button', ariaLabel: label, title: label, innerHTML })
}

const listVisible = (items: readonly HTMLElement[]): HTMLElement[] =>
  items.filter((item) => item.offsetParent !== null)

function moveFocus(
  event: KeyboardEvent,
  items: readonly HTMLElement[],
  [previous, next]: readonly [string, string],
): void {
  const visible = listVisible(items)
  const current = visible.findIndex((item) => item === event.target)
  if (current === -1 && event.target !== event.currentTarget) return
  const index = { [previous]: Math.max(current, 0) - 1, [next]: current + 1, Home: 0, End: -1 }[
    event.key
  ]
  if (index === undefined) return
  event.preventDefault()
  visible.at(index % visible.length)?.focus()
}

/** Makes the buttons a single Tab stop, within which the arrow keys move. */
export function bindToolbarKeys(toolbar: HTMLElement, buttons: readonly HTMLElement[]): void {
  const setTabStop = (stop: HTMLElement | undefined): void => {
    for (const button of buttons) button.tabIndex = button === stop ? 0 : -1
  }
  setTabStop(buttons[0])
  for (const button of buttons) button.addEventListener('focus', () => setTabStop(button))
  // A narrow screen hides some buttons.
  addEventListener('resize', () => setTabStop(buttons[0]))
  toolbar.addEventListener('keydown', (event) => {
    const isRtl = document.dir === 'rtl'
    moveFocus(event, buttons, isRtl ? ['ArrowRight', 'ArrowLeft'] : ['ArrowLeft', 'ArrowRight'])
  })
}

/**
 * @param onCancel - moves the focus out of the menu, which closes it.
 * @returns an element that contains the button and its menu.
 */
export function attachMenu(
  button: HTMLElement,
  items: readonly HTMLElement[],
  onCancel: () => void,
): HTMLElement {
  const menu = createElement(
    'div',
    { role: 'menu', tabIndex: -1, ariaLabel: button.ariaLabel },
    ...items,
  )
  const wrapper = createElement('div', { className: 'tool-menu' }, button, menu)
  const setOpen = (isOpen: boolean): void => {
    menu.hidden = !isOpen
    button.ariaExpanded = String(isOpen)
    if (isOpen) listVisible(items)[0]?.focus({ preventScroll: true })
  }
  setOpen(false)
  for (const item of items) item.tabIndex = -1
  button.ariaHasPopup = 'menu'
  button.addEventListener('click', ({ detail }) => {
    if (menu.hidden) setOpen(true)
    else onCancel()
    // A pointer preselects no item.
    if (detail > 0) menu.focus({ preventScroll: true })
  })
  button.addEventListener('keydown', (event) => {
    if (event.key !== 'ArrowDown') return
    event.preventDefault()
    setOpen(true)
  })
  menu.addEventListener('focusout', ({ relatedTarget }) => {
    if (!menu.contains(relatedTarget as Node | null)) setOpen(false)
  })
  menu.addEventListener('keydown', (event) => moveFocus(event, items, ['ArrowUp', 'ArrowDown']))
  return wrapper
}
