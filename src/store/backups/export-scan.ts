/**
 * Reads everything to export, post by post. Posts, drafts and comments are read in the order of their keys,
 * which begin with the post's id, so only one post is held in memory.
 *
 *     posts     A ─────── C ── D      $bucket, pages of 1,000 keys, ascending
 *     drafts    A/ana                 read ahead, in order
 *     comments  A/1 A/2   C/1   E/1   (post E was created after the keys of posts were read: it is read by its id)
 *                    │
 *                    ▼
 *     A: revisions, post, drafts, comments ─▶ C ─▶ D ─▶ E ─▶ the other kinds, in the registry's order
 *
 * Invariant: every object referenced by an index or an exported object is exported or reported as a gap. Callers check
 * that the index is complete (`../objects/cluster-state.ts`) and write the files (`src/import-export/export`).
 */

import { authors as authorBucket, readRole } from '../../../buckets/authors/bucket.ts'
import type { Bucket, BucketType } from '../../../buckets/bucket.ts'
import { copies, snapshotKey, snapshots } from '../../../buckets/collaboration/copies.ts'
import { comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { drafts as draftBucket, type DraftValue } from '../../../buckets/drafts/bucket.ts'
import { isDeletedFile, media as mediaBucket } from '../../../buckets/media/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import {
  revisions as revisionBucket,
  isReference,
  type Revision,
  type PostValue,
} from '../../../buckets/posts/schema.ts'
import { quarantine as quarantineBucket } from '../../../buckets/quarantine/bucket.ts'
import { recordKinds } from '../../../buckets/registry/kinds.ts'
import { findKind, getPatterns, isExported, loadBucket } from '../../../buckets/registry/lookup.ts'
import {
  parseExportedType,
  type CustomExportName,
  type RecordKind,
} from '../../../buckets/registry/record-kind.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import { subscriberObjectKey, subscribers } from '../../../buckets/subscribers/subscriber.ts'
import {
  prefetch,
  peekable,
  retryWhileBusy,
  type Peekable,
} from '../../common/concurrency/async.ts'
import { assert, ignoreUnsettled, isUnsettledError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { BucketLocation, Location } from '../../common/cluster/location.ts'
import { compareText } from '../../common/encoding/text.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { PostView } from '../blog/blog.ts'
import type { ExportRecord, ExportGap, ExportScanStep } from '../blog/backup-operations.ts'
import { spamCounterKey, type SpamCounter } from '../comments/spam-counter.ts'
import type { StoreCore } from '../objects/core.ts'
import { postOfKey } from '../objects/keys.ts'
import { isTimeoutOrUnmetQuorum } from '../objects/quorums.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import { type PostSource } from '../posts/post-source.ts'
import type { StoredSite } from '../site/sites.ts'
import { toClosedAccountRecord } from './closed-accounts.ts'
import { toQuarantineRecord, withoutAddresses, withoutVisitor } from './export-records.ts'
import { toExportedCopy } from './exported-copies.ts'

export interface ExportScanOptions extends StoreCore {
  readonly source: PostSource
  readonly settings: StoredSite
  readonly counter: SpamCounter
}

/** The result of reading an object that an index or another object references. */
interface FetchedObject<T> {
  readonly key: string
  /** The error, if too few replicas responded. */
  readonly failure?: string
  /** Undefined if not found. A tombstone counts as found, without a value. */
  readonly found: MergedObject<T> | undefined
}

type Request = { readonly addresses: boolean }

type Scanner = (kind: RecordKind, request: Request) => AsyncGenerator<ExportScanStep>

export class ExportScan {
  readonly #options: ExportScanOptions
  readonly #riak: Pick<RiakKv, 'queryIndex'>
  readonly #scanners: Readonly<Record<CustomExportName, Scanner | { with: CustomExportName }>> = {
    post: (_kind, request) => this.#posts(request),
    revision: { with: 'post' },
    autosave: { with: 'post' },
    comment: { with: 'post' },
    settings: (kind) => this.#storedValues(kind),
    'working-copy': () => this.#workingCopies(),
    snapshot: { with: 'working-copy' },
    subscriber: () => this.#subscribers(),
    account: () => this.#closedAccounts(),
    file: () => this.#files(),
    'quarantined-value': (_kind, request) => this.#quarantine(request),
    'spam-counter': () => this.#spamCounter(),
  }

  constructor(options: ExportScanOptions) {
    const { riak, clock } = options
    this.#options = options
    this.#riak = { queryIndex: (query) => retryWhileBusy(clock, () => riak.queryIndex(query)) }
  }

  async count(): Promise<number> {
    let count = 0
    for await (const page of pageKeys(this.#riak, this.#bucket('posts'))) count += page.length
    return count
  }

  async *steps(request: Request): AsyncGenerator<ExportScanStep> {
    for (const kind of recordKinds) {
      // Posts name their owners in every export, so every export reserves the closed usernames.
      if (kind.owner === 'person' && kind.name !== 'account' && !request.addresses) continue
      if (kind.export === 'merge') yield* this.#storedValues(kind)
      else if (kind.export === 'custom') {
        const scanner = this.#scanners[kind.name]
        if (typeof scanner === 'function') yield* scanner(kind, request)
      }
    }
  }

  async *#posts(request: Request): AsyncGenerator<ExportScanStep> {
    const posts = peekable(this.#scan(postBucket, anyKind))
    const drafts = peekable(this.#scan(draftBucket, anyKind))
    const comments = peekable(this.#scan(commentBucket, anyKind))
    try {
      for (;;) {
        const keys = await Promise.all([posts.peek(), drafts.peek(), comments.peek()])
        const ids = keys.flatMap((fetched) =>
          fetched === undefined ? [] : [postOfKey(fetched.key)],
        )
        const [id] = ids.sort(compareText)
        if (id === undefined) break
        yield* this.#post(id, { posts, drafts, comments }, request)
      }
    } finally {
      await Promise.all([posts.end(), drafts.end(), comments.end()])
    }
    yield { kind: 'rest' }
  }

  /** One post, with its revisions, drafts and comments. */
  async *#post(
    id: string,
    scans: {
      readonly posts: Peekable<FetchedObject<PostValue>>
      readonly drafts: Peekable<FetchedObject<DraftValue>>
      readonly comments: Peekable<FetchedObject<CommentValue>>
    },
    request: Request,
  ): AsyncGenerator<ExportScanStep> {
    // Drafts are read before the post: then the revisions that they are based on are exported, too.
    const drafts: FetchedObject<DraftValue>[] = []
    for await (const draft of takeForPost(scans.drafts, id)) drafts.push(draft)
    let fetched: FetchedObject<PostValue> | undefined
    for await (const post of takeForPost(scans.posts, id)) fetched = post
    fetched ??= await this.#fetch(postBucket, id)
    const value = fetched.found?.value
    yield { kind: 'post', id, view: await this.#view(value) }
    if (value !== undefined) yield* this.#revisions(value)
    const isNew = drafts.some(({ found }) =>
      found?.value?.heads.some(({ basedOn }) => basedOn.length === 0),
    )
    // The autosave of a post that was never saved has no post object.
    if (!isNew || fetched.found !== undefined || fetched.failure !== undefined) {
      yield* this.#object(postBucket, fetched)
    }
    for (const draft of drafts) yield* this.#object(draftBucket, draft)
    yield* this.#comments(id, scans.comments, request)
  }

  async #view(value: PostValue | undefined): Promise<PostView | undefined> {
    // Unavailable revisions are reported as gaps separately.
    const merged = value && (await this.#options.source.merged(value).catch(ignoreUnsettled))
    return merged && merged.post
  }

  /** All revisions of a post, from the latest back to the first, except heads whose text is in the post itself. */
  async *#revisions(value: PostValue): AsyncGenerator<ExportScanStep> {
    const known = new Set(value.heads.filter((head) => !isReference(head)).map(({ id }) => id))
    let frontier = [
      ...value.heads.filter(isReference).map(({ id }) => id),
      ...[...value.heads, ...value.ancestors].flatMap(({ id, parents }) => [
        ...(known.has(id) ? [] : [id]),
        ...parents,
      ]),
    ]
    while (frontier.length > 0) {
      const ids = [...new Set(frontier)].filter((id) => !known.has(id))
      for (const id of ids) known.add(id)
      frontier = []
      const keys = ids.map((id) => `${value.id}/${id}`)
      for await (const fetched of this.#readAll(revisionBucket, keys)) {
        const revision: Revision | undefined = fetched.found?.value
        // Revisions are never deleted alone, so a tombstone is a gap as well.
        yield* this.#object(revisionBucket, fetched, { isNeeded: true })
        if (revision !== undefined) frontier.push(...revision.parents)
      }
    }
  }

  async *#comments(
    postId: string,
    scan: Peekable<FetchedObject<CommentValue>>,
    { addresses }: Request,
  ): AsyncGenerator<ExportScanStep> {
    const visitedKeys = new Set<string>()
    const parentKeys = new Set<string>()
    const trim = (value: CommentValue): CommentValue =>
      addresses ? withoutVisitor(value) : withoutAddresses(value)
    const exportComment = (fetched: FetchedObject<CommentValue>): Generator<ExportScanStep> => {
      const { key, found } = fetched
      visitedKeys.add(key)
      const value = found?.value && trim(found.value)
      if (value && value.parent !== null) parentKeys.add(`${postId}/${value.parent}`)
      const trimmed = found && value ? { key, found: { ...found, value } } : fetched
      return this.#object(commentBucket, trimmed, { addresses })
    }
    for await (const comment of takeForPost(scan, postId)) yield* exportComment(comment)
    // The scan may have seen a reply but missed a parent written during the export.
    for (const key of parentKeys) {
      if (visitedKeys.has(key)) continue
      const fetched = await this.#fetch(commentBucket, key)
      // An imported reply's parent may never have existed in the source.
      if (fetched.found?.value !== undefined) yield* exportComment(fetched)
    }
  }

  /** Every record of a kind, as it is stored. A kind with fixed keys needs no key listing. */
  async *#storedValues(kind: RecordKind): AsyncGenerator<ExportScanStep> {
    const bucket = await loadBucket(kind)
    assert(bucket !== undefined, `${kind.name} needs a schema to be exported`)
    const isFixed = getPatterns(kind).every(({ isLiteral }) => isLiteral)
    const objects = isFixed
      ? this.#readAll(bucket, kind.keys)
      : this.#scan(bucket, (each) => each === kind)
    for await (const fetched of objects) {
      // Riak may still list a deleted key.
      if (fetched.found !== undefined || fetched.failure !== undefined)
        yield* this.#object(bucket, fetched)
    }
  }

  async *#files(): AsyncGenerator<ExportScanStep> {
    for await (const fetched of this.#scan(mediaBucket)) {
      if (!isDeletedFile(fetched.found?.value)) yield* this.#object(mediaBucket, fetched)
    }
  }

  async *#spamCounter(): AsyncGenerator<ExportScanStep> {
    const { counter, clock, settings } = this.#options
    const at = { type: 'counters', key: spamCounterKey } as const
    const killed = (await counter.readForBackup())?.killed
    if (killed === undefined) {
      yield {
        kind: 'gap',
        gap: {
          ...at,
          kind: 'absent',
          reason: 'too few replicas of the spam counter are available',
        },
      }
      return
    }
    const { spamBefore } = await retryWhileBusy(clock, () => settings.settings())
    const json = JSON.stringify({ counted: killed, total: killed + spamBefore })
    yield { kind: 'copy', copy: { ...at, json } }
  }

  /** Yields the working copies that differ from the saved post or have snapshots. Each follows its snapshots. */
  async *#workingCopies(): AsyncGenerator<ExportScanStep> {
    for await (const copy of this.#scan(copies)) {
      // Riak may still list the key of an erased post's working copy.
      if (copy.found === undefined && copy.failure === undefined) continue
      const value = copy.found?.value
      if (value?.isChanged === false && value.snapshots.length === 0) continue
      const keys = value?.snapshots.map(({ id }) => snapshotKey(value.postId, id)) ?? []
      for await (const snapshot of this.#readAll(snapshots, keys)) {
        // The snapshot may have been evicted since.
        if (snapshot.found !== undefined || snapshot.failure !== undefined)
          yield* this.#object(snapshots, snapshot)
      }
      const found = copy.found && { ...copy.found, value: value && (await toExportedCopy(value)) }
      yield* this.#object(copies, { ...copy, found })
    }
  }

  /**
   * Confirmed subscribers and tombstones of erased people. Pending emails are left out, so that a restored blog does
   * not send them.
   */
  async *#subscribers(): AsyncGenerator<ExportScanStep> {
    for await (const { key, found, ...rest } of this.#scan(subscribers)) {
      if (found?.value === undefined) {
        yield* this.#object(subscribers, { key, found, ...rest }, { addresses: false })
      } else if (
        found.value.erasures !== undefined ||
        (found.value.subscription !== undefined && found.value.email !== '')
      ) {
        const { question: _question, delivery: _delivery, missed: _missed, ...value } = found.value
        yield { kind: 'copy', copy: toExportRecord(subscribers, key, value) }
      }
    }
  }

  async *#closedAccounts(): AsyncGenerator<ExportScanStep> {
    for await (const fetched of this.#scan(authorBucket)) {
      // Riak may still list the key of an erased account.
      if (fetched.found === undefined && fetched.failure === undefined) continue
      yield* this.#gaps(authorBucket, fetched)
      const account = fetched.found?.value
      if (account === undefined || readRole(account) !== 'none') continue
      // An erasure closes an account before it deletes it. The tombstone reserves that name.
      const tombstone = await this.#fetch(subscribers, subscriberObjectKey(hashEmail(account.name)))
      if (tombstone.failure !== undefined) yield* this.#gaps(subscribers, tombstone)
      else if (tombstone.found?.value?.erasures === undefined)
        yield { kind: 'copy', copy: toClosedAccountRecord(account) }
    }
  }

  /** Like `#object`, without any of the object's content. */
  *#gaps<T>(bucket: Bucket<T>, fetched: FetchedObject<T>): Generator<ExportScanStep> {
    yield* this.#object(bucket, fetched).filter(({ kind }) => kind === 'gap')
  }

  /** Unreadable bytes in quarantine, except those of omitted kinds. They may contain addresses. */
  async *#quarantine({ addresses }: Request): AsyncGenerator<ExportScanStep> {
    if (!addresses) return
    for await (const { key, found } of this.#scan(quarantineBucket, anyKind)) {
      const value = found?.value
      if (value !== undefined && isExportedKey(value)) {
        yield { kind: 'copy', copy: toQuarantineRecord(key, value) }
      }
    }
  }

  /** Yields an object's record, and gaps for missing or unreadable data. */
  *#object<T>(
    bucket: Bucket<T>,
    { key, found, failure }: FetchedObject<T>,
    { isNeeded = false, addresses = true }: { isNeeded?: boolean; addresses?: boolean } = {},
  ): Generator<ExportScanStep> {
    const type = getExportedType(bucket)
    const gap = (kind: ExportGap['kind'], reason: string): ExportScanStep => ({
      kind: 'gap',
      gap: { type, key, kind, reason },
    })
    if (found === undefined) {
      yield gap('absent', failure ?? 'referenced but not found')
      return
    }
    for (const { sibling, reason } of found.unreadable) {
      yield gap('unreadable', reason)
      if (!addresses || sibling.value.length > limits.objectBytesMax) continue
      const { contentType, value: bytes } = sibling
      const at = this.#options.objects.at(type, key)
      const copy = { schema: 1 as const, ...at, contentType, reason, copiedAtMs: 0, bytes }
      yield { kind: 'copy', copy: toQuarantineRecord(undefined, copy) }
    }
    if (found.value !== undefined) {
      yield { kind: 'copy', copy: toExportRecord(bucket, key, found.value) }
    } else if (isNeeded && found.unreadable.length === 0) {
      yield gap('absent', 'only a tombstone was found')
    }
  }

  /** Reads the objects of the wanted kinds, by default those that the bucket parses. */
  #scan<T>(
    bucket: Bucket<T>,
    isWanted = (kind: RecordKind | undefined): boolean => kind?.bucket === bucket,
  ): AsyncGenerator<FetchedObject<T>> {
    const riak = this.#riak
    const location = this.#bucket(bucket.type)
    const keys = async function* (): AsyncGenerator<string> {
      for await (const page of pageKeys(riak, location))
        yield* page.filter((key) => isWanted(findKind({ type: bucket.type, key })))
    }
    return prefetch(keys(), limits.storeConcurrency, (key) => this.#fetch(bucket, key))
  }

  #readAll<T>(bucket: Bucket<T>, keys: readonly string[]): AsyncGenerator<FetchedObject<T>> {
    return prefetch(keys, limits.storeConcurrency, (key) => this.#fetch(bucket, key))
  }

  async #fetch<T>(bucket: Bucket<T>, key: string): Promise<FetchedObject<T>> {
    try {
      const read = (): Promise<MergedObject<T> | undefined> =>
        this.#options.objects.read(bucket, key, 'edit')
      return { key, found: await retryWhileBusy(this.#options.clock, read) }
    } catch (error) {
      const isUnknown = isUnsettledError(error)
      if (isUnknown && (await this.#isUnlisted(bucket, key))) return { key, found: undefined }
      if (!isTimeoutOrUnmetQuorum(error)) throw error
      return { key, found: undefined, failure: String(error) }
    }
  }

  /**
   * With one node down, the primaries of some keys are on too few nodes to confirm an absence. The index of a steady
   * cluster can, as it does for every other key that an export omits.
   */
  async #isUnlisted({ type }: BucketType, key: string): Promise<boolean> {
    if (this.#options.cluster.phase() !== 'one-down') return false
    const page = await this.#riak.queryIndex({
      ...this.#bucket(type),
      field: '$key',
      from: key,
      to: key,
    })
    return page.entries.length === 0
  }

  #bucket(type: string): BucketLocation {
    return { type, bucket: this.#options.site }
  }
}

/** For a bucket type with a single kind. An unexpected key is reported instead of skipped. */
const anyKind = (): boolean => true

function getExportedType(bucket: BucketType): ExportRecord['type'] {
  const type = parseExportedType(bucket.type)
  assert(type !== undefined, `the export format must include the bucket type ${bucket.type}`)
  return type
}

function isExportedKey(at: Location): boolean {
  // defence: export-omits-account-bytes
  if (at.type === authorBucket.type) return false
  const kind = findKind(at)
  return kind === undefined ? parseExportedType(at.type) !== undefined : isExported(kind)
}

const decoder = new TextDecoder()

function toExportRecord<T>(bucket: Bucket<T>, key: string, value: T): ExportRecord {
  return { type: getExportedType(bucket), key, json: decoder.decode(bucket.encode(value)) }
}

/** Consumes the scan's next objects while they belong to this post. */
async function* takeForPost<T>(
  scan: Peekable<FetchedObject<T>>,
  postId: string,
): AsyncGenerator<FetchedObject<T>> {
  for (;;) {
    const next = await scan.peek()
    if (next === undefined || postOfKey(next.key) !== postId) return
    scan.take()
    yield next
  }
}
