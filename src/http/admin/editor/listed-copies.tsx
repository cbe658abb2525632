/** Working copies in the post list. */

import type { Child } from 'hono/jsx'

import { normaliseTags } from '../../../../buckets/names.ts'
import { mapConcurrent } from '../../../kernel/async.ts'
import { ignoreStoreError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import type { AdminPostEntry, WorkingCopies, WorkingCopyView } from '../../../store/blog/blog.ts'
import { fillWith } from '../../i18n/messages.ts'
import { getTimeZone } from '../../queries/current-draft.ts'
import { contentLanguage, type AdminContext } from '../common/admin-page.tsx'
import { SavedAt } from '../common/components.tsx'
import { changesPath, editorPath, postsPath } from '../common/paths.ts'
import { draftName } from './autosave-notices.tsx'
import { mapCheckboxes, parseTagList } from './post-form.ts'

/** The working copies that have unsaved changes, by post id. Unreadable ones are omitted. */
export async function readChangedCopies(
  { web }: AdminContext,
  posts: readonly AdminPostEntry[],
): Promise<ReadonlyMap<string, WorkingCopyView>> {
  const found = await mapConcurrent(posts, limits.storeConcurrency, ({ id }) =>
    web.blog.workingCopies.readChanged(id, getTimeZone(web)).catch(ignoreStoreError),
  )
  return new Map(found.filter((copy) => copy !== undefined).map((copy) => [copy.postId, copy]))
}

export function withDraftChanges(
  { locale, signedIn }: AdminContext,
  post: AdminPostEntry,
  copy: WorkingCopyView | undefined,
): AdminPostEntry {
  if (copy === undefined || post.status !== 'draft') return post
  const { values, writers, changedAtMs } = copy
  const tags = parseTagList(values.tags).slice(0, limits.tagsMax)
  return {
    ...post,
    title: draftName(values, locale.admin),
    kind: values.kind === 'page' ? 'page' : 'post',
    ...normaliseTags(tags, tags),
    ...mapCheckboxes((name) => values[name] !== ''),
    savedAt: new Date(changedAtMs).toISOString(),
    savedBy: writers.find((account) => account !== signedIn.name) ?? '',
  }
}

export type NewPostPage = Awaited<ReturnType<WorkingCopies['listByWriter']>>

/** The user's posts that exist only as a working copy. */
export function NewPostList({
  context,
  page,
}: {
  context: AdminContext
  page: NewPostPage
}): Child {
  if (page.copies.length === 0) return null
  const { admin } = context.locale
  return (
    <section class="unsaved" aria-labelledby="new-posts-title">
      <h2 id="new-posts-title">{admin.workingCopy.newPosts}</h2>
      <ul class="posts">
        {page.copies.map(({ postId, values, changedAtMs }) => (
          <li>
            <h3>
              <a href={editorPath(postId)} dir="auto" lang={contentLanguage(context)}>
                {draftName(values, admin)}
              </a>
            </h3>
            <p class="about">
              {fillWith(admin.posts.newAutosave, {
                time: <SavedAt at={new Date(changedAtMs).toISOString()} />,
              })}{' '}
              · <a href={changesPath(postId)}>{admin.autosaves.discard}</a>
            </p>
          </li>
        ))}
      </ul>
      {page.next === null ? null : (
        <p>
          <a href={`${postsPath}?new=${encodeURIComponent(page.next)}`}>
            {admin.posts.olderAutosaves}
          </a>
        </p>
      )}
    </section>
  )
}
