/** Classifies the state of the cluster and counts the entries of outboxes. */

import { comments, notificationDueField } from '../../../buckets/comments/bucket.ts'
import { mentionsDueField, sentMentions } from '../../../buckets/webmentions/bucket.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import { unique } from '../../common/encoding/text.ts'
import { dayMs } from '../../common/time/time-zone.ts'
import type { BlogHealth, Ring, RingState } from '../blog/blog.ts'
import type { Monitoring, StoreStatus } from '../blog/monitoring-operations.ts'
import type { ClusterPhase } from '../objects/cluster-phase.ts'
import type { StoreCore } from '../objects/core.ts'
import type { ClockMonitor } from '../ring/clock-monitor.ts'
import { openServerRegistry } from '../ring/server-registry.ts'

/** One index query's worth. */
const countedCommentsMax = 1_000
/** Each post costs a read. */
const countedPostsMax = 100

export async function checkHealth({ riak, cluster }: StoreCore): Promise<BlogHealth> {
  const ping = riak.ping().then(() => true)
  const isResponding = (await ping.catch(ignoreStoreError)) === true
  const { rejectionReason } = riak.health()
  return { isResponding, isSettled: isResponding && cluster.isSettled(), rejectionReason }
}

function classifyRing(
  { fallbacks = 0, isSettled }: RingState,
  phase: ClusterPhase,
): StoreStatus['state'] {
  if (fallbacks > 0) return 'degraded'
  if (phase === 'rebalancing') return 'rebalancing'
  return isSettled ? 'healthy' : 'recovering'
}

export function openMonitoring(
  core: StoreCore,
  ring: Ring,
  clockMonitor: ClockMonitor,
): Monitoring {
  const { riak, site, clock, objects } = core
  return {
    status() {
      const { up, nodes = [], rejectionReason } = riak.health()
      return {
        state: up === 0 ? 'unreachable' : classifyRing(ring.state(), core.cluster.phase()),
        nodes,
        reachableNodes: up,
        isReadOnly: rejectionReason !== undefined,
      }
    },

    clockSkewMs: () => clockMonitor.skewMs(),

    onRiakCall: (listener) => riak.onCall?.(listener) ?? (() => undefined),

    servers: openServerRegistry(core),

    async replyBacklog() {
      const { entries } = await riak.queryIndex({
        type: comments.type,
        bucket: site,
        field: notificationDueField,
        // Older notifications are never sent.
        from: String(Math.max(0, clock.nowMs() - limits.emailRetryPeriodMs)),
        to: String(Number.MAX_SAFE_INTEGER),
        maxResults: countedCommentsMax,
      })
      return unique(entries.map(({ key }) => key)).length
    },

    async webmentionBacklog() {
      const { entries } = await riak.queryIndex({
        type: sentMentions.type,
        bucket: site,
        field: mentionsDueField,
        from: '0',
        // Every retry is due within a day. Later entries are scheduled posts.
        to: String(clock.nowMs() + dayMs),
        maxResults: countedPostsMax,
      })
      const keys = unique(entries.map(({ key }) => key))
      const found = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
        objects.read(sentMentions, key, 'edit'),
      )
      return found.reduce((sum, post) => sum + (post?.value?.waiting.length ?? 0), 0)
    },
  }
}
