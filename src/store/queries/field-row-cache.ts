/**
 * Caches the rows of each content type, and updates them by rereading the posts that change.
 *
 *     a cacheable query   rereads the posts that events have named
 *     a fresh query       also those that the indexes show to have changed, whichever server saved them
 *
 * Invariant: a fresh query misses no save that a full load would find. If that is uncertain, it loads all rows.
 */

import { LRUCache } from 'lru-cache'

import { KeyedQueue } from '../../common/concurrency/async.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { ChangeWatcher } from '../blog/blog.ts'
import {
  listSavedPosts,
  omitLatest,
  openPostSnapshots,
  type PostSnapshot,
} from '../follower/post-snapshots.ts'
import type { StoreCore } from '../objects/core.ts'
import { hasReadQuorum } from '../objects/quorums.ts'
import {
  fieldRowsMax,
  listRowless,
  loadRows,
  missingRowsMax,
  rereadRows,
  rowOverheadBytes,
  type FieldRows,
  type LoadedRows,
} from './field-rows.ts'
import type { QueryContext } from './scans.ts'

/** Rows are loaded again after this long, in case a change was missed. */
const ttlMs = 30_000
const snapshotEntryBytes = 150

export interface FieldRowCache {
  readonly readFieldRows: (context: QueryContext) => Promise<LoadedRows>
  /** Whether `readFieldRows` will probably not load all rows. */
  readonly hasFieldRows: (context: QueryContext) => boolean
}

interface CacheEntry {
  readonly loaded: LoadedRows
  /** When all rows began to load. Monotonic. */
  readonly loadedMs: number
  /** The rows reflect every event before this time. Monotonic. */
  readonly updatedMs: number
  /** The rows reflect every server's saves before this time. Epoch ms. */
  readonly checkedMs: number
  /** Taken before the rows were last loaded or checked. */
  readonly snapshot: PostSnapshot | undefined
}

interface FieldRowCacheOptions extends StoreCore {
  readonly changes: Pick<ChangeWatcher, 'isCurrent'>
  /** Called if too many posts have no row. */
  readonly onUnindexed: () => void
}

const toKey = ({ query }: QueryContext): string => JSON.stringify([query.type, query.kind])
const isFresh = ({ query }: QueryContext): boolean => query.isCacheable !== true
const needsOwnLoad = ({ query, tuning }: QueryContext): boolean =>
  query.isAnonymous !== true && hasReadQuorum(tuning)
/** A longer snapshot would cost more than a load, which lists two entries for each row. */
const limitSnapshot = (loaded: LoadedRows | undefined): number =>
  missingRowsMax + 2 * (typeof loaded === 'object' ? loaded.rows.length : fieldRowsMax)

export function openFieldRowCache(options: FieldRowCacheOptions): FieldRowCache {
  const { clock, clockCheck, cluster, events, objects, changes } = options
  const cache = new LRUCache<string, CacheEntry>({ maxSize: objects.cacheBytes })
  const changedAtMs = createLruCache<number>(missingRowsMax + 1)
  const takeSnapshot = openPostSnapshots(options)
  const queue = new KeyedQueue()
  /** Updates that have not begun, so that every query that joins one precedes its reads. */
  const waiting = new Map<string, Promise<LoadedRows>>()
  let clearedMs = -Infinity

  const noteChange = (id: string): void => void changedAtMs.set(id, clock.monotonicMs())
  const listChanged = (sinceMs: number): readonly string[] =>
    [...changedAtMs].filter(([, atMs]) => atMs >= sinceMs).map(([id]) => id)
  const clear = (): void => {
    clearedMs = clock.monotonicMs()
    cache.clear()
  }
  events.subscribe({
    erased: clear,
    many: clear,
    post: ({ id }) => noteChange(id),
    comment: null,
    settings: null,
    crosspost: null,
  })
  // An import reports its posts only when it writes their listings.
  events.on('created', ({ type, key }) => type === 'posts' && noteChange(key))

  const isUpdatable = (loaded: LoadedRows | undefined): loaded is FieldRows =>
    typeof loaded === 'object' && loaded.wasSteady && !loaded.hasUnread && cluster.isSteady()

  function getUnexpired(context: QueryContext): CacheEntry | undefined {
    const entry = cache.get(toKey(context))
    const lasts = entry?.loaded === 'too-large' || isFresh(context) || changes.isCurrent(false)
    const ageMs = clock.monotonicMs() - (entry?.loadedMs ?? -Infinity)
    return ageMs < (lasts ? ttlMs : limits.pageFreshMs) ? entry : undefined
  }

  const isUsable = (context: QueryContext, { loaded, updatedMs }: CacheEntry): boolean =>
    loaded === 'too-large' || (!isFresh(context) && listChanged(updatedMs).length === 0)

  function store(context: QueryContext, entry: CacheEntry): LoadedRows {
    const { loaded, loadedMs, snapshot } = entry
    const rowBytes = typeof loaded === 'string' ? 0 : loaded.bytes
    const size = rowOverheadBytes + rowBytes + snapshotEntryBytes * (snapshot?.entries.size ?? 0)
    if (loaded === 'too-large' || loadedMs >= clearedMs + limits.listingLagMs)
      cache.set(toKey(context), entry, { size })
    return loaded
  }

  async function load(context: QueryContext, taken: PostSnapshot | undefined) {
    const [loadedMs, checkedMs] = [clock.monotonicMs(), clock.nowMs()]
    const loaded = await loadRows(context)
    if (loaded === 'unindexed') options.onUnindexed()
    // An index query reads one replica, which may lag, so the next query rereads the latest changes if they are few.
    const laggedMs = loadedMs - limits.listingLagMs
    const updatedMs = listChanged(laggedMs).length > missingRowsMax ? loadedMs : laggedMs
    const snapshot = taken && taken.entries.size <= limitSnapshot(loaded) ? taken : undefined
    return store(context, { loaded, loadedMs, updatedMs, checkedMs, snapshot })
  }

  /** Finds other servers' saves. `ids` is undefined if some may be missing. */
  async function check(context: QueryContext, cached: CacheEntry | undefined) {
    if (!cluster.isSteady() || !clockCheck.isCorrect()) return undefined
    const checkedMs = clock.nowMs()
    // A second head may leave the timestamp unchanged. Merging the heads raises it, so the snapshot must come last.
    const rowless = cached ? await listRowless(context) : []
    const entriesMax = limitSnapshot(cache.peek(toKey(context))?.loaded)
    const snapshot = await takeSnapshot(cached?.checkedMs ?? checkedMs, entriesMax)
    return { checkedMs, snapshot, ids: listSavedPosts(cached?.snapshot, snapshot)?.concat(rowless) }
  }

  /** @returns undefined if all rows must be loaded instead. */
  async function reread(context: QueryContext, cached: CacheEntry, saved: readonly string[]) {
    const updatedMs = clock.monotonicMs()
    const ids = [...new Set([...saved, ...listChanged(cached.updatedMs)])]
    if (!isUpdatable(cached.loaded) || ids.length > missingRowsMax) return undefined
    const loaded = await rereadRows(context, cached.loaded, ids)
    if (!isUpdatable(loaded) || loaded.rows.length > fieldRowsMax) return undefined
    return store(context, { ...cached, loaded, updatedMs })
  }

  async function update(context: QueryContext): Promise<LoadedRows> {
    const cached = getUnexpired(context)
    if (cached && isUsable(context, cached)) return cached.loaded
    const earlier = cache.peek(toKey(context))?.snapshot
    if (!isFresh(context))
      return (cached && (await reread(context, cached, []))) ?? load(context, earlier)
    const checked = await check(context, cached).catch(ignoreStoreError)
    if (checked === undefined) return load(context, earlier)
    const { ids, checkedMs, snapshot } = checked
    // The snapshot may show a save that has reached only one replica so far, and no later snapshot finds it again.
    const everyReplica = { ...context, tuning: { ...context.tuning, r: 'all' } } as const
    const updated =
      cached && ids && (await reread(everyReplica, { ...cached, checkedMs, snapshot }, ids))
    return updated ?? load(context, omitLatest(earlier, snapshot))
  }

  return {
    hasFieldRows: (context) => !needsOwnLoad(context) && isUpdatable(getUnexpired(context)?.loaded),

    async readFieldRows(context) {
      const cached = getUnexpired(context)
      if (cached && isUsable(context, cached)) return cached.loaded
      if (needsOwnLoad(context)) return load(context, cached?.snapshot)
      const key = toKey(context)
      const updateKey = `${key} ${isFresh(context)}`
      const result =
        waiting.get(updateKey) ??
        Promise.resolve().then(() =>
          queue.run(key, () => {
            waiting.delete(updateKey)
            // Other queries share the result, so this one's quorum must not apply.
            return update({ ...context, tuning: { isBulk: true } })
          }),
        )
      waiting.set(updateKey, result)
      return result
    },
  }
}
