/**
 * Derives a comment's entries in its post's two threads: the public thread of approved comments, and the thread of
 * comments held for moderation.
 */

import type { LRUCache } from 'lru-cache'

import {
  commentClock,
  commentVersion,
  effectiveStatus,
  parseCommentVersion,
} from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { retryTimes } from '../../../buckets/comments/submissions.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import type { Entry } from '../../../buckets/listings/listing-schema.ts'
import { sortKey } from '../../../buckets/listings/listing.ts'
import type { ThreadRow } from '../../../buckets/threads/bucket.ts'
import {
  commentRows,
  heldThreadName,
  publicThreadName,
  type CommentRow,
} from '../../../mapreduce/rows.ts'
import type { ListingWriter, WriteMode } from '../listings/listing-writer.ts'
import type { StoreCore } from '../objects/core.ts'
import type { ErasedPosts } from '../posts/erased-posts.ts'
import type { CommentSource, WrittenComment } from './comment-source.ts'
import { deleteDuplicate } from './duplicates.ts'

interface Options extends Pick<StoreCore, 'site' | 'cluster' | 'events'> {
  readonly source: CommentSource
  readonly threads: ListingWriter<ThreadRow>
  readonly derived: LRUCache<string, number>
  readonly erasedPosts: Pick<ErasedPosts, 'has'>
}

export class CommentDeriver {
  readonly #options: Options

  constructor(options: Options) {
    this.#options = options
  }

  /** Marks a post as new, so that its threads are written without a prior read. */
  begin(postId: string): void {
    for (const name of [publicThreadName(postId), heldThreadName(postId)])
      this.#options.threads.begin(name)
  }

  /**
   * @param options.isSeen - false if readers see no change, which skips cache invalidation.
   * @returns whether anything was written.
   */
  async derive(
    value: CommentValue,
    mode: WriteMode = 'cached',
    { isSeen = true }: { readonly isSeen?: boolean } = {},
  ): Promise<boolean> {
    const { threads, events, derived, cluster } = this.#options
    const isCurrent = mode === 'fresh' && cluster.policy().reads === 'any'
    const supersedesVersion = (version: string): boolean => supersedes(value, version, isCurrent)
    const flushed = await Promise.all(
      threadEntries(value).map(([listing, entry]) =>
        threads.put(listing, entry, mode, supersedesVersion),
      ),
    )
    derived.set(`comments/${value.postId}/${value.id}`, commentClock(value))
    const isWritten = flushed.some((result) => result.isWritten)
    if (isWritten && isSeen) events.emit({ kind: 'comment', postId: value.postId })
    return isWritten
  }

  /**
   * Reads, merges and derives a comment.
   * @param key - `<post>/<comment>`.
   * @returns undefined if it is not found.
   */
  async rederive(key: string): Promise<WrittenComment | undefined> {
    const merged = await this.#options.source.update(key, (value) => value)
    if (merged === undefined) return undefined
    const deleted = await deleteDuplicate(this.#options, merged.value)
    const written = deleted?.value.id === merged.value.id ? deleted : merged
    if (deleted !== undefined && deleted !== written) await this.derive(deleted.value, 'fresh')
    // Erasing a post empties its threads in bulk. Doing so per comment costs five times as much as erasing the
    // comments.
    const { erased, postId } = written.value
    if (erased !== undefined && this.#options.erasedPosts.has(postId)) return written
    const isDerived = await this.derive(written.value, 'fresh')
    return { value: written.value, isWritten: written.isWritten || isDerived }
  }
}

/**
 * Whether the comment replaces a thread entry of this version, even if that entry has a later clock.
 *
 * @param isCurrent - the comment was just read from a healthy cluster.
 */
function supersedes(value: CommentValue, version: string, isCurrent: boolean): boolean {
  const clocks = parseCommentVersion(version)
  if (clocks === undefined) return false
  if (value.erased !== undefined || version === commentVersion(value)) return true
  const [text, moderation] = clocks
  if (text > value.text.clock || moderation > value.moderation.clock) return false
  const isNewer = text < value.text.clock || moderation < value.moderation.clock
  // Equal clocks do not show which is newer, and a stale copy must not publish the comment.
  return isNewer || isCurrent || effectiveStatus(value) !== 'approved'
}

/** The comment's entries for the two threads of its post, and tombstones for the entries of its retries. */
function threadEntries(
  value: CommentValue,
): readonly (readonly [listing: string, entry: Entry<ThreadRow>])[] {
  const status = effectiveStatus(value)
  const retries = retryTimes(value)
  // Entries of a merged comment must outrank those derived from each copy alone.
  const clock =
    Math.max(commentClock(value), ...retries.map((atMs) => nextClock(atMs, []))) +
    retries.length +
    (value.decisions?.causal?.heads?.length ?? 0)
  const tombstones = retries.flatMap((atMs) =>
    [publicThreadName(value.postId), heldThreadName(value.postId)].map((listing): CommentRow => [
      listing,
      sortKey(atMs, value.id),
      value.id,
      clock,
      commentVersion(value),
      0,
    ]),
  )
  return [...commentRows(value), ...tombstones].map(([listing, sort, id, , version, present]) => [
    listing,
    {
      id,
      sort,
      clock,
      version,
      present: present === 1,
      data: present === 1 && status !== 'deleted' ? toThreadRow(value, status) : null,
    },
  ])
}

function toThreadRow(value: CommentValue, status: ThreadRow['status']): ThreadRow {
  return {
    parent: value.parent,
    author: value.text.author,
    url: value.text.url,
    body: value.text.body,
    status,
    createdAt: new Date(value.createdAtMs).toISOString(),
    ...(value.account === undefined ? {} : { byAccount: true }),
  }
}
