/** Converts the editor's form to the fields of a save. */

import { readAuthorField, toOwnByline } from '../../../../../buckets/bylines.ts'
import { isSameJson } from '../../../../../buckets/canonical-json.ts'
import { hasRole } from '../../../../common/blog/roles.ts'
import type { PostInput, PostView } from '../../../../store/blog/blog.ts'
import { chooseSlug } from '../../../../store/blog/input/draft-slug.ts'
import { validateCustomFields } from '../../../../store/blog/input/post-data.ts'
import { checkAuthors } from '../../../../store/blog/input/post-input.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { checkOldUrls } from './old-urls.ts'
import { listFormDataKeys, readExactData, toPostInput, type PostFormValues } from './post-form.ts'
import { followScheduledTitle } from './scheduled-slug.ts'

/**
 * Includes only the fields that this user may change.
 *
 * @param post - `new` if it has never been saved, and undefined if it is unreachable.
 * @throws InvalidInputError
 */
export async function buildInput(
  context: AdminContext,
  id: string,
  values: PostFormValues,
  post: PostView | 'new' | undefined,
): Promise<PostInput> {
  const { web, signedIn } = context
  const { kinds } = (await web.layoutCache.load()).settings
  const saved = post === 'new' ? undefined : post
  const { author, kind = 'post', ...input } = toPostInput(values, kinds, saved)
  const { type = '', data: submitted } = input
  // An untouched value stays as it is, even if its field has changed and would no longer accept it.
  const exact = readExactData(values, saved)
  const edited = Object.entries(submitted ?? {}).filter(
    ([field, value]) => !Object.hasOwn(exact, field) || !isSameJson(value, exact[field]),
  )
  const checked = validateCustomFields(kinds, type, Object.fromEntries(edited), `data.${type}`)
  // Any other value is from the post, which may be newer than the form's base.
  const keys = new Set(listFormDataKeys(values, kinds))
  const own = Object.entries({ ...submitted, ...checked }).filter(([field]) => keys.has(field))
  const data = submitted && { data: Object.fromEntries(own) }
  const isChosen = hasRole(signedIn.role, 'editor') && author !== undefined
  // If the saved kind is unknown, leave it unchanged. Only an undated draft may still become a page.
  const isKnown = post === 'new' || post?.isPending === false
  const setsKind = type === '' || isKnown || (kind === 'page' && values.exact === '')
  return {
    ...(post === 'new' && { author: toOwnByline(signedIn.displayName) }),
    ...input,
    // Only the saved post tells which of them are new.
    ...(isKnown && { aliases: await checkOldUrls(context, id, input.aliases ?? [], saved) }),
    ...data,
    ...(setsKind && { kind }),
    ...(post !== undefined && chooseSlug(id, input, saved)),
    ...(saved && (await followScheduledTitle(context, input, saved))),
    ...(isChosen && {
      author: author.includes('\n') ? checkAuthors(readAuthorField(author), 'author') : author,
    }),
  }
}
