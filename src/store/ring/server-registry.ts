/**
 * Lists the running servers and their versions. Each server maintains one last-write-wins entry in an internal catalog.
 *
 * The list is only displayed. A lost entry returns with the next heartbeat, and an expired entry that a merge restores
 * is filtered out again.
 */

import { catalogs, type CatalogRow } from '../../../buckets/indexes/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import type { Entry, Listing } from '../../../buckets/listing-schema.ts'
import { emptyDirectory, putEntries } from '../../../buckets/listing.ts'
import { throwLater, waitAtMost } from '../../kernel/async.ts'
import { ignoreStoreError } from '../../kernel/errors.ts'
import { jobTable } from '../../kernel/job-table.ts'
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

/** `count` holds the wall time, because the entry's clock stays ahead after the system clock is set back. */
const writtenAtMs = ({ data, clock }: Entry<CatalogRow>): number => data?.count ?? clock

export function openServerRegistry({ objects, clock, jobRunner }: StoreCore): ServerRegistry {
  const isRecent = (entry: Entry<CatalogRow>): boolean =>
    Math.abs(clock.nowMs() - writtenAtMs(entry)) < retentionMs

  async function write({ name, version }: ServerIdentity, present: boolean): Promise<void> {
    const found = await objects.read(catalogs, key, 'merge')
    const stored: Listing<CatalogRow> = found?.value ?? emptyDirectory()
    const nowMs = clock.nowMs()
    const own = {
      id: name,
      sort: '',
      clock: nextClock(nowMs, [stored.entries.find(({ id }) => id === name)?.clock ?? 0]),
      version,
      present,
      data: present ? { count: nowMs } : null,
    }
    const others = stored.entries
      .filter((entry) => entry.id !== name && isRecent(entry))
      .sort((a, b) => writtenAtMs(b) - writtenAtMs(a))
    const retained = new Set(others.slice(0, serversMax - 1))
    const entries = stored.entries.filter((entry) => retained.has(entry))
    await objects.put(catalogs, key, putEntries({ ...stored, entries }, [own]), found)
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
      const entries = (await objects.read(catalogs, key, 'edit'))?.value?.entries ?? []
      return entries
        .filter((entry) => entry.present && isRecent(entry))
        .map((entry) => ({
          name: entry.id,
          version: entry.version,
          seenAtMs: writtenAtMs(entry),
          isOverdue: clock.nowMs() - writtenAtMs(entry) > overdueMs,
        }))
    },
  }
}
