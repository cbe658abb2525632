import { createElement, requireElement } from '../shared/dom.ts'

const maxEntries = 60

export function logEvent(message: string): void {
  const log = requireElement('#log', HTMLElement)
  log.prepend(
    createElement('li', { textContent: `${new Date().toLocaleTimeString()}  ${message}` }),
  )
  while (log.children.length > maxEntries) log.lastChild?.remove()
}
