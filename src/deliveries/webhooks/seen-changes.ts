/**
 * Recognises the changes that the feed repeats. Every write of an outbox includes this state, so it is stored as one
 * string of short hashes: 9 bytes for a creation, and 14 for a post or comment that changed during a fault.
 */

import type { Outbox } from '../../../buckets/webhooks/bucket.ts'
import { shortHash } from '../../common/encoding/ids.ts'
import type { ChangeEntry, ChangePage } from '../../store/blog/blog.ts'

/** In addition to those of a fault. */
const creationsMax = 2_000
/** The maximum length of the stored `Outbox.creations`. */
const sharedCreationsMax = 100
/**
 * The posts and comments of one fault. Later ones do not evict them: the feed repeats the oldest first, so each
 * unrecognised repeat would evict the next.
 */
const faultEntriesMax = 5_000
/** How long a fault's events are remembered after their last repeat, because another server may repeat them again. */
const faultRetentionMs = 600_000
/** 42 bits, which are compared with all entries. */
const keyChars = 7
/** 30 bits, which are compared with one value. */
const checksumChars = 5

interface Entry {
  /** Whether a creation was seen, and no deletion since. */
  readonly isCreated: boolean
  /** The checksum of the latest event if the object changed during a fault, and otherwise empty. */
  readonly event: string
}

export interface ClassifiedChange extends ChangeEntry {
  /** Whether this is the latest event of an object that changed during a fault, and was seen before. */
  readonly isRepeat: boolean
}

interface ClassifiedPage extends Required<Pick<Outbox, 'creations' | 'seen'>> {
  /** A repeated creation has the action `updated`. */
  readonly changes: readonly ClassifiedChange[]
}

export const checksum = (text: string): string => shortHash(text).slice(0, checksumChars)
export const toKey = (id: string): string => shortHash(id).slice(0, keyChars)

/** A stored cursor may have advanced without `seen`, whose entries then miss deletions and may be wrong. */
export function readSeen({ seen, cursor }: Outbox): Outbox['seen'] {
  return seen?.cursorChecksum === checksum(cursor) ? seen : undefined
}

/** @param outbox - with the cursor that the page follows. */
export function classifyChanges(outbox: Outbox, page: ChangePage, nowMs: number): ClassifiedPage {
  const before = readSeen(outbox) ?? { entries: '', faultMs: 0 }
  const cursorChecksum = checksum(page.next)
  let { creations } = outbox
  let { faultMs } = before
  const isFaultOver = (): boolean =>
    faultMs > 0 && page.isSettled && !page.hasMore && Math.abs(nowMs - faultMs) > faultRetentionMs
  if (page.changes.length === 0 && !isFaultOver())
    return { changes: [], creations, seen: { cursorChecksum, faultMs, entries: before.entries } }

  const entries = parseEntries(before.entries)
  let faultEntries = [...entries.values()].filter(({ event }) => event !== '').length
  const changes = page.changes.map((change): ClassifiedChange => {
    const { id, eventId, nextRepeatMs = 0 } = change
    const key = toKey(id)
    const previous = entries.get(key) ?? { isCreated: false, event: '' }
    const wasCreated = previous.isCreated || creations.includes(id)
    const action = change.action === 'created' && wasCreated ? 'updated' : change.action
    if (action === 'created') creations = [id, ...creations].slice(0, sharedCreationsMax)
    if (action === 'deleted') creations = creations.filter((each) => each !== id)

    const event = checksum(`${eventId} ${nextRepeatMs}`)
    // A query during the fault may have missed a creation, so that the event was first seen as an update.
    const isRepeat = previous.event === event && action !== 'created'
    const isAdded = previous.event === '' && !page.isSettled && faultEntries < faultEntriesMax
    if (isAdded) faultEntries++
    if (isRepeat || !page.isSettled) faultMs = nowMs
    if (action === 'created') entries.delete(key)
    entries.set(key, {
      isCreated: action === 'created' || (wasCreated && action === 'updated'),
      event: isAdded || previous.event !== '' ? event : '',
    })
    return { ...change, action, isRepeat }
  })
  if (isFaultOver()) {
    for (const [key, entry] of entries) entries.set(key, { ...entry, event: '' })
    faultMs = 0
  }
  return { changes, creations, seen: { cursorChecksum, faultMs, entries: formatEntries(entries) } }
}

function parseEntries(text: string): Map<string, Entry> {
  return new Map(
    (text === '' ? [] : text.split(' ')).map((token) => [
      token.slice(0, keyChars),
      { isCreated: token[keyChars] === '+', event: token.slice(keyChars + 1) },
    ]),
  )
}

/** Keeps the entries of a fault, and the latest other creations. */
function formatEntries(entries: ReadonlyMap<string, Entry>): string {
  const created = [...entries.values()].filter(({ isCreated, event }) => isCreated && event === '')
  const latest = new Set(created.slice(-creationsMax))
  return [...entries]
    .filter(([, entry]) => entry.event !== '' || latest.has(entry))
    .map(([key, { isCreated, event }]) => `${key}${isCreated ? '+' : '.'}${event}`)
    .join(' ')
}
