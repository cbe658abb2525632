/**
 * Code shared by tokens and sessions. Only hashes of secrets are stored, and the last use is recorded at most once an
 * hour. Identities are cached for a few seconds to avoid a read on every request.
 */

import type { LRUCache } from 'lru-cache'

import type { Bucket } from '../../../buckets/bucket.ts'
import { tokens as tokenBucket, type TokenValue } from '../../../buckets/tokens/bucket.ts'
import { StoreError } from '../../common/errors.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import type { Clock, Random } from '../../common/ports.ts'
import { sha256 } from '../../common/encoding/ids.ts'
import type { WriteTuning } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { hasWriteQuorum } from '../objects/quorums.ts'
import type { MergedObject } from '../objects/merged-object.ts'
import type { Revocations } from './revocations.ts'

export interface CredentialOptions extends StoreCore {
  readonly revocations: Revocations
}

/** Minimum interval between writes of the last-use time. */
const lastUseIntervalMs = 3_600_000
/** Cache TTL. A token revoked on another server is still accepted for up to this long. */
export const tokenCacheMs = 5_000
const tokenCacheMax = 1_000
/** How long a previously valid session or token is accepted while the store is unavailable. */
export const outageGraceMs = 3_600_000

/**
 * Reads a credential or account from every reachable replica, because a quorum may have missed its revocation.
 *
 * @throws OperationError `BLOG_UNSETTLED` if it was not found but may exist.
 */
export async function findLatest<T>(
  { objects, cluster }: StoreCore,
  bucket: Bucket<T>,
  key: string,
  subject: string,
): Promise<MergedObject<T> | undefined> {
  const found = await objects.find(bucket, key, 'latest', subject)
  // It may have been created beyond a partition, and clients discard a credential that is rejected.
  if (found === undefined && !cluster.isCaughtUp()) throw unsettled(subject)
  return found
}

export function readCredential(
  core: StoreCore,
  kind: TokenValue['kind'],
  id: string,
): Promise<MergedObject<TokenValue> | undefined> {
  return findLatest(core, tokenBucket, id, `the ${kind}`)
}

/** Like `readCredential`, but returns undefined if this server has ever learned of a revocation. */
export async function readUnrevoked(
  options: CredentialOptions,
  kind: TokenValue['kind'],
  id: string,
): Promise<TokenValue | undefined> {
  const value = (await readCredential(options, kind, id))?.value
  if (value?.revokedAtMs !== undefined) options.revocations.remember(id)
  return options.revocations.has(id) ? undefined : value
}

/**
 * Revokes a token or session.
 * @returns whether it exists.
 */
export function revokeCredential(
  core: CredentialOptions,
  kind: TokenValue['kind'],
  id: string,
  isOwner: (value: TokenValue) => boolean = () => true,
  tuning?: WriteTuning,
): Promise<boolean> {
  const { objects, queue, clock, revocations } = core
  return queue.run(`tokens/${id}`, async () => {
    const found = await readCredential(core, kind, id)
    if (found === undefined) await core.cluster.assertSettled(`the ${kind}`)
    const value = found?.value
    if (value?.kind !== kind || !isOwner(value)) return false
    if (value.revokedAtMs === undefined || hasWriteQuorum(tuning)) {
      const { revokedAtMs = clock.nowMs() } = value
      await objects.putUnion(tokenBucket, id, { ...value, revokedAtMs }, found, tuning)
    }
    await revocations.publish([id])
    return true
  })
}

/**
 * Revokes a credential for its bearer. It does not read the account, because a stale replica of that would make a valid
 * credential look revoked. Anybody can send a credential, so an unknown or revoked one costs only a read.
 *
 * @throws OperationError `BLOG_UNSETTLED` if it was not found but may exist.
 */
export async function revokeForBearer(
  core: CredentialOptions,
  kind: TokenValue['kind'],
  id: string,
): Promise<void> {
  if ((await readUnrevoked(core, kind, id)) !== undefined) await revokeCredential(core, kind, id)
  // It may have been created on a node that is cut off, and would work again after the partition.
  else if (!core.revocations.has(id) && !core.cluster.isSettled()) throw unsettled(`the ${kind}`)
}

/** @param lastMs - returns the stored last-use time, in epoch ms. */
export function recordLastUse(
  { objects, queue, clock, log }: Pick<StoreCore, 'objects' | 'queue' | 'clock' | 'log'>,
  id: string,
  lastMs: (value: TokenValue) => number,
  value: TokenValue,
): void {
  const now = clock.nowMs()
  if (now - lastMs(value) < lastUseIntervalMs) return
  queue
    .run(`tokens/${id}`, async () => {
      const found = await objects.read(tokenBucket, id, 'edit')
      if (found?.value === undefined || now <= lastMs(found.value)) return
      await objects.putUnion(tokenBucket, id, { ...found.value, seenAtMs: now }, found)
    })
    .catch((error: unknown) => {
      log.write('warn', `failed to record the last use of a ${value.kind}`, {
        error: String(error),
      })
    })
}

interface CachedIdentity<T> {
  /** Undefined for an invalid credential. Negative results are cached so that repeated guesses cause no reads. */
  readonly identity: T | undefined
  /** Monotonic ms. */
  readonly readAtMs: number
}

export class IdentityCache<T> {
  readonly #clock: Clock
  readonly #isRevoked: (id: string, identity: T) => boolean
  #cache = emptyCache<T>()

  constructor(clock: Clock, isRevoked: (id: string, identity: T) => boolean) {
    this.#clock = clock
    this.#isRevoked = isRevoked
  }

  /**
   * @param read - loads the identity. If the store is unavailable, an identity that was valid within `outageGraceMs` is
   *   returned instead of the error, unless it has been revoked since.
   * @param maxAgeMs - how long a result is reused without a read.
   */
  async get(
    id: string,
    read: () => Promise<T | undefined>,
    maxAgeMs: number = tokenCacheMs,
  ): Promise<T | undefined> {
    const identity = await this.#load(id, read, maxAgeMs)
    return identity === undefined || this.#isRevoked(id, identity) ? undefined : identity
  }

  async #load(
    id: string,
    read: () => Promise<T | undefined>,
    maxAgeMs: number,
  ): Promise<T | undefined> {
    const cache = this.#cache
    const before = cache.get(id)
    const startedMs = this.#clock.monotonicMs()
    const ageMs = before === undefined ? Infinity : startedMs - before.readAtMs
    if (ageMs < maxAgeMs) return before?.identity
    try {
      const identity = await read()
      // After a concurrent `invalidate` this result may be stale. It then goes into the discarded cache.
      cache.set(id, { identity, readAtMs: startedMs })
      return identity
    } catch (error) {
      const isWithinGrace = before?.identity !== undefined && ageMs < outageGraceMs
      const isStillCached = this.#cache.get(id)?.identity !== undefined
      if (isWithinGrace && isStillCached && isOutage(error)) return before.identity
      throw error
    }
  }

  delete(id: string): void {
    this.#cache.delete(id)
  }

  /** Other valid identities stay cached: during a partition they may not be readable again. */
  invalidate(isAffected: (identity: T) => boolean): void {
    const previous = [...this.#cache.entries()].reverse()
    this.#cache = emptyCache()
    for (const [id, cached] of previous) {
      if (cached.identity !== undefined && !isAffected(cached.identity)) this.#cache.set(id, cached)
    }
  }
}

function emptyCache<T>(): LRUCache<string, CachedIdentity<T>> {
  return createLruCache(tokenCacheMax)
}

/** Every store error except an unreadable value counts as an outage. */
function isOutage(error: unknown): boolean {
  return error instanceof StoreError && error.code !== 'BLOG_UNREADABLE_VALUE'
}

/** A random secret: 256 bits as 43 characters of base64url. */
export function generateSecret(random: Random): string {
  return Buffer.from(random.bytes(32)).toString('base64url')
}

/** SHA-256 in hex: the key under which a token or session is stored. */
export function secretHash(text: string): string {
  return sha256(text)
}
