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
): HTMLElementTagNameMap[Tag] {
  return Object.assign(document.createElement(tag), properties)
}

/** Whether a click should keep its default action of opening a link in a new tab or window. */
export function hasModifierKey(event: MouseEvent): boolean {
  return event.ctrlKey || event.metaKey || event.shiftKey
}
