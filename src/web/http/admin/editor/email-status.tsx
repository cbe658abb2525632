/** The email status of the published posts in the post list. */

import type { Child } from 'hono/jsx'

import type { AdminPostEntry, DeliveryCounts } from '../../../../store/blog/blog.ts'
import { useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'
import { editorPath } from '../common/paths.ts'
import { getDisplayStatus } from './post-form.ts'

/** By post id. Null if the post was not emailed. */
export type EmailStatuses = ReadonlyMap<string, DeliveryCounts | null>

/** How long after publication a post may still be waiting to enter the email queue. */
const queueDelayMs = 120_000

/** Omits the posts whose status is unknown, and all posts if the server cannot send email. */
export async function readEmailStatuses(
  context: AdminContext,
  posts: readonly AdminPostEntry[],
): Promise<EmailStatuses> {
  const { blog, clock, config } = context.web
  const ids = posts
    .filter((post) => post.kind === 'post' && getDisplayStatus(post, clock.nowMs()) === 'published')
    .map(({ id }) => id)
  if (config.sendsMail !== true || ids.length === 0) return new Map()
  const statuses = new Map(await attempt(context, blog.deliveries.readCounts(ids)))
  for (const { id, publishedAt, webOnly } of posts) {
    const isRecent = clock.nowMs() - Date.parse(publishedAt ?? '') < queueDelayMs
    if (isRecent && webOnly !== true && statuses.get(id) === null) statuses.delete(id)
  }
  return statuses
}

export function EmailStatus(props: { post: AdminPostEntry; statuses: EmailStatuses }): Child {
  const { post, statuses } = props
  const { posts, publishing, subscribers } = useAdminMessages()
  const { number } = useLocale()
  const counts = statuses.get(post.id)
  if (counts === undefined) return null
  if (counts === null)
    return <span>{post.webOnly === true ? publishing.webOnly : subscribers.notMailed}</span>
  const { attempted, sent } = counts
  return (
    <>
      <a href={`${editorPath(post.id)}/delivery`}>
        {fill(posts.emailsSent, { count: number(sent) })}
      </a>{' '}
      {attempted > sent ? (
        <span class="undelivered">
          {fill(subscribers.undelivered, { count: number(attempted - sent) })}
        </span>
      ) : null}
    </>
  )
}
