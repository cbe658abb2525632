/** The origins whose pages may submit comments and sign-ups. Each merges separately, and a removal wins over concurrent writes. */

import { z } from 'zod'

import { registerSchema, timeDigits } from '../bucket.ts'
import { effectiveClock, largerJson, unionBy, type Register } from '../lattice.ts'
import { optional, same, struct, type Merge } from '../merge-rules.ts'
import { retractable, retractableSchema } from '../retractable.ts'

export interface StoredOrigin {
  readonly origin: string
  /** Null after a removal. */
  readonly allowed: Register<true | null>
}

export interface StoredOrigins {
  /**
   * The largest clock of the entries, zero-padded. The stored format requires it. This key sorts first, so the later
   * list has the larger canonical JSON.
   */
  readonly clock: string
  /** Sorted by origin. Includes removed origins. */
  readonly entries: readonly StoredOrigin[]
}

export const storedOriginsSchema: z.ZodType<StoredOrigins> = z.object({
  clock: z.string(),
  entries: z.array(
    z.looseObject({
      origin: z.string(),
      allowed: retractableSchema(registerSchema<true | null>(z.literal(true).nullable())),
    }),
  ),
})

/** Merges entries into the `commentOrigins` field of the settings, which is omitted if there are none. */
export function buildOriginsField(
  a: readonly StoredOrigin[] = [],
  b: readonly StoredOrigin[] = [],
): { readonly commentOrigins?: StoredOrigins } {
  const entries = unionBy(a, b, ({ origin }) => origin, mergeOrigin)
  if (entries.length === 0) return {}
  const clock = timeDigits(Math.max(...entries.map(({ allowed }) => allowed.clock)))
  return { commentOrigins: { clock, entries } }
}

/** The merge rule of the `commentOrigins` field. */
export const mergeOrigins: Merge<StoredOrigins | undefined> = (a, b) =>
  buildOriginsField(a?.entries, b?.entries).commentOrigins ??
  optional(largerJson<StoredOrigins>)(a, b)

const mergeOrigin = struct<StoredOrigin>({
  origin: same,
  // Undoing an import returns to the default, which retracts nothing.
  allowed: retractable<StoredOrigin['allowed']>((write) =>
    Number(write.value === null && effectiveClock(write) > 0),
  ),
})

export function findOrigin(
  stored: StoredOrigins | undefined,
  origin: string,
): StoredOrigin['allowed'] | undefined {
  return stored?.entries.find((entry) => entry.origin === origin)?.allowed
}

export function listAllowedOrigins(stored: StoredOrigins | undefined): readonly string[] {
  return (stored?.entries ?? []).flatMap(({ origin, allowed }) => (allowed.value ? [origin] : []))
}
