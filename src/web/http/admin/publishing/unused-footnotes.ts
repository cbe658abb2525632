/**
 * Leaves the footnotes that the editor marks as not published out of a published revision, because the API serves its
 * Markdown.
 *
 * Invariant: the complete body is in an earlier revision, the working copy or a snapshot.
 */

import { normaliseText } from '../../../../../buckets/posts/fields/post-fields.ts'
import { getHeads, isSameHeads } from '../../../../common/blog/heads.ts'
import { applyEdits } from '../../../../content/syntax/fences.ts'
import {
  findFootnotes,
  planFootnoteRemoval,
  type Footnote,
} from '../../../../content/syntax/footnotes.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import type { IntendedSave } from './consequences.ts'

/** How many footnotes are checked separately. Each check renders the post. */
const separateChecksMax = 20

/** @returns undefined if the save publishes no text. */
function findPublishedBody(save: IntendedSave): string | undefined {
  const { post, input, options, wasPublished } = save
  if (!('ifMatch' in options)) return input.status === 'published' ? input.body : undefined
  // An unreachable post may be published.
  if ((input.status ?? post?.status ?? 'published') !== 'published') return undefined
  if (input.body !== undefined || post?.status === 'published' || wasPublished) return input.body
  return isSameHeads([options.ifMatch].flat(), getHeads(post)) ? post?.body : undefined
}

/** `findFootnotes` can misread irregular Markdown, so the renderer confirms that the page keeps its text. */
async function removeHiddenFootnotes(
  { web }: AdminContext,
  { id, input, post }: IntendedSave,
  body: string,
): Promise<string> {
  const unused = findFootnotes(body).filter(({ isUsed }) => !isUsed)
  if (unused.length === 0) return body
  const math = (input.math ?? post?.math) === true
  const remove = (footnotes: readonly Footnote[]) =>
    applyEdits(body, planFootnoteRemoval(body, footnotes))
  const renderWithout = async (footnotes: readonly Footnote[]) => {
    const { html, isProvisional } = await web.rendered.preview({
      id,
      math,
      summary: '',
      body: remove(footnotes),
    })
    return { text: html.replace(/<[^<>]*>|\s/g, ''), isProvisional }
  }
  const page = await renderWithout([])
  const areHidden = async (footnotes: readonly Footnote[]): Promise<boolean> => {
    const { text, isProvisional = false } = await renderWithout(footnotes)
    return isProvisional || text === page.text
  }
  // A failed render shows the source, which proves nothing.
  if (page.isProvisional || (await areHidden(unused))) return remove(unused)
  const hidden: Footnote[] = []
  for (const footnote of unused.slice(-separateChecksMax))
    if (await areHidden([...hidden, footnote])) hidden.push(footnote)
  return remove(hidden)
}

export async function omitUnusedFootnotes(
  context: AdminContext,
  save: IntendedSave,
): Promise<IntendedSave> {
  const published = findPublishedBody(save)
  if (published === undefined || save.keepsFootnotes) return save
  const complete = normaliseText(published)
  const body = await removeHiddenFootnotes(context, save, complete)
  if (body === complete) return save
  const isStored = save.isInWorkingCopy === true || complete === save.post?.body
  return { ...save, input: { ...save.input, body }, ...(!isStored && { bodyToArchive: complete }) }
}

/**
 * Call before the save.
 * @throws StoreError
 */
export async function archiveCompleteBody(
  { web, signedIn }: AdminContext,
  { id, post, input, options, bodyToArchive: body }: IntendedSave,
): Promise<void> {
  // A repeated confirmation saves no body.
  if (body === undefined || input.body === undefined) return
  const title = input.title ?? post?.title ?? ''
  const basedOn = 'ifMatch' in options && options.ifMatch !== '*' ? options.ifMatch : []
  const complete = { changes: { title, body }, basedOn }
  await web.blog.workingCopies.archive(id, signedIn.name, complete)
}
