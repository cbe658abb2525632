import type { LabNode, LabOperation } from '../../../common/cluster/lab-api.ts'
import { requireElement } from '../shared/dom.ts'

/** Binds the buttons that partition the running nodes into two halves and heal it. */
export function bindNetworkButtons(
  getNodes: () => readonly LabNode[],
  onAction: (action: LabOperation, nodes: readonly string[]) => void,
): void {
  requireElement('[data-act=cut]', HTMLElement).addEventListener('click', () => {
    const nodes = getNodes()
      .filter(({ state }) => state !== 'down')
      .map(({ name }) => name)
    onAction('cut', nodes.slice(0, Math.floor(nodes.length / 2)))
  })
  requireElement('[data-act=heal]', HTMLElement).addEventListener('click', () =>
    onAction('heal', []),
  )
}
