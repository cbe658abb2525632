/** Finds the pending saves that a later save overwrites (`buckets/posts/overwrites.ts`). */

import { findDeferredSave } from '../../../buckets/posts/deferred.ts'
import { buildRevisionGraph } from '../../../buckets/posts/graph.ts'
import { listOverwrites, type PendingSave } from '../../../buckets/posts/overwrites.ts'
import type { Edit, Revision } from '../../../buckets/posts/schema.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { History } from './history.ts'
import type { MergedPost } from './merged-post.ts'

/** Only the author's own saves count, because nobody else was shown them. */
export async function findOverwrites(
  history: History,
  { value, bases }: MergedPost,
  edit: Edit,
  author: string,
): Promise<Revision['overwrites']> {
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
  return own.length === 0 ? undefined : listOverwrites(buildRevisionGraph(value, bases), edit, own)
}
