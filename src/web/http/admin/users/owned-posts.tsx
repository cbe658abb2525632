/** The notice about existing posts that an invited user will own. */

import type { Child } from 'hono/jsx'

import type { AuthorView } from '../../../../store/blog/blog.ts'
import { countOwnedPosts } from '../../../../store/blog/actions/owned-posts.ts'
import { formatPlural } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { OwnedPostsLink } from '../common/components.tsx'

export async function describeOwnedPosts(
  { web, locale }: AdminContext,
  { name }: AuthorView,
): Promise<Child> {
  const messages = locale.admin.accounts.invite
  const owned = await countOwnedPosts(web.blog, name)
  if (owned?.count === 0) return undefined
  const message = owned?.isMore === true ? messages.ownedPostsAtLeast : messages.ownedPosts
  const counted = owned && formatPlural(locale, message, owned.count, { name })
  return (
    <>
      {counted ?? fill(messages.ownedPostsUnknown, { name })}{' '}
      {fillWith(messages.ownedPostsHint, {
        review: (text) => <OwnedPostsLink name={name}>{text}</OwnedPostsLink>,
      })}
    </>
  )
}
