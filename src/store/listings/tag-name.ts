/**
 * A tag's name is its spelling in the newest post that spells it differently from its key. Scheduled posts are used
 * only if there are no others.
 *
 * Invariant: the posts considered are the newest `limits.segmentBytesMax` of entries, however they are divided between
 * the directory and its segments.
 */

import { storedBytes } from '../../../buckets/canonical-json.ts'
import type { PostRow } from '../../../buckets/indexes/bucket.ts'
import type {
  Directory,
  Entry,
  Listing,
  Segment,
  SegmentRef,
} from '../../../buckets/listings/listing-schema.ts'
import { covers, sortTime } from '../../../buckets/listings/listing.ts'
import { tagName } from '../../../buckets/names.ts'
import { limits } from '../../common/limits.ts'

/** Four segments usually hold enough entries. More are needed only if most of their posts were removed. */
const segmentsMax = 8

/** Whether the post spells the tag differently from its key. */
export function spellsTag({ data }: Entry<PostRow>, tag: string): boolean {
  return data !== null && tagName(data, tag) !== tag
}

/** @returns undefined if the name depends on a segment that `readSegment` does not return. */
export async function findTagName(
  tag: string,
  directory: Directory<PostRow>,
  nowMs: number,
  readSegment: (ref: SegmentRef) => Promise<Segment<PostRow> | undefined>,
): Promise<string | undefined> {
  const unread = directory.segments.filter(({ count }) => count > 0).slice(-segmentsMax)
  let fallback: string | undefined
  let bytes = 0
  let part: Listing<PostRow> | undefined = directory
  while (part !== undefined) {
    for (const entry of part.entries.toReversed()) {
      if (entry.data === null || !covers(directory, part, entry.sort)) continue
      const name = tagName(entry.data, tag)
      if (sortTime(entry.sort) <= nowMs) {
        if (name !== tag) return name
        fallback = tag
      } else if (name !== tag) fallback ??= name
      bytes += storedBytes(entry)
      if (bytes >= limits.segmentBytesMax) return fallback ?? tag
    }
    const next = unread.pop()
    if (next === undefined) return fallback ?? tag
    part = await readSegment(next)
  }
  return undefined
}
