/** Finds the version of a hidden post that was listed last. Its later slugs may be private. */

import { isListed, type PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import { withoutMetadata, type PostValue } from '../../../buckets/posts/schema.ts'
import type { ClusterState } from '../objects/cluster-state.ts'
import { listRevisions, type History } from './history.ts'

const revisionsSearched = 20

/**
 * Steps back through the saves and merges the heads that the post had before each. A single revision is not enough: it
 * can be published although a concurrent retraction kept it from being shown.
 *
 * @throws StoreError
 */
export async function findLastListed(
  store: { readonly history: History; readonly cluster: ClusterState },
  value: PostValue,
): Promise<PostFields | undefined> {
  const { history } = store
  const { revisions } = await listRevisions(store, value, { limit: revisionsSearched })
  const frontier = new Set(value.heads.map(({ id }) => id))
  for (const { id, parents, savedAt } of revisions) {
    frontier.delete(id)
    for (const parent of parents) frontier.add(parent)
    const read = await Promise.all([...frontier].map((head) => history.find(value, head)))
    const heads = read.filter((head) => head !== undefined)
    // An unavailable head may be a retraction.
    if (heads.length === 0 || heads.length < read.length) continue
    const shown = await history.viewAt(value, heads)
    if (shown?.isPending === false && isListed(shown.fields, Date.parse(savedAt)))
      return withoutMetadata(shown.fields)
  }
  return undefined
}
