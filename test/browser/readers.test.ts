/** What readers do with comments and the links in their emails. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { hashEmail } from '../../buckets/subscribers/reader.ts'
import { subscriptionLink } from '../../src/web/http/comments/mail-link.ts'
import { createReplyEmails } from '../../src/web/http/comments/reply-emails.ts'
import type { EmailMessage } from '../../src/deliveries/mail/email-message.ts'
import { createReplyMail } from '../../src/deliveries/mail/reply-mail.ts'
import { recordingLog } from '../support/open-blog.ts'
import { realClock } from '../support/real-clock.ts'
import { uncheckedRecord } from '../support/spam-checks.ts'
import { auditLayouts } from './authors.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

const secret = 'a secret of tests'

describe.skipIf(!hasBrowser)('a reader', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let page: Page

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  beforeEach(async () => {
    page = await browser.newPage()
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  async function addComment(
    postId: string,
    body: string,
    email = '',
    parent: string | null = null,
  ) {
    const check = uncheckedRecord(Date.now())
    const options = { verdict: 'approved', check, wantsAnswers: email !== '' } as const
    const input = { author: 'Noor', email, body, parent }
    return (await fixture.blog.comments.add(postId, input, options))!.comment.id
  }

  /** Taps the same spot again once the next page has loaded. */
  async function tapTwice(name: string): Promise<void> {
    const { x, y, height } = (await page.getByRole('button', { name }).boundingBox())!
    const tap = () => page.mouse.click(x + 20, y + height / 2)
    await Promise.all([page.waitForEvent('load'), tap()])
    expect(await page.locator('main button').count()).toBe(0)
    await tap()
  }

  test('stays subscribed after a double tap on Confirm', async () => {
    const { subscribers } = fixture.blog
    await subscribers.requestConfirmation('ida@example.org', 'each')
    const reader = hashEmail('ida@example.org')
    const url = fixture.url + subscriptionLink(reader, secret)
    await page.goto(url)
    await page.getByRole('button', { name: 'Confirm' }).click()
    await page.getByText('You’re subscribed.').waitFor()
    await auditLayouts(page, 'reader-subscribed')
    await page.getByRole('link', { name: 'Unsubscribe or change' }).click()
    await page.getByRole('button', { name: 'Unsubscribe' }).waitFor()

    await subscribers.requestConfirmation('kai@example.org', 'each')
    await page.goto(fixture.url + subscriptionLink(hashEmail('kai@example.org'), secret))
    await tapTwice('Confirm')
    expect((await subscribers.read(hashEmail('kai@example.org')))?.state).toBe('each')
  })

  test('is emailed a reply that arrived before they confirmed', async () => {
    const { blog, url } = fixture
    const sent: EmailMessage[] = []
    const mail = createReplyMail({
      notifications: blog.replyNotifications,
      templates: createReplyEmails({ blog, url, secret }),
      mailer: { send: async (message) => void sent.push(message), verify: async () => undefined },
      clock: realClock(),
      jobRunner: blog.jobRunner,
      log: recordingLog(),
    })
    const { id } = await fixture.post({ title: 'Ibex', status: 'published' })
    await addComment(id, 'Early reply', '', await addComment(id, 'Question', 'noor@example.org'))
    await mail.once()
    expect(sent).toHaveLength(1)
    await page.goto(sent[0]!.leave!)
    await page.getByRole('button', { name: 'Email me about replies' }).click()
    await page.getByText('You will be emailed').waitFor()
    expect(await page.locator('main button').count()).toBe(0)
    await auditLayouts(page, 'reader-replies-on')
    await mail.once()
    expect(sent.slice(1).map(({ text }) => text)).toEqual([expect.stringContaining('Early reply')])
  })

  test('sees every character of formulas, signatures and footnotes in comments', async () => {
    const { id, slug } = await fixture.post({ title: 'Typed', status: 'published' })
    const texts = [
      String.raw`So x*y + 2*z is \(k^3\), 2**8 is 4**4, and \[e^x\] is in \{1\}?`,
      'Good point\n--\nKai',
      '[2]: https://example.org/paper',
    ]
    for (const text of texts) await addComment(id, text)
    await addComment(id, '*Still* **Markdown**')
    await fixture.blog.settle()
    await page.goto(`${fixture.url}/posts/${slug}`)
    const shown = await page.locator('#comments').innerText()
    for (const text of texts) expect(shown).toContain(text)
    expect(await page.locator('#comments p :is(em, strong)').allTextContents()).toEqual([
      'Still',
      'Markdown',
    ])
    await auditLayouts(page, 'reader-comments')
  })
})
