/** Names posts that may have no title yet. */

import type { PostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { oneLine } from '../../../../common/encoding/text.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import type { AdminMessages } from '../../i18n/messages.ts'
import { readCurrentContent } from '../../queries/current-draft.ts'
import type { AdminContext } from './admin-page.tsx'

/** Labels an autosave with its title or its first words. */
export function draftName(
  { title, body }: Pick<PostFields, 'title' | 'body'>,
  { autosaves }: AdminMessages,
): string {
  const excerpt = oneLine(body.slice(0, 300).replace(/[#*_`>|~]+/g, ' '))
  return oneLine(title) || Array.from(excerpt).slice(0, 60).join('') || autosaves.untitled
}

/** What the admin calls a post: its current title, or else its first words. */
export async function readPostName({ web, locale }: AdminContext, post: PostView): Promise<string> {
  const content = await readCurrentContent(web, post).catch(ignoreStoreError)
  return draftName(content?.current ?? post, locale.admin)
}
