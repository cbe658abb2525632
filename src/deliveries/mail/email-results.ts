/** Classifies the result of each attempt to send an email, for the metrics. */

import type { EmailResult } from './email-message.ts'
import { EmailDeferred, EmailRejected, MailboxMissing, type Mailer } from './mailer.ts'
import { isAboutMailbox } from './smtp-replies.ts'

function classifyFailure(error: unknown): EmailResult {
  const isReply = error instanceof EmailRejected || error instanceof EmailDeferred
  return error instanceof MailboxMissing || (isReply && isAboutMailbox(error.message))
    ? 'mailbox_error'
    : 'failed'
}

export function observeMailer<M extends Pick<Mailer, 'send'>>(
  mailer: M,
  onResult: (result: EmailResult) => void,
): M {
  const send: Mailer['send'] = async (email, to, signal) => {
    try {
      await mailer.send(email, to, signal)
    } catch (error) {
      if (signal?.aborted !== true) onResult(classifyFailure(error))
      throw error
    }
    onResult('accepted')
  }
  return { ...mailer, send }
}
