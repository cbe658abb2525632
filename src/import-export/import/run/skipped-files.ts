/** Warns about pages that an earlier import published from files that are now skipped. */

import { mapConcurrent, retryWhileBusy } from '../../../common/concurrency/async.ts'
import { StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Clock } from '../../../common/ports.ts'
import type { Posts } from '../../../store/blog/blog.ts'
import type { ImportPlan, SourceListener } from '../source/import-source.ts'
import type { Note } from '../text/notes.ts'
import { postPath } from '../text/slugs.ts'
import { visibilityKinds } from './difference-notes.ts'
import { isItemError } from './item-errors.ts'

/** The post is left alone, because it may have been edited since, or come from another source. */
export async function reportSkippedButPublic(
  { skippedFiles = new Map<string, string>() }: ImportPlan,
  posts: Posts,
  clock: Clock,
  listener: SourceListener,
): Promise<void> {
  // Once retries have not helped, the remaining files do not wait for theirs.
  let hasFailed = false
  const check = async (id: string): Promise<Note | undefined> => {
    try {
      const read = () => posts.read(id)
      const post = await retryWhileBusy(clock, read, () => hasFailed)
      if (post?.status !== 'published') return undefined
      const text = `${postPath(post.kind, post.slug)} is still public: delete it in the admin unless you want to keep it`
      return { kind: visibilityKinds.stillPublic, text }
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      hasFailed ||= !isItemError(error)
      const text = `its page may still be public, but could not be read (${error.message}): repeat the import to check`
      return { kind: visibilityKinds.unchecked, text }
    }
  }
  const notes = await mapConcurrent([...skippedFiles.keys()], limits.storeConcurrency, check)
  for (const [index, path] of [...skippedFiles.values()].entries()) {
    const note = notes[index]
    if (note !== undefined) listener.noted(path, { ...note, isSkipped: true })
  }
}
