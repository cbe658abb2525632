/**
 * Tells a retried save from a new one.
 *
 * A client that gets no response sends its save again, perhaps to another server. Revision ids do not always reveal
 * that, because they cover values that the server adds, such as the publication date. Each save therefore stores a hash
 * of what the client sent, as `Revision.request`.
 */

import type { SaveDetails } from '../../../buckets/posts/deferred.ts'
import { applyEdit } from '../../../buckets/posts/edit.ts'
import { identifyKeyUse } from '../../../buckets/posts/key-uses.ts'
import { pickNewRetractions, reversesRetraction } from '../../../buckets/posts/retractions.ts'
import { hashRequest } from '../../../buckets/posts/retries.ts'
import type { Edit, Revision, PostValue } from '../../../buckets/posts/schema.ts'
import type { View } from '../../../buckets/posts/view.ts'
import type { Random } from '../../common/ports.ts'
import type { SaveOptions } from '../blog/blog.ts'
import type { CheckedPost } from '../blog/input/post-input.ts'

export interface RequestIdentity extends Pick<Revision, 'key'> {
  readonly request: string
}

/** A request with neither a base nor an idempotency key is always new. */
export function identifyRequest(
  random: Random,
  parents: readonly string[],
  input: CheckedPost,
  {
    by,
    mode,
    ifMatch,
    resolves = [],
    dataKeys,
    idempotencyKey,
    submitted = { input, resolves, dataKeys },
  }: SaveOptions,
): Pick<Edit, 'nonce'> & RequestIdentity {
  const base = ifMatch === '*' && idempotencyKey !== undefined ? ifMatch : parents
  const request = hashRequest({ by, base, mode, submitted, idempotencyKey })
  if (idempotencyKey !== undefined) {
    // A retraction's tag replaces the tags of its base, so attempts on different bases must not share one.
    const nonce = hashRequest({ request, parents })
    return { request, nonce, ...(base === '*' && { key: hashRequest({ by, idempotencyKey }) }) }
  }
  const nonce = random.bytes(8).join('.')
  return { request: parents.length === 0 ? nonce : request, nonce }
}

/**
 * Finds the id of a revision that this request has already stored.
 *
 * A deferred save, which has no parents, counts only if the request has an idempotency key. Without a key, a request
 * that only retracts is new each time, and until its replay it is unknown whether the save also edits the post.
 */
export function findEarlierAttempt(
  { heads, ancestors }: PostValue,
  request: string,
  { idempotencyKey }: SaveOptions,
): string | undefined {
  const attempts = [...heads, ...ancestors].filter((each) => each.request === request)
  const applied = attempts.find(({ parents }) => parents.length > 0)
  return (applied ?? (idempotencyKey === undefined ? undefined : attempts[0]))?.id
}

/**
 * A client saves the bodies A, B and A, all with `If-Match: *` and one idempotency key. The third save counts as new,
 * so the post ends with A (`buckets/posts/key-uses.ts`).
 *
 * It could also be a delayed retry of the first, so it must not reverse a retraction. If it would, only its own
 * retractions are applied.
 */
export function chooseRequest(
  value: PostValue,
  base: View | undefined,
  edit: Edit,
  details: SaveDetails & RequestIdentity,
): { readonly request: string; readonly edit: Edit } {
  const { key, request } = details
  if (key === undefined) return { request, edit }
  const { last, next } = identifyKeyUse(value, { key, request })
  if (next === undefined || base === undefined) return { request: last, edit }
  const { fields } = applyEdit(base, edit, details)
  if (!reversesRetraction(base.fields, fields)) return { request: next, edit }
  const input = pickNewRetractions(base.fields, fields)
  if (Object.keys(input).length === 0) return { request: last, edit }
  const { dataKeys: _unapplied, ...others } = edit
  return { request: next, edit: { ...others, input, resolves: [], retracts: [] } }
}
