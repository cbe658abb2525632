/**
 * A lease in the target that admits one migration at a time, without comparing clocks.
 *
 * The holder rewrites it every few seconds, and a contender takes it over once it has stopped changing. A put that
 * returns another holder's sibling has lost. Puts wait for all replicas, so two of them cannot miss each other.
 */

import { siteType } from '../../../buckets/bucket-types.ts'
import { sleep } from '../../common/concurrency/async.ts'
import { equalBytes, utf8 } from '../../common/encoding/bytes.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { Clock } from '../../common/ports.ts'
import { recurring } from '../../common/jobs/recurring.ts'
import type { RiakKv, Sibling } from '../../riak/riak-kv.ts'
import { MigrationError } from './errors.ts'
import { allReplicas, readObject, type RawObject } from './raw-objects.ts'

/** Holds the lock and the migration's records. No site can have this name. */
export const migrationBucket = '~migration'

const at = { type: siteType.type, bucket: migrationBucket, key: 'lock' }
const renewalIntervalMs = 2_000
/** The holder starts writes for this long after a renewal, which leaves time for them to finish before a takeover. */
const validityMs = 5_000
export const takeoverMs = 15_000

export interface Lock {
  /**
   * Call this before each write.
   * @throws MigrationError if the lock was lost or released.
   */
  assertHeld(): Promise<void>
  release(): Promise<void>
}

const lockedError = (): MigrationError =>
  new MigrationError(
    'locked',
    'another migration is writing to the target. Wait for it to finish, then run this command again',
  )

/** A released lock is empty rather than deleted, so that its vector clock is never reset. */
const isTaken = ({ value }: Sibling): boolean => value.length > 0

async function waitUntilFree(riak: RiakKv, clock: Clock, onWait: () => void): Promise<RawObject> {
  const first = await readObject(riak, at)
  if (first.context === undefined || !first.siblings.some(isTaken)) return first
  onWait()
  for (let waitedMs = 0; waitedMs < takeoverMs; waitedMs += 1_000) {
    await sleep(clock, 1_000)
    const { context } = await readObject(riak, at)
    if (context === undefined || !equalBytes(context, first.context)) throw lockedError()
  }
  return first
}

export async function acquireLock(
  riak: RiakKv,
  clock: Clock,
  holder: string,
  onWait: () => void,
): Promise<Lock> {
  const isOurs = ({ value }: Sibling): boolean => utf8(value) === holder
  let renewedAtMs = -Infinity
  let isLost = false
  let renewal: Promise<void> | undefined

  const put = (text: string, { context }: RawObject) =>
    riak.put(
      at,
      { value: Buffer.from(text), contentType: 'text/plain' },
      { ...allReplicas, returnBody: true, ...(context && { context }) },
    )

  async function claim(before: RawObject): Promise<void> {
    const startedAtMs = clock.monotonicMs()
    const stored = await put(holder, before)
    if (stored?.siblings.filter(isTaken).every(isOurs) === true) renewedAtMs = startedAtMs
    else isLost = true
  }

  async function renewOnce(): Promise<void> {
    const current = await readObject(riak, at)
    isLost ||= !current.siblings.some(isOurs)
    if (!isLost) await claim(current)
  }

  const renew = (): Promise<void> =>
    (renewal ??= renewOnce().finally(() => {
      renewal = undefined
    }))

  async function assertHeld(): Promise<void> {
    while (!isLost && clock.monotonicMs() - renewedAtMs > validityMs) await renew()
    if (isLost) throw lockedError()
  }

  await claim(await waitUntilFree(riak, clock, onWait))
  await assertHeld()
  const heartbeat = recurring(
    clock,
    () => renewalIntervalMs,
    () => renew().catch(ignoreStoreError),
  )
  heartbeat.start()
  return {
    assertHeld,
    async release() {
      isLost = true
      await heartbeat.stop()
      // After a failure, the next run waits for the lease to expire.
      const current = await readObject(riak, at).catch(ignoreStoreError)
      if (current?.siblings.every(isOurs) === true) await put('', current).catch(ignoreStoreError)
    },
  }
}
