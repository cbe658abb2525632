/**
 * Copies posts from the store to an index.
 *
 *     read the documents' sequence numbers ─▶ read the posts ─▶ write, if the sequence numbers are unchanged
 *
 * Invariant: a write succeeds only if nobody has written the document since before the post was read. A late, repeated or
 * concurrent update therefore cannot replace a newer one. Timestamps would not be enough, because a late save can merge
 * into a post without changing its time.
 */

import { nextTurn, sleep, toBatches } from '../../common/concurrency/async.ts'
import { unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import type { Clock } from '../../common/ports.ts'
import type { Blog, ChangeBatch } from '../../store/blog/blog.ts'
import { mayBeStale, type SearchPost } from '../index/search-index.ts'
import { toSearchPost } from '../search-post.ts'
import { toDocument, type PostMarker } from './documents.ts'
import type { FailedWrite, SiteIndex, SiteIndexes, StoredMarker, Write } from './site-indexes.ts'

export interface CopyOptions {
  readonly blog: Pick<Blog, 'postScan' | 'jobRunner' | 'declaredFields'>
  readonly clock: Clock
  readonly indexes: SiteIndexes
  readonly index: SiteIndex
  readonly siteLanguage: string
  /** Throttles a long pass. Without it, each write is searchable immediately. */
  readonly pace?: Pace
}

const bulkPostsMax = 100
const bulkCharsMax = 2_000_000
/** The pauses before further attempts at documents that were rejected or had changed. */
const retryDelaysMs = [0, 100, 500]

/**
 * @returns the posts that cannot be indexed, or false if others remain because of conflicts or overload.
 * @throws OpenSearchError, StoreError
 */
export async function copyChanges(
  options: CopyOptions,
  { changes, isRecheck }: Omit<ChangeBatch, 'type'>,
): Promise<false | { readonly failedKeys: readonly string[] }> {
  const { indexes, index, clock, pace = unpaced } = options
  const changedMs = new Map(changes.map((change) => [change.key, change.changedMs]))
  const isOutdated = ({ id, marker }: StoredMarker): boolean =>
    isRecheck || marker === undefined || marker.changedMs < (changedMs.get(id) ?? 0)
  const failedItems = options.blog.jobRunner.failedItems('sync-search-index')
  const failedKeys: string[] = []
  let ids: readonly string[] = [...changedMs.keys()]
  for (const delayMs of [undefined, ...retryDelaysMs]) {
    if (ids.length === 0) break
    if (delayMs !== undefined) await sleep(clock, delayMs)
    const outdated = (await indexes.readMarkers(index, ids)).filter(isOutdated)
    const failed: FailedWrite[] = []
    for (const batch of toBatches(outdated, bulkPostsMax))
      failed.push(...(await pace(() => copyPosts(options, batch))))
    const unwritten = new Set(failed.map(({ id }) => id))
    for (const { id } of outdated) if (!unwritten.has(id)) failedItems.delete(id)
    for (const { id, rejection } of failed) {
      if (rejection === undefined) continue
      failedItems.add(id, rejection)
      failedKeys.push(id)
    }
    ids = failed.flatMap(({ id, rejection }) => (rejection === undefined ? id : []))
  }
  return ids.length === 0 && { failedKeys }
}

/** A post that cannot be read now is compared again by a later pass. */
async function copyPosts(
  options: CopyOptions,
  stored: readonly StoredMarker[],
): Promise<readonly FailedWrite[]> {
  const { blog, clock, indexes, index, siteLanguage } = options
  const updates = await blog.postScan.readMany(
    stored.map(({ id }) => id),
    { isBulk: true },
  )
  const pause = (): Promise<void> => nextTurn(clock)
  const nowMs = clock.nowMs()
  const failed: FailedWrite[] = []
  const writes: Write[] = []
  let chars = 0
  const flush = async (): Promise<void> => {
    chars = 0
    if (writes.length > 0)
      failed.push(...(await indexes.write(index, writes.splice(0), options.pace === undefined)))
  }
  for (const before of stored) {
    const update = updates.get(before.id)
    if (update === undefined || update.post.isPending) continue
    const post = toSearchPost(update, blog.declaredFields())
    if (!isNewer(post, before.marker, nowMs)) continue
    try {
      writes.push({ before, document: await toDocument(post, { siteLanguage, nowMs, pause }) })
    } catch (error) {
      failed.push({ id: before.id, rejection: `cannot analyse the post: ${String(error)}` })
    }
    chars += post.text.length
    await (chars > bulkCharsMax ? flush() : pause())
  }
  await flush()
  return failed
}

function isNewer(post: SearchPost, marker: PostMarker | undefined, nowMs: number): boolean {
  if (marker === undefined || post.changedMs > marker.changedMs) return true
  if (mayBeStale(post, marker)) return false
  return post.version !== marker.version || (marker.dueMs ?? Infinity) <= nowMs
}
