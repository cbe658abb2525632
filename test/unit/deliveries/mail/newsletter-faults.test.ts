/** The newsletter with many posts, unreadable objects and keys without a primary quorum. */

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'

import { newsletterKey, newsletters } from '../../../../buckets/subscribers/newsletter.ts'
import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { subscriberObjectKey, subscribers } from '../../../../buckets/subscribers/subscriber.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { systemActors } from '../../../../src/common/blog/reserved-names.ts'
import { EmailDeferred } from '../../../../src/deliveries/mail/mailer.ts'
import { ClusterState } from '../../../../src/store/objects/cluster-state.ts'
import { corruptObject } from '../../../support/corrupt-object.ts'
import { openNewsletterLab, type NewsletterLab } from '../../../support/newsletter-lab.ts'
import { blogOn } from '../../../support/open-blog.ts'
import { patientClock } from '../../../support/patient-clock.ts'

const hourMs = 3_600_000
const [first, second] = ['r100@example.org', 'r101@example.org']

let lab: NewsletterLab
let sent: { to: string; subject: string }[]
let deferred: string | undefined

beforeEach(async () => {
  sent = []
  deferred = undefined
  lab = await openNewsletterLab(2, () => ({
    async send({ subject }, to) {
      if (to === deferred) throw new EmailDeferred('450 4.2.0 greylisted')
      sent.push({ to, subject })
    },
    close: () => undefined,
  }))
})
afterEach(() => vi.restoreAllMocks())

/** The titles that each subscriber has received. */
const listInboxes = (): string[][] =>
  lab.emails.map((email) =>
    sent.flatMap(({ to, subject }) => (to === email ? subject.split('+') : [])),
  )
const listFailed = () =>
  lab.blog.jobRunner.statuses().flatMap(({ failedItems = [] }) => failedItems.map(({ key }) => key))
const readWatermark = async () => (await lab.blog.subscribers.read(hashEmail(first)))?.toldMs
const isStalled = async () => (await lab.blog.newsletter.read()).nodeWait?.isStalled === true
const setStatus = (id: string, status: 'draft' | 'published') =>
  lab.blog.posts.save(id, { status }, { ifMatch: '*', mode: 'change', by: 'ada' })

describe('announcing posts', () => {
  test('includes all of 105 posts in order, also in a deferred digest', async () => {
    const titles = Array.from({ length: 105 }, (_, n) => `Post ${n}`)
    for (const title of titles) await lab.publish(title)
    deferred = second
    await lab.run()
    expect(listInboxes()).toEqual([titles, []])
    deferred = undefined
    await lab.run(2)
    expect(listInboxes()).toEqual([titles, titles])
  })

  test('skips a post that an earlier release passed over, but not one from just before the upgrade', async () => {
    await lab.publish('Passed over')
    for (let n = 0; n < 100; n++) {
      lab.clock.advance(1)
      const input = { title: `Note ${n}`, status: 'published', webOnly: true } as const
      await lab.blog.posts.create(input, { by: 'ada' })
    }
    await lab.publish('Bread')
    const posts = [{ id: 'announced', atMs: lab.clock.nowMs() + 1, isMailed: false }]
    const isOn = { value: false, clock: 0, by: '' }
    await lab.riak.put(
      { type: newsletters.type, bucket: 'blog', key: newsletterKey },
      { value: newsletters.encode({ schema: 1, isOn, posts }), contentType: 'application/json' },
    )
    await lab.run(2)
    expect(listInboxes()).toEqual([['Bread'], ['Bread']])
  })

  test('finds a scheduled post long after the checkpoint has passed its save', async () => {
    const publishedAt = new Date(lab.clock.nowMs() + 500 * hourMs).toISOString()
    await lab.blog.posts.create({ title: 'Later', status: 'published', publishedAt }, { by: 'ada' })
    await lab.run(2, hourMs)
    await lab.publish('Bread')
    await lab.run(3)
    await lab.run(1, 500 * hourMs)
    expect(listInboxes()[0]).toEqual(['Bread', 'Later'])
  })

  test('leaves a post to another server if its announcement cannot be stored', async () => {
    await lab.publish('Bread')
    lab.clock.advance(3 * hourMs)
    await lab.publish('Soup')
    lab.riak.faults.inject(
      { call: 'put', key: newsletterKey, times: Infinity },
      { kind: 'fail', error: new OperationError('BLOG_REFUSED_BY_RIAK', 'rejected') },
    )
    await lab.run()
    lab.riak.faults.clear()
    await lab.run()
    expect(listInboxes()[0]).toEqual(['Bread', 'Soup'])
  })

  test('does not mistake an edited import for a new post if a revision read fails', async () => {
    lab.clock.advance(1_001)
    const { posts } = await blogOn(lab.riak, {
      clock: { ...patientClock(), nowMs: lab.clock.nowMs },
    })
    const input = { title: 'Imported', body: 'Text', status: 'published' } as const
    const { post } = await posts.create(input, { by: systemActors.importer })
    lab.clock.advance(1_001)
    await posts.save(post.id, { body: 'Edited' }, { ifMatch: '*', mode: 'change', by: 'ada' })
    await lab.publish('Bread')
    lab.riak.faults.inject(
      { call: 'get', key: (key) => key.endsWith(post.revision), times: Infinity },
      { kind: 'fail', error: new OperationError('BLOG_REFUSED_BY_RIAK', 'rejected') },
    )
    await lab.run()
    lab.riak.faults.clear()
    await lab.run(2)
    expect(listInboxes()[0]).toEqual(['Bread'])
  })

  test('claims the slug of a post whose save was interrupted, so that its link works', async () => {
    await lab.publish('Bread')
    for (const key of await lab.riak.listKeys({ type: 'slugs', bucket: 'blog' }))
      await lab.riak.delete({ type: 'slugs', bucket: 'blog', key })
    await lab.run()
    expect((await lab.other.posts.bySlug('bread')).kind).not.toBe('none')
  })
})

describe('the newsletter names and retries', () => {
  test.each([false, true])(
    'an unreadable post, and sends later ones (already announced: %s)',
    async (isAnnounced) => {
      const id = await lab.publish('Bread')
      if (isAnnounced) await lab.blog.newsletter.announce()
      const repair = await corruptObject(lab.riak, 'posts', id)
      await lab.publish('Soup')
      await lab.run(3)
      expect(listInboxes()).toEqual([['Soup'], ['Soup']])
      expect(listFailed()).toEqual([id])
      await repair()
      await lab.run(2, hourMs)
      expect(listInboxes()[0]).toEqual(['Soup', 'Bread'])
      expect(await lab.blog.deliveries.read(id)).toEqual({ sent: 2, pending: 0, failed: 0 })
    },
  )

  test('an unreadable subscriber, and sends to the others', async () => {
    const key = subscriberObjectKey(hashEmail(first))
    const repair = await corruptObject(lab.riak, subscribers.type, key)
    await lab.publish('Bread')
    await lab.run(2)
    expect([listInboxes(), listFailed()]).toEqual([[[], ['Bread']], [key]])
    await repair()
    await lab.run()
    expect([listInboxes(), listFailed()]).toEqual([[['Bread'], ['Bread']], []])
  })
})

test('a timeout on a healthy cluster does not pause the newsletter', async () => {
  await lab.publish('Bread')
  const { newsletter } = lab.blog
  const lookUp = newsletter.lookUp.bind(newsletter)
  vi.spyOn(newsletter, 'lookUp').mockImplementationOnce(async () => {
    const found = await lookUp()
    vi.spyOn(ClusterState.prototype, 'phase').mockReturnValue('suspect')
    return found
  })
  await lab.run()
  expect([listInboxes(), await isStalled()]).toEqual([[['Bread'], ['Bread']], false])
})

describe('while a node is down, the newsletter', () => {
  function failNode(keyWithoutQuorum?: string): void {
    lab.riak.setHealth(2, 3)
    vi.spyOn(ClusterState.prototype, 'primaryQuorum').mockImplementation(({ key }) =>
      Promise.resolve(key === keyWithoutQuorum ? undefined : 2),
    )
  }

  test('does not pause if every key has a primary quorum', async () => {
    await lab.publish('Bread')
    failNode()
    await lab.run()
    expect([listInboxes(), await isStalled()]).toEqual([[['Bread'], ['Bread']], false])
  })

  test.each(['lease', 'newsletter', 'post', 'subscriber'] as const)(
    'waits an hour with the watermark unchanged if the %s has no primary quorum',
    async (name) => {
      const post = await lab.publish('Bread')
      const subscriber = subscriberObjectKey(hashEmail(first))
      const before = await readWatermark()
      failNode({ lease: 'mail/posts', newsletter: newsletterKey, post, subscriber }[name])
      await lab.run(3)
      expect(listInboxes()).toEqual([[], name === 'subscriber' ? ['Bread'] : []])
      expect([await readWatermark(), await isStalled()]).toEqual([before, true])
      await lab.run(1, hourMs)
      expect([listInboxes(), await isStalled()]).toEqual([[['Bread'], ['Bread']], false])
    },
  )

  test('does not pass a post that looks withdrawn without a primary quorum', async () => {
    const id = await lab.publish('Bread')
    await lab.blog.newsletter.announce()
    await setStatus(id, 'draft')
    await lab.publish('Soup')
    failNode(id)
    await lab.run()
    await setStatus(id, 'published')
    failNode()
    await lab.run()
    expect(listInboxes()[0]).toEqual(['Bread', 'Soup'])
  })

  test('does not wait for a post that everybody has received', async () => {
    const id = await lab.publish('Bread')
    await lab.run()
    await lab.publish('Soup')
    failNode(id)
    await lab.run()
    expect(listInboxes()[0]).toEqual(['Bread', 'Soup'])
  })
})
