/**
 * Which windows have a post open in the editor, and where their carets are.
 *
 *     sites/<site>/together/<post id>/windows   PresenceValue
 *
 * Each window counts its requests, and its entry with the larger count wins. Old entries are left out by whoever writes.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { largerJson, withUnknown } from '../lattice.ts'

export interface OpenWindow {
  readonly account: string
  readonly count: number
  readonly atMs: number
  /** The shared text that it shows (`working-copy.ts`); empty: a text of its own. */
  readonly text: string
  /** A position of Yjs in that text, base64; may be empty. */
  readonly caret: string
  readonly isClosed: boolean
}

export interface PresenceValue {
  readonly schema: 1
  /** By the id that each window drew. */
  readonly windows: Readonly<Record<string, OpenWindow>>
}

export const windowPattern: RegExp = /^[0-9a-f]{16}$/

const schema: z.ZodType<PresenceValue> = z.looseObject({
  schema: z.literal(1),
  windows: z.record(
    z.string().regex(windowPattern),
    z.looseObject({
      account: z.string(),
      count: z.int().min(0),
      atMs: timeMsSchema,
      text: z.string(),
      caret: z.string(),
      isClosed: z.boolean(),
    }),
  ),
})

/** All keys of a post's windows and shared texts are below it. */
export const togetherPrefix = (postId: string): string => `together/${postId}`
export const presenceKey = (postId: string): string => `${togetherPrefix(postId)}/windows`

export function mergePresence(a: PresenceValue, b: PresenceValue): PresenceValue {
  const windows = { ...a.windows }
  for (const [id, theirs] of Object.entries(b.windows)) {
    const ours = windows[id] ?? theirs
    if (ours.count === theirs.count) windows[id] = largerJson(ours, theirs)
    else if (ours.count < theirs.count) windows[id] = theirs
  }
  return withUnknown(a, b, { schema: 1, windows })
}

export const presence: Bucket<PresenceValue> = {
  ...siteType,
  ...jsonCodec('open windows', schema),
  merge: mergePresence,
  tombstone: 'deletion',
  indexes: () => [],
}
