/** Shared by confirmation emails and posts: sends to the subscribers who are due, concurrently, and logs the outcome. */

import { subscriberObjectKey } from '../../../../buckets/subscribers/subscriber.ts'
import { errorMessage } from '../../../common/errors.ts'
import type { JobName } from '../../../common/jobs/job-table.ts'
import type { Blog, Subscriber } from '../../../store/blog/blog.ts'
import type { EmailMessage, SubscriberTemplates } from '../email-message.ts'
import {
  MailboxMissing,
  EmailDeferred,
  EmailRejected,
  type BulkMailer,
  type MailRate,
} from '../mailer.ts'
import type { JobRun } from '../../../common/jobs/job-runner.ts'
import type { Clock, Log } from '../../../common/ports.ts'
import { sendConcurrently } from '../concurrent-send.ts'
import { isAboutMailbox } from '../smtp-replies.ts'

const emailConcurrency = 4
/** This many consecutive failures indicate a problem with the sender. */
export const failuresInRowMax = 5
/** SMTP replies are truncated to this length for storage. */
const replyCharsMax = 300

export interface SubscriberMailOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<Blog, 'subscribers' | 'newsletter' | 'deliveries' | 'jobRunner' | 'settings'>
  readonly templates: SubscriberTemplates
  /** Called for each round that has something to send. */
  readonly openMailer: () => BulkMailer
  readonly rate?: MailRate | undefined
}

export interface Failure {
  /** A 5yz reply, a 4yz reply, or a failure before the recipient was named. */
  readonly kind: 'rejected' | 'deferred' | 'unavailable'
  readonly reply: string
  readonly isAboutMailbox: boolean
  readonly isMailboxMissing: boolean
}

/** @returns undefined if the mail server accepted the email. */
export type Deliver = (email: EmailMessage, to: string) => Promise<Failure | undefined>

export interface DeliveryTask {
  readonly job: JobName
  readonly connections: () => number
  /** Lists the ids of the subscribers who are due. */
  readonly due: () => AsyncIterable<string>
  /**
   * @param isConfirmed - the primaries confirmed the subscriber's record.
   * @returns whether more may be due.
   */
  readonly send: (
    subscriber: Subscriber,
    deliver: Deliver,
    isConfirmed: boolean,
  ) => Promise<boolean>
}

export async function isAnyDue({ due }: Pick<DeliveryTask, 'due'>): Promise<boolean> {
  return (await due()[Symbol.asyncIterator]().next()).done !== true
}

/** Strips Nodemailer's prefixes from the SMTP reply. */
function extractSmtpReply(error: unknown): string {
  return errorMessage(error)
    .replace(/^Can't send mail - all recipients were rejected: /, '')
    .replace(/^(?:Message|Data command) failed: /, '')
    .replace(/^Reached maximum number of retries after /, 'The ')
    .slice(0, replyCharsMax)
}

function describeFailure(error: unknown): Failure {
  const reply = extractSmtpReply(error)
  const isMailboxMissing = error instanceof MailboxMissing
  const temporary = error instanceof EmailDeferred ? 'deferred' : 'unavailable'
  const kind = error instanceof EmailRejected ? 'rejected' : temporary
  return {
    kind,
    reply,
    isMailboxMissing,
    isAboutMailbox: isMailboxMissing || (kind !== 'unavailable' && isAboutMailbox(reply)),
  }
}

/**
 * The caller holds the lease.
 * @throws StoreError
 */
export async function deliverAll(
  { blog, openMailer, clock, log }: SubscriberMailOptions,
  { isOver, signal }: JobRun,
  { job, due, send, connections }: DeliveryTask,
): Promise<void> {
  const mailer = openMailer()
  const failedItems = blog.jobRunner.failedItems(job)
  const counts = { taken: 0, deferred: 0, refused: 0 }
  /** The SMTP reply of the last failure. */
  let reply = ''

  const deliver: Deliver = async (email, to) => {
    try {
      await mailer.send(email, to, signal)
      counts.taken += 1
      return undefined
    } catch (error) {
      const failure = describeFailure(error)
      counts[failure.kind === 'rejected' ? 'refused' : 'deferred'] += 1
      reply = failure.reply
      // Providers count idle connections too, and limit the emails per connection.
      if (!failure.isAboutMailbox) mailer.close()
      return failure
    }
  }

  const sendTo = async (reader: string): Promise<boolean> => {
    const mayBeMore = await failedItems.attempt(subscriberObjectKey(reader), async () => {
      const { subscriber, isConfirmed } = await blog.subscribers.lookUp(reader)
      return (
        subscriber !== undefined &&
        subscriber.email !== '' &&
        send(subscriber, deliver, isConfirmed)
      )
    })
    return mayBeMore === true
  }

  try {
    await sendConcurrently({
      clock,
      due,
      send: sendTo,
      concurrency: () => emailConcurrency,
      connections,
      isOver,
    })
  } finally {
    mailer.close()
    if (reply !== '') {
      log.write('warn', 'the mail server did not accept all emails to subscribers', {
        ...counts,
        reply,
      })
    } else if (counts.taken > 0) {
      log.write('info', 'the mail server accepted emails to subscribers', counts)
    }
  }
}
