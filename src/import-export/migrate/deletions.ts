/** Finds the record in the source that explains why it lacks an object. An old backup has no such record. */

import { authors } from '../../../buckets/authors/bucket.ts'
import { resolveSiblings, type Bucket } from '../../../buckets/bucket.ts'
import { copies, copyKey, snapshots } from '../../../buckets/collaboration/copies.ts'
import { erasures, erasuresPrefix, type ErasureValue } from '../../../buckets/erasures/bucket.ts'
import { importLogKey } from '../../../buckets/imports/bucket.ts'
import { catalogs } from '../../../buckets/indexes/bucket.ts'
import { sortTime } from '../../../buckets/listings/listing.ts'
import { shortNames } from '../../../buckets/media/bucket.ts'
import { posts } from '../../../buckets/posts/bucket.ts'
import { quarantine } from '../../../buckets/quarantine/bucket.ts'
import {
  findDeletingAccount,
  findDeletingPost,
  findKind,
  findPostId,
} from '../../../buckets/registry/lookup.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import {
  subscribers,
  subscriptionState,
  unconfirmedRetentionMs,
} from '../../../buckets/subscribers/subscriber.ts'
import { tokens } from '../../../buckets/tokens/bucket.ts'
import { webhookRegistry } from '../../../buckets/webhooks/bucket.ts'
import type { Location } from '../../common/cluster/location.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { Sibling } from '../../riak/riak-kv.ts'
import { readObject, type RiakReader } from './raw-objects.ts'

interface Deletion {
  readonly source: RiakReader
  readonly at: Location
  /** The target's copies from an earlier pass. */
  readonly copied: readonly Sibling[]
  /** When the source had last modified the object at that pass, or 0 if unknown. */
  readonly modifiedMs: number
  readonly nowMs: number
}

type Rule = (deletion: Deletion) => Promise<boolean>

const keyPart = ({ at }: Deletion, index: number): string => at.key.split('/')[index] ?? ''

/** Every reason why the store deletes an object other than an erasure rule of `delete`, by kind. */
export const deletionRules: Readonly<Record<string, Rule>> = {
  'quarantined-value': isQuarantinedPostErased,
  // These are derived from posts, which are checked themselves.
  slug: (deletion) => hasErasure(deletion),
  'named-listing': (deletion) => hasErasure(deletion),
  account: async (deletion) =>
    (await isNameErased(deletion, [deletion.at.key])) ||
    isAccountErased(deletion, parseCopy(deletion, authors)?.id),
  token: isSessionErased,
  file: (deletion) => isFileErased(deletion, [deletion.at.key]),
  'file-bytes': (deletion) => isFileErased(deletion, [keyPart(deletion, 0)]),
  'file-short-name': (deletion) => isFileErased(deletion, parseCopy(deletion, shortNames)?.hashes),
  snapshot: (deletion) => isSnapshotRemoved(deletion, keyPart(deletion, 1)),
  subscriber: isSubscriberRemoved,
  'webhook-outbox': (deletion) => isWebhookDeleted(deletion, keyPart(deletion, 1)),
  'webhook-tests': (deletion) => isWebhookDeleted(deletion, keyPart(deletion, 1)),
  // The steps of an import are removed when it is undone, or displaced by later imports.
  'import-steps': (deletion) => isWrittenSince(deletion, catalogs.type, importLogKey),
}

export async function isDeletionRecorded(deletion: Deletion): Promise<boolean> {
  const postId = findDeletingPost(deletion.at)
  if (postId !== undefined && (await isPostErased(deletion, postId))) return true
  const account = findDeletingAccount(deletion.at)
  if (account !== undefined && (await isNameErased(deletion, [account]))) return true
  const kind = findKind(deletion.at)
  return kind !== undefined && (await deletionRules[kind.name]?.(deletion)) === true
}

/** Reads the newest records first, because one of them usually matches. */
export async function hasErasure(
  deletion: Deletion,
  matches: (erasure: ErasureValue) => boolean = () => true,
): Promise<boolean> {
  const { source, at } = deletion
  const range = { field: '$key', from: `${erasuresPrefix}/`, to: `${erasuresPrefix}0` }
  for await (const keys of pageIndex(source, {
    type: erasures.type,
    bucket: at.bucket,
    ...range,
  })) {
    for (const key of keys.toReversed()) {
      const erasure = await readSource(deletion, erasures, key)
      if (erasure !== undefined && matches(erasure)) return true
    }
  }
  return false
}

function parseCopy<T>({ copied }: Deletion, bucket: Bucket<T>): T | undefined {
  return resolveSiblings(bucket, copied).value
}

async function readSource<T>(
  { source, at }: Deletion,
  bucket: Bucket<T>,
  key: string,
): Promise<T | undefined> {
  const { siblings } = await readObject(source, { ...at, type: bucket.type, key })
  return resolveSiblings(bucket, siblings).value
}

async function isWrittenSince(
  { source, at, modifiedMs }: Deletion,
  type: string,
  key: string,
): Promise<boolean> {
  const { siblings } = await readObject(source, { ...at, type, key })
  return siblings.some(({ lastModifiedMs }) => lastModifiedMs >= modifiedMs)
}

async function isPostErased(deletion: Deletion, id: string): Promise<boolean> {
  return (await readSource(deletion, posts, id))?.erased !== undefined
}

async function isQuarantinedPostErased(deletion: Deletion): Promise<boolean> {
  const original = parseCopy(deletion, quarantine)
  const id = original && findPostId(original)
  return id !== undefined && isPostErased(deletion, id)
}

async function isAccountErased(deletion: Deletion, id: string | undefined): Promise<boolean> {
  return id !== undefined && hasErasure(deletion, ({ accounts }) => accounts.includes(id))
}

/** A name can be used again after its erasure. */
function isNameErased(deletion: Deletion, names: readonly string[] = []): Promise<boolean> {
  return hasErasure(
    deletion,
    ({ atMs, identities }) =>
      atMs >= deletion.modifiedMs && names.some((name) => identities.includes(hashEmail(name))),
  )
}

/** A file can be uploaded again after its erasure. */
function isFileErased(deletion: Deletion, hashes: readonly string[] = []): Promise<boolean> {
  return hasErasure(
    deletion,
    ({ atMs, files }) => atMs >= deletion.modifiedMs && hashes.some((hash) => files.includes(hash)),
  )
}

async function isSessionErased(deletion: Deletion): Promise<boolean> {
  const token = parseCopy(deletion, tokens)
  if (token?.kind !== 'session') return false
  return (await isAccountErased(deletion, token.account)) || isNameErased(deletion, [token.name])
}

/** A later write of the working copy has evicted the snapshot, or one of its writers was erased. */
async function isSnapshotRemoved(deletion: Deletion, postId: string): Promise<boolean> {
  if (await isWrittenSince(deletion, copies.type, copyKey(postId))) return true
  return isNameErased(deletion, parseCopy(deletion, snapshots)?.writers)
}

/** The confirmation request has expired, or the import that added the subscriber was undone. */
async function isSubscriberRemoved(deletion: Deletion): Promise<boolean> {
  const subscriber = parseCopy(deletion, subscribers)
  if (subscriber === undefined) return false
  const {
    askedMs: [requestedMs = 0],
    importedMs = 0,
  } = subscriber
  const isUnconfirmed = subscriptionState(subscriber) === undefined
  if (isUnconfirmed && requestedMs + unconfirmedRetentionMs <= deletion.nowMs) return true
  // An undone import leaves a tombstone with its time range.
  const imports = (await readSource(deletion, catalogs, importLogKey))?.entries ?? []
  return imports.some(
    ({ present, sort, clock }) =>
      !present &&
      [importedMs, deletion.modifiedMs].some((ms) => ms >= sortTime(sort) && ms <= clock),
  )
}

async function isWebhookDeleted(deletion: Deletion, id: string): Promise<boolean> {
  const registry = await readSource(deletion, webhookRegistry, 'webhooks')
  return registry?.deleted.some((webhook) => webhook.id === id) === true
}
