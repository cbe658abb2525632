/**
 * Lists the running servers and their versions. Each server maintains one last-write-wins entry in an internal catalog.
 *
 * The list is only displayed. A lost entry returns with the next heartbeat, and an expired entry that a merge restores
 * is filtered out again.
 */

import { catalogs } from '../../../buckets/indexes/bucket.ts'
import {
  parseHeartbeats,
  putHeartbeat,
  type HeartbeatRecord,
} from '../../../buckets/indexes/coordination.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { throwLater, waitAtMost } from '../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { jobTable } from '../../common/jobs/job-table.ts'
import type { ServerIdentity, ServerRegistry } from '../blog/monitoring-operations.ts'
import type { StoreCore } from '../objects/core.ts'

const key = 'ring/servers'
const overdueMs = 3 * jobTable['write-heartbeat'].everyMs
/** How long a server that crashed stays listed. */
const retentionMs = 3_600_000
/** Containers get a new host name on each start, so a crash loop adds entries. The oldest are dropped. */
const serversMax = 256
/** How long shutdown waits for the store. */
const unregisterWaitMs = 500

export function openServerRegistry({ objects, clock, jobRunner }: StoreCore): ServerRegistry {
  const isRecent = ({ writtenAtMs }: HeartbeatRecord): boolean =>
    Math.abs(clock.nowMs() - writtenAtMs) < retentionMs

  async function write({ name, version }: ServerIdentity, isRunning: boolean): Promise<void> {
    const found = await objects.read(catalogs, key, 'merge')
    const heartbeats = parseHeartbeats(found?.value)
    const writtenAtMs = clock.nowMs()
    const previousClock = heartbeats.find((each) => each.name === name)?.clock ?? 0
    const own = {
      name,
      version,
      isRunning,
      writtenAtMs,
      clock: nextClock(writtenAtMs, [previousClock]),
    }
    const retained = heartbeats
      .filter((each) => each.name !== name && isRecent(each))
      .sort((a, b) => b.writtenAtMs - a.writtenAtMs)
      .slice(0, serversMax - 1)
      .map((each) => each.name)
    await objects.put(catalogs, key, putHeartbeat(found?.value, own, new Set(retained)), found)
  }

  return {
    register(server) {
      const heartbeat = jobRunner.define('write-heartbeat', { run: () => write(server, true) })
      heartbeat.start()
      return async () => {
        const unregistered = heartbeat
          .stop()
          .then(() => write(server, false).catch(ignoreStoreError))
        await waitAtMost(clock, unregisterWaitMs, unregistered, throwLater)
      }
    },

    async list() {
      return parseHeartbeats((await objects.read(catalogs, key, 'edit'))?.value)
        .filter((heartbeat) => heartbeat.isRunning && isRecent(heartbeat))
        .map(({ name, version, writtenAtMs }) => ({
          name,
          version,
          seenAtMs: writtenAtMs,
          isOverdue: clock.nowMs() - writtenAtMs > overdueMs,
        }))
    },
  }
}
