/** Reads the page of a feed that follows a cursor. */

import { hashId } from '../../../buckets/canonical-json.ts'
import { isPostSource, type FeedRecord } from '../../../buckets/changes/bucket.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { OperationError, StoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { ChangeEntry, ChangePage, ChangeRequest } from '../blog/blog.ts'
import { readEpoch } from '../objects/epoch.ts'
import { encodeCursor, parseCursor, type Cursor } from './cursor.ts'
import { parseSource, type FeedStore, type Position } from './feed-store.ts'
import type { FeedContext } from './observe.ts'
import type { Reconciler } from './reconciler.ts'

/** Servers share failure times, so they consider the cluster settled within this long of each other. */
const settleSpreadMs = 5_000

export async function readPage(
  context: FeedContext,
  reconciler: Reconciler,
  { since, limit, acceptsDelay = false, waitsForRewind = false }: ChangeRequest,
): Promise<ChangePage> {
  const { store } = context
  const cursor = await resolveCursor(context, since === 'now' ? undefined : since)
  const isRewindPending = cursor.rewindTo !== null
  // A client that is paging through a backlog does not need to wait for newer changes.
  const skipsScans =
    cursor.position.source !== undefined && !(isRewindPending && store.isReliable())
  const progress = skipsScans ? 'skipped' : await reconciler.catchUp(acceptsDelay)
  const wasReliable = store.isReliable()
  const hadFault = store.hasFault()
  // Rewinding before the unconfirmed records are repeated lists them twice, and so does reading the repeats first.
  const mayRewind = wasReliable && !skipsScans && reconciler.hasRepeated()
  const mayBeRepeating =
    (wasReliable || isAboutToSettle(context)) && !(progress instanceof StoreError)
  if (waitsForRewind && isRewindPending && !mayRewind && mayBeRepeating)
    return holdCursor(cursor, progress === 'running')
  const head = (await store.readHead())?.sequence ?? 0

  let { position, rewindTo } = cursor
  if (since === 'now') position = { order: head }
  if (rewindTo !== null && mayRewind) {
    position = { order: rewindTo }
    rewindTo = null
  }
  const range = { after: position, until: { order: head }, limit: limit + 1 }
  const entries = await store.query('sequence', range)
  if (entries.length === 0 && progress instanceof StoreError) throw progress
  const sources = new Set(entries.slice(0, limit).map(({ source }) => source))
  const stored = await mapConcurrent([...sources], limits.storeConcurrency, (source) =>
    store.read(source),
  )
  const records = stored.flatMap((each) => each?.value ?? [])

  const passed = lastPassedSequence(position)
  const isAdvancing = head > passed
  if (isAdvancing) {
    // A read that timed out returns nothing.
    const isComplete = records.length === sources.size || store.isReliable()
    const verdict = !hadFault && isComplete ? await store.verifyDeliveries() : 'rewind'
    if (verdict === 'hold') return holdCursor(cursor, true)
    if (verdict === 'rewind') rewindTo ??= passed
  }
  const last = entries.length > limit ? entries[limit - 1] : undefined
  return {
    changes: records.map((record) => toEntry(record, passed)),
    next: encodeCursor({
      ...cursor,
      rewindTo,
      position: last ?? { order: Math.max(head, passed) },
    }),
    hasMore: last !== undefined || progress !== 'done',
    isSettled: rewindTo === null && (isAdvancing || wasReliable),
  }
}

function holdCursor(cursor: Cursor, hasMore: boolean): ChangePage {
  return { changes: [], next: encodeCursor(cursor), hasMore, isSettled: false }
}

function isAboutToSettle({ cluster }: FeedContext): boolean {
  const remainingMs = cluster.unsettledMs - (cluster.failureAgeMs() ?? 0)
  return cluster.policy().scans === 'recheck' && remainingMs <= settleSpreadMs
}

function lastPassedSequence({ order, source }: Position): number {
  return source === undefined ? order : Math.max(0, order - 1)
}

/** @throws OperationError `BLOG_CURSOR_EXPIRED`, `BLOG_BAD_REQUEST` */
async function resolveCursor(
  { store, objects, cluster, site, clock }: FeedContext,
  since: string | undefined,
): Promise<Cursor> {
  const given = since === undefined ? undefined : parseCursor(since)
  const stored = await readEpoch(objects)
  if (given !== undefined && stored > given.epoch) throw cursorExpired()
  // A read that timed out returns nothing, also on a single node.
  const isCertain =
    stored === given?.epoch || (!cluster.hasRecentTimeout() && (await store.verifyReliable()))
  // An earlier restore may be recorded on an unreachable node. It must not expire the cursor when that node returns.
  const epoch = isCertain ? stored : (given?.epoch ?? Math.max(stored, clock.nowMs()))
  const feed = hashId([site, store.name]).slice(0, 8)
  if (given?.feed !== feed)
    return { feed, epoch, isEpochExact: isCertain, position: { order: 0 }, rewindTo: null }
  if (given.isEpochExact && given.epoch !== epoch) throw cursorExpired()
  if (await isBeyondHead(store, given.rewindTo ?? given.position.order)) throw cursorExpired()
  return { ...given, epoch, isEpochExact: given.isEpochExact || isCertain }
}

/** Detects a restore that has not started an epoch. It must not start one, because anybody can forge a cursor. */
async function isBeyondHead(store: FeedStore, sequence: number): Promise<boolean> {
  if (!store.isReliable() || sequence <= ((await store.readHead())?.sequence ?? 0)) return false
  const head = await store.readHead({ r: 'all', pr: 'all' })
  return sequence > (head?.sequence ?? 0) && store.verifyReliable()
}

function cursorExpired(): OperationError {
  return new OperationError(
    'BLOG_CURSOR_EXPIRED',
    'The blog was restored after this cursor was issued. To resync, discard your copy and request the changes without since.',
  )
}

function toEntry({ source, sequence, state }: FeedRecord, passedSequence: number): ChangeEntry {
  const { version, createdSequence, eventId, changedMs, dueMs } = state
  const isCreated = createdSequence > passedSequence || createdSequence === sequence
  const visibleAction = isCreated ? 'created' : 'updated'
  return {
    type: isPostSource(source) ? 'post' : 'comment',
    ...parseSource(source),
    action: version === null ? 'deleted' : visibleAction,
    eventId,
    changedMs,
    ...(version !== null && dueMs !== null && { nextRepeatMs: dueMs }),
  }
}
