/** Keeps each imported post on the day that its source shows, and reports where it cannot. */

import { localTimeToUtc, toLocalTime } from '../../../common/time/time-zone.ts'
import type { SourcePost } from '../source/import-source.ts'
import type { Note } from '../text/notes.ts'
import { shiftedDayKind } from './difference-notes.ts'

/** @param localTime - the post's time as the source shows it. */
export function describeShiftedDay(
  localTime: string | undefined,
  publishedAt: string | null,
  zone: string,
): Note | undefined {
  if (localTime === undefined || publishedAt === null) return undefined
  const [source, shown] = [localTime, toLocalTime(zone, publishedAt)].map((at) => at.slice(0, 10))
  if (source === shown) return undefined
  const text = `${source} is shown as ${shown} in ${zone}: change the post's date, or the time zone under “Settings”`
  return { kind: shiftedDayKind, text }
}

/**
 * Adds the times that an earlier import may have stored for a past date without a zone.
 * @param zones - those that earlier imports may have used.
 */
export function withEarlierReadings(
  post: SourcePost,
  zones: readonly string[],
  nowMs: number,
): SourcePost {
  const { localTime, hasNoZone, publishedAt } = post
  if (localTime === undefined || hasNoZone !== true || Date.parse(publishedAt ?? '') > nowMs)
    return post
  return {
    ...post,
    earlierReadings: zones.flatMap((zone) => localTimeToUtc(zone, localTime) ?? []),
  }
}
