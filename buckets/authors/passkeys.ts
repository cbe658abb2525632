/** The passkeys of an account, stored as a two-phase set: a stale replica cannot restore a removed passkey. */

import { z } from 'zod'

import { timeMsSchema } from '../bucket.ts'
import { largerJson, sortedUnique, unionBy, withUnknown } from '../lattice.ts'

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
   * Ids of the password versions that were current when the passkey was added (`credentials.ts`). Older servers omit
   * this field.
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

function mergePasskey(a: Passkey, b: Passkey): Passkey {
  return withUnknown(a, b, {
    id: a.id,
    publicKey: largerJson(a.publicKey, b.publicKey),
    agent: largerJson(a.agent, b.agent),
    addedAtMs: Math.min(a.addedAtMs, b.addedAtMs),
    usedAtMs: Math.max(a.usedAtMs, b.usedAtMs),
    counter: Math.max(a.counter, b.counter),
  })
}

export function mergePasskeys(a: PasskeySet, b: PasskeySet): PasskeySet {
  const removed = sortedUnique([...a.removed, ...b.removed])
  const all = unionBy(a.live, b.live, ({ id }) => id, mergePasskey)
  return withUnknown(a, b, { live: all.filter(({ id }) => !removed.includes(id)), removed })
}

/** The field to write in order to remove all passkeys of an account. */
export function withoutPasskeys(passkeys: PasskeySet | undefined): { passkeys?: PasskeySet } {
  if (passkeys === undefined) return {}
  const removed = passkeys.live.map(({ id }) => id)
  return { passkeys: mergePasskeys(passkeys, { live: [], removed }) }
}
