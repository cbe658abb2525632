/** Merges a save so that its conflicts show the other heads, although it is the latest. Pure. */

import { mergeText, mergeTextShowingLater } from '../text/merge-text.ts'
import type { PostValue, Revision } from './schema.ts'
import { view, type View } from './view.ts'

/**
 * The result must be stored as a merge revision together with the save, because servers order heads by their real clocks.
 *
 * @param post - includes `saved` as a head.
 */
export function mergeAsEarliest(
  post: {
    readonly value: PostValue
    readonly bases: ReadonlyMap<string, Revision>
    readonly view: View
  },
  saved: Revision,
): View {
  const others = new Set(post.view.heads.filter((id) => id !== saved.id))
  const advance = <T extends Pick<Revision, 'id' | 'clock'>>(revision: T): T =>
    others.has(revision.id) ? { ...revision, clock: revision.clock + saved.clock } : revision
  const merged = view(
    { ...post.value, heads: post.value.heads.map(advance) },
    new Map([...post.bases].map(([id, base]) => [id, advance(base)])),
    'authors',
    (base, earlier, ...rest) =>
      (earlier === saved.fields.body ? mergeTextShowingLater : mergeText)(base, earlier, ...rest),
  )
  if (merged?.isPending !== false) return post.view
  // The save may state the post's modification date, in order to keep it.
  const { revisedAt } = saved.fields
  return {
    ...merged,
    fields: { ...merged.fields, ...(revisedAt && { revisedAt }) },
    clock: post.view.clock,
  }
}
