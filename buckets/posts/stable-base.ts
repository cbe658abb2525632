/**
 * Keeps a merge base the same when the text merge changes. Pure.
 *
 * Two heads conflict over a phone number, which the legacy merge shows and the current one hides. Ana removes it, and Ben
 * saves a page that still has it. If the base were merged anew, it would lack the number, and Ben would seem to have
 * added it. The base must be the text that they saw.
 */

import { systemActors } from '../../src/common/blog/reserved-names.ts'
import type { Revision } from './schema.ts'

/**
 * Whether the author of `child` saw its parents as `mergeTextLegacy` merges them. That is so if a response named them
 * all as the post's revision (`src/store/posts/stored-merge.ts`). A save from a working copy also has several parents
 * if it includes other saves from it, but their text reached it without that merge.
 */
export function sawLegacyMerge(child: Revision, parents: readonly Revision[]): boolean {
  const includesTyping = child.together !== undefined && parents.some(({ together }) => together)
  return child.author !== systemActors.merge && !includesTyping
}
