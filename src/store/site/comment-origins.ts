/** Turns a new list of comment origins into additions and removals. */

import { nextClock } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import {
  findOrigin,
  type StoredOrigin,
  type StoredOrigins,
} from '../../../buckets/sites/comment-origins.ts'
import { InvalidInputError } from '../../common/errors.ts'

/** Removed origins stay as tombstones, and count towards this limit. */
const entriesMax = 200

/**
 * @param displayedOrigins - the list that the user edited. Only the differences from it are written, so an outdated form does not
 *   restore a removed origin. Without it, every known origin is written, because another replica may disagree.
 * @throws InvalidInputError
 */
export function planOriginWrites(
  wanted: readonly string[],
  displayedOrigins: readonly string[] | undefined,
  stored: StoredOrigins | undefined,
  { nowMs, by, nonce }: { readonly nowMs: number; readonly by: string; readonly nonce: string },
): readonly StoredOrigin[] {
  const entries = stored?.entries ?? []
  const known = entries.map(({ origin }) => origin)
  const changed = [...new Set([...wanted, ...(displayedOrigins ?? known)])].filter(
    (origin) => displayedOrigins?.includes(origin) !== wanted.includes(origin),
  )
  if (new Set([...known, ...changed]).size > Math.max(entriesMax, known.length)) {
    const message = `a site can use at most ${entriesMax} different origins, including removed ones`
    throw new InvalidInputError([{ field: 'commentOrigins', message }])
  }
  const clock = nextClock(
    nowMs,
    entries.map(({ allowed }) => allowed.clock),
  )
  return changed.map((origin) => {
    const write: StoredOrigin['allowed'] = { value: wanted.includes(origin) || null, clock, by }
    return { origin, allowed: writeRetractable(findOrigin(stored, origin), write, nonce) }
  })
}
