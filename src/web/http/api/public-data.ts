/** Hides undeclared custom fields from requests without a token, and keeps them when such a response is sent back. */

import { hashId } from '../../../../buckets/canonical-json.ts'
import { customFieldName } from '../../../../buckets/posts/field-parts.ts'
import { isPublicField, pickPublicData } from '../../../../buckets/posts/fields/declared-fields.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import type { PostView } from '../../../store/blog/blog.ts'
import { loadDeclaredFields } from '../../../store/blog/declared-fields.ts'
import type { PostPatch } from '../../../store/blog/input/post-patch.ts'
import type { AppContext } from '../context/app-context.ts'

/** @throws StoreError if a post has a type and the settings are unknown. */
export async function loadPublicView(
  { blog, layoutCache }: AppContext,
  posts: readonly object[],
): Promise<(post: PostView) => PostView> {
  if (!posts.some((post) => 'type' in post)) return (post) => post
  // Refreshes the settings if they are a few seconds old.
  await layoutCache.settings()
  const declared = await loadDeclaredFields(blog)
  return (post) => ({
    ...post,
    // defence: api-undeclared-fields
    data: pickPublicData(post, declared),
    conflicts: post.conflicts.filter(({ part }) => {
      const name = customFieldName(part)
      return name === undefined || isPublicField(declared, post.type ?? '', name)
    }),
  })
}

/**
 * Removing or restoring a field changes the response without a new revision, so a cache must see another ETag.
 * `readIfMatch` ignores the suffix.
 */
export function toPublicTag(stored: PostView, shown: PostView): string {
  const names = Object.keys(shown.data ?? {})
  const isWhole = names.length === Object.keys(stored.data ?? {}).length
  return isWhole ? stored.revision : `${stored.revision}-fields${hashId(names).slice(0, 8)}`
}

/**
 * A `data` with only declared fields may have been read without a token, so it says nothing about the others.
 *
 * @returns `SaveOptions.dataKeys` for a request that replaces `data`.
 */
export async function listReplacedKeys(
  { blog }: AppContext,
  id: string,
  { type: sent, data }: PostPatch,
): Promise<readonly string[] | undefined> {
  if (!data || sent === '') return undefined
  const type = sent ?? (await blog.posts.read(id, { seen: [] }).catch(ignoreStoreError))?.type ?? ''
  // Another server may have hidden a field more recently than this one has read the settings.
  await blog.settings().catch(ignoreStoreError)
  const declared = blog.declaredFields() ?? {}
  const mayBePublic =
    Object.hasOwn(declared, type) &&
    Object.keys(data).every((name) => isPublicField(declared, type, name))
  // defence: undeclared-values-survive
  return mayBePublic ? declared[type] : undefined
}
