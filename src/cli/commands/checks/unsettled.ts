/** Tells the operator why the cluster is unsettled, and for how long. */

import { formatSettleTime } from '../../../common/cluster/unsettled.ts'
import { joinWithAnd, pluralise } from '../../../common/encoding/text.ts'
import type { Blog } from '../../../store/blog/blog.ts'

/** @returns a clause, or undefined if the cluster is settled. */
export function explainUnsettled(
  { ring, monitoring }: Pick<Blog, 'ring' | 'monitoring'>,
  testSettleMs?: number,
): string | undefined {
  const { isSettled, nodes, downNodes, settlesInMs } = ring.state()
  if (isSettled) return undefined
  const { state } = monitoring.status()
  const wait = formatSettleTime(testSettleMs)
  if (state === 'unreachable') return 'no node is reachable'
  if (state === 'degraded') {
    const subject = downNodes === undefined ? 'a node' : joinWithAnd(downNodes)
    const [is, it] = (downNodes?.length ?? 1) === 1 ? ['is', 'it returns'] : ['are', 'they return']
    return `${subject} ${is} down or cut off, and the cluster settles ${wait} after ${it}`
  }
  if (state === 'rebalancing')
    return `the cluster is rebalancing, and settles ${wait} after the last transfer`
  if (settlesInMs !== undefined)
    return `all nodes are up, but the cluster is recovering from a failure, and settles in ${pluralise(Math.ceil(settlesInMs / 1_000), 'second')}`
  return nodes === undefined
    ? 'not all nodes have been reached yet'
    : 'requests to the cluster are timing out'
}
