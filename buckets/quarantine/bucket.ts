/**
 * Copies of stored bytes that this version cannot read, made before they are replaced.
 *
 *     quarantine/<site>/<SHA-256 of location and bytes, hex>   QuarantineValue
 */

import type { Location } from '../../src/common/cluster/location.ts'
import { z } from 'zod'

import { quarantineType } from '../bucket-types.ts'
import { jsonCodec, timeMsSchema, type Bucket, type JsonCodec } from '../bucket.ts'
import { sha256 } from '../../src/common/encoding/ids.ts'
import { largerBytes } from '../lattice.ts'
import { largerString, same, struct, type Merge } from '../merge-rules.ts'

/** Bytes, and where they were found. */
export interface QuarantineValue extends Location {
  readonly schema: 1
  readonly contentType: string
  /** A human-readable parse error. */
  readonly reason: string
  /** The first copy's wall time, ms. */
  readonly copiedAtMs: number
  readonly bytes: Uint8Array
}

type QuarantineHeader = Omit<QuarantineValue, 'bytes'>

const headerSchema: z.ZodType<QuarantineHeader> = z.looseObject({
  schema: z.literal(1),
  type: z.string(),
  bucket: z.string(),
  key: z.string(),
  contentType: z.string(),
  reason: z.string(),
  copiedAtMs: timeMsSchema,
})

const headerCodec: JsonCodec<QuarantineHeader> = jsonCodec('quarantine', headerSchema)
const lineEnd = 0x0a

/** Stores one line of JSON followed by the raw bytes. A text encoding could exceed the object size limit. */
export const quarantineCodec: JsonCodec<QuarantineValue> = {
  parse: (stored) => {
    const end = stored.indexOf(lineEnd)
    if (end < 0) return { kind: 'unreadable', reason: 'quarantine: unterminated header' }
    const header = headerCodec.parse(stored.subarray(0, end))
    if (header.kind === 'unreadable') return header
    return { kind: 'value', value: { ...header.value, bytes: stored.slice(end + 1) } }
  },
  encode: ({ bytes, ...header }) => {
    const line = headerCodec.encode(header)
    const stored = new Uint8Array(line.length + 1 + bytes.length)
    stored.set(line)
    stored[line.length] = lineEnd
    stored.set(bytes, line.length + 1)
    return stored
  },
}

/** Merges copies of the same unreadable bytes: the time of the first copy is kept. */
export const mergeQuarantine: Merge<QuarantineValue> = struct<QuarantineValue>({
  schema: same,
  type: largerString,
  bucket: largerString,
  key: largerString,
  contentType: largerString,
  reason: largerString,
  copiedAtMs: Math.min,
  bytes: largerBytes,
})

/** A hash of location and bytes, so that copying them twice stores them once. */
export function quarantineKey(
  value: Pick<QuarantineValue, 'type' | 'bucket' | 'key' | 'bytes'>,
): string {
  const location = new TextEncoder().encode(`${value.type}\n${value.bucket}\n${value.key}\n`)
  const combined = new Uint8Array(location.length + value.bytes.length)
  combined.set(location)
  combined.set(value.bytes, location.length)
  return sha256(combined)
}

export const quarantine: Bucket<QuarantineValue> = {
  ...quarantineType,
  ...quarantineCodec,
  merge: mergeQuarantine,
  indexes: () => [],
}
