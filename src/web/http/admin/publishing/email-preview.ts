/** Renders the newsletter for posts that are not saved yet, and sends it to the publisher as a test. */

import { waitAtMost } from '../../../../common/concurrency/async.ts'
import { errorMessage } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import type { EmailMessage } from '../../../../deliveries/mail/email-message.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { createSubscriberEmails } from '../../subscribers/emails.ts'
import { fill } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import type { Consequences } from './consequences.ts'

/** An account's email address is unverified, so the footer must not link to the subscription of that address. */
const placeholderReader = '0'.repeat(32)
const sendMsMax = 10_000

export interface StepNotice {
  readonly text: string
  readonly isBad: boolean
}

/** Returns the emails that a subscriber to every post would get. */
export function renderEmails(
  { web }: AdminContext,
  emailed: readonly Consequences[],
): Promise<readonly EmailMessage[]> {
  const templates = createSubscriberEmails({
    blog: {
      media: web.blog.media,
      settings: () => Promise.resolve(web.layoutCache.cached().settings),
    },
    // Unsaved text must stay out of the render cache.
    rendered: { ...web.rendered, render: (post) => web.rendered.preview(post) },
    url: web.config.publicUrl,
    secret: web.config.secret,
  })
  const now = new Date(web.clock.nowMs()).toISOString()
  const unsaved = { updatedAt: now, savedAt: now, revision: '', conflicts: [], isPending: false }
  const posts = emailed.map(({ next }): PostView => ({ ...next, ...unsaved }))
  const groups = posts.length > limits.singleEmailsMax ? [posts] : posts.map((post) => [post])
  return Promise.all(groups.map(async (group) => (await templates.posts(group))(placeholderReader)))
}

export async function sendTestEmails(
  { web, signedIn, locale }: AdminContext,
  emails: readonly EmailMessage[],
): Promise<StepNotice | undefined> {
  const { sendEmail, clock } = web
  const { email } = signedIn.account
  const messages = locale.admin.publishing
  if (sendEmail === undefined || email === '') return undefined
  if (web.testEmails.take(signedIn.name) > 0) return { text: messages.testLimit, isBad: true }
  const sending = emails.map(({ id, subject, leave: _unsubscribeUrl, ...content }) => {
    // Email clients hide a message whose id they have seen.
    const test = {
      id: `test.${clock.nowMs()}.${id}`,
      subject: fill(messages.testSubject, { subject }),
    }
    return sendEmail({ ...content, ...test }, email)
  })
  let failure = messages.testDelayed
  const result = await waitAtMost(clock, sendMsMax, Promise.all(sending), (error) => {
    failure = fill(messages.testFailed, {
      reply: errorMessage(error),
    })
  })
  return result.kind === 'done'
    ? { text: fill(messages.testSent, { email }), isBad: false }
    : { text: failure, isBad: true }
}
