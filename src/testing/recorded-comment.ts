/**
 * The writes to one comment, and the resulting constraints on its final state. `index verify` checks that its thread
 * lists it.
 */

import type { Observer } from './simulator/clients/observer.ts'
import { History, type Write } from './simulator/model/history.ts'
import type { CommentStatus, CommentView } from '../store/blog/blog.ts'

export class RecordedComment {
  readonly name: string
  readonly postId: string
  readonly history: History<'comment exists' | 'comment is public'> = new History()
  readonly #id: string

  constructor({ id, postId }: CommentView) {
    this.#id = id
    this.postId = postId
    this.name = `comment ${id}`
  }

  addDecision(label: string, status: CommentStatus): Write {
    return this.history.set(label, 'comment is public', status === 'approved')
  }

  /** An edit is checked for spam again, with either result. */
  addEdit(label: string): Write {
    return this.history.add(label, {
      retracts: ['comment is public'],
      restores: ['comment is public'],
    })
  }

  async check(observer: Observer): Promise<void> {
    const { report } = observer
    const comment = await observer.store(({ comments }) => comments.read(this.#id, this.postId))
    // An erased comment may leave an empty tombstone.
    const exists =
      comment !== undefined &&
      !(comment.body === '' && this.history.mayBeRetracted('comment exists'))
    report.requireAspect(this, 'comment exists', exists)
    if (exists) report.requireAspect(this, 'comment is public', comment.status === 'approved')
    observer.requireSameEverywhere('comment', this.name, JSON.stringify(comment ?? null))
  }
}
