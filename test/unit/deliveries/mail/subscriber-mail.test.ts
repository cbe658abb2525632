import { beforeEach, describe, expect, test, vi } from 'vitest'

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { createRenderedPosts } from '../../../../src/web/http/rendering/rendered-posts.ts'
import { createSubscriberEmails } from '../../../../src/web/http/subscribers/emails.ts'
import { limits } from '../../../../src/common/limits.ts'
import type { EmailMessage } from '../../../../src/deliveries/mail/email-message.ts'
import {
  MailboxMissing,
  EmailDeferred,
  EmailRejected,
} from '../../../../src/deliveries/mail/mailer.ts'
import type { JobGroup } from '../../../../src/common/jobs/job-runner.ts'
import type { SubscriberMailOptions } from '../../../../src/deliveries/mail/subscribers/deliver.ts'
import { createPostMail } from '../../../../src/deliveries/mail/subscribers/post-mail.ts'
import { createConfirmationMail } from '../../../../src/deliveries/mail/subscribers/confirmation-mail.ts'
import type { Blog, ExportRecord, Frequency, PostInput } from '../../../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from '../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { patientClock } from '../../../support/patient-clock.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

const [ana, ben] = ['ana@example.org', 'ben@example.org']
const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]

/** Starts on a Monday at noon. */
let clock: FakeClock
let riak: MemoryRiakKv
let blog: Blog
let accepted: (EmailMessage & { readonly to: string })[]
/** The mock mail server, which accepts an email unless this throws. */
let receive: (to: string) => unknown

const storeClock = () => ({ ...patientClock(), nowMs: clock.nowMs, monotonicMs: clock.monotonicMs })

function optionsFor(target: Blog): SubscriberMailOptions {
  const shared = { blog: target, clock, log: recordingLog() }
  return {
    ...shared,
    templates: createSubscriberEmails({
      blog: target,
      rendered: createRenderedPosts(shared),
      url: 'https://blog.example',
      secret: 'secret',
    }),
    openMailer: () => ({
      async send(message, to) {
        await receive(to)
        accepted.push({ ...message, to })
      },
      close: () => undefined,
    }),
  }
}

/** Advances the clock, runs a round and returns `to: subject` for each email. */
async function pollAfter(ms: number, mail: JobGroup = createPostMail(optionsFor(blog))) {
  accepted = []
  clock.advance(ms)
  await mail.once()
  return accepted.map(({ to, subject }) => `${to.slice(0, 3)}: ${subject}`).sort()
}

async function publish(title: string, more: PostInput = {}, by = 'ada', on = blog) {
  clock.advance(1_001)
  const input = { title, body: 'Flour and *water*.', status: 'published', ...more } as const
  return (await on.posts.create(input, { by })).post.id
}
const save = (id: string, input: PostInput) =>
  blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ada' })
const dated = (fromNowMs: number) => ({
  publishedAt: new Date(clock.nowMs() + fromNowMs).toISOString(),
})
const subscribe = (email: string, state: Frequency = 'each') =>
  blog.subscribers.importOne({ email, state, createdMs: undefined })
const addSubscribers = async (count: number): Promise<void> => {
  for (let at = 0; at < count; at++) await subscribe(`r${at}@example.org`)
}
const failFor = (address: string, error: Error) => (to: string) => {
  if (to === address) throw error
}

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(storeClock())
  blog = await blogOn(riak, { clock: storeClock() })
  receive = () => undefined
  await blog.newsletter.setEnabled(true, 'ada')
  await subscribe(ana)
})

describe('the newsletter', () => {
  test('sends a post once, even if it is edited, republished or redated', async () => {
    const id = await publish('Bread')
    expect(await pollAfter(minute)).toEqual(['ana: Bread'])
    await save(id, { status: 'draft' })
    await save(id, { status: 'published', body: 'Salt', ...dated(0) })
    expect(await pollAfter(minute)).toEqual([])
    await publish('Soup')
    expect(await pollAfter(minute)).toEqual(['ana: Soup'])
    clock.advance(30 * day)
    await publish('Tea')
    expect(await pollAfter(minute)).toEqual(['ana: Tea'])
    await save(id, dated(0))
    expect(await pollAfter(minute)).toEqual([])
  })

  test('skips pages and imported, backdated, draft or unlisted posts', async () => {
    clock.advance(2 * day)
    await publish('Imported', {}, 'import')
    await publish('Dated back', dated(-day))
    await publish('About', { kind: 'page' })
    await publish('Draft', { status: 'draft' })
    await publish('By link', { unlisted: true })
    expect(await pollAfter(minute)).toEqual([])
  })

  test('skips posts published while it was disabled, even if redated', async () => {
    await blog.newsletter.setEnabled(false, 'ada')
    const id = await publish('Old')
    expect(await pollAfter(minute)).toEqual([])
    await blog.newsletter.setEnabled(true, 'ada')
    expect(await pollAfter(minute)).toEqual([])
    await save(id, dated(0))
    expect(await pollAfter(minute)).toEqual([])
  })

  test('sends a rescheduled post when it becomes public', async () => {
    const id = await publish('Later', dated(day))
    expect(await pollAfter(hour)).toEqual([])
    await save(id, dated(10 * day))
    expect(await pollAfter(9 * day)).toEqual([])
    expect(await pollAfter(day)).toEqual(['ana: Later'])
  })

  test('skips readers who were not subscribed at publication', async () => {
    await blog.subscribers.choose(hashEmail(ana), 'left', '')
    await publish('Bread')
    expect(await pollAfter(minute)).toEqual([])
    clock.advance(minute)
    await subscribe(ben)
    await blog.subscribers.choose(hashEmail(ana), 'each', '')
    expect(await pollAfter(minute)).toEqual([])
  })

  test.each<PostInput>([{ status: 'draft' }, { unlisted: true }])(
    'stops sending a post that is changed to %o',
    async (change) => {
      await addSubscribers(20)
      const id = await publish('Mistake')
      let withdrawal: Promise<void> | undefined
      receive = () => (withdrawal ??= save(id, change).then(() => clock.advance(2_000)))
      expect((await pollAfter(minute)).length).toBeLessThanOrEqual(4)
      expect(await pollAfter(minute)).toEqual([])
    },
  )

  test('combines four new posts into one digest', async () => {
    for (const title of 'abcd') await publish(title)
    expect(await pollAfter(minute)).toEqual(['ana: 4 new posts on Ringpost'])
  })

  test('sends the weekly digest on Sunday at 08:00 in the blog’s time zone', async () => {
    await blog.changeSettings({ timeZone: 'Asia/Tokyo', language: 'ar' }, 'ada')
    await blog.subscribers.choose(hashEmail(ana), 'weekly', '')
    await publish('Bread')
    await publish('Soup')
    expect(await pollAfter(minute)).toEqual([])
    expect(await pollAfter(Date.parse('2026-11-29T07:59+09:00') - clock.nowMs())).toEqual([])
    expect(await pollAfter(minute)).toHaveLength(1)
    expect(accepted[0]?.text).toMatch(/Bread <https:\/\/blog.example\/posts\/bread>[^]*Soup/)
    expect(accepted[0]?.html).toContain('<html lang="ar" dir="rtl">')
    expect(await pollAfter(7 * day)).toEqual([])
  })
})

describe('newsletter delivery', () => {
  beforeEach(async () => {
    await subscribe(ben)
    await publish('Bread')
  })

  test('retries a greylisted recipient without delaying the others', async () => {
    // The retry delay does not depend on when the first attempt happens.
    await blog.newsletter.announce()
    receive = failFor(ana, new EmailDeferred('450 4.2.0 greylisted'))
    expect(await pollAfter(hour)).toEqual(['ben: Bread'])
    receive = () => undefined
    expect(await pollAfter(minute)).toEqual([])
    expect(await pollAfter(limits.mailRetryMs)).toEqual(['ana: Bread'])
    expect(await pollAfter(day)).toEqual([])
  })

  test('gives up on a deferred email after five days', async () => {
    receive = failFor(ana, new EmailDeferred('452 full'))
    await pollAfter(minute)
    receive = () => undefined
    expect(await pollAfter(limits.emailRetryPeriodMs + minute)).toEqual([])
    await publish('Soup')
    expect(await pollAfter(minute)).toEqual(['ana: Soup', 'ben: Soup'])
  })

  test('drops a subscriber for a missing mailbox, but not for a rejected message', async () => {
    receive = (to) => {
      throw to === ana ? new MailboxMissing('550 5.1.1') : new EmailRejected('554 5.7.1')
    }
    await pollAfter(minute)
    expect(await blog.subscribers.count('dropped')).toBe(1)
    receive = () => undefined
    await publish('Soup')
    expect(await pollAfter(minute)).toEqual(['ben: Soup'])
  })

  test('pauses during a mail server outage and reaches everyone afterwards', async () => {
    await addSubscribers(30)
    const unavailable = vi.fn(() => Promise.reject(new Error('connect ECONNREFUSED')))
    receive = unavailable
    await pollAfter(minute)
    expect(unavailable.mock.calls.length).toBeLessThan(16)
    receive = () => undefined
    expect(await pollAfter(limits.mailRetryMs)).toHaveLength(32)
  })

  test('does not let slow recipients delay other recipients or the next post', async () => {
    await addSubscribers(6)
    let release = (): void => undefined
    const slow = new Promise<void>((resolve) => (release = resolve))
    receive = (to) => (to.startsWith('r') ? slow : undefined)
    const round = pollAfter(minute)
    const untilAccepted = (count: number) =>
      vi.waitFor(() => {
        clock.advance(1_000)
        expect(accepted).toHaveLength(count)
      }, 20_000)
    await untilAccepted(2)
    await publish('Soup')
    await untilAccepted(4)
    release()
    expect(new Set(await round).size).toBe(16)
    expect(accepted).toHaveLength(16)
  })
})

describe('newsletter delivery on several servers', () => {
  test('sends each email once when servers poll concurrently', async () => {
    await addSubscribers(20)
    await publish('Bread')
    const other = createPostMail(optionsFor(await blogOn(riak, { clock: storeClock() })))
    await Promise.all([pollAfter(minute), other.once()])
    await other.once()
    expect(new Set(accepted.map(({ id }) => id)).size).toBe(21)
    expect(accepted).toHaveLength(21)
  })

  test('records an accepted email even if a partition hides the subscriber', async () => {
    await publish('Bread')
    const health = riak.health()
    receive = () => {
      riak.hooks = { get: () => undefined, health: () => ({ ...health, up: 0 }) }
    }
    expect(await pollAfter(minute)).toEqual(['ana: Bread'])
    riak.hooks = {}
    receive = () => undefined
    expect(await pollAfter(hour)).toEqual([])
  })

  test('waits an hour without primary quorums, to avoid duplicates across a partition', async () => {
    await publish('Bread')
    vi.spyOn(blog.newsletter, 'isUnsettled').mockReturnValue(true)
    expect(await pollAfter(minute)).toEqual([])
    expect(await pollAfter(hour)).toEqual(['ana: Bread'])
  })
})

describe('the subscription confirmation email', () => {
  const askAfter = async (ms: number): Promise<number> => {
    clock.advance(ms)
    await blog.subscribers.requestConfirmation(ben, 'each')
    return (await pollAfter(0, createConfirmationMail(optionsFor(blog)))).length
  }

  test('is limited to one a day and three a month, and no posts are sent before confirmation', async () => {
    const counts = []
    for (const ms of [0, hour, day, day, day, 28 * day]) counts.push(await askAfter(ms))
    expect(counts).toEqual([1, 0, 1, 1, 0, 1])
    await publish('Bread')
    expect(await pollAfter(minute)).toEqual(['ana: Bread'])
  })

  test('is retried after a rejection that is not about the mailbox', async () => {
    receive = failFor(ben, new EmailRejected('550 5.4.5 Quota used up'))
    expect(await askAfter(0)).toBe(0)
    receive = () => undefined
    expect(await askAfter(limits.mailRetryMs)).toBe(1)
  })

  test('is retried within minutes although its first attempt was a day late', async () => {
    receive = failFor(ben, new EmailDeferred('451 greylisted'))
    await blog.subscribers.requestConfirmation(ben, 'each')
    const poll = (ms: number) => pollAfter(ms, createConfirmationMail(optionsFor(blog)))
    expect(await poll(day)).toHaveLength(0)
    receive = () => undefined
    expect(await poll(limits.mailRetryMs)).toHaveLength(1)
  })

  test('leaves no stored address if it is ignored for a month', async () => {
    await askAfter(0)
    await blog.subscribers.requestConfirmation(ana, 'each')
    await pollAfter(31 * day, createConfirmationMail(optionsFor(blog)))
    expect(await blog.subscribers.read(hashEmail(ben))).toBeUndefined()
    expect(await blog.subscribers.count('each')).toBe(1)
  })
})

describe('the subscriber list', () => {
  test('drops an erased person even while an email to them is in flight', async () => {
    await publish('Bread')
    const erased: unknown[] = []
    receive = async () => erased.push(await blog.erasures.erase({ kind: 'person', id: ana }, 'ada'))
    await pollAfter(minute)
    expect(erased).toMatchObject([{ counts: { subscriptions: 1 } }])
    expect(await blog.subscribers.read(hashEmail(ana))).toBeUndefined()
  })

  const exportRecords = async (
    target: Blog,
    addresses: boolean,
  ): Promise<readonly ExportRecord[]> => {
    const copies = []
    for await (const step of target.backups.walk({ addresses })) {
      if (step.kind === 'copy') copies.push(step.copy)
    }
    return copies
  }

  test('is exported unless addresses are omitted, and is restored with sending disabled', async () => {
    await blog.subscribers.requestConfirmation(ben, 'each')
    expect(JSON.stringify(await exportRecords(blog, false))).not.toContain(ana)
    const copy = await blogOn(riak, { clock: storeClock(), site: 'copy' })
    for (const each of await exportRecords(blog, true)) await copy.backups.restore(each)
    expect(await copy.subscribers.count('each')).toBe(1)
    expect(await copy.subscribers.count('unconfirmed')).toBe(0)
    expect((await copy.newsletter.read()).isOn).toBe(false)
  })

  test('receives no email for posts restored from an export', async () => {
    const other = await blogOn(riak, { clock: storeClock(), site: 'other' })
    await publish('Of today', {}, 'ada', other)
    for (const each of await exportRecords(other, true)) await blog.backups.restore(each)
    expect(await pollAfter(minute)).toEqual([])
  })
})

test('a newsletter email has absolute URLs, scaled images with alt text, and a plain text part', async () => {
  const body = [
    'See [boats](/posts/boats).<script>alert(1)</script>',
    '<img src="/media/a.jpg" alt="A loaf" width="4000" height="3000">',
    '1. Flour\n2. Water\n   - warm',
    '> Knead.',
    '```js\nif (a) {\n  b()\n}\n```',
  ].join('\n\n')
  await publish('<b> & "Bread"', { body })
  await pollAfter(minute)
  const { html = '', text = '', leave = '' } = accepted[0] ?? {}
  expect(html).toContain('&lt;b&gt; &amp; &quot;Bread&quot;</a>')
  expect(html).toContain('<img src="https://blog.example/media/a.jpg" alt="A loaf" width="600"')
  expect(html).not.toMatch(/<script|hljs-|srcset/)
  expect(html).toContain(`href="${leave}"`)
  expect(text).toContain(
    'See boats <https://blog.example/posts/boats>.\n\n[A loaf]\n\n1. Flour\n2. Water\n  - warm\n\n> Knead.\n\nif (a) {\n  b()\n}\n\n-- \n',
  )
  expect(text).toContain(leave)
})
