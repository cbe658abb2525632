/**
 * Decides whether an app may reverse a retraction. Apps send the status of their form with every save, and some re-read
 * the post without showing it, so neither the request nor a read proves that the user has seen the retraction.
 */

import { systemActors } from '../../../../common/blog/reserved-names.ts'
import type { PostInput, PostView } from '../../../../store/blog/blog.ts'
import { listAccesses, type TokenContext } from '../common/accesses.ts'
import { walkHistory, type History } from '../common/history.ts'

export const visibilityFields = ['status', 'unlisted', 'commentsClosed', 'publishedAt'] as const
export type VisibilityField = (typeof visibilityFields)[number]

/** Whether the field has a value that withholds something from readers. */
export function restricts(fields: PostInput, name: VisibilityField, nowMs: number): boolean {
  if (name === 'status') return fields.status === 'draft' || fields.status === 'deleted'
  if (name === 'publishedAt') return Date.parse(fields.publishedAt ?? '') > nowMs
  return fields[name] === true
}

/**
 * An unavailable revision counts as a retraction. So does another author's edit of an unpublished post, which may hold
 * private notes.
 *
 * @param knownRevisions - revisions that the app's user has seen.
 */
export async function hasUnseenRetraction(
  { web, holder }: TokenContext,
  post: PostView,
  name: VisibilityField,
  knownRevisions: readonly string[],
): Promise<boolean> {
  if (knownRevisions.includes(post.revision)) return false
  const isRestricted = (fields: PostInput = {}): boolean =>
    restricts(fields, name, web.clock.nowMs())
  const walk = (from: readonly string[], stop?: History): Promise<History> =>
    walkHistory(web.blog.posts, post.id, from, {
      descends: ({ id, fields }) => isRestricted(fields) && stop?.has(id) !== true,
    })
  const known = await walk(knownRevisions)
  const recent = await walk([post.revision], known)
  const own = listAccesses(holder, post.id).filter(({ use }) => use === 'retracted')
  const wasPublished = [...known.values(), ...recent.values()].some(
    (each) => each?.fields.status === 'published',
  )
  return [...recent].some(([id, revision]) => {
    if (known.has(id) || own.some((access) => access.revision === id)) return false
    if (revision === undefined) return true
    const { fields, parents, by } = revision
    if (!isRestricted(fields) || parents.length === 0) return false
    if (name === 'status' && wasPublished && by !== holder.name && by !== systemActors.merge)
      return true
    return !parents.some((parent) => isRestricted(recent.get(parent)?.fields))
  })
}
