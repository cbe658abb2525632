/**
 * Emails each moderator about new comments. The same job then runs `review-mail.ts`.
 *
 *     every minute ─▶ unsent comments ─▶ one email per moderator ─▶ mark those that all moderators have received
 *
 * Invariant: a comment stays unsent until the mail server has accepted or rejected its email to every moderator.
 */

import { limits } from '../../common/limits.ts'
import type { QueuedComment } from '../../store/blog/blog.ts'
import { composeModeratorEmail } from './moderator-email.ts'
import {
  isModerator,
  notifyModerator,
  type ModeratorMailOptions,
  type Notification,
} from './notify-moderator.ts'
import { createReviewMail } from './review-mail.ts'
import { warnOnError, type JobGroup, type JobRun } from '../../common/jobs/job-runner.ts'
import { sendConcurrently } from './concurrent-send.ts'
import { hasFullCoverage } from '../../store/blog/actions/data-loss.ts'

/** The minimum interval between emails about comments. */
export const moderatorEmailIntervalMs = 900_000

export function createCommentMail(options: ModeratorMailOptions): JobGroup {
  const { blog, clock, log } = options
  const { moderatorEmails } = blog
  const failedItems = blog.jobRunner.failedItems('email-moderators')
  const notifyReviewers = createReviewMail(options)

  const notifyModerators = async ({ rest, isOver, signal }: JobRun): Promise<void> => {
    const comments = await moderatorEmails.unsent()
    if (comments.length === 0) return
    const unread: string[] = []
    const moderators = await listModerators(blog, unread)
    for (const name of unread) failedItems.add(name, 'the account cannot be read')
    const recipients = new Map(moderators.map(({ email, name }) => [email, name]))
    if (recipients.size + unread.length === 0) {
      // During an outage, the accounts may only appear to be missing.
      if (await hasFullCoverage(blog)) await moderatorEmails.markSent(comments)
      return
    }
    // An unreadable or unlisted account may belong to a moderator, so no comment is marked as sent until it is repaired.
    const hasLostData = blog.ring.state().incompleteNodes !== undefined
    let sentToAll = unread.length === 0 && !hasLostData ? comments : []
    const notification: Notification<QueuedComment> = {
      topic: 'news',
      items: comments,
      rememberedMax: 0,
      compose: composeModeratorEmail,
      onSent: (count) =>
        log.write('info', 'sent a comment notification to a moderator', { comments: count }),
    }
    const send = async (email: string): Promise<boolean> => {
      const name = recipients.get(email) ?? ''
      recipients.delete(email)
      const sent =
        (await failedItems.attempt(name, () =>
          notifyModerator(options, notification, email, signal),
        )) ?? []
      sentToAll = sentToAll.filter(({ id }) => sent.includes(id))
      return false
    }
    await sendConcurrently({
      clock,
      concurrency: () => 1,
      isOver,
      due: () => [...recipients.keys()],
      send,
    })
    if (recipients.size > 0) return
    await moderatorEmails.markSent(sentToAll)
    rest(sentToAll.length === comments.length ? moderatorEmailIntervalMs : limits.mailRetryMs)
  }

  return blog.jobRunner.define('email-moderators', {
    isDue: () => moderatorEmails.enable(),
    async run(run) {
      await notifyModerators(run)
      await notifyReviewers(run)
    },
    onError: warnOnError(blog.jobRunner, log, 'moderator notifications failed and will be retried'),
  })
}

async function listModerators(blog: ModeratorMailOptions['blog'], unread: string[] = []) {
  return (await blog.authors.list(unread)).filter(isModerator)
}

/**
 * Counts the comments that the next email to moderators will report.
 * @throws StoreError
 */
export async function countUnreportedComments(blog: ModeratorMailOptions['blog']): Promise<number> {
  const { length } = await blog.moderatorEmails.unsent()
  return length > 0 && (await listModerators(blog)).length > 0 ? length : 0
}
