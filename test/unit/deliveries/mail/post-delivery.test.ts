import { describe, expect, test, vi } from 'vitest'

import {
  newsletterKey,
  newsletters,
  type NewsletterValue,
} from '../../../../buckets/subscribers/newsletter.ts'
import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { joinText } from '../../../../src/web/http/apps/micropub/entry-text.ts'
import {
  MailboxMissing,
  EmailDeferred,
  EmailRejected,
  type MailRate,
} from '../../../../src/deliveries/mail/mailer.ts'
import { openNewsletterLab, type NewsletterLab } from '../../../support/newsletter-lab.ts'

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]
const missing = new MailboxMissing('550 5.1.1 No such mailbox')
const rejected = new EmailRejected('554 No')
const [first, second] = ['r100@example.org', 'r101@example.org']

let lab: NewsletterLab
let attempts: { to: string; subject: string; atMs: number; isAccepted: boolean }[]
let fail: (to: string, subject: string) => Error | false

async function start(subscribers: number, failure: typeof fail = () => false, rate?: MailRate) {
  attempts = []
  fail = failure
  const send = ({ subject }: { subject: string }, to: string): Promise<void> => {
    const error = fail(to, subject)
    attempts.push({ to, subject, atMs: lab.clock.nowMs(), isAccepted: error === false })
    return error === false ? Promise.resolve() : Promise.reject(error)
  }
  lab = await openNewsletterLab(subscribers, () => ({ send, close: () => undefined }), rate)
  return lab.publish('Bread')
}

const recipients = (title = 'Bread'): string[] =>
  attempts
    .filter(({ subject, isAccepted }) => isAccepted && subject === title)
    .map(({ to }) => to)
    .sort()
const announcement = async () => (await lab.blog.newsletter.read()).posts[0]!
const state = async (email: string) => (await lab.blog.subscribers.read(hashEmail(email)))?.state
const recover = (): void => void (fail = () => false)
async function resend(): Promise<number> {
  const post = await announcement()
  await lab.other.newsletter.renew(post.id)
  return lab.other.subscribers.resend(post)
}

describe('a post that was announced on the other side of a partition', () => {
  const location = { type: newsletters.type, bucket: 'blog', key: newsletterKey }
  const readStored = async () => (await lab.riak.get(location))!
  const overwrite = async (sibling: Awaited<ReturnType<typeof readStored>>['siblings'][number]) =>
    lab.riak.put(location, sibling, { context: (await readStored()).context })

  /** Announces Bread, hides that, and sends Soup. @returns the function that heals the partition. */
  async function overtake(whilePartitioned?: () => Promise<unknown>) {
    const id = await start(3)
    const [before] = (await readStored()).siblings
    await lab.blog.newsletter.announce()
    await whilePartitioned?.()
    const [minority] = (await readStored()).siblings
    await overwrite(before!)
    const setStatus = (status: 'draft' | 'published') =>
      lab.blog.posts.save(id, { status }, { ifMatch: '*', mode: 'change', by: 'ada' })
    await setStatus('draft')
    await lab.publish('Soup')
    await lab.run()
    expect(recipients('Soup')).toHaveLength(3)
    await setStatus('published')
    return () => lab.riak.put(location, minority!)
  }

  test.each([0, 10])(
    'is sent once after %i days, although watermarks have passed it',
    async (days) => {
      const heal = await overtake()
      lab.clock.advance(days * day)
      await heal()
      await lab.run(3)
      expect([recipients('Bread'), recipients('Soup')]).toEqual([lab.emails, lab.emails])
    },
  )

  test.each([
    [4, 3],
    [6, 0],
  ])(
    'is sent %i days later to %i subscribers if a backup of that partition is restored',
    async (days, count) => {
      const heal = await overtake()
      lab.clock.advance(days * day)
      await heal()
      await lab.blog.localState.reset()
      await lab.run(3)
      expect(recipients()).toHaveLength(count)
    },
  )

  test('is not sent again to subscribers who got it on that side', async () => {
    const heal = await overtake(async () => {
      const spies = [lab.blog, lab.other].map(({ newsletter }) =>
        vi.spyOn(newsletter, 'isUnsettled').mockReturnValue(true),
      )
      await lab.run(2, hour)
      expect(recipients()).toEqual(lab.emails)
      for (const spy of spies) spy.mockRestore()
    })
    await heal()
    await lab.run(3)
    expect(recipients()).toEqual(lab.emails)
  })

  test('can be resent if its delivery fails', async () => {
    const heal = await overtake()
    await heal()
    fail = () => rejected
    await lab.run(7, day)
    recover()
    const post = (await lab.blog.newsletter.read()).posts.at(-1)!
    await lab.other.newsletter.renew(post.id)
    expect(await lab.other.subscribers.resend(post)).toBe(3)
    await lab.run(3, hour)
    expect(recipients()).toEqual(lab.emails)
  })

  test('is not sent if the newsletter was switched off in between', async () => {
    const heal = await overtake()
    await lab.blog.newsletter.setEnabled(false, 'ada')
    await heal()
    lab.clock.advance(day)
    await lab.blog.newsletter.setEnabled(true, 'ada')
    await lab.run(2)
    expect(recipients()).toEqual([])
  })

  test('is not confused with a post that an older version has sent', async () => {
    await start(3)
    await lab.run()
    const [sibling] = (await readStored()).siblings
    const value: NewsletterValue = JSON.parse(Buffer.from(sibling!.value).toString())
    const posts = value.posts.map(({ gaps: _gaps, ...post }) => post)
    await overwrite({ ...sibling!, value: newsletters.encode({ ...value, posts }) })
    await lab.publish('Soup')
    await lab.run(3)
    expect([recipients('Bread'), recipients('Soup')]).toEqual([lab.emails, lab.emails])
  })
})

describe('the delivery record', () => {
  test('counts sent, pending and failed emails through retries, and outlives the announcement', async () => {
    const id = await start(20, (to) => (to === first ? missing : to === second && rejected))
    await lab.blog.newsletter.announce()
    expect(await lab.other.deliveries.read(id)).toEqual({ sent: 0, pending: 20, failed: 0 })
    await lab.run(2)
    expect(await lab.other.deliveries.read(id)).toEqual({ sent: 18, pending: 1, failed: 1 })
    recover()
    await lab.run(1, hour)
    lab.clock.advance(40 * day)
    await lab.publish('Soup')
    await lab.run()
    expect(await lab.other.deliveries.read(id)).toEqual({ sent: 19, pending: 0, failed: 1 })
  })

  test('is erased with its post', async () => {
    const id = await start(1)
    await lab.run()
    expect((await lab.blog.deliveries.read(id)).sent).toBe(1)
    await lab.blog.erasures.erase({ kind: 'post', id }, 'ada')
    expect((await lab.blog.deliveries.read(id)).sent).toBe(0)
  })

  test('counts every subscriber as failed once the delivery has expired', async () => {
    const id = await start(20, () => rejected)
    await lab.run(13, day)
    expect(await lab.other.deliveries.read(id)).toEqual({ sent: 0, pending: 0, failed: 20 })
  })

  test('has nothing pending once the post is made web only, which stops its retries', async () => {
    const id = await start(20, (to) => to === first && rejected)
    await lab.run()
    await lab.blog.posts.save(id, { webOnly: true }, { ifMatch: '*', mode: 'change', by: 'ada' })
    recover()
    await lab.run(2, hour)
    expect(recipients()).toHaveLength(19)
    expect(await lab.other.deliveries.read(id)).toEqual({ sent: 19, pending: 0, failed: 1 })
  })
})

describe('bad mailboxes', () => {
  test('that are scattered over the list are retried with backoff and never pause delivery', async () => {
    await start(30, (to) => to.includes('0@') && rejected)
    await lab.run(12)
    expect(await lab.pause()).toBeUndefined()
    expect(recipients()).toHaveLength(27)
    expect(attempts.filter(({ to }) => to === first)).toHaveLength(4)
    await lab.publish('Soup')
    await lab.run()
    expect(recipients('Soup')).toHaveLength(27)
    expect(await lab.blog.subscribers.count('each')).toBe(30)
  })

  test('at the start of the list only delay the others', async () => {
    await start(20, (to) => to < 'r110' && rejected)
    await lab.run(12)
    expect(recipients()).toEqual(lab.emails.slice(10))
  })

  test('are dropped once the mail server accepts another recipient, or after a day', async () => {
    await start(20, (to) => (to < 'r104' || to > 'r116') && missing)
    await lab.run()
    expect(await lab.blog.subscribers.count('dropped')).toBe(4)
    await lab.run(10, 6 * hour)
    expect(await lab.blog.subscribers.count('dropped')).toBe(8)
  })
})

describe('a newsletter delivery pause', () => {
  test('caused by rejected posts does not delay the next post, and the rejected posts are delivered later', async () => {
    await start(20, (_to, subject) => subject !== 'Tea' && rejected)
    for (const title of ['Soup', 'Tea']) {
      await lab.run(2)
      await lab.publish(title)
    }
    await lab.run(1, minute)
    expect(recipients('Tea')).toEqual(lab.emails)
    recover()
    await lab.run(3)
    expect([recipients(), recipients('Soup')]).toEqual([lab.emails, lab.emails])
  })

  test.each([
    [1, rejected],
    [4, missing],
  ])('drops nobody when all %i recipients are rejected', async (count, error) => {
    await start(count, () => error)
    await lab.run(12, 6 * hour)
    expect(await lab.pause()).toBe(error.message)
    recover()
    await lab.run()
    expect(recipients()).toEqual(lab.emails)
  })

  test('ends when the rejected post is unpublished', async () => {
    const id = await start(10, () => rejected)
    await lab.run()
    await lab.blog.posts.save(id, { status: 'draft' }, { ifMatch: '*', mode: 'change', by: 'ada' })
    recover()
    await lab.run(2)
    expect([await lab.pause(), recipients()]).toEqual([undefined, []])
  })

  test('gets past greylisting of every first attempt', async () => {
    await start(
      30,
      (to) => !attempts.some((each) => each.to === to) && new EmailDeferred('450 4.2.0 Later'),
    )
    await lab.run(8)
    expect(recipients()).toEqual(lab.emails)
  })

  test('does not expire a post while a daily quota lets it progress', async () => {
    let quota = 0
    await start(16, () => quota-- <= 0 && rejected)
    for (let days = 0; days < 8; days++) {
      quota = 2
      await lab.run(2, day / 2)
    }
    expect(recipients()).toEqual(lab.emails)
  })

  test('caused by a node outage is visible to other servers, even during a long delivery', async () => {
    await start(4, undefined, { count: 2, periodMs: hour })
    await lab.run(2)
    const spies = (['isUnsettled', 'hasFault'] as const).map((name) =>
      vi.spyOn(lab.blog.newsletter, name).mockReturnValue(true),
    )
    await lab.run(1, 2 * hour)
    expect((await lab.other.newsletter.read()).nodeWait?.isStalled).toBe(true)
    expect(recipients()).toHaveLength(2)
    for (const spy of spies) spy.mockRestore()
    await lab.run()
    expect((await lab.other.newsletter.read()).nodeWait).toBeUndefined()
    expect(recipients()).toEqual(lab.emails)
  })
})

describe('MAIL_RATE', () => {
  const expectRate = ({ count, periodMs }: MailRate): void => {
    expect(recipients()).toEqual(lab.emails)
    const gaps = attempts.slice(count).map(({ atMs }, at) => atMs - attempts[at]!.atMs)
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(periodMs)
  }

  test('holds across servers and restarts', async () => {
    const rate = { count: 4, periodMs: hour }
    await start(10, undefined, rate)
    await lab.run(27)
    expectRate(rate)
  })

  test('enforces a per-second limit within one round', async () => {
    const rate = { count: 3, periodMs: 1_000 }
    await start(10, undefined, rate)
    const ticker = setInterval(() => lab.clock.advance(200), 1)
    await lab.run().finally(() => clearInterval(ticker))
    expectRate(rate)
  })
})

describe('restore and resend', () => {
  test.each([false, true])(
    'an expired post reaches only those who missed it (newer post sent: %s)',
    async (hasNewer) => {
      await start(20, () => attempts.length >= 5 && rejected)
      await lab.run()
      await lab.run(1, 6 * day)
      await lab.run()
      expect((await lab.other.newsletter.read()).sending?.pause?.isExpired).toBe(true)
      recover()
      if (hasNewer) await lab.publish('Soup')
      await lab.run()
      await lab.blog.subscribers.importOne({
        email: 'new@example.org',
        state: 'each',
        createdMs: 1,
      })
      expect(await lab.blog.subscribers.countUndelivered(await announcement())).toMatchObject({
        count: 15,
      })
      expect(await resend()).toBe(15)
      await lab.run()
      expect(await resend()).toBe(0)
      await lab.run()
      expect(recipients()).toEqual(lab.emails)
    },
  )

  test.each([false, true])(
    'recover what an older server dropped or skipped (newer post sent: %s)',
    async (hasNewer) => {
      await start(3)
      await lab.blog.newsletter.announce()
      const toldMs = (await announcement()).atMs
      for (const email of [first, second]) {
        const delivery = { againMs: null, reply: 'Message failed: 550 Too many' }
        await lab.blog.subscribers.recordProgress(hashEmail(email), {
          toldMs,
          delivery,
          isDropped: email === first,
        })
      }
      expect(await lab.blog.subscribers.restore()).toBe(1)
      if (hasNewer) await lab.publish('Soup')
      await lab.run()
      expect(await resend()).toBe(2)
      await lab.run()
      expect(recipients()).toEqual(lab.emails)
    },
  )

  test('keep the weekly frequency, and skip subscribers imported as undeliverable', async () => {
    await start(1)
    const { subscribers } = lab.blog
    await subscribers.choose(hashEmail(first), 'weekly', '')
    await subscribers.recordProgress(hashEmail(first), { isDropped: true })
    await subscribers.importOne({ email: second, state: 'dropped', createdMs: 1 })
    await subscribers.restore()
    expect([await state(first), await state(second)]).toEqual(['weekly', 'dropped'])
  })

  const retractions = {
    unsubscribe: () => lab.blog.subscribers.choose(hashEmail(first), 'left', ''),
    'imported unsubscribe': () =>
      lab.blog.subscribers.importOne({ email: first, state: 'left', createdMs: 1 }),
    erasure: () => lab.blog.erasures.erase({ kind: 'person', id: first }, 'ada'),
  }
  describe.each(Object.entries(retractions))('never undo an %s', (name, retract) => {
    test.each(['earlier', 'during restore', 'during resend'])('%s', async (when) => {
      await start(1, () => missing)
      await lab.run()
      recover()
      const post = await announcement()
      const retractBeforeNextPut = () => {
        lab.riak.hooks.beforePut = async () => {
          lab.riak.hooks.beforePut = undefined
          // The retraction has the earlier timestamp.
          lab.clock.advance(-minute)
          await retract()
        }
      }
      lab.clock.advance(hour)
      if (when === 'earlier') await retract()
      if (when === 'during restore') retractBeforeNextPut()
      await lab.other.subscribers.restore(hashEmail(first))
      if (when === 'during resend') retractBeforeNextPut()
      await lab.other.subscribers.resend(post)
      await lab.run()
      expect(await state(first)).toBe(name === 'erasure' ? undefined : 'left')
      expect(recipients()).toEqual([])
    })
  })
})

test('an imported subscriber does not get a post that was published just before the import', async () => {
  await start(1)
  lab.clock.advance(1_000)
  await lab.blog.subscribers.importOne({ email: second, state: 'each', createdMs: 1 })
  await lab.publish('Soup')
  await lab.run()
  expect([recipients(), recipients('Soup')]).toEqual([[first], [first, second]])
})

test.each([
  ['like-of', '', 0],
  ['like-of', 'Lovely!', 0],
  ['repost-of', '', 0],
  ['bookmark-of', '', 0],
  ['checkin', '', 0],
  ['bookmark-of', 'Why this is worth reading.', 1],
  ['in-reply-to', 'I disagree.', 1],
])('a Micropub %s with the text %j sends %i emails', async (property, text, count) => {
  await start(1)
  await lab.publish('Note', joinText({ [property]: ['https://example.org/a'], content: [text] }))
  await lab.run()
  expect(recipients('Note')).toHaveLength(count)
})
