/** The opaque cursor of a feed. It contains nothing that the client has not been sent already, apart from times. */

import { z } from 'zod'

import { clockSchema } from '../../../buckets/bucket.ts'
import { OperationError } from '../../common/errors.ts'
import type { Position } from './feed-store.ts'

export interface Cursor {
  /** A hash of the site, audience and data centre. */
  readonly feed: string
  /** The store's epoch when the cursor was issued (`../objects/epoch.ts`). */
  readonly epoch: number
  /** False if `epoch` may be only an upper bound: the cursor was first issued during a fault, or lacks `exactSuffix`. */
  readonly isEpochExact: boolean
  readonly position: Position
  /** The sequence number to rewind to, if the cursor has advanced while index queries were unreliable. */
  readonly rewindTo: number | null
}

const sourceSchema = z
  .string()
  .regex(/^[\w/-]{1,200}$/)
  .nullable()
const schema = z.tuple([z.string(), clockSchema, clockSchema, sourceSchema, clockSchema.nullable()])

/** Follows the JSON if the epoch is exact. Clients hold cursors with and without it, and both are valid JSON. */
const exactSuffix = ' '

export function encodeCursor({ feed, epoch, isEpochExact, position, rewindTo }: Cursor): string {
  const fields = [feed, epoch, position.order, position.source ?? null, rewindTo]
  const json = JSON.stringify(fields) + (isEpochExact ? exactSuffix : '')
  return Buffer.from(json).toString('base64url')
}

/** @throws OperationError `BLOG_BAD_REQUEST` */
export function parseCursor(text: string): Cursor {
  try {
    const json = Buffer.from(text, 'base64url').toString()
    const [feed, epoch, order, source, rewindTo] = schema.parse(JSON.parse(json))
    const position = { order, source: source ?? undefined }
    return { feed, epoch, isEpochExact: json.endsWith(exactSuffix), position, rewindTo }
  } catch {
    throw new OperationError(
      'BLOG_BAD_REQUEST',
      'since must be the next value of an earlier response, or now. Omit it to start from the beginning.',
    )
  }
}
