/** Stores the content of the editor form as an autosave for its user. */

import { normaliseText } from '../../../../buckets/post-fields.ts'
import type { DraftVersion, PostView } from '../../../store/blog/blog.ts'
import type { AdminFormContext } from '../common/admin-page.tsx'
import { postIdOf } from '../common/own-post.ts'
import {
  emptyTyped,
  inputOf,
  namesIn,
  momentTyped,
  readBasis,
  readMark,
  readTyped,
  typedOf,
  type Typed,
} from './post-form.ts'
import { isHash } from '../../../kernel/ids.ts'

/**
 * Form fields that hold autosave ids. `held`: the autosaves to replace; `keeps`: those of them to archive in the
 * history; `version`: the new autosave; `here`: those that the requesting tab shows.
 */
type VersionsField = 'held' | 'keeps' | 'version' | 'here'

export function readVersions(form: URLSearchParams, name: VersionsField): readonly string[] {
  return (form.get(name) ?? '').split('.').filter(isHash)
}

/** Whether two forms have the same content, ignoring the seconds of the date. */
export function isSameText(a: Typed, b: Typed): boolean {
  const spaced = (text: string): string => normaliseText(text).trim()
  return namesIn(a, b).every(
    (name) =>
      name === 'exact' || name === 'zone' || spaced(a[name] ?? '') === spaced(b[name] ?? ''),
  )
}

/** Whether the form matches the stored post or, for a new post, is empty. */
export function isAsStored(typed: Typed, post: PostView | undefined): boolean {
  if (post !== undefined) return isSameText(typed, typedOf(post, typed.zone))
  return isSameText({ ...typed, author: '' }, emptyTyped)
}

/**
 * @param versions - the existing autosaves. Content that equals one of them is not stored again.
 * @returns the autosave's id, or undefined if there is nothing to store.
 */
export async function keepTyped(
  visit: AdminFormContext,
  post: PostView | undefined,
  versions: readonly DraftVersion[],
): Promise<string | undefined> {
  const { web, form, signedIn } = visit
  const typed = readTyped(form)
  const { kinds } = (await web.frames.load()).settings
  const replaces = readVersions(form, 'held')
  if (form.has('unchanged') || isAsStored(typed, post)) {
    await web.blog.drafts.settle(postIdOf(visit), signedIn.name, replaces)
    return undefined
  }
  const known = versions.find(({ fields }) => isSameText(typedOf(fields, typed.zone), typed))
  if (known !== undefined) return known.id
  const [id] = readVersions(form, 'version')
  const draft = await web.blog.drafts.save(postIdOf(visit), signedIn.name, {
    // An autosave holds every field, including an unchanged date.
    fields: { ...inputOf(typed, kinds, post), publishedAt: momentTyped(typed) },
    basedOn: readBasis(form),
    replaces,
    keeps: readVersions(form, 'keeps'),
    mark: readMark(form),
    ...(id === undefined ? {} : { id }),
  })
  return id ?? draft.versions[0]?.id
}
