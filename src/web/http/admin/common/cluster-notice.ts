/** Tells users why a list may be incomplete. */

import type { AdminContext } from './admin-page.tsx'

/** @param outageMessage - the page's own message for nodes that are down or recovering. */
export function explainUnsettled({ web, locale }: AdminContext, outageMessage: string): string {
  const isRebalancing = web.blog.monitoring.status().state === 'rebalancing'
  return isRebalancing ? locale.admin.cluster.rebalancingNotice : outageMessage
}
