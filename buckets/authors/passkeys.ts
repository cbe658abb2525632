/** The passkeys of an account, stored as a two-phase set: a stale replica cannot restore a removed passkey. */

import { z } from 'zod'

import { timeMsSchema } from '../bucket.ts'
import { largerJson } from '../lattice.ts'
import { keyed, optional, same, stringSet, struct } from '../merge-rules.ts'

export interface Passkey {
  /** The credential's id, base64url. */
  readonly id: string
  /** COSE, base64url. */
  readonly publicKey: string
  /** `User-Agent` of the browser that added it. */
  readonly agent: string
  readonly addedAtMs: number
  /** The issue time of the last challenge that the passkey signed, or 0 if it is unused. */
  readonly usedAtMs: number
  /** The authenticator's signature counter. Many authenticators leave it at 0. */
  readonly counter: number
  /**
   * Ids of the password versions that were current when the passkey was added (`credentials.ts`). Stored passkeys
   * may lack it.
   */
  readonly passwordIds?: readonly string[]
}

export interface PasskeySet {
  /** Sorted by id. */
  readonly live: readonly Passkey[]
  /** Ids, sorted. */
  readonly removed: readonly string[]
}

export const noPasskeys: PasskeySet = { live: [], removed: [] }

export const passkeySetSchema: z.ZodType<PasskeySet> = z.looseObject({
  live: z.array(
    z.looseObject({
      id: z.string(),
      publicKey: z.string(),
      agent: z.string(),
      addedAtMs: timeMsSchema,
      usedAtMs: timeMsSchema,
      counter: z.int().nonnegative(),
      passwordIds: z.array(z.string()).exactOptional(),
    }),
  ),
  removed: z.array(z.string()),
})

const mergePasskey = struct<Passkey>({
  id: same,
  publicKey: largerJson,
  agent: largerJson,
  addedAtMs: Math.min,
  usedAtMs: Math.max,
  counter: Math.max,
  passwordIds: optional(largerJson),
})

const mergeSets = struct<PasskeySet>({ live: keyed('id', mergePasskey), removed: stringSet })

export function mergePasskeys(a: PasskeySet, b: PasskeySet): PasskeySet {
  const merged = mergeSets(a, b)
  return { ...merged, live: merged.live.filter(({ id }) => !merged.removed.includes(id)) }
}

/** The field to write in order to remove all passkeys of an account. */
export function withoutPasskeys(passkeys: PasskeySet | undefined): { passkeys?: PasskeySet } {
  if (passkeys === undefined) return {}
  const removed = passkeys.live.map(({ id }) => id)
  return { passkeys: mergePasskeys(passkeys, { live: [], removed }) }
}
