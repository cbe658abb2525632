/** For a draft, the working copy is the draft. Any other post is represented by its saved revision. */

import {
  defaultFields,
  pickPostFields,
  type PostFields,
} from '../../../../buckets/posts/fields/post-fields.ts'
import type { PostView, WorkingCopyView } from '../../../store/blog/blog.ts'
import { getShownValues, withWorkingCopy } from '../../../store/blog/actions/current-draft.ts'
import { applyFormValues, type PostFormValues } from '../../../store/blog/input/form-values.ts'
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

/** Whether a post or revision is still the empty one that a draft starts with. */
export const hasNoSavedText = ({ title, body }: PostFields): boolean => title === '' && body === ''

export interface CurrentContent {
  /** The post as its authors know it. `revision` is still that of the saved post. */
  readonly current: PostView
  /** The working copy, if `current` has unsaved changes from it. */
  readonly copy: WorkingCopyView | undefined
}

/** Use this wherever the admin shows or changes a post's content: a draft's saved revision can be old, or empty. */
export async function readCurrentContent(
  web: AppContext,
  post: PostView,
  options?: { readonly isStrict: boolean },
): Promise<CurrentContent> {
  const isDraft = post.status === 'draft' || (post.status === 'deleted' && hasNoSavedText(post))
  const copy = isDraft
    ? await web.blog.workingCopies.readChanged(post.id, getTimeZone(web), options)
    : undefined
  if (copy === undefined) return { current: post, copy }
  const current = withWorkingCopy(post, copy, web.layoutCache.cached().settings.kinds)
  return { current: { ...current, savedAt: new Date(copy.changedAtMs).toISOString() }, copy }
}

/** Replaces a body that may contain joined text. The saved one will not do: it may have text that was removed since. */
export const describeMissingPreview = (web: AppContext): Pick<PostFields, 'title' | 'body'> => ({
  title: '',
  body: web.layoutCache.cached().locale.messages.post.previewConflict,
})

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
  const fields = previewFields(web, getShownValues(copy, describeMissingPreview(web)), post)
  return { fields, rendered: await web.rendered.preview({ ...fields, id: post.id }) }
}
