import { requireElement } from '../shared/dom.ts'
import type { Action } from './api.ts'

/** Binds the buttons that partition the cluster into two halves and heal it. */
export function bindNetworkButtons(
  getNodes: () => readonly string[],
  onAction: (action: Action, nodes: readonly string[]) => void,
): void {
  requireElement('[data-act=cut]', HTMLElement).addEventListener('click', () => {
    const nodes = getNodes()
    onAction('cut', nodes.slice(0, Math.floor(nodes.length / 2)))
  })
  requireElement('[data-act=heal]', HTMLElement).addEventListener('click', () =>
    onAction('heal', []),
  )
}
