import { expect, test } from 'vitest'

import { timeDigits } from '../../../buckets/bucket.ts'
import { timeMsMax } from '../../../buckets/lattice.ts'
import { listUnreadWrites } from '../../../buckets/displayed-version.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import {
  subscribers as subscriberBucket,
  subscriberObjectKey,
} from '../../../buckets/subscribers/subscriber.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { splitOff } from '../../support/partitioned-blogs.ts'

const email = 'ana@example.org'
const reader = hashEmail(email)

test.each<[string, (blog: Blog) => Promise<unknown>]>([
  ['confirmation', ({ subscribers }) => subscribers.choose(reader, 'each', 'author')],
  ['frequency change', ({ subscribers }) => subscribers.choose(reader, 'weekly', 'author')],
  ['import', ({ subscribers }) => subscribers.importOne({ email, state: 'weekly', createdMs: 1 })],
  ['bounce', ({ subscribers }) => subscribers.recordProgress(reader, { isDropped: true })],
])(
  'an unsubscribe wins over a concurrent %s with a later clock, until its owner subscribes again',
  async (_name, write) => {
    const riak = memoryRiak()
    const { subscribers } = await blogOn(riak)
    await subscribers.importOne({ email, state: 'each', createdMs: 1 })
    const { other, store, heal } = await splitOff(riak)
    await subscribers.choose(reader, 'left', 'author')
    await write(other)
    await heal()
    expect((await subscribers.read(reader))?.state).toBe('left')
    await subscribers.choose(reader, 'each', 'author')
    // A retried put delivers the concurrent value again.
    const at = { type: subscriberBucket.type, bucket: 'blog', key: subscriberObjectKey(reader) }
    await riak.put(at, (await store.get(at))!.siblings[0]!)
    expect((await subscribers.read(reader))?.state).toBe('each')
  },
)

test('opting out of reply notifications wins over a concurrent opt-in with a later clock', async () => {
  const riak = memoryRiak()
  const { replyNotifications } = await blogOn(riak)
  const { other, heal } = await splitOff(riak)
  await replyNotifications.choose(reader, 'post', 'A')
  await replyNotifications.choose(reader, 'none', undefined)
  await other.replyNotifications.choose(reader, 'mail', 'A')
  await heal()
  const { wants, stopped } = await replyNotifications.readChoices(reader)
  expect([wants, [...stopped.keys()]]).toEqual([false, ['A']])
  const after = await replyNotifications.choose(reader, 'mail', 'A')
  expect([after.wants, after.stopped.size]).toEqual([true, 0])
})

test.each([false, true])(
  'a form on a stale replica reverses only the opt-outs that it displayed (another follows: %s)',
  async (optsOutAgain) => {
    const riak = memoryRiak()
    const { subscribers, replyNotifications, newsletter } = await blogOn(riak)
    await subscribers.importOne({ email, state: 'each', createdMs: 1 })
    await newsletter.setEnabled(true, 'admin')
    const { other, heal } = await splitOff(riak)
    const optOut = async () => {
      await subscribers.choose(reader, 'left', 'author')
      await replyNotifications.choose(reader, 'post', 'A')
      await replyNotifications.choose(reader, 'none', undefined)
      await newsletter.setEnabled(false, 'admin')
    }
    const readAll = () =>
      Promise.all([
        subscribers.read(reader),
        replyNotifications.readChoices(reader),
        newsletter.read(),
      ])
    await optOut()
    const versions = (await readAll()).map((each) => ({ seen: each?.version }))
    if (optsOutAgain) await optOut()
    await other.subscribers.choose(reader, 'weekly', 'author', versions[0])
    await other.replyNotifications.choose(reader, 'mail', 'A', versions[1])
    await other.newsletter.setEnabled(true, 'admin', versions[2])
    await heal()
    const [subscriber, { wants, stopped }, { isOn }] = await readAll()
    expect([subscriber?.state, wants, stopped.size, isOn]).toEqual(
      optsOutAgain ? ['left', false, 1, false] : ['weekly', true, 0, true],
    )
  },
)

test.each(['', 'text', '1.a', `${timeDigits(timeMsMax)}.a`])(
  'a version with the invalid write id "%s" names no write',
  (id) => {
    expect(listUnreadWrites('isOn', undefined, `~isOn:${id}`, 1_000)).toEqual([])
  },
)

test('an unsubscribe takes effect even if the subscription has not been replicated yet', async () => {
  const riak = memoryRiak()
  const { subscribers } = await blogOn(riak)
  const { other, heal } = await splitOff(riak)
  await other.subscribers.requestConfirmation(email, 'each')
  await other.subscribers.choose(reader, 'each', 'author')
  expect(await subscribers.choose(reader, 'left', 'author')).toBeUndefined()
  await heal()
  expect(await subscribers.read(reader)).toMatchObject({ email, state: 'left' })
})
