/** Omitted footnotes are unused footnotes that the working copy has and the saved body lacks. Pure. */

import { normaliseText, type PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import { mergeKeepingBoth } from '../../../buckets/text/merge-both.ts'
import { applyEdits } from '../../content/syntax/fences.ts'
import {
  findFootnotes,
  planFootnoteRemoval,
  removeUnusedFootnotes,
  type Footnote,
} from '../../content/syntax/footnotes.ts'
import { findMergeBase, type AttributedText } from './merge-base.ts'
import { mergeTexts, type MergedTexts, type Source } from './overlaps/merge-texts.ts'

function findUnsaved(footnotes: readonly Footnote[], saved: string): readonly Footnote[] {
  const savedLabels = Map.groupBy(findFootnotes(saved), ({ label }) => label)
  return footnotes.filter(({ label }) => savedLabels.get(normaliseText(label))?.pop() === undefined)
}

function findOmitted(text: string, saved: string): readonly Footnote[] {
  const footnotes = findFootnotes(text)
  if (footnotes.every(({ isUsed }) => isUsed)) return []
  return findUnsaved(footnotes, saved).filter(({ isUsed }) => !isUsed)
}

/** 1 for each character of the footnotes that `saved` lacks, even if a reference has been typed since. */
export function markUnsavedFootnotes(text: string, saved: string): Uint8Array {
  const marks = new Uint8Array(text.length)
  for (const [start, end, kept] of planFootnoteRemoval(
    text,
    findUnsaved(findFootnotes(text), saved),
  )) {
    marks.fill(1, start, end)
    // The link definitions in a footnote are saved without it.
    for (const line of kept.split('\n')) {
      const at = text.slice(start, end).indexOf(line)
      if (at >= 0) marks.fill(0, start + at, start + at + line.length)
    }
  }
  return marks
}

export const removeOmittedFootnotes = (text: string, saved: string): string =>
  applyEdits(text, planFootnoteRemoval(text, findOmitted(text, saved)))

const sliceFootnotes = (text: string, footnotes: readonly Footnote[]): readonly string[] =>
  footnotes.map(({ start, end }) => text.slice(start, end))

/**
 * Adds the footnotes of `copy` to `merged`, if possible at the same position, because a caret may be in them.
 *
 * @param shortened - `copy` without them.
 * @returns undefined if they would change the page, for example because `merged` refers to them.
 */
function reinsert(
  footnotes: readonly Footnote[],
  { copy, shortened, merged }: Readonly<Record<'copy' | 'shortened' | 'merged', string>>,
): string | undefined {
  if (merged === shortened) return copy
  const present = new Set(sliceFootnotes(merged, findFootnotes(merged)))
  const missing = sliceFootnotes(copy, footnotes)
    .filter((text) => !present.has(text))
    .join('\n\n')
  if (missing === '') return merged
  const trimmed = merged.trimEnd()
  const wereLast = copy.startsWith(shortened.trimEnd())
  return [
    ...(wereLast ? [] : [mergeKeepingBoth(shortened, copy, merged).text]),
    `${trimmed}\n\n${missing}${merged.slice(trimmed.length)}`,
    // The body may end in an unclosed code block.
    `${missing}\n\n${merged}`,
  ].find(
    (text) =>
      removeOmittedFootnotes(text, merged) === merged &&
      sliceFootnotes(text, findOmitted(text, merged)).join('\n\n') === missing,
  )
}

/**
 * Merges an outside edit without the omitted footnotes, so that it cannot overlap them or mix them into other text.
 *
 * @param attributed - the body of `content`.
 */
export function mergeAroundFootnotes(
  from: PostFields,
  content: Source & { readonly version: string },
  edit: Source & { readonly changes: PostFields },
  attributed: AttributedText,
  hiddenLines: readonly string[],
): MergedTexts {
  const copy = content.changes.body
  const to = edit.changes
  // The post list publishes a saved draft without its working copy.
  const isPublication = from.status !== 'published' && to.status === 'published'
  const saved = isPublication && removeUnusedFootnotes(from.body) === to.body ? to.body : from.body
  const omitted = findOmitted(copy, saved)
  const sources = [...attributed.sources]
  for (const { start, end } of omitted) sources.fill(undefined, start, end)
  const base = {
    ...from,
    body: findMergeBase(saved, { text: copy, sources }, to.body, hiddenLines),
  }
  const merge = (body: string) => {
    const result = mergeTexts(base, { ...content, changes: { ...content.changes, body } }, edit)
    // Retained text is matched by similarity, so its authors check the result.
    return { ...result, needsReview: result.needsReview || base.body !== saved }
  }
  if (omitted.length === 0) return merge(copy)
  const shortened = applyEdits(copy, planFootnoteRemoval(copy, omitted))
  const result = merge(shortened)
  const body = reinsert(omitted, { copy, shortened, merged: result.texts.body })
  return body === undefined ? merge(copy) : { ...result, texts: { ...result.texts, body } }
}
