/** A draft with the content of its working copy, as the admin lists it and a Markdown export shows it. */

import {
  allFieldNames,
  defaultFields,
  pickPostFields,
} from '../../../buckets/posts/fields/post-fields.ts'
import type { ContentType } from '../../../buckets/sites/content-types.ts'
import { applyFormValues } from './form-values.ts'
import type { PostView } from './post-view.ts'
import type { WorkingCopyView } from './working-copy-operations.ts'

/**
 * The fields are not validated.
 *
 * @param post - undefined if the working copy has no revision yet.
 * @param kinds - the blog's content types. Without them, custom fields keep their saved values.
 */
export function withWorkingCopy(
  post: PostView | undefined,
  { postId: id, values, owner, changedAtMs }: WorkingCopyView,
  kinds: readonly ContentType[] = [],
): PostView {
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
  const fields = applyFormValues(values, pickPostFields(saved), kinds)
  // Empty optional fields are absent from `fields`, so the saved ones must not be copied.
  const fieldNames: readonly string[] = allFieldNames
  const metadata = Object.entries(saved).filter(([name]) => !fieldNames.includes(name))
  return {
    ...Object.fromEntries(metadata),
    ...fields,
    slug: fields.slug || id.toLowerCase(),
  } as PostView
}
