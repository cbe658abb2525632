/** Sends a moderator one email about the comments or submissions that they have not received, and records the result. */

import { hasRole } from '../../common/blog/roles.ts'
import type { ModeratorTopic } from '../../../buckets/subscribers/reader.ts'
import { limits } from '../../common/limits.ts'
import type { Clock, Log } from '../../common/ports.ts'
import type { AuthorView, Blog } from '../../store/blog/blog.ts'
import type { EmailMessage } from './email-message.ts'
import { EmailDeferred, EmailRejected, type Mailer } from './mailer.ts'
import type { SiteDetails } from './moderator-email.ts'

export interface ModeratorMailOptions {
  readonly clock: Clock
  readonly log: Log
  readonly blog: Pick<
    Blog,
    | 'authors'
    | 'health'
    | 'jobRunner'
    | 'moderatorEmails'
    | 'replyNotifications'
    | 'ring'
    | 'settings'
  >
  readonly mailer: Mailer
  /** The blog's public URL. */
  readonly url: string
}

interface Item {
  readonly id: string
  readonly createdAt: string
}

export interface Notification<T extends Item> {
  readonly topic: ModeratorTopic
  readonly items: readonly T[]
  /** How many ids of sent items to remember besides those in `items`, in case they are listed again. */
  readonly rememberedMax: number
  readonly compose: (batch: readonly T[], site: SiteDetails) => EmailMessage
  readonly onSent: (count: number) => void
}

/** Excludes pending invitations, whose email address may be mistyped. */
export function isModerator({ role, email, hasPassword }: AuthorView): boolean {
  return hasRole(role, 'editor') && email !== '' && hasPassword
}

/** @returns the ids of those items that this moderator no longer waits for. */
export async function notifyModerator<T extends Item>(
  { blog, mailer, url, clock, log }: ModeratorMailOptions,
  { topic, items, rememberedMax, compose, onSent }: Notification<T>,
  email: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const progress = await blog.replyNotifications.readProgress(email, topic)
  const sent = items.map(({ id }) => id).filter((id) => progress.sent?.includes(id))
  const unsent = items.filter(({ id }) => !sent.includes(id))
  // A retry covers the same items as the original email, so it has the same id.
  const deferred = unsent.filter(({ id }) => progress.letter?.ids?.includes(id))
  const retry = deferred.length > 0 ? progress.letter : undefined
  const batch = retry === undefined ? unsent : deferred
  if (batch.length === 0 || clock.nowMs() < (retry?.againMs ?? 0)) return sent
  const ids = batch.map(({ id }) => id)
  const firstAttemptMs = retry?.untilMs ?? clock.nowMs()
  const remembered = progress.sent?.filter((id) => !sent.includes(id)).slice(0, rememberedMax) ?? []
  const record = (next: typeof progress): Promise<void> =>
    blog.replyNotifications.saveProgress(email, topic, next)
  try {
    const { title } = await blog.settings()
    await mailer.send(compose(batch, { title, url }), email, signal)
    onSent(batch.length)
  } catch (error) {
    const waitedMs = clock.nowMs() - firstAttemptMs
    if (error instanceof EmailDeferred && waitedMs < limits.emailRetryPeriodMs) {
      const againMs = clock.nowMs() + Math.max(limits.mailRetryMs, waitedMs)
      const letter = { untilMs: firstAttemptMs, againMs, ids }
      await record({ toldMs: progress.toldMs, sent: [...sent, ...remembered], letter })
      return sent
    }
    if (!(error instanceof EmailRejected || error instanceof EmailDeferred)) throw error
    log.write('warn', 'the mail server rejected an email to a moderator', { error: error.message })
  }
  const newestMs = Math.max(...batch.map(({ createdAt }) => Date.parse(createdAt)))
  const toldMs = Math.min(Math.max(progress.toldMs, newestMs), clock.nowMs())
  await record({ toldMs, sent: [...sent, ...ids, ...remembered] })
  return [...sent, ...ids]
}
