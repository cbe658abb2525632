/** A draft with the content of its working copy, as the admin lists it and a Markdown export shows it. */

import {
  allFieldNames,
  defaultFields,
  pickPostFields,
} from '../../../../buckets/posts/fields/post-fields.ts'
import type { ContentType } from '../../../../buckets/sites/content-types.ts'
import { applyFormValues, type PostFormValues } from '../input/form-values.ts'
import type { PostView } from '../post-view.ts'
import type { WorkingCopyView } from '../working-copy-operations.ts'

/**
 * The working copy's values with one version of each open overlap. Use them everywhere but in the editor, because
 * nobody may have written the joined text.
 *
 * @param fallback - replaces a field if one of its overlaps has no versions, because any part of it may be joined text.
 */
export function getShownValues(
  { values, overlaps }: WorkingCopyView,
  fallback: Pick<PostView, 'title' | 'body'> = defaultFields,
): PostFormValues {
  const texts = { title: values.title, body: values.body }
  for (const { field, range, shown = '' } of overlaps.toReversed())
    texts[field] = texts[field].slice(0, range[0]) + shown + texts[field].slice(range[1])
  for (const { field, shown } of overlaps) if (shown === undefined) texts[field] = fallback[field]
  return { ...values, ...texts }
}

/**
 * The fields are not validated.
 *
 * @param post - undefined if the working copy has no revision yet.
 * @param kinds - the blog's content types. Without them, custom fields keep their saved values.
 */
export function withWorkingCopy(
  post: PostView | undefined,
  copy: WorkingCopyView,
  kinds: readonly ContentType[] = [],
): PostView {
  const { postId: id, owner, changedAtMs } = copy
  const at = new Date(changedAtMs).toISOString()
  const saved = post ?? {
    ...defaultFields,
    id,
    startedBy: owner,
    updatedAt: at,
    savedAt: at,
    revision: '',
    conflicts: [],
    isPending: false,
  }
  const fields = applyFormValues(getShownValues(copy, saved), pickPostFields(saved), kinds)
  // Empty optional fields are absent from `fields`, so the saved ones must not be copied.
  const fieldNames: readonly string[] = allFieldNames
  const metadata = Object.entries(saved).filter(([name]) => !fieldNames.includes(name))
  return {
    ...Object.fromEntries(metadata),
    ...fields,
    slug: fields.slug || id.toLowerCase(),
  } as PostView
}
