import { expect, test } from 'vitest'

import type { ErasureValue } from '../../../buckets/erasures/bucket.ts'
import { readerObjectKey, hashEmail, readers } from '../../../buckets/subscribers/reader.ts'
import { KeyedQueue } from '../../../src/common/concurrency/async.ts'
import { writeTombstones } from '../../../src/store/erasing/person-tombstones.ts'
import { ClusterState } from '../../../src/store/objects/cluster-state.ts'
import type { StoreCore } from '../../../src/store/objects/core.ts'
import { Objects } from '../../../src/store/objects/objects.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { patientClock } from '../../support/patient-clock.ts'

const reader = hashEmail('reader@example.org')
const erasure = { id: 'erasure', atMs: 4e12, identities: [reader] } as unknown as ErasureValue

/** One side of a partition, with a store of its own. */
async function openSide() {
  const [riak, clock] = [memoryRiak(), patientClock()]
  const { replyNotifications, site } = await blogOn(riak)
  const cluster = new ClusterState({ riak, clock, isSingleNode: true })
  const objects = new Objects({ riak, site, clock, cluster, log: recordingLog() })
  return {
    answers: replyNotifications,
    erase: () => writeTombstones({ objects, queue: new KeyedQueue() } as StoreCore, erasure),
    read: async () => (await objects.read(readers, readerObjectKey(reader), 'edit'))!.value!,
  }
}

test('an opt-in after an erasure loses to a concurrent opt-out that was erased on the other side', async () => {
  const [a, b] = [await openSide(), await openSide()]
  await a.erase()
  await a.answers.choose(reader, 'mail', undefined)
  await b.answers.choose(reader, 'none', undefined)
  await b.erase()
  expect(readers.merge(await a.read(), await b.read()).wants?.value).toBe(false)
})
