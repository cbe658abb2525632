/**
 * Compares imported items with the stored ones. Records are merged in memory first, so a dry run finds the same
 * differences as a restore.
 */

import { copies, type CopyValue } from '../../../buckets/collaboration/copies.ts'
import { comments } from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { isDeletedFile, media, type MediaValue } from '../../../buckets/media/bucket.ts'
import { posts } from '../../../buckets/posts/bucket.ts'
import { isReference, type PostValue } from '../../../buckets/posts/schema.ts'
import {
  isErasedSubscriber,
  subscribers,
  type SubscriberValue,
} from '../../../buckets/subscribers/subscriber.ts'
import { ignoreUnsettled } from '../../common/errors.ts'
import { compareComments, comparePosts, type Difference } from '../blog/actions/differences.ts'
import { withImported } from '../comments/import-comments.ts'
import type { StoreCore } from '../objects/core.ts'
import { headsBeforeUndone, type PostWriter } from '../posts/post-writer.ts'
import type { PostSource } from '../posts/post-source.ts'
import { isByErasedPerson, mergeImportedSubscriber } from './erased-people.ts'

type Differences = Promise<readonly Difference[]>

export async function diffPost(
  { source, writer }: { readonly source: PostSource; readonly writer: PostWriter },
  value: PostValue,
): Differences {
  const stored = (await source.read(value.id, 'edit'))?.found.value
  if (stored === undefined || value.erased !== undefined) return []
  if (stored.erased !== undefined) {
    const [title] = value.heads.flatMap((head) => (isReference(head) ? [] : head.fields.title))
    return [{ kind: 'erased item', name: `the post "${title ?? value.id}"` }]
  }
  const merged = posts.merge(stored, value)
  const ids = value.heads.map(({ id }) => id)
  if (merged.heads.every(({ id }) => ids.includes(id)) || headsBeforeUndone(stored, value))
    return []
  const exported = await writer.viewAt(merged, ids, value.heads).catch(ignoreUnsettled)
  return exported ? comparePosts(exported.fields, (await source.merged(merged)).view.fields) : []
}

export async function diffComment(core: StoreCore, value: CommentValue, key: string): Differences {
  const stored = (await core.objects.read(comments, key, 'edit'))?.value
  if (stored !== undefined)
    return compareComments(value, withImported(stored, value, core.clock.nowMs()))
  const isErased = await isByErasedPerson(core, value)
  return isErased ? [{ kind: 'erased item', name: `comment ${value.id}` }] : []
}

/** @param value - the file's record, if it comes from an export. */
export async function diffFile(
  { objects }: StoreCore,
  value: MediaValue | undefined,
  hash: string,
): Differences {
  const stored = (await objects.read(media, hash, 'edit'))?.value
  if (stored === undefined || isDeletedFile(value)) return []
  const isDeleted = isDeletedFile(media.merge(stored, value ?? stored))
  return isDeleted ? [{ kind: 'deleted file', name: stored.names[0] ?? hash }] : []
}

export async function diffSubscriber(
  { objects }: StoreCore,
  value: SubscriberValue,
  key: string,
): Differences {
  const stored = (await objects.read(subscribers, key, 'edit'))?.value
  if (stored === undefined || isErasedSubscriber(value)) return []
  const merged = mergeImportedSubscriber(stored, value)
  if (isErasedSubscriber(merged)) return [{ kind: 'erased item', name: 'a subscriber' }]
  const state = merged.subscription?.value
  if (state === value.subscription?.value) return []
  const isCancelled = state === 'left' || state === 'dropped'
  return [
    { kind: isCancelled ? 'cancelled subscription' : 'changed subscription', name: value.email },
  ]
}

/** An epoch starts with the number of discards. */
const countDiscards = ({ documents }: CopyValue): number =>
  Math.max(0, ...documents.map(({ epoch }) => Number.parseInt(epoch, 10)))

export async function diffWorkingCopy(
  { objects }: StoreCore,
  value: CopyValue,
  key: string,
): Differences {
  const stored = (await objects.read(copies, key, 'edit'))?.value
  const isDiscarded = value.isChanged && stored && countDiscards(stored) > countDiscards(value)
  return isDiscarded ? [{ kind: 'discarded changes', name: `post ${value.postId}` }] : []
}
