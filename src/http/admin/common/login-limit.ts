/**
 * How often a password may be guessed.
 *
 *     a browser that signed in before     its own count, with growing waits; nobody else's guesses count
 *     any other   address and name        a few tries, then waits that double: 15 s … 15 min
 *                 address                 a bucket that fills again: a school's other people wait seconds
 *                 name                    a wide bucket: guesses from many addresses are slowed together
 *
 * So guesses from one address do not lock out people elsewhere, and guesses from thousands of addresses do not lock out
 * browsers that signed in before.
 *
 * Invariant: memory is bounded. An attempt is counted before its password is checked, so that attempts at the same time
 * count, too.
 *
 * Source: OWASP, "Slow Down Online Guessing Attacks with Device Cookies".
 */

import { limits } from '../../../kernel/limits.ts'
import type { Clock } from '../../../kernel/ports.ts'
import { createRateLimit } from '../../request/sender.ts'
import { createLruCache } from '../../../kernel/promise-cache.ts'

/** Wrong passwords for a name from one address before it has to wait; the wait doubles from the first to the second. */
export const loginTries = 5
const loginWaitMs = 15_000
const loginWaitMsMax = 900_000
/** Wrong passwords are forgotten this long after the last one. */
export const loginForgetMs = 3_600_000
/** From one address for all names: so many at once, then one every 10 s. */
export const loginAddressBurst = 30
export const loginAddressRefillMs = 10_000
/** For one name from all addresses: 14,400 a day are too few to guess a good password. */
export const loginNameBurst = 100
export const loginNameRefillMs = 6_000

export interface LoginAttempt {
  /** See `sender.ts`. */
  readonly addressGroup: string
  /** Normalised; '' where no account can have this name. */
  readonly name: string
  /** The device that a valid cookie names for this account. */
  readonly device: string | undefined
}

export interface LoginLimit {
  /** @returns 0 where the attempt may go on (and was counted), else seconds until one may. */
  take(attempt: LoginAttempt): number
  /** The password was right. */
  passed(attempt: LoginAttempt): void
  /** The password could not be checked: the attempt is not counted. */
  giveBack(attempt: LoginAttempt): void
}

interface Failures {
  readonly count: number
  /** Monotonic ms. */
  readonly lastMs: number
}

export function createLoginLimit({ clock }: { readonly clock: Clock }): LoginLimit {
  const failures = createLruCache<Failures>(limits.rateAddressesMax)
  const bucket = (burst: number, refillMs: number) =>
    createRateLimit({ clock, burst, refillMs, addressesMax: limits.rateAddressesMax })
  const addresses = bucket(loginAddressBurst, loginAddressRefillMs)
  const names = bucket(loginNameBurst, loginNameRefillMs)

  const known = (key: string): Failures | undefined => {
    const found = failures.get(key)
    if (found === undefined) return undefined
    return clock.monotonicMs() - found.lastMs < loginForgetMs ? found : undefined
  }
  const waitMs = (key: string): number => {
    const found = known(key)
    if (found === undefined || found.count < loginTries) return 0
    const doubled = loginWaitMs * 2 ** Math.min(20, found.count - loginTries)
    return Math.max(0, found.lastMs + Math.min(doubled, loginWaitMsMax) - clock.monotonicMs())
  }

  return {
    take(attempt) {
      const key = keyOf(attempt)
      const wait = waitMs(key)
      // defence: tries-of-one
      if (wait > 0) return Math.max(1, Math.ceil(wait / 1_000))
      if (attempt.device === undefined) {
        const ofAddress = addresses.take(attempt.addressGroup)
        // defence: tries-of-an-address
        if (ofAddress > 0) return ofAddress
        const ofName = names.take(attempt.name)
        // defence: tries-of-a-name
        if (ofName > 0) {
          addresses.giveBack(attempt.addressGroup)
          return ofName
        }
      }
      failures.set(key, { count: (known(key)?.count ?? 0) + 1, lastMs: clock.monotonicMs() })
      return 0
    },
    passed(attempt) {
      failures.delete(keyOf(attempt))
      giveBackBuckets(attempt)
    },
    giveBack(attempt) {
      const key = keyOf(attempt)
      const found = known(key)
      if (found !== undefined) failures.set(key, { ...found, count: found.count - 1 })
      giveBackBuckets(attempt)
    },
  }

  function giveBackBuckets({ device, addressGroup, name }: LoginAttempt): void {
    if (device !== undefined) return
    addresses.giveBack(addressGroup)
    names.giveBack(name)
  }
}

function keyOf({ device, addressGroup, name }: LoginAttempt): string {
  return device === undefined ? `at ${addressGroup} ${name}` : `on ${device} ${name}`
}
