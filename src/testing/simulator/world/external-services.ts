/** What a blog server talks to besides Riak: the SMTP server, Akismet, and sites that receive webmentions or webhooks. */

import { sleep } from '../../../common/concurrency/async.ts'
import type {
  Clock,
  FetchFailure,
  PostContent,
  PublicWeb,
  WebhookClient,
} from '../../../common/ports.ts'
import type { EmailMessage } from '../../../deliveries/mail/email-message.ts'
import {
  MailboxMissing,
  EmailRejected,
  type BulkMailer,
  type Mailer,
} from '../../../deliveries/mail/mailer.ts'
import { unsetCheck, type SpamCheck } from '../../../web/spam/spam-check.ts'

/** Long enough for a fault to strike between a delivery and its record. */
const responseMs = 400

export class ExternalServices {
  readonly emails: (EmailMessage & { readonly to: string; readonly atMs: number })[] = []
  /** Emails that got a permanent error while the SMTP server was throttled. */
  readonly rejectedEmails: (EmailMessage & { readonly to: string })[] = []
  /** The target URL of each webmention. */
  readonly webmentions: string[] = []
  /** Handlers by URL, which return a status. Other URLs are unreachable. */
  readonly webhookReceivers: Map<string, (content: PostContent) => Promise<number | FetchFailure>> =
    new Map()
  /** Recipients that the SMTP server reports as unknown. */
  readonly missingMailboxes: Set<string> = new Set()
  /** The SMTP server rejects every email until then, in scheduler time. */
  throttledUntilMs: number = -Infinity

  /** Accepts every comment and every report. */
  readonly spamCheck: SpamCheck = {
    ...unsetCheck,
    check: () => Promise.resolve({ kind: 'ham' }),
    report: () => Promise.resolve('accepted'),
    state: () => 'well',
  }

  findEmails(recipient: string, word: string): ExternalServices['emails'] {
    return this.emails.filter(({ to, text }) => to === recipient && text.includes(word))
  }

  mailer(clock: Clock): Mailer & BulkMailer {
    return {
      send: async (email, to) => {
        if (clock.monotonicMs() < this.throttledUntilMs) {
          this.rejectedEmails.push({ ...email, to })
          throw new EmailRejected('550 Try again later')
        }
        if (this.missingMailboxes.has(to)) throw new MailboxMissing('550 5.1.1 User unknown')
        this.emails.push({ ...email, to, atMs: clock.monotonicMs() })
        await sleep(clock, responseMs)
      },
      verify: () => Promise.resolve(),
      close: () => undefined,
    }
  }

  webhookClient(clock: Clock): WebhookClient {
    return {
      isBlocked: () => Promise.resolve(false),
      post: async (url, content) => {
        const status = await this.webhookReceivers.get(new URL(url).href)?.(content)
        await sleep(clock, responseMs)
        return status ?? { reason: 'the connection was refused', isUnreachable: true }
      },
    }
  }

  web(clock: Clock): PublicWeb {
    return {
      get: () => Promise.resolve(Buffer.from('<link rel="webmention" href="/webmention">')),
      post: async (_endpoint, form) => {
        this.webmentions.push(form.get('target') ?? '')
        await sleep(clock, responseMs)
        return undefined
      },
    }
  }
}
