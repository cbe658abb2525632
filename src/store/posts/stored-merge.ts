/**
 * Keeps a revision id meaning one text across releases.
 *
 * A post with several heads is served under a list of their ids, and a save on that base merges them again. If two servers
 * merged differently, the save would revert text that its author never saw. Such a list therefore always stands for the
 * view with `mergeTextLegacy`, which does not recognise retries. Any other result is served as a revision of its own.
 *
 * A sweep also stores clean merges, so that the text does not change when the merge algorithm does.
 */

import { isSameJson } from '../../../buckets/canonical-json.ts'
import { addRevision, droppedHeads, trimPost } from '../../../buckets/posts/bucket.ts'
import { isReference, type PostValue, type Revision } from '../../../buckets/posts/schema.ts'
import { mergeRevision, neededBases, view, type View } from '../../../buckets/posts/view.ts'
import { mergeTextLegacy } from '../../../buckets/text/legacy-merge.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { History } from './history.ts'

interface Merged {
  readonly value: PostValue
  readonly view: View
  readonly bases: ReadonlyMap<string, Revision>
}

/**
 * As in `replay.ts`, the revisions are stored immediately, and the post by the next save or sweep.
 *
 * @returns the post with the merge as its head, or undefined if the list of head ids can stand for it.
 */
export async function storeMerge(
  history: History,
  { value, view: merged, bases }: Merged,
): Promise<PostValue | undefined> {
  if (merged.heads.length === 1) return undefined
  // A retried save has two clocks. Beyond the history that the post stores, each server uses the one that it has cached,
  // which decides the order of merge bases and where the search for them stops.
  const stored = new Set([...value.heads, ...trimPost(value).ancestors].map(({ id }) => id))
  const isRepeatable =
    bases.size <= limits.mergeBaseReadsMax && [...bases.keys()].every((id) => stored.has(id))
  const legacy = isRepeatable ? view(value, bases, 'authors', mergeTextLegacy) : undefined
  if (isSameJson(legacy, merged)) return undefined
  const revision = mergeRevision(merged)
  const next = addRevision(value, revision)
  // After a failure, the next read computes the same revision and tries again.
  await history
    .storeAll(value.id, [...droppedHeads([value], next), revision])
    .catch(ignoreStoreError)
  return next
}

/** @returns the revision for a sweep to store, if several heads merge without a new conflict and nothing is unread. */
export function findCleanMerge({ value, view: merged, bases }: Merged): Revision | undefined {
  if (merged.heads.length === 1 || value.isPartial === true) return undefined
  if (neededBases(value, bases).length > 0) return undefined
  const inherited = value.heads
    .flatMap((head) => (isReference(head) ? bases.get(head.id) : head)?.conflicts ?? [])
    .map(({ id }) => id)
  return merged.conflicts.every(({ id }) => inherited.includes(id))
    ? mergeRevision(merged)
    : undefined
}
