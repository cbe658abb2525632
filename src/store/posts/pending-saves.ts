/** Finds the pending saves that a later save overwrites (`buckets/posts/overwrites.ts`). */

import { findDeferredSave } from '../../../buckets/posts/deferred.ts'
import { buildRevisionGraph } from '../../../buckets/posts/graph.ts'
import {
  createNamedBaseRule,
  listOverwrites,
  type PendingSave,
} from '../../../buckets/posts/overwrites.ts'
import type { Edit, Revision } from '../../../buckets/posts/schema.ts'
import type { View } from '../../../buckets/posts/view.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { SaveOptions } from '../blog/blog.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'

/** @param base - the content that the save is based on, if it is readable. */
export async function findOverwrites(
  history: History,
  post: MergedPost,
  base: View | undefined,
  edit: Edit,
  { by, ifMatch, isForm, mode }: SaveOptions,
): Promise<Revision['overwrites']> {
  if (!post.view.isPending && post.view.waiting === undefined) return undefined
  // A form resends every field, and a provisional base already shows a pending save.
  const isEligible = base !== undefined && base.provisional === undefined && isForm !== true
  const rule =
    ifMatch === '*' ? () => true : isEligible && createNamedBaseRule(base, edit, mode === 'change')
  if (rule === false) return undefined
  const own = await listOwnSaves(history, post, edit, by)
  return listOverwrites(buildRevisionGraph(post.value, post.bases), edit, own, rule)
}

/** Only the author's own saves count, because nobody else was shown them. */
async function listOwnSaves(
  history: History,
  { value }: MergedPost,
  edit: Edit,
  author: string,
): Promise<readonly PendingSave[]> {
  const read = (id: string): Promise<Revision | undefined> =>
    history.find(value, id).catch(ignoreStoreError)
  const own: PendingSave[] = []
  const candidates = new Set(
    value.heads.map(({ id }) => id).filter((id) => !edit.base.includes(id)),
  )
  for (const id of candidates) {
    const revision = await read(id)
    const deferredId = revision && findDeferredSave(revision)
    if (revision === undefined || deferredId === undefined) continue
    if (revision.author === author) own.push({ revision, deferred: await read(deferredId) })
    else for (const parent of revision.parents) candidates.add(parent)
  }
  return own
}
