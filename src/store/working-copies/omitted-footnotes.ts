/** Finds the unused footnotes that a save from the working copy has left out of its revision. Pure. */

import type * as Y from 'yjs'

import { normaliseText } from '../../../buckets/posts/fields/post-fields.ts'
import type { Patch } from '../../../buckets/text/patches.ts'
import { groupBy } from '../../common/group-by.ts'
import { findFootnotes, planFootnoteRemoval } from '../../content/syntax/footnotes.ts'
import type { Vector } from './versions.ts'
import { listSources } from './yjs-items.ts'

/**
 * A footnote stays if somebody has since typed in it or referred to it.
 *
 * @param vector - the state that was saved.
 * @returns the patches that remove them from the working copy's body.
 */
export function planOmissions(body: Y.Text, vector: Vector, saved: string): readonly Patch[] {
  const text = body.toJSON()
  if (text === saved || !text.includes('[^')) return []
  const sources = listSources(body, (client) => vector.get(client) ?? 0)
  const savedLabels = groupBy(findFootnotes(saved), ({ label }) => label)
  const omitted = findFootnotes(text).filter(
    ({ label, start, end, isUsed }) =>
      savedLabels.get(normaliseText(label))?.pop() === undefined &&
      !isUsed &&
      !sources.slice(start, end).includes(undefined),
  )
  return planFootnoteRemoval(text, omitted)
}
