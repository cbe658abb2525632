/** Typed DOM helpers. */

/** @throws if the selector does not match an element of the given type. */
export function requireElement<T extends Element>(
  selector: string,
  type: new () => T,
  root: ParentNode = document,
): T {
  const element = root.querySelector(selector)
  if (element instanceof type) return element
  throw new Error(`Missing ${selector}`)
}

export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties?: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = Object.assign(document.createElement(tag), properties)
  element.append(...children)
  return element
}

export function createButton(label: string, onclick: () => void): HTMLButtonElement {
  return createElement('button', { type: 'button', onclick }, label)
}

/** Skips unchanged text, which screen readers would announce again. */
export function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text
}

/** Whether a key belongs to an input method, such as the Enter that confirms a word. */
export function isComposing(event: KeyboardEvent): boolean {
  // oxlint-disable-next-line typescript/no-deprecated -- Safari ends the composition before it sends the key.
  return event.isComposing || event.keyCode === 229
}

/** Whether an event should keep its default action, such as opening a link in a new tab or window. */
export function hasModifierKey(event: MouseEvent | KeyboardEvent): boolean {
  return event.ctrlKey || event.metaKey || event.shiftKey
}
