/**
 * Restores an export. Each object is merged with the stored one like a sibling, and its derived objects are updated. A
 * new object is stored byte for byte.
 *
 * Invariants: no stored data is lost; restoring a record again writes nothing; a revision is stored before it is
 * removed from its post (`../posts/post-writer.ts`).
 *
 * See `export-scan.ts` for reading, and `src/import-export/export` and `src/import-export/import` for the file format.
 */

import type { Erasures, StoreFiles } from '../blog/erasure-operations.ts'
import type { Bucket } from '../../../buckets/bucket.ts'
import {
  copies,
  getPostIdFromKey,
  isCopyKey,
  isSnapshotKey,
  snapshots,
} from '../../../buckets/collaboration/copies.ts'
import {
  comments as commentBucket,
  effectiveStatus,
  withModeratorsEmailed,
} from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { drafts as draftBucket } from '../../../buckets/drafts/bucket.ts'
import { media as mediaBucket } from '../../../buckets/media/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { hasValidHash, revisions as revisionBucket } from '../../../buckets/posts/schema.ts'
import {
  quarantine as quarantineBucket,
  quarantineKey,
} from '../../../buckets/quarantine/bucket.ts'
import { loadBucket, matchKind } from '../../../buckets/registry/lookup.ts'
import type { CustomExportName } from '../../../buckets/registry/record-kind.ts'
import { sites as siteBucket } from '../../../buckets/sites/bucket.ts'
import { profiles } from '../../../buckets/sites/profiles.ts'
import { redirects } from '../../../buckets/sites/redirects.ts'
import { isEmailHash, hashEmail } from '../../../buckets/subscribers/reader.ts'
import {
  isErasedSubscriber,
  subscriberObjectKey,
  subscribers,
  subscriptionHash,
} from '../../../buckets/subscribers/subscriber.ts'
import { ignoreUnsettled } from '../../common/errors.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { sha256, isId } from '../../common/encoding/ids.ts'
import type {
  RestoreOutcome,
  Backups,
  ExportRecord,
  RecordImportSteps,
} from '../blog/backup-operations.ts'
import type { Difference } from '../blog/actions/differences.ts'
import type { PostView } from '../blog/post-view.ts'
import { commentSteps, withImported } from '../comments/import-comments.ts'
import type { SpamCounter } from '../comments/spam-counter.ts'
import type { StoredMedia } from '../media/media.ts'
import { startEpoch } from '../objects/epoch.ts'
import { Watermark, restoredAtKey } from '../objects/watermark.ts'
import { idOfKey } from '../objects/keys.ts'
import { isSame } from '../objects/merged-object.ts'
import type { PostDeriver } from '../posts/deriver.ts'
import type { History } from '../posts/history.ts'
import type { PostSource } from '../posts/post-source.ts'
import { headsBeforeUndone, type PostWriter } from '../posts/post-writer.ts'
import { mergeSettings } from '../site/sites.ts'
import { closedAccountRestorer, type StoredAccounts } from './closed-accounts.ts'
import {
  invalidRecord,
  parseCounterRecord,
  parseQuarantineRecord,
  withKnownAddresses,
} from './export-records.ts'
import { ExportScan } from './export-scan.ts'
import {
  hasErasedPerson,
  isByErasedPerson,
  isErasedAccount,
  mergeImportedSubscriber,
} from './erased-people.ts'
import { withStoredLogs } from './exported-copies.ts'
import {
  diffComment,
  diffFile,
  diffPost,
  diffSubscriber,
  diffWorkingCopy,
} from './find-differences.ts'
import {
  adopt,
  canAdoptTimeZone,
  hasNoPublishedPost,
  listAdoptable,
  planSettings,
} from './imported-settings.ts'
import { mergeOutcome, toOutcome } from './restore-outcome.ts'
import { undoImportSteps, type UndoOptions } from './undo-steps.ts'

export interface BackupOptions extends UndoOptions {
  readonly accounts: StoredAccounts
  readonly history: History
  readonly source: PostSource
  readonly writer: PostWriter
  readonly deriver: PostDeriver
  readonly media: StoredMedia
  readonly counter: SpamCounter
  readonly erasures: Pick<Erasures, 'erase'>
  readonly storeFiles: StoreFiles | undefined
  readonly fileErasedAtMs: (hash: string) => Promise<number | undefined>
  /** Excludes a post from the newsletter. */
  readonly skipAnnouncement: (post: PostView) => Promise<void>
}

export function openBackups(options: BackupOptions): Backups {
  const { objects, clock, cluster } = options
  const scan = new ExportScan(options)
  const exportWatermark = new Watermark(objects, 'export/mark')
  return {
    count: () => scan.count(),

    walk: (request) => scan.steps(request),

    steadyCluster() {
      const phase = cluster.phase()
      if (phase !== 'healthy' && phase !== 'one-down') return undefined
      return { downNode: cluster.listDownNodes()[0] }
    },

    verifySteady: () => cluster.verifySteady(),

    mediaChunks: (value) => options.media.chunks(value),

    restore: async (record, recordSteps) =>
      (await selectRestorer(record)).restore(options, record, recordSteps),

    compare: async (record) => (await selectRestorer(record)).compare(options, record),

    diffRecord: async (record) => (await selectRestorer(record)).diff?.(options, record) ?? [],

    diffFile: (hash) => diffFile(options, undefined, hash),

    isErasedFile: async (hash) =>
      (await options.fileErasedAtMs(hash)) !== undefined &&
      (await objects.read(mediaBucket, hash, 'edit'))?.value === undefined,

    hasErasedPerson: (identities) => hasErasedPerson(options, identities),

    hasNoPublishedPost: () => hasNoPublishedPost(options),

    canAdoptTimeZone: () => canAdoptTimeZone(options),

    listAdoptable: () => listAdoptable(options),

    adopt: (...values) => adopt(options, ...values),

    planSettings: async (record) => planSettings(options, parse(siteBucket, record)),

    undoRestore: (steps, isDryRun) => undoImportSteps(options, steps, isDryRun),

    async fieldsAt(id, heads) {
      const value = (await options.source.read(id, 'edit'))?.merged?.value
      const view = value && (await options.writer.viewAt(value, heads).catch(ignoreUnsettled))
      return view?.fields
    },

    async restoreMedia(record, bytes) {
      const value = parse(mediaBucket, record)
      if (value.hash !== record.key || sha256(bytes) !== value.hash) {
        throw invalidRecord(record, 'the file content does not match its hash')
      }
      const erasedAtMs = await options.fileErasedAtMs(value.hash)
      // defence: erased-upload-import
      if (erasedAtMs !== undefined && (value.added?.atMs ?? 0) <= erasedAtMs) return 'unchanged'
      const { isNew, isWritten } = await options.media.restore(bytes, value)
      return toOutcome(isNew, isWritten)
    },

    async exportedAtMs() {
      const atMs = await exportWatermark.read()
      return atMs === 0 ? undefined : atMs
    },

    noteExport: (begunMs) => exportWatermark.raise(Math.min(begunMs, clock.nowMs())),

    async noteRestored() {
      await startEpoch(options, restoredAtKey)
    },
  }
}

/** Restores one kind of record. `compare` is the dry run. */
interface Restorer {
  readonly restore: (
    options: BackupOptions,
    record: ExportRecord,
    recordSteps?: RecordImportSteps,
  ) => Promise<RestoreOutcome>
  readonly compare: (options: BackupOptions, record: ExportRecord) => Promise<RestoreOutcome>
  readonly diff?: (options: BackupOptions, record: ExportRecord) => Promise<readonly Difference[]>
}

function diffParsed<T>(
  bucket: Bucket<T>,
  diff: (options: BackupOptions, value: T, key: string) => Promise<readonly Difference[]>,
): NonNullable<Restorer['diff']> {
  return (options, record) => diff(options, parse(bucket, record), record.key)
}

const restorers: Readonly<Record<CustomExportName, Restorer>> = {
  post: {
    restore: restorePost,
    diff: diffParsed(postBucket, diffPost),
    compare: compareByMerge(postBucket, undefined, (stored, value) => {
      const earlier = headsBeforeUndone(stored, value)
      return earlier && toOutcome(earlier.length === 0, true)
    }),
  },
  revision: { restore: restoreRevision, compare: compareByMerge(revisionBucket) },
  comment: {
    restore: restoreComment,
    diff: diffParsed(commentBucket, diffComment),
    compare: compareByMerge(commentBucket, mergeComment),
  },
  autosave: { restore: restoreDraft, compare: compareByMerge(draftBucket) },
  settings: {
    restore: restoreSettings,
    compare: compareByMerge(siteBucket, mergeSettings),
  },
  'working-copy': {
    restore: restoreWorkingCopy,
    diff: diffParsed(copies, diffWorkingCopy),
    compare: compareWorkingCopy,
  },
  snapshot: { restore: restoreSnapshot, compare: compareByMerge(snapshots) },
  subscriber: {
    restore: restoreSubscriber,
    diff: diffParsed(subscribers, diffSubscriber),
    compare: compareByMerge(subscribers, mergeImportedSubscriber),
  },
  account: closedAccountRestorer,
  'spam-counter': {
    restore: restoreCounter,
    compare: async (options, record) =>
      toOutcome(false, (await readSpamShortfall(options, record)) > 0),
  },
  'quarantined-value': { restore: restoreQuarantine, compare: () => Promise.resolve('unchanged') },
  file: {
    restore: (_options, record) =>
      Promise.reject(
        invalidRecord(record, 'a media record must be restored with its file content'),
      ),
    diff: diffParsed(mediaBucket, diffFile),
    compare: compareByMerge(mediaBucket),
  },
}

async function selectRestorer(record: ExportRecord): Promise<Restorer> {
  const kind = matchKind(record)?.kind
  if (kind?.export === 'custom') return restorers[kind.name]
  const bucket = kind?.export === 'merge' ? await loadBucket(kind) : undefined
  if (bucket === undefined)
    throw invalidRecord(record, 'this version restores no record with this key')
  const read = async (options: BackupOptions, note?: RecordImportSteps): Promise<unknown> => {
    if (kind?.name === 'profiles')
      return options.profiles.prepareRestore(parse(profiles, record), note)
    if (kind?.name === 'redirects')
      return options.redirects.prepareRestore(parse(redirects, record), note)
    return parse(bucket, record)
  }
  return {
    restore: async (options, _record, recordSteps) =>
      restoreByMerge(options, bucket, record, await read(options, recordSteps)),
    compare: async (options) =>
      compareByMerge(bucket)(options, { ...record, json: JSON.stringify(await read(options)) }),
    async diff(options, { key }) {
      const value = await read(options)
      const stored = (await options.objects.read(bucket, key, 'edit'))?.value ?? value
      const isKept = !isSame(bucket, value, bucket.merge(stored, value))
      return isKept ? [{ kind: 'changed setting', name: kind?.name ?? key }] : []
    },
  }
}

/** Skips a record whose key names an erased post or account. */
async function restoreByMerge<T>(
  options: BackupOptions,
  bucket: Bucket<T>,
  record: ExportRecord,
  value: T,
): Promise<RestoreOutcome> {
  const { post, account } = matchKind(record) ?? {}
  if (post !== undefined && (await options.source.isErased(post))) return 'unchanged'
  if (account !== undefined && (await isErasedAccount(options, account))) return 'unchanged'
  return mergeOutcome(await options.objects.mergeInto(bucket, record.key, value))
}

function compareByMerge<T>(
  bucket: Bucket<T>,
  merge: (stored: T, value: T, nowMs: number) => T = (a, b) => bucket.merge(a, b),
  reimportOutcome?: (stored: T, value: T) => RestoreOutcome | undefined,
): Restorer['compare'] {
  return async ({ objects, clock }, record) => {
    const value = parse(bucket, record)
    const stored = (await objects.read(bucket, record.key, 'edit'))?.value
    if (stored === undefined) return 'created'
    const isUnchanged = isSame(bucket, stored, merge(stored, value, clock.nowMs()))
    return reimportOutcome?.(stored, value) ?? toOutcome(false, !isUnchanged)
  }
}

async function restorePost(
  options: BackupOptions,
  record: ExportRecord,
  recordSteps?: RecordImportSteps,
): Promise<RestoreOutcome> {
  const { source, writer, deriver, erasures } = options
  const value = parse(postBucket, record)
  if (value.id !== record.key || !isId(value.id))
    throw invalidRecord(record, 'the post id does not match the key')
  if (await source.isErased(value.id)) return 'unchanged'
  if (value.erased !== undefined) {
    // The post was erased after the backup that this store was restored from.
    await erasures.erase({ kind: 'post', id: value.id }, systemActors.importer)
    // Write the tombstone even if this store never had the post, because an older export may follow.
    await options.objects.mergeInto(postBucket, value.id, value)
    return 'updated'
  }
  const heads = value.heads.filter((head) => 'fields' in head)
  if (!heads.every(hasValidHash)) throw invalidRecord(record, 'a revision does not match its hash')
  const written = await writer.restore(value, recordSteps, options.skipAnnouncement)
  await deriver.derive(written.merged, written.isNewPost)
  return toOutcome(written.isNewPost, written.changed)
}

async function restoreRevision(
  { history, source }: BackupOptions,
  record: ExportRecord,
): Promise<RestoreOutcome> {
  const value = parse(revisionBucket, record)
  const [postId = '', id] = record.key.split('/')
  if (id !== value.id || !isId(postId))
    throw invalidRecord(record, 'the revision does not match the key')
  if (!hasValidHash(value)) throw invalidRecord(record, 'the content does not match its hash')
  if (await source.isErased(postId)) return 'unchanged'
  return (await history.restore(postId, value)) ? 'created' : 'unchanged'
}

function mergeComment(stored: CommentValue, value: CommentValue, nowMs: number): CommentValue {
  return withImported(stored, withKnownAddresses(value, stored), nowMs)
}

async function restoreComment(
  options: BackupOptions,
  record: ExportRecord,
  recordSteps?: RecordImportSteps,
): Promise<RestoreOutcome> {
  const { commentSource, commentDeriver, clock } = options
  const value = parse(commentBucket, record)
  const matchesKey = record.key === `${value.postId}/${value.id}`
  if (!matchesKey || !isId(value.postId) || !isId(value.id)) {
    throw invalidRecord(record, 'the comment does not match the key')
  }
  if (await isByErasedPerson(options, value)) return 'unchanged'
  const { isFresh, isWritten, ...written } = await commentSource.restore(
    record.key,
    async (stored) => {
      const next =
        stored === undefined
          ? withModeratorsEmailed(value)
          : mergeComment(stored, value, clock.nowMs())
      await recordSteps?.(commentSteps(stored, next))
      return next
    },
  )
  const isSeen = effectiveStatus(written.value) === 'approved' || !isFresh
  await commentDeriver.derive(written.value, 'cached', { isSeen })
  if (value.erased !== undefined && isWritten && !isFresh) await options.storeFiles?.purge()
  return toOutcome(isFresh, isWritten)
}

async function restoreDraft(options: BackupOptions, record: ExportRecord): Promise<RestoreOutcome> {
  const value = parse(draftBucket, record)
  if (record.key !== `${value.postId}/${value.author}`)
    throw invalidRecord(record, 'the autosave does not match the key')
  return restoreByMerge(options, draftBucket, record, value)
}

async function hasErasedAccount(
  options: BackupOptions,
  accounts: readonly string[],
): Promise<boolean> {
  for (const account of accounts) if (await isErasedAccount(options, account)) return true
  return false
}

async function restoreWorkingCopy(
  options: BackupOptions,
  record: ExportRecord,
): Promise<RestoreOutcome> {
  const value = parse(copies, record)
  if (!isCopyKey(record.key) || value.postId !== getPostIdFromKey(record.key))
    throw invalidRecord(record, 'the working copy does not match the key')
  if (await hasErasedAccount(options, [value.owner, ...value.writers])) return 'unchanged'
  const entries = []
  for (const entry of value.snapshots)
    if (!(await hasErasedAccount(options, entry.writers))) entries.push(entry)
  const stored = (await options.objects.read(copies, record.key, 'edit'))?.value
  const restored = await withStoredLogs({ ...value, snapshots: entries }, stored)
  return restoreByMerge(options, copies, record, restored)
}

async function compareWorkingCopy(
  { objects }: BackupOptions,
  record: ExportRecord,
): Promise<RestoreOutcome> {
  const stored = (await objects.read(copies, record.key, 'edit'))?.value
  const value = await withStoredLogs(parse(copies, record), stored)
  if (stored === undefined) return 'created'
  return toOutcome(false, !isSame(copies, stored, copies.merge(stored, value)))
}

async function restoreSnapshot(
  options: BackupOptions,
  record: ExportRecord,
): Promise<RestoreOutcome> {
  const value = parse(snapshots, record)
  if (!isSnapshotKey(record.key)) throw invalidRecord(record, 'invalid key for a snapshot')
  if (await hasErasedAccount(options, value.writers)) return 'unchanged'
  return restoreByMerge(options, snapshots, record, value)
}

async function restoreSettings(
  { settings }: BackupOptions,
  record: ExportRecord,
  recordSteps?: RecordImportSteps,
): Promise<RestoreOutcome> {
  return (await settings.restore(parse(siteBucket, record), recordSteps)) ? 'updated' : 'unchanged'
}

async function restoreSubscriber(
  { objects, storeFiles }: BackupOptions,
  record: ExportRecord,
  recordSteps?: RecordImportSteps,
): Promise<RestoreOutcome> {
  const value = parse(subscribers, record)
  const reader = isErasedSubscriber(value) ? idOfKey(record.key) : hashEmail(value.email)
  if (!isEmailHash(reader) || record.key !== subscriberObjectKey(reader)) {
    throw invalidRecord(record, 'the subscriber does not match the key')
  }
  const stored = (await objects.read(subscribers, record.key, 'edit'))?.value
  // Undoing the import must not delete the tombstone of an erased person.
  if (stored === undefined && !isErasedSubscriber(value)) {
    await recordSteps?.([{ kind: 'subscriber', hash: subscriptionHash(value) }])
  }
  const merged = stored === undefined ? value : mergeImportedSubscriber(stored, value)
  const outcome = mergeOutcome(await objects.mergeInto(subscribers, record.key, merged))
  if (value.erasures !== undefined && outcome === 'updated') await storeFiles?.purge()
  return outcome
}

/** How far the spam counter is below the export's. Counts are not summed, so that restoring is idempotent. */
async function readSpamShortfall(
  { counter }: BackupOptions,
  record: ExportRecord,
): Promise<number> {
  const counted = parseCounterRecord(record)
  if (counted === undefined) throw invalidRecord(record, 'invalid counter record')
  const local = await counter.readForBackup()
  return local === undefined ? 0 : Math.max(0, counted - local.killed)
}

async function restoreCounter(
  options: BackupOptions,
  record: ExportRecord,
): Promise<RestoreOutcome> {
  const shortfall = await readSpamShortfall(options, record)
  if (shortfall > 0) await options.counter.restore(shortfall)
  return toOutcome(false, shortfall > 0)
}

async function restoreQuarantine(
  { objects, clock }: BackupOptions,
  record: ExportRecord,
): Promise<RestoreOutcome> {
  const value = parseQuarantineRecord(record, clock.nowMs())
  if (value === undefined || quarantineKey(value) !== record.key) {
    throw invalidRecord(record, 'the content does not match its hash')
  }
  return mergeOutcome(await objects.mergeInto(quarantineBucket, record.key, value))
}

function parse<T>(bucket: Bucket<T>, record: ExportRecord): T {
  const parsed = bucket.parse(new TextEncoder().encode(record.json))
  if (parsed.kind === 'unreadable') throw invalidRecord(record, parsed.reason)
  return parsed.value
}
