/**
 * Rate limits for password attempts.
 *
 *     known device                   its own counter with exponential backoff, unaffected by other clients
 *     other   IP address and name    a few attempts, then exponential backoff from 15 s to 15 min
 *             IP address             a token bucket, so users who share an address wait only seconds
 *             name                   a larger token bucket, which slows distributed guessing
 *
 * Guesses from one IP address therefore do not lock out users elsewhere, and distributed guessing does not lock out
 * known devices.
 *
 * Invariant: memory is bounded. An attempt is counted before its password is checked, so concurrent attempts count too.
 *
 * Source: OWASP, "Slow Down Online Guessing Attacks with Device Cookies".
 */

import { limits } from '../../../../common/limits.ts'
import type { Clock } from '../../../../common/ports.ts'
import { createRateLimit } from '../../request/sender.ts'
import { createLruCache } from '../../../../common/concurrency/promise-cache.ts'

/** Failed attempts for one name and IP address before the backoff starts. */
export const loginTries = 5
const loginWaitMs = 15_000
const loginWaitMsMax = 900_000
/** The failure count expires this long after the last failure. */
export const loginForgetMs = 3_600_000
/** The token bucket per IP address, across all names. */
export const loginAddressBurst = 30
export const loginAddressRefillMs = 10_000
/** The token bucket per name, across all IP addresses. 14,400 attempts a day are too few to guess a good password. */
export const loginNameBurst = 100
export const loginNameRefillMs = 6_000

export interface LoginAttempt {
  /** See `sender.ts`. */
  readonly addressGroup: string
  /** The normalised username or email address, or '' if it is invalid. */
  readonly name: string
  /** The device id, if the request has a valid device cookie for this account. */
  readonly device: string | undefined
}

export interface LoginLimit {
  /**
   * Counts an attempt.
   * @returns 0 if it may proceed, otherwise the seconds to wait.
   */
  take(attempt: LoginAttempt): number
  /** Resets the failure count after a correct password. */
  recordSuccess(attempt: LoginAttempt): void
  /** Refunds an attempt whose password could not be checked. */
  refund(attempt: LoginAttempt): void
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

  const recentFailures = (key: string): Failures | undefined => {
    const found = failures.get(key)
    if (found === undefined) return undefined
    return clock.monotonicMs() - found.lastMs < loginForgetMs ? found : undefined
  }
  const waitMs = (key: string): number => {
    const found = recentFailures(key)
    if (found === undefined || found.count < loginTries) return 0
    const doubled = loginWaitMs * 2 ** Math.min(20, found.count - loginTries)
    return Math.max(0, found.lastMs + Math.min(doubled, loginWaitMsMax) - clock.monotonicMs())
  }

  return {
    take(attempt) {
      const key = failureKey(attempt)
      const wait = waitMs(key)
      // defence: login-backoff
      if (wait > 0) return Math.max(1, Math.ceil(wait / 1_000))
      if (attempt.device === undefined) {
        const addressWait = addresses.take(attempt.addressGroup)
        // defence: login-limit-per-ip
        if (addressWait > 0) return addressWait
        const nameWait = names.take(attempt.name)
        // defence: login-limit-per-username
        if (nameWait > 0) {
          addresses.refund(attempt.addressGroup)
          return nameWait
        }
      }
      failures.set(key, {
        count: (recentFailures(key)?.count ?? 0) + 1,
        lastMs: clock.monotonicMs(),
      })
      return 0
    },
    recordSuccess(attempt) {
      failures.delete(failureKey(attempt))
      refundBuckets(attempt)
    },
    refund(attempt) {
      const key = failureKey(attempt)
      const found = recentFailures(key)
      if (found !== undefined) failures.set(key, { ...found, count: found.count - 1 })
      refundBuckets(attempt)
    },
  }

  function refundBuckets({ device, addressGroup, name }: LoginAttempt): void {
    if (device !== undefined) return
    addresses.refund(addressGroup)
    names.refund(name)
  }
}

function failureKey({ device, addressGroup, name }: LoginAttempt): string {
  return device === undefined ? `at ${addressGroup} ${name}` : `on ${device} ${name}`
}
