/** The opaque cursor of a feed. It contains nothing that the client has not been sent already, apart from times. */

import { z } from 'zod'

import { clockSchema } from '../../../buckets/bucket.ts'
import { OperationError } from '../../kernel/errors.ts'
import type { Position } from './feed-store.ts'

export interface Cursor {
  /** A hash of the site, audience and data centre. */
  readonly feed: string
  /** The time of the last restore before the cursor was issued. */
  readonly restoredMs: number
  readonly position: Position
  /** The sequence number to rewind to, if the cursor has advanced while index queries were unreliable. */
  readonly rewindTo: number | null
}

const sourceSchema = z
  .string()
  .regex(/^[\w/-]{1,200}$/)
  .nullable()
const schema = z.tuple([z.string(), clockSchema, clockSchema, sourceSchema, clockSchema.nullable()])

export function encodeCursor({ feed, restoredMs, position, rewindTo }: Cursor): string {
  const fields = [feed, restoredMs, position.order, position.source ?? null, rewindTo]
  return Buffer.from(JSON.stringify(fields)).toString('base64url')
}

/** @throws OperationError `BLOG_BAD_REQUEST` */
export function parseCursor(text: string): Cursor {
  try {
    const json: unknown = JSON.parse(Buffer.from(text, 'base64url').toString())
    const [feed, restoredMs, order, source, rewindTo] = schema.parse(json)
    return { feed, restoredMs, position: { order, source: source ?? undefined }, rewindTo }
  } catch {
    throw new OperationError(
      'BLOG_BAD_REQUEST',
      'since must be the next value of an earlier response, or now. Omit it to start from the beginning.',
    )
  }
}
