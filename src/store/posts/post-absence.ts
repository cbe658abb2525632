/** Confirms that a post does not exist, by checking that it has no revisions either. */

import { revisions } from '../../../buckets/posts/schema.ts'
import { OperationError } from '../../common/errors.ts'
import { isId } from '../../common/encoding/ids.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'

/** Limit on concurrent index queries for unknown ids. Each covers a third of the ring. */
const absenceQueriesMax = 4

export class PostAbsence {
  readonly #core: StoreCore
  #activeQueries = 0

  constructor(core: StoreCore) {
    this.#core = core
  }

  /**
   * For a write that found no post.
   *
   * @throws OperationError `BLOG_UNSETTLED` if the post may exist; `BLOG_OVERLOADED` if too many checks are running.
   */
  async assertAbsent(postId: string): Promise<void> {
    await this.#core.cluster.assertSettled(`post ${postId}`)
    await this.#assertNoRevisions(postId)
  }

  /** Like `assertAbsent`, after a lookup found the post's key absent. It needs no probe of the ring. */
  async assertFinal(postId: string): Promise<void> {
    this.#core.cluster.assertAbsenceIsFinal('post', postId)
    await this.#assertNoRevisions(postId)
  }

  async #assertNoRevisions(postId: string): Promise<void> {
    if (!isId(postId)) return
    if (this.#activeQueries >= absenceQueriesMax) {
      throw new OperationError('BLOG_OVERLOADED', 'too many concurrent lookups of unknown ids')
    }
    this.#activeQueries++
    try {
      const page = await this.#core.riak.queryIndex({
        type: revisions.type,
        bucket: this.#core.site,
        field: '$key',
        from: `${postId}/`,
        to: `${postId}/~`,
        maxResults: 1,
      })
      if (page.entries.length > 0) throw unsettled(`post ${postId}`)
    } finally {
      this.#activeQueries--
    }
  }
}
