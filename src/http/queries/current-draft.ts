/** For a draft, the working copy is the draft. Any other post is represented by its saved revision. */

import { defaultFields, pickPostFields, type PostFields } from '../../../buckets/post-fields.ts'
import type { PostView, WorkingCopyView } from '../../store/blog/blog.ts'
import { applyFormValues, type PostFormValues } from '../../store/blog/form-values.ts'
import type { AppContext } from '../context/app-context.ts'

export const getTimeZone = (web: AppContext): string => web.layoutCache.cached().settings.timeZone

/** The fields that saving these values would give the post. They are not validated. */
export function previewFields(
  web: AppContext,
  values: PostFormValues,
  post: PostFields = defaultFields,
): PostFields {
  return applyFormValues(values, pickPostFields(post), web.layoutCache.cached().settings.kinds)
}

/** @returns undefined unless the post is a draft with unsaved changes. */
export async function readDraftChanges(
  web: AppContext,
  { id, status }: PostView,
  options?: { readonly isStrict: boolean },
): Promise<WorkingCopyView | undefined> {
  return status === 'draft'
    ? web.blog.workingCopies.readChanged(id, getTimeZone(web), options)
    : undefined
}

/** Renders a post for a preview. `fields` is `post` itself unless it is a draft with unsaved changes. */
export async function renderCurrentDraft(
  web: AppContext,
  post: PostView,
  copy: WorkingCopyView | undefined,
): Promise<{
  fields: PostFields
  rendered: Awaited<ReturnType<AppContext['rendered']['render']>>
}> {
  if (copy === undefined) return { fields: post, rendered: await web.rendered.render(post) }
  const fields = previewFields(web, copy.values, post)
  return { fields, rendered: await web.rendered.preview({ ...fields, id: post.id }) }
}
