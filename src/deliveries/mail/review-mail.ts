/** Emails editors and administrators about posts that were submitted for review. A step of the job in `comment-mail.ts`. */

import type { JobRun } from '../../common/jobs/job-runner.ts'
import { limits } from '../../common/limits.ts'
import type { AuthorView } from '../../store/blog/blog.ts'
import type { Submission } from '../../store/blog/comment-operations.ts'
import { sendConcurrently } from './concurrent-send.ts'
import { composeReviewEmail } from './moderator-email.ts'
import {
  isModerator,
  notifyModerator,
  type ModeratorMailOptions,
  type Notification,
} from './notify-moderator.ts'

/** A submission that is missing from one poll, for example while nodes are down, must not be emailed again. */
const rememberedMax = 500

const wantsEmail = (account: AuthorView): boolean =>
  isModerator(account) && account.reviewEmails?.isOn === true

export function createReviewMail(options: ModeratorMailOptions): (run: JobRun) => Promise<void> {
  const { blog, clock, log } = options
  const failedItems = blog.jobRunner.failedItems('email-moderators')
  /** A post can wait for days, so without a new submission the accounts are read only as often as retries are due. */
  let lastPass = { ids: new Set<string>(), atMs: -Infinity }

  return async ({ isOver, signal }) => {
    if (isOver()) return
    const submissions = await blog.moderatorEmails.submissions()
    const isRecent = clock.monotonicMs() - lastPass.atMs < limits.mailRetryMs
    if (submissions.every(({ id }) => isRecent && lastPass.ids.has(id))) return
    const unread: string[] = []
    const accounts = await blog.authors.list(unread)
    for (const name of unread) failedItems.add(name, 'the account cannot be read')
    const displayNames = new Map(accounts.map(({ name, displayName }) => [name, displayName]))
    const recipients = new Map(accounts.filter(wantsEmail).map(({ email, name }) => [email, name]))

    const notify = async (name: string): Promise<void> => {
      // The emails to other recipients may have taken minutes.
      const account = await blog.authors.read(name)
      if (account === undefined || !wantsEmail(account)) return
      const notification: Notification<Submission> = {
        topic: 'reviews',
        items: submissions.filter(({ by }) => by !== name),
        rememberedMax,
        compose: (batch, site) => composeReviewEmail(batch, displayNames, site),
        onSent: (posts) => log.write('info', 'sent a review notification to an editor', { posts }),
      }
      await notifyModerator(options, notification, account.email, signal)
    }
    await sendConcurrently({
      clock,
      concurrency: () => 1,
      isOver,
      due: () => [...recipients.keys()],
      async send(email) {
        const name = recipients.get(email) ?? ''
        recipients.delete(email)
        await failedItems.attempt(name, () => notify(name))
        return false
      },
    })
    if (recipients.size === 0)
      lastPass = { ids: new Set(submissions.map(({ id }) => id)), atMs: clock.monotonicMs() }
  }
}
