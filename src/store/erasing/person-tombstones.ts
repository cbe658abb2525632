/**
 * Replaces a person's subscription and reply notification choices with tombstones. A deleted object would lose against a
 * concurrent write or an import. Later comments and subscriptions copy the erasure ids from here, which shows that they
 * have seen the erasure.
 */

import type { Bucket } from '../../../buckets/bucket.ts'
import { hashId } from '../../../buckets/canonical-json.ts'
import { sortedUnique, type Register } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import type { ErasureValue } from '../../../buckets/erasures/bucket.ts'
import { byErasure, readerObjectKey, readers } from '../../../buckets/subscribers/reader.ts'
import {
  subscriberObjectKey,
  subscribers,
  type Subscription,
} from '../../../buckets/subscribers/subscriber.ts'
import type { StoreCore } from '../objects/core.ts'
import { isAlreadyStored } from '../objects/merged-object.ts'

/**
 * Idempotent: what the person has chosen since the erasure stays.
 * @returns how many objects were written.
 */
export async function writeTombstones(
  core: StoreCore,
  { id, atMs, identities }: ErasureValue,
): Promise<number> {
  const optOut = { clock: atMs, by: byErasure }
  // Attempts that have seen different opt-outs need different ids, or reversing one attempt would reverse what the other replaced.
  const nonce = (previous: object | undefined): string =>
    hashId([id, previous ?? null]).slice(0, 12)
  let written = 0
  for (const identity of identities) {
    written += await replace(core, subscribers, subscriberObjectKey(identity), (known) => {
      if (known?.erasures?.includes(id) === true) return known
      return {
        schema: 1 as const,
        email: '',
        toldMs: 0,
        askedMs: [],
        subscription: writeRetractable<Register<Subscription>>(
          known?.subscription,
          { ...optOut, value: 'left' },
          nonce(known?.subscription),
        ),
        erasures: sortedUnique([...(known?.erasures ?? []), id]),
      }
    })
    written += await replace(core, readers, readerObjectKey(identity), (known) => {
      if (known?.erasures?.includes(id) === true) {
        const { posts: _posts, ...rest } = known
        return known.wants?.by === byErasure ? rest : known
      }
      return {
        schema: 1 as const,
        wants: writeRetractable(known?.wants, { ...optOut, value: false }, nonce(known?.wants)),
        erasures: sortedUnique([...(known?.erasures ?? []), id]),
      }
    })
  }
  return written
}

/**
 * Also replaces siblings, whose bytes can still hold personal data.
 * @returns 1 if it wrote, otherwise 0.
 */
function replace<T>(
  { objects, queue }: StoreCore,
  bucket: Bucket<T>,
  key: string,
  update: (known: T | undefined) => NoInfer<T>,
): Promise<number> {
  return queue.run(`${bucket.type}/${key}`, async () => {
    const found = await objects.read(bucket, key, 'edit')
    const next = update(found?.value)
    if (found !== undefined && isAlreadyStored(bucket, next, found)) return 0
    // Unreadable siblings would be copied to quarantine before they are replaced.
    await objects.putUnion(bucket, key, next, found && { ...found, unreadable: [] })
    return 1
  })
}
