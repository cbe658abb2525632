import { expect, test } from 'vitest'

import { emailBacklogCounters } from '../../../../src/deliveries/mail/backlog.ts'
import { openNewsletterLab } from '../../../support/newsletter-lab.ts'
import { uncheckedRecord } from '../../../support/spam-checks.ts'

async function setUp() {
  const smtp = { isDown: true }
  const lab = await openNewsletterLab(8, () => ({
    send: () => (smtp.isDown ? Promise.reject(new Error('ECONNREFUSED')) : Promise.resolve()),
    close: () => undefined,
  }))
  const postId = await lab.publish('Bread')
  const comment = async (): Promise<string> => {
    const input = { author: 'Ana', email: 'ana@example.org', body: 'Why salt?' }
    const options = {
      verdict: 'approved',
      check: uncheckedRecord(lab.clock.nowMs()),
      wantsAnswers: true,
    } as const
    return `${postId}/${(await lab.blog.comments.add(postId, input, options))!.comment.id}`
  }
  const count = (queue: string) => emailBacklogCounters(lab.other, lab.clock)[queue]!()
  return { ...lab, smtp, postId, comment, count }
}

test('the newsletter backlog counts failed and untried subscribers until they get the post', async () => {
  const { run, smtp, count } = await setUp()
  await run(3)
  expect(await count('newsletter_email')).toBe(8)
  smtp.isDown = false
  await run(3)
  expect(await count('newsletter_email')).toBe(0)
})

test('the confirmation backlog counts unsent confirmation emails', async () => {
  const { blog, count } = await setUp()
  expect(await count('confirmation_email')).toBe(0)
  await blog.subscribers.requestConfirmation('new@example.org', 'each')
  expect(await count('confirmation_email')).toBe(1)
})

test('the reply backlog includes notifications that await a retry', async () => {
  const { blog, clock, comment, count } = await setUp()
  const key = await comment()
  await blog.replyNotifications.markSent(key, clock.nowMs() + 300_000)
  expect(await count('reply_email')).toBe(1)
  await blog.replyNotifications.markSent(key)
  expect(await count('reply_email')).toBe(0)
})

test('the moderator backlog counts new comments only if a moderator has an email address', async () => {
  const { blog, clock, comment, count } = await setUp()
  await blog.jobRunner.lease('email-moderators').done(clock.nowMs() - 1_000)
  await comment()
  expect(await count('moderator_email')).toBe(0)
  const password = 'a good long password'
  await blog.authors.add(
    { name: 'ann', role: 'admin', email: 'ann@blog.example', password },
    'tests',
  )
  clock.advance(60_000)
  expect(await count('moderator_email')).toBe(1)
  await blog.moderatorEmails.markSent(await blog.moderatorEmails.unsent())
  expect(await count('moderator_email')).toBe(0)
})

test('the webmention backlog counts unsent links, but not scheduled posts', async () => {
  const { blog, clock, postId, publish } = await setUp()
  const progress = { source: '', version: '', links: [], tries: 1, dueMs: clock.nowMs() + 300_000 }
  await blog.mentions.write(postId, {
    ...progress,
    waiting: ['https://a.example', 'https://b.example'],
  })
  await blog.mentions.write(await publish('Later'), { ...progress, waiting: [] })
  expect(await blog.monitoring.webmentionBacklog()).toBe(2)
})
