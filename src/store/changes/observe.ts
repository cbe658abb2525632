/** Determines what a feed's audience can currently read of a post or comment. */

import { hashId } from '../../../buckets/canonical-json.ts'
import { isPostSource, type FeedRecord, type FeedState } from '../../../buckets/changes/bucket.ts'
import { commentClock, effectiveStatus, textHash } from '../../../buckets/comments/bucket.ts'
import { isListed, isPublic } from '../../../buckets/posts/fields/post-fields.ts'
import { postClock } from '../../../buckets/posts/bucket.ts'
import type { PostValue } from '../../../buckets/posts/schema.ts'
import type { ChangeAudience, PostView } from '../blog/blog.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import type { StoreCore } from '../objects/core.ts'
import type { History } from '../posts/history.ts'
import type { PostSource } from '../posts/post-source.ts'
import { parseSource, type FeedStore } from './feed-store.ts'

/**
 * A scheduled post is announced at each of these delays after its date, because a client may fetch it from a server
 * whose clock has not reached that date yet.
 */
const scheduleDelaysMs = [0, 120_000, 900_000, 3_600_000]
/** With more unobserved revisions than this, a post is assumed to have been hidden in between. */
const skippedRevisionsMax = 20

export interface SourceReaders extends StoreCore {
  readonly posts: PostSource
  readonly history: History
  readonly comments: CommentSource
}

export interface FeedContext extends SourceReaders {
  readonly audience: ChangeAudience
  readonly store: FeedStore
  /** Whether the audience may know an object that this feed has never announced. */
  readonly mayBeKnown: (source: string) => Promise<boolean>
  readonly isStopped: () => boolean
}

export interface Observation extends Pick<
  FeedState,
  'sourceClock' | 'version' | 'changedMs' | 'dueMs'
> {
  /** The post was unpublished and published again since the last observation. */
  readonly wasHidden?: boolean
  /** The date of a scheduled post, once it has passed. */
  readonly becameDueMs?: number
}

/** @returns undefined if the object is not found or its state cannot be determined yet. */
export function observe(
  context: FeedContext,
  source: string,
  record: FeedRecord | undefined,
): Promise<Observation | undefined> {
  const { postId, id } = parseSource(source)
  return isPostSource(source)
    ? observePost(context, id, record)
    : observeComment(context, postId, id)
}

function hidden(sourceClock: number): Observation {
  return { sourceClock, version: null, changedMs: sourceClock, dueMs: null }
}

async function observePost(
  { posts, history, clock, clockCheck, audience }: FeedContext,
  id: string,
  record: FeedRecord | undefined,
): Promise<Observation | undefined> {
  const read = await posts.read(id, 'edit')
  if (read?.found.value === undefined) return undefined
  const sourceClock = postClock(read.found.value)
  if (read.merged === undefined) return hidden(sourceClock)
  const post = audience === 'all' ? read.merged.forAuthors : read.merged.post
  if (post.isUnconfirmed === true || read.merged.isBlank) return undefined
  if (post.status === 'deleted') return hidden(sourceClock)

  await clockCheck.verify()
  const nowMs = clock.nowMs()
  const version = hashId([post.revision, post.isPending, post.formerSlugs ?? []])
  const dateMs = findScheduledDate(post)
  const dueMs = scheduleDelaysMs.map((ms) => dateMs + ms).find((ms) => ms > nowMs) ?? null
  const becameDueMs = dateMs <= nowMs ? dateMs : -Infinity
  const changedMs = Math.max(sourceClock, becameDueMs)
  const visible = { sourceClock, version, changedMs, dueMs, becameDueMs }
  if (audience === 'all') return visible
  const isUnchanged = version === record?.state.version
  // A server with a slow clock does not withdraw a scheduled post that another has announced.
  if (!isUnchanged && !isListed(post, nowMs)) return { ...hidden(sourceClock), dueMs }
  if (record === undefined || record.state.version === null) return visible
  const sinceClock = record.visibleClock ?? record.state.sourceClock
  if (isUnchanged && sinceClock === record.state.sourceClock) return visible
  return { ...visible, wasHidden: await wasHiddenSince(history, read.merged.value, sinceClock) }
}

/** The date at which each server's own clock makes the post public, or -Infinity. */
function findScheduledDate({ status, publishedAt, isDatedBySave }: PostView): number {
  const isScheduled = status === 'published' && publishedAt !== null && isDatedBySave !== true
  return isScheduled ? Date.parse(publishedAt) : -Infinity
}

async function wasHiddenSince(
  history: History,
  post: PostValue,
  sinceClock: number,
): Promise<boolean> {
  const skipped = post.ancestors.filter(({ clock }) => clock > sinceClock)
  if (skipped.length > skippedRevisionsMax) return true
  for (const { id } of skipped) {
    const revision = await history.revision(post.id, id)
    if (revision === undefined || !isPublic(revision.fields, revision.clock)) return true
  }
  return false
}

async function observeComment(
  { comments, store, audience }: FeedContext,
  postId: string,
  id: string,
): Promise<Observation | undefined> {
  const comment = await comments.read(`${postId}/${id}`, 'edit')
  if (comment === undefined) return undefined
  const sourceClock = commentClock(comment)
  const status = effectiveStatus(comment)
  if (status === 'deleted') return hidden(sourceClock)
  if (audience === 'public') {
    if (status !== 'approved') return hidden(sourceClock)
    const post = (await store.read(`posts/${postId}`))?.value
    if (post === undefined) return undefined
    if (post.state.version === null) return hidden(sourceClock)
  }
  const { text, moderation, parent, createdAtMs } = comment
  // Enough to distinguish edits with equal clocks, but not to identify the text after an erasure.
  const checksum = textHash(text).slice(0, 4)
  const version = hashId([text.clock, checksum, status, moderation.clock, parent, createdAtMs])
  return { sourceClock, version, changedMs: sourceClock, dueMs: null }
}
