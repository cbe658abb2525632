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

/** @param outageMessage - the page's own message for nodes that are down or recovering. */
export function explainUnsettled({ web, locale }: AdminContext, outageMessage: string): string {
  if (web.blog.ring.state().incompleteNodes !== undefined)
    return locale.admin.cluster.dataLossNotice
  const isRebalancing = web.blog.monitoring.status().state === 'rebalancing'
  return isRebalancing ? locale.admin.cluster.rebalancingNotice : outageMessage
}
