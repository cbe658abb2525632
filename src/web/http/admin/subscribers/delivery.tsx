/** The state of newsletter delivery, and an administrator's remedies: restoring subscribers and resending a post. */

import type { Child } from 'hono/jsx'

import { isEmailHash } from '../../../../../buckets/subscribers/reader.ts'
import type { Announcement, BoundedCount, NewsletterState } from '../../../../store/blog/blog.ts'
import { formatPlural, useLocale, type Locale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import type { AdminFormContext, AdminContext } from '../common/admin-page.tsx'
import { ButtonForm } from '../common/field.tsx'
import { formatCount } from '../common/components.tsx'
import { deliveryPath } from '../common/paths.ts'
import { readDisplayedVersion } from '../common/displayed-version.ts'
import { awaitOrDetach } from './background.ts'

/** This many recent posts are always listed. Older posts are listed only if a subscriber has missed them. */
const newestListed = 5
const postsScanned = 50

interface PostDelivery extends Announcement {
  readonly title: string
  readonly undelivered: BoundedCount
}

/** @returns undefined unless delivery is paused. */
export function describePause(
  { isOn, nodeWait, sending }: NewsletterState,
  locale: Locale,
): string | undefined {
  const messages = locale.admin.subscribers
  if (!isOn) return undefined
  if (nodeWait?.isStalled === true) return messages.pausedByNode
  const pause = sending?.pause
  return pause && fill(pause.isExpired ? messages.expired : messages.paused, { reply: pause.reply })
}

export async function readDeliveries(
  { web: { blog } }: AdminContext,
  { isOn, posts }: NewsletterState,
): Promise<readonly PostDelivery[]> {
  if (!isOn) return []
  const { entries } = await blog.listings.page({ kind: 'all' }, { limit: postsScanned })
  const deliveries: PostDelivery[] = []
  for (const { id, title } of entries) {
    const post = posts.find((each) => each.id === id)
    if (post === undefined) continue
    const undelivered = post.isMailed
      ? await blog.subscribers.countUndelivered(post)
      : { count: 0, isMore: false }
    if (deliveries.length < newestListed || undelivered.count > 0) {
      deliveries.push({ ...post, title, undelivered })
    }
  }
  return deliveries
}

export function Deliveries({
  posts,
  action,
}: {
  posts: readonly PostDelivery[]
  action: string
}): Child {
  const messages = useLocale().admin.subscribers
  if (posts.length === 0) return null
  return (
    <ul class="sessions">
      {posts.map(({ id, title, isMailed, undelivered }) => (
        <li>
          <p>
            <a href={deliveryPath(id)}>
              <bdi id={`post-${id}`}>{title}</bdi>
            </a>
            <small>
              {undelivered.count > 0
                ? fill(messages.undelivered, { count: formatCount(undelivered) })
                : messages[isMailed ? 'mailed' : 'notMailed']}
            </small>
          </p>
          {isMailed ? (
            <ButtonForm
              action={action}
              fields={{ resend: id }}
              label={messages.resend}
              aria-describedby={`post-${id}`}
            />
          ) : null}
        </li>
      ))}
    </ul>
  )
}

/**
 * Both actions are idempotent.
 * @returns a notice with the result; undefined if the form requests neither.
 */
export async function restoreOrResend({
  web,
  form,
  locale,
}: AdminFormContext): Promise<string | undefined> {
  const { subscribers, newsletter } = web.blog
  const messages = locale.admin.subscribers
  const restore = form.get('restore') ?? ''
  const resend = form.get('resend') ?? ''
  if (restore === 'all' || isEmailHash(restore)) {
    const frequency = form.get('frequency') === 'weekly' ? 'weekly' : 'each'
    const work =
      restore === 'all'
        ? subscribers.restore()
        : subscribers.restore(restore, { seen: readDisplayedVersion(form), frequency })
    const count = await awaitOrDetach(
      web,
      work,
      'restoring subscribers ended early: restore them again',
    )
    return count === undefined ? messages.continues : formatPlural(locale, messages.restored, count)
  }
  if (resend === '') return undefined
  const { isOn, posts } = await newsletter.read()
  const post = posts.find(({ id, isMailed }) => isOn && isMailed && id === resend)
  if (post === undefined || (await newsletter.post(post.id)) === undefined)
    return messages.cannotResend
  await newsletter.renew(post.id)
  const count = await awaitOrDetach(
    web,
    subscribers.resend(post),
    'resending a post ended early: resend it again',
  )
  return count === undefined ? messages.continues : formatPlural(locale, messages.queued, count)
}
