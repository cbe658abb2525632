/** Records which revisions an app has read and saved. Neither protocol sends a base revision, so it is inferred from these. */

import type { RevisionAccess } from '../../../../../buckets/tokens/accesses.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import type { PostView, TokenHolder } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'

export interface TokenContext {
  readonly web: AppContext
  readonly holder: TokenHolder
}

/**
 * - `listed`, `read`: served in a list or alone, possibly without the user seeing it.
 * - `opened`: known to have been in the app's editor.
 * - `saved`: the text as the app sent it, before any merge.
 * - `retracted`: a retraction by the app itself.
 * - `blocked`: the post after a save that was not allowed to reverse a retraction.
 */
type Use = 'listed' | 'read' | 'opened' | 'saved' | 'retracted' | 'blocked'

export interface Access extends RevisionAccess {
  readonly use: Use
}

export const isServed = ({ use }: Access): boolean =>
  use === 'listed' || use === 'read' || use === 'opened'

/** Whether the app may still be editing this revision. */
export const isEditable = (access: Access): boolean =>
  access.isSuperseded !== true && (isServed(access) || access.use === 'saved')

/** @returns the oldest first. */
export function listAccesses(
  { accesses = [], known }: TokenHolder,
  post: string,
): readonly Access[] {
  const recorded = accesses.filter((access): access is Access => access.post === post)
  const revision = known.get(post)
  if (revision === undefined || recorded.some((access) => access.revision === revision))
    return recorded
  // A read may be stored only in `known`.
  return [...recorded, { post, revision, use: 'read' }]
}

/** Best effort: without a record, the next save is compared with the post's history. */
export async function recordAccesses(
  { web, holder }: TokenContext,
  accesses: readonly Access[],
): Promise<void> {
  const latest = new Map(accesses.filter(isEditable).map(({ post, revision }) => [post, revision]))
  // Migrate entries that exist only in `known` first, or they would be overwritten.
  const earlier = [...latest.keys()].flatMap((post) => listAccesses(holder, post))
  const legacy = earlier.filter((access) => holder.accesses?.includes(access) !== true)
  await web.blog.apps.remember(holder, new Map(), legacy).catch(ignoreStoreError)
  await web.blog.apps.remember(holder, latest, accesses).catch(ignoreStoreError)
}

export function recordServed(
  context: TokenContext,
  posts: readonly PostView[],
  use: 'listed' | 'read' | 'opened',
): Promise<void> {
  return recordAccesses(
    context,
    posts.map(({ id, revision }) => ({ post: id, revision, use })),
  )
}
