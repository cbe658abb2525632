/**
 * Restores an export. Each object is merged with the stored one like a sibling, and its derived objects are updated. A
 * new object is stored byte for byte.
 *
 * Invariants: no stored data is lost; restoring a record again writes nothing; a revision is stored before it is
 * removed from its post (`../posts/post-writer.ts`).
 *
 * See `export-scan.ts` for reading, and `src/export` and `src/import` for the file format.
 */

import type { Erasures } from '../blog/erasure-verbs.ts'
import type { Bucket } from '../../../buckets/bucket.ts'
import { comments as commentBucket, effectiveStatus } from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { drafts as draftBucket } from '../../../buckets/drafts/bucket.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { media as mediaBucket } from '../../../buckets/media/bucket.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { isGenuine, revisions as revisionBucket } from '../../../buckets/posts/schema.ts'
import {
  quarantine as quarantineBucket,
  quarantineKey,
} from '../../../buckets/quarantine/bucket.ts'
import { sites as siteBucket, othersKey, otherSites } from '../../../buckets/sites/bucket.ts'
import { isReader, readerOf } from '../../../buckets/subscribers/reader.ts'
import {
  isErasedSubscriber,
  subscriberObject,
  subscribers,
  subscribersPrefix,
  subscriptionHash,
} from '../../../buckets/subscribers/subscriber.ts'
import { ignoreUnsettled, InvalidInputError } from '../../kernel/errors.ts'
import { ownNames } from '../../kernel/own-names.ts'
import { sha256, isId } from '../../kernel/ids.ts'
import type { BroughtAs, Copies, Copy, CopyType, NoteSteps } from '../blog/copy-verbs.ts'
import type { PostView } from '../blog/post-view.ts'
import { commentSteps, withImported } from '../comments/bring-comments.ts'
import type { CommentDeriver } from '../comments/comment-deriver.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import type { SpamCounter } from '../comments/spam-counter.ts'
import type { StoredMedia } from '../media/media.ts'
import type { StoreCore } from '../objects/core.ts'
import { HighMark, restoredMark } from '../objects/high-mark.ts'
import { idOfKey } from '../objects/keys.ts'
import { isSame } from '../objects/merged-object.ts'
import type { PostDeriver } from '../posts/deriver.ts'
import type { History } from '../posts/history.ts'
import type { PostSource } from '../posts/post-source.ts'
import { headsBeforeUndone, type PostWriter } from '../posts/post-writer.ts'
import { mergeSettings, type StoredSite } from '../site/sites.ts'
import { readCounterCopy, readQuarantineCopy, withKnownAddresses } from './copy-values.ts'
import { CopyWalk } from './copy-walk.ts'
import { isByErasedPerson, isErasedAccount, mergeImportedSubscriber } from './erased-people.ts'
import { takeBack } from './take-back.ts'

export interface CopiesOptions extends StoreCore {
  readonly history: History
  readonly source: PostSource
  readonly writer: PostWriter
  readonly deriver: PostDeriver
  readonly commentSource: CommentSource
  readonly commentDeriver: CommentDeriver
  readonly media: StoredMedia
  readonly settings: StoredSite
  readonly counter: SpamCounter
  readonly erasures: Pick<Erasures, 'erase'>
  /** Excludes a post from the newsletter. */
  readonly skipAnnouncement: (post: PostView) => Promise<void>
}

export function openCopies(options: CopiesOptions): Copies {
  const { objects, clock, counter } = options
  const walk = new CopyWalk(options)
  const mark = new HighMark(objects, 'export/mark')
  return {
    count: () => walk.count(),

    async *walk(request) {
      yield* walk.steps(request)
      const killed = await counter.read()
      if (killed === undefined) {
        const reason = 'the spam counter is unavailable'
        yield { kind: 'gap', gap: { type: 'counters', key: spamKilled, kind: 'absent', reason } }
        return
      }
      const { spamBefore } = await options.settings.settings()
      const json = JSON.stringify({ counted: killed.killed, total: killed.killed + spamBefore })
      yield { kind: 'copy', copy: { type: 'counters', key: spamKilled, json } }
    },

    mediaChunks: (value) => options.media.chunks(value),

    bring: (copy, note) => copierFor(copy).bring(options, copy, note),

    compare: (copy) => copierFor(copy).compare(options, copy),

    takeBack: (steps, isDryRun) => takeBack(options, steps, isDryRun),

    async fieldsAt(id, heads) {
      const value = (await options.source.read(id, 'edit'))?.merged?.value
      const view = value && (await options.writer.viewAt(value, heads).catch(ignoreUnsettled))
      return view?.fields
    },

    async bringMedia(copy, bytes) {
      const value = parse(mediaBucket, copy)
      if (value.hash !== copy.key || sha256(bytes) !== value.hash) {
        throw refused(copy, 'the file content does not match its hash')
      }
      const { isNew, isWritten } = await options.media.bring(bytes, value)
      return broughtAs(isNew, isWritten)
    },

    async exportedAtMs() {
      const atMs = await mark.read()
      return atMs === 0 ? undefined : atMs
    },

    noteExport: (begunMs) => mark.raise(Math.min(begunMs, clock.nowMs())),

    noteRestored: () => new HighMark(objects, restoredMark).raise(clock.nowMs()),
  }
}

const spamKilled = 'spam-killed'

function broughtAs(isNew: boolean, isWritten: boolean): BroughtAs {
  if (isNew) return 'created'
  return isWritten ? 'updated' : 'unchanged'
}

/** Restores one type of object. `compare` is the dry run. */
interface Copier {
  readonly bring: (options: CopiesOptions, copy: Copy, note?: NoteSteps) => Promise<BroughtAs>
  readonly compare: (options: CopiesOptions, copy: Copy) => Promise<BroughtAs>
}

const copiers: Readonly<Record<CopyType | 'subscribers' | 'otherSites', Copier>> = {
  posts: {
    bring: bringPost,
    compare: merging(postBucket, undefined, (known, value) => {
      const earlier = headsBeforeUndone(known, value)
      return earlier && broughtAs(earlier.length === 0, true)
    }),
  },
  revisions: { bring: bringRevision, compare: merging(revisionBucket) },
  comments: { bring: bringComment, compare: merging(commentBucket, mergeComment) },
  drafts: { bring: bringDraft, compare: merging(draftBucket) },
  sites: { bring: bringSettings, compare: merging(siteBucket, mergeSettings) },
  otherSites: { bring: bringOtherSites, compare: merging(otherSites) },
  subscribers: { bring: bringSubscriber, compare: merging(subscribers, mergeImportedSubscriber) },
  counters: {
    bring: bringCounter,
    compare: async (options, copy) =>
      broughtAs(false, (await spamBeforeOf(options, copy)) !== undefined),
  },
  quarantine: { bring: bringQuarantine, compare: () => Promise.resolve('unchanged') },
  media: {
    bring: (_options, copy) =>
      Promise.reject(refused(copy, 'a media record must be restored with its file content')),
    compare: merging(mediaBucket),
  },
}

function copierFor({ type, key }: Copy): Copier {
  if (type !== 'sites') return copiers[type]
  if (key.startsWith(`${subscribersPrefix}/`)) return copiers.subscribers
  return key === othersKey ? copiers.otherSites : copiers.sites
}

function merging<T>(
  bucket: Bucket<T>,
  merge: (known: T, value: T, nowMs: number) => T = (a, b) => bucket.merge(a, b),
  again?: (known: T, value: T) => BroughtAs | undefined,
): Copier['compare'] {
  return async ({ objects, clock }, copy) => {
    const value = parse(bucket, copy)
    const known = (await objects.read(bucket, copy.key, 'edit'))?.value
    if (known === undefined) return 'created'
    const isKept = isSame(bucket, known, merge(known, value, clock.nowMs()))
    return again?.(known, value) ?? broughtAs(false, !isKept)
  }
}

async function bringPost(options: CopiesOptions, copy: Copy, note?: NoteSteps): Promise<BroughtAs> {
  const { source, writer, deriver, erasures } = options
  const value = parse(postBucket, copy)
  if (value.id !== copy.key || !isId(value.id))
    throw refused(copy, 'the post id does not match the key')
  if (await source.isErased(value.id)) return 'unchanged'
  if (value.erased !== undefined) {
    // The post was erased after the backup that this store was restored from.
    await erasures.erase({ kind: 'post', id: value.id }, ownNames.importer)
    // Write the tombstone even if this store never had the post, because an older export may follow.
    await options.objects.mergeInto(postBucket, value.id, value)
    return 'updated'
  }
  const heads = value.heads.filter((head) => 'fields' in head)
  if (!heads.every(isGenuine)) throw refused(copy, 'a revision does not match its hash')
  const written = await writer.bring(value, note)
  if (written.isFresh) await options.skipAnnouncement(written.merged.post)
  await deriver.derive(written.merged, written.isFresh)
  return broughtAs(written.isFresh, written.changed)
}

async function bringRevision({ history, source }: CopiesOptions, copy: Copy): Promise<BroughtAs> {
  const value = parse(revisionBucket, copy)
  const [postId = '', id] = copy.key.split('/')
  if (id !== value.id || !isId(postId)) throw refused(copy, 'the revision does not match the key')
  if (!isGenuine(value)) throw refused(copy, 'the content does not match its hash')
  if (await source.isErased(postId)) return 'unchanged'
  return (await history.bring(postId, value)) ? 'created' : 'unchanged'
}

function mergeComment(known: CommentValue, value: CommentValue, nowMs: number): CommentValue {
  return withImported(known, withKnownAddresses(value, known), nowMs)
}

async function bringComment(
  options: CopiesOptions,
  copy: Copy,
  note?: NoteSteps,
): Promise<BroughtAs> {
  const { commentSource, commentDeriver, clock } = options
  const value = parse(commentBucket, copy)
  const isOfKey = copy.key === `${value.postId}/${value.id}`
  if (!isOfKey || !isId(value.postId) || !isId(value.id)) {
    throw refused(copy, 'the comment does not match the key')
  }
  if (await isByErasedPerson(options, value)) return 'unchanged'
  const { isFresh, isWritten, ...written } = await commentSource.bring(copy.key, async (known) => {
    const next = known === undefined ? value : mergeComment(known, value, clock.nowMs())
    await note?.(commentSteps(known, next))
    return next
  })
  const isSeen = effectiveStatus(written.value) === 'approved' || !isFresh
  await commentDeriver.derive(written.value, 'cached', { isSeen })
  return broughtAs(isFresh, isWritten)
}

async function bringDraft(options: CopiesOptions, copy: Copy): Promise<BroughtAs> {
  const { objects, source } = options
  const value = parse(draftBucket, copy)
  if (copy.key !== `${value.postId}/${value.author}`)
    throw refused(copy, 'the autosave does not match the key')
  if (await source.isErased(value.postId)) return 'unchanged'
  if (await isErasedAccount(options, value.author)) return 'unchanged'
  return outcome(await objects.mergeInto(draftBucket, copy.key, value))
}

async function bringOtherSites({ objects }: CopiesOptions, copy: Copy): Promise<BroughtAs> {
  return outcome(await objects.mergeInto(otherSites, othersKey, parse(otherSites, copy)))
}

async function bringSettings(
  { settings }: CopiesOptions,
  copy: Copy,
  note?: NoteSteps,
): Promise<BroughtAs> {
  if (copy.key !== 'settings') throw refused(copy, 'unexpected key for site settings')
  return (await settings.bring(parse(siteBucket, copy), note)) ? 'updated' : 'unchanged'
}

async function bringSubscriber(
  { objects }: CopiesOptions,
  copy: Copy,
  note?: NoteSteps,
): Promise<BroughtAs> {
  const value = parse(subscribers, copy)
  const reader = isErasedSubscriber(value) ? idOfKey(copy.key) : readerOf(value.email)
  if (!isReader(reader) || copy.key !== subscriberObject(reader)) {
    throw refused(copy, 'the subscriber does not match the key')
  }
  const known = (await objects.read(subscribers, copy.key, 'edit'))?.value
  // Undoing the import must not delete the tombstone of an erased person.
  if (known === undefined && !isErasedSubscriber(value)) {
    await note?.([{ kind: 'subscriber', hash: subscriptionHash(value) }])
  }
  const merged = known === undefined ? value : mergeImportedSubscriber(known, value)
  return outcome(await objects.mergeInto(subscribers, copy.key, merged))
}

/**
 * Computes the `spamBefore` needed to reach the export's total. Counts are not summed, so that restoring is idempotent.
 */
async function spamBeforeOf(
  { counter, settings }: CopiesOptions,
  copy: Copy,
): Promise<number | undefined> {
  const total = readCounterCopy(copy)
  if (total === undefined || copy.key !== spamKilled) throw refused(copy, 'invalid counter record')
  const here = await counter.read()
  const { spamBefore } = await settings.settings()
  return here === undefined || here.killed + spamBefore >= total ? undefined : total - here.killed
}

async function bringCounter(
  options: CopiesOptions,
  copy: Copy,
  note?: NoteSteps,
): Promise<BroughtAs> {
  const value = await spamBeforeOf(options, copy)
  if (value === undefined) return 'unchanged'
  const spamBefore = { value, clock: nextClock(options.clock.nowMs(), []), by: ownNames.importer }
  return broughtAs(false, await options.settings.bring({ schema: 1, spamBefore }, note))
}

async function bringQuarantine({ objects, clock }: CopiesOptions, copy: Copy): Promise<BroughtAs> {
  const value = readQuarantineCopy(copy, clock.nowMs())
  if (value === undefined || quarantineKey(value) !== copy.key) {
    throw refused(copy, 'the content does not match its hash')
  }
  return outcome(await objects.mergeInto(quarantineBucket, copy.key, value))
}

function parse<T>(bucket: Bucket<T>, copy: Copy): T {
  const parsed = bucket.parse(new TextEncoder().encode(copy.json))
  if (parsed.kind === 'unreadable') throw refused(copy, parsed.reason)
  return parsed.value
}

function refused(copy: Copy, message: string): InvalidInputError {
  return new InvalidInputError([{ field: `${copy.type}/${copy.key}`, message }])
}

function outcome(merged: {
  readonly isWritten: boolean
  readonly before: { readonly value: unknown } | undefined
}): BroughtAs {
  if (!merged.isWritten) return 'unchanged'
  return merged.before?.value === undefined ? 'created' : 'updated'
}
