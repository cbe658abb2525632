/**
 * Pagination that is stable under concurrent saves.
 *
 * A save can move a post across the cursor, so that keyset pagination would skip or repeat it. The cursor therefore
 * also holds a snapshot time, and a post saved after that time is returned at the position that it had then:
 *
 *     cursor = position~snapshot
 *     page   = scan after the position − posts that moved + those whose former position is on this page
 *
 * The snapshot is the time of the latest save rather than of the request, so unchanged lists keep their cursors and
 * ETags. It advances whenever no moved post straddles the cursor, which keeps the set of saves to check small.
 */

import { rangeEndSince, termRange } from '../../../buckets/bucket.ts'
import { nextClock, timeMsMax } from '../../../buckets/lattice.ts'
import { pickPostFields } from '../../../buckets/post-fields.ts'
import {
  adminListField,
  posts as postBucket,
  statusIndexPrefix,
} from '../../../buckets/posts/bucket.ts'
import type { Revision } from '../../../buckets/posts/schema.ts'
import { mapConcurrent, waitAtMost } from '../../kernel/async.ts'
import { ignoreStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { PostQueryPage, PostView } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import { matchesPost } from './post-filter.ts'
import type { QueryContext, Row, Scan } from './scans.ts'

/** The number of saves since the snapshot that one page checks. With more, the page is marked incomplete. */
export const trackedSavesMax = 200
/** Listings stay readable when index queries hang, so the wait for the latest saves is limited. */
const indexWaitMs = { settled: 3_000, unsettled: 250 }
/** Saves within one millisecond push a post's logical clock ahead of the time. This many are allowed for. */
const clockLeadMs = 8

/** A post at its former position. */
interface MovedRow extends Row {
  readonly currentPosition: string
}

interface Moves {
  readonly moved: readonly MovedRow[]
  /** The time of the latest save that was checked. */
  readonly latestMs: number
  readonly isIncomplete: boolean
}

export async function readStablePage(context: QueryContext, scan: Scan): Promise<PostQueryPage> {
  const { cursor, limit } = context.query
  // A cursor from an earlier release has no snapshot.
  const [, after = cursor, snapshot] = /^(.+)~(\d{1,15})$/.exec(cursor ?? '') ?? []
  const startedMs = context.clock.nowMs()
  const { rows: scanned, ...page } = await scan.read(after)
  if (snapshot === undefined && page.next === null && scanned.length <= limit) {
    return { ...page, posts: scanned.map(({ post }) => post) }
  }

  // Saves are queried after the scan, so they include any that the scan was affected by.
  const snapshotMs = snapshot === undefined ? startedMs : Number(snapshot)
  const find = snapshot === undefined ? findMovesOnFirstPage : findMoves
  const { moved, latestMs, isIncomplete } = await find(context, scan, snapshotMs)

  const isUpTo = (position: string, end: string | null): boolean =>
    end === null || scan.compare(position, end) <= 0
  const isOnPage = ({ position }: Row): boolean =>
    isUpTo(position, page.next) && (after === undefined || !isUpTo(position, after))
  const movedIds = new Set(moved.map(({ post }) => post.id))
  const rows = [...scanned.filter(({ post }) => !movedIds.has(post.id)), ...moved.filter(isOnPage)]
  const shown = rows.sort((a, b) => scan.compare(a.position, b.position)).slice(0, limit)
  const end = rows.length > limit ? (shown.at(-1)?.position ?? null) : page.next

  const straddles = (row: MovedRow): boolean =>
    isUpTo(row.position, end) !== isUpTo(row.currentPosition, end)
  const nextSnapshotMs = moved.some(straddles) ? snapshotMs : Math.min(latestMs, startedMs)
  return {
    ...page,
    posts: shown.map(({ post }) => post),
    next: end === null ? null : `${end}~${nextSnapshotMs}`,
    isIncomplete: page.isIncomplete || isIncomplete,
  }
}

async function findMovesOnFirstPage(
  context: QueryContext,
  scan: Scan,
  startedMs: number,
): Promise<Moves> {
  const latestMs = (await listSaves(context, 0, 1))?.[0]?.savedMs ?? startedMs
  if (latestMs > startedMs) return findMoves(context, scan, startedMs)
  return { moved: [], latestMs, isIncomplete: false }
}

async function findMoves(context: QueryContext, scan: Scan, snapshotMs: number): Promise<Moves> {
  const saves = await listSaves(context, snapshotMs + 1, trackedSavesMax + 1)
  if (saves === undefined) return { moved: [], latestMs: snapshotMs, isIncomplete: true }
  const ids = [...new Set(saves.slice(0, trackedSavesMax).map(({ id }) => id))]
  const results = await mapConcurrent(ids, limits.storeConcurrency, (id) =>
    findMove(context, scan, id, snapshotMs).catch(ignoreStoreError),
  )
  return {
    moved: results.flatMap((rows) => rows ?? []),
    latestMs: saves[0]?.savedMs ?? snapshotMs,
    isIncomplete: saves.length > trackedSavesMax || results.includes(undefined),
  }
}

/** Lists the saves of posts with the query's status, newest first. @returns undefined if the index is unavailable. */
async function listSaves(
  { riak, site, clock, cluster, query }: QueryContext,
  sinceMs: number,
  maxResults: number,
): Promise<readonly { readonly id: string; readonly savedMs: number }[] | undefined> {
  const { status = 'published' } = query
  const prefix = statusIndexPrefix(status === 'scheduled' ? 'published' : status)
  const request = riak.queryIndex({
    type: postBucket.type,
    bucket: site,
    field: adminListField,
    from: termRange(prefix).from,
    to: rangeEndSince(prefix, sinceMs),
    returnTerms: true,
    maxResults,
  })
  const waitMs = indexWaitMs[cluster.isSettled() ? 'settled' : 'unsettled']
  const result = await waitAtMost(clock, waitMs, request, ignoreStoreError)
  if (result.kind !== 'done') return undefined
  return result.value.entries.map(({ key, term = '' }) => ({
    id: key,
    savedMs: timeMsMax - Number(term.split('/').at(-2)),
  }))
}

/** @returns the post if it matches the query now, and matched it at another position at the snapshot time. */
async function findMove(
  context: QueryContext,
  scan: Scan,
  id: string,
  snapshotMs: number,
): Promise<readonly MovedRow[]> {
  const { source, query, tuning, clock } = context
  const read = await source.read(id, 'edit', tuning)
  if (read === undefined || read.merged?.post.isUnconfirmed === true) throw unsettled(`post ${id}`)
  const { merged } = read
  if (merged === undefined || !matchesPost(query, merged.post, clock.nowMs())) return []
  const revision = await readRevisionAt(context, merged, snapshotMs)
  const former = revision && toFormerView(merged.post, revision)
  if (former === undefined || !matchesPost(query, former, clock.nowMs())) return []
  const [position, currentPosition] = [scan.locate(former), scan.locate(merged.post)]
  return position === currentPosition ? [] : [{ position, currentPosition, post: merged.post }]
}

/** @returns undefined if the post did not exist yet. @throws StoreError */
async function readRevisionAt(
  { history }: QueryContext,
  { value }: MergedPost,
  atMs: number,
): Promise<Revision | undefined> {
  const candidates = [...value.heads, ...value.ancestors]
    .filter(({ clock }) => clock <= nextClock(atMs, []) + clockLeadMs)
    .sort((a, b) => b.clock - a.clock)
  for (const { id } of candidates) {
    const revision = await history.find(value, id)
    if (revision === undefined) throw unsettled(`revision ${id}`)
    if (revision.savedAtMs <= atMs) return revision
  }
  return undefined
}

function toFormerView({ id, startedBy = '', conflicts }: PostView, revision: Revision): PostView {
  const savedAt = new Date(revision.savedAtMs).toISOString()
  const state = { revision: revision.id, savedAt, updatedAt: savedAt, isPending: false }
  return { ...pickPostFields(revision.fields), id, startedBy, conflicts, ...state }
}
