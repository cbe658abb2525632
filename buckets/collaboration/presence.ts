/**
 * Which browser windows have a post open in the editor, and where their carets are.
 *
 *     sites/<site>/together/<post id>/windows   PresenceValue
 *
 * Each window numbers its requests, and the entry with the higher number wins. Writers drop expired entries.
 */

import { z } from 'zod'

import { siteType } from '../bucket-types.ts'
import { jsonCodec, timeMsSchema, type Bucket } from '../bucket.ts'
import { highest, map, same, struct, type Merge } from '../merge-rules.ts'

export interface OpenWindow {
  readonly account: string
  readonly count: number
  readonly atMs: number
  /** Written as empty and never read. The stored format requires it, and may hold the id of a shared document. */
  readonly text: string
  /** A Yjs relative position in the document that it shows, in base64. May be empty. */
  readonly caret: string
  readonly isClosed: boolean
}

export interface PresenceValue {
  readonly schema: 1
  /** Keyed by each window's random id. */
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

/** The key prefix of a post's presence record, working copy and legacy shared documents. */
export const collaborationPrefix = (postId: string): string => `together/${postId}`
export const presenceKey = (postId: string): string => `${collaborationPrefix(postId)}/windows`
export const isPresenceKey = (key: string): boolean => key.endsWith('/windows')

export const mergePresence: Merge<PresenceValue> = struct<PresenceValue>({
  schema: same,
  windows: map(highest<OpenWindow>(({ count }) => count)),
})

export const presence: Bucket<PresenceValue> = {
  ...siteType,
  ...jsonCodec('open windows', schema),
  merge: mergePresence,
  indexes: () => [],
}
