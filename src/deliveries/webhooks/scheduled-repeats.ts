/**
 * Recognises the repeats that the feed makes after the date of a scheduled post, of the post and of its comments.
 * Only an event that is remembered counts as a repeat, so forgetting one causes a duplicate, but loses no change.
 */

import type { ScheduledEvent } from '../../../buckets/webhooks/bucket.ts'
import type { ChangePage } from '../../store/blog/blog.ts'
import { checksum, toKey } from './seen-changes.ts'

/** Each takes about 90 bytes in every write of the outbox. */
const eventsMax = 500
/** How long an event is kept after its next repeat is due. Repeats span an hour, and an idle site is read hourly. */
const retentionMs = 3 * 3_600_000

interface ScheduledRepeats {
  /** By the id of each repeated post or comment: what was remembered of its event. */
  readonly repeats: ReadonlyMap<string, ScheduledEvent>
  /** To remember for the next page. */
  readonly scheduled: readonly ScheduledEvent[]
}

export function findScheduledRepeats(
  before: readonly ScheduledEvent[],
  { changes, isSettled }: ChangePage,
  nowMs: number,
): ScheduledRepeats {
  const events = new Map(before.map((each) => [each.key, each]))
  const repeats = new Map<string, ScheduledEvent>()
  for (const { type, id, postId, eventId, changedMs, nextRepeatMs } of changes) {
    const key = toKey(id)
    const previous = events.get(key)
    const post = events.get(toKey(postId))
    // A feed with drafts lists a post before its date too. Only `changedMs` shows that it has since become public.
    const event = checksum(`${eventId} ${changedMs}`)
    // Comments are also announced again after their post was hidden, which is a change.
    const isRepeated = previous?.event === event && (type === 'post' || post?.isRepeated === true)
    if (isRepeated) repeats.set(id, previous)
    const untilMs = nextRepeatMs === undefined ? post?.untilMs : nextRepeatMs + retentionMs
    if (untilMs !== undefined) events.set(key, { key, event, untilMs, isSettled, isRepeated })
  }
  const scheduled = [...events.values()]
    .filter(({ untilMs }) => untilMs > nowMs)
    .sort((a, b) => a.untilMs - b.untilMs)
    .slice(0, eventsMax)
  return { repeats, scheduled }
}
