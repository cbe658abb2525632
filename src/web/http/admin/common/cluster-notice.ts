/** Tells users why a list may be incomplete. */

import type { AdminContext } from './admin-page.tsx'
import { fill } from '../../i18n/messages.ts'
import { formatRefillCommand } from '../../../../store/blog/actions/data-loss.ts'

/**
 * For administrators.
 * @returns undefined unless a node is known to have lost data.
 */
export function explainDataLoss({ web, locale }: AdminContext): string | undefined {
  const nodes = web.blog.ring.state().incompleteNodes
  return (
    nodes &&
    fill(locale.admin.cluster.dataLoss, {
      nodes: nodes.join(', '),
      command: formatRefillCommand(nodes),
    })
  )
}

/** @param outageMessage - the page's own message for when nodes are down, or the cause is unknown. */
export function explainUnsettled({ web, locale }: AdminContext, outageMessage: string): string {
  const messages = locale.admin.cluster
  const { incompleteNodes, settlesInMs } = web.blog.ring.state()
  if (incompleteNodes !== undefined) return messages.dataLossNotice
  if (web.blog.monitoring.status().state === 'rebalancing') return messages.rebalancingNotice
  return settlesInMs === undefined ? outageMessage : messages.recoveringNotice
}
