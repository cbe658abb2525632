/** Finds what to erase even while nodes are down, when secondary index queries fail but single keys can still be read. */

import { heldThreadName, publicThreadName } from '../../../mapreduce/rows.ts'
import { mapConcurrent } from '../../common/concurrency/async.ts'
import { ignoreStoreError, isUnsettledError, type StoreError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { CommentSource } from '../comments/comment-source.ts'
import type { Lists } from '../listings/lists.ts'
import { idOfKey } from '../objects/keys.ts'
import { isRetryableError } from '../objects/quorums.ts'

/** Whether the error comes from nodes that are down, overloaded or recovering. */
export function isOutage(error: unknown): error is StoreError {
  return isRetryableError(error) || isUnsettledError(error)
}

/** The lookups of one attempt. After the first outage the rest are skipped, because each could wait for a timeout. */
export class Lookups {
  failure: StoreError | undefined

  /** @returns undefined if the lookup failed or was skipped. */
  async attempt<T>(lookup: () => Promise<T>): Promise<T | undefined> {
    if (this.failure !== undefined) return undefined
    try {
      return await lookup()
    } catch (error) {
      if (!isOutage(error)) throw error
      this.failure = error
      return undefined
    }
  }
}

/** Keys of the comments on listed posts, from the threads that are reachable. Needs no secondary index. */
export async function reachableCommentKeys({
  listings,
  threads,
}: Lists): Promise<readonly string[]> {
  const posts = (await listings.reader.all('all', 'edit').catch(ignoreStoreError)) ?? []
  const keys = await mapConcurrent(posts, limits.storeConcurrency, async ({ id: postId }) => {
    const both = await Promise.all(
      [publicThreadName(postId), heldThreadName(postId)].map((name) =>
        threads.reader.all(name, 'merge').catch(ignoreStoreError),
      ),
    )
    return both.flatMap((entries = []) => entries.map(({ id }) => `${postId}/${id}`))
  })
  return keys.flat()
}

export async function findCommentKey(
  options: Lists & { readonly commentSource: CommentSource },
  lookups: Lookups,
  id: string,
): Promise<string | undefined> {
  const key = await lookups.attempt(() => options.commentSource.findKey(id))
  if (lookups.failure === undefined) return key
  return (await reachableCommentKeys(options)).find((each) => idOfKey(each) === id)
}
