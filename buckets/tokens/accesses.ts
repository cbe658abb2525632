/** The revisions that an app was served or has saved: a bounded set in its token, merged by union. */

import { z } from 'zod'

import { compareText } from '../../src/common/encoding/text.ts'
import { clockSchema } from '../bucket.ts'
import { later, unionBy } from '../lattice.ts'

export interface RevisionAccess {
  readonly post: string
  readonly revision: string
  /** How the app used the revision. The caller defines the values. */
  readonly use: string
  /** The app has since saved an edit of this text. */
  readonly isSuperseded?: true
}

export interface StoredAccess extends RevisionAccess {
  readonly clock: number
}

export const accessSchema: z.ZodType<StoredAccess> = z.looseObject({
  post: z.string(),
  revision: z.string(),
  use: z.string(),
  isSuperseded: z.literal(true).exactOptional(),
  clock: clockSchema,
})

/**
 * The limit applies per post and type of use, so that polling a list does not evict the revision that is being edited.
 */
export const accessesPerUseMax = 4
/** About 150 kB. */
const accessesMax = 1_000

export const accessKey = ({ post, use, revision }: RevisionAccess): string =>
  `${post} ${use} ${revision}`

/** @returns the newest first. */
export function mergeAccesses(
  a: readonly StoredAccess[] = [],
  b: readonly StoredAccess[] = [],
): readonly StoredAccess[] {
  const counts = new Map<string, number>()
  const all = unionBy(
    a,
    b,
    accessKey,
    later,
    (one, other) => other.clock - one.clock || compareText(accessKey(one), accessKey(other)),
  )
  const recent = all.filter(({ post, use }) => {
    const count = counts.get(`${post} ${use}`) ?? 0
    counts.set(`${post} ${use}`, count + 1)
    return count < accessesPerUseMax
  })
  return recent.slice(0, accessesMax)
}
