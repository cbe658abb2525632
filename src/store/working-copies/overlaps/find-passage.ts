/** Finds an overlap's passage by its text, because cutting it leaves the record's anchors behind. Pure. */

import { splitWords, type Range } from '../../../../buckets/text/hunks.ts'
import type { Overlap } from '../../blog/blog.ts'
import { trimCommon } from './passages.ts'

/** Less undisputed text does not identify a passage, so its disputed words have to match too. */
const undisputedCharsMin = 16

/** @returns undefined unless exactly one range of whole lines matches. Disputed words within one line may have changed. */
export function findPassage(
  { text, versions }: Pick<Overlap, 'text' | 'versions'>,
  whole: string,
): Range | undefined {
  if (text.trim() === '') return undefined
  const {
    head,
    middles: [disputed = ''],
    tail,
  } = trimCommon([text, ...versions.map((each) => each.text)], splitWords)
  const mayDiffer = head.length + tail.length >= undisputedCharsMin && !disputed.includes('\n')
  const [start, end] = mayDiffer ? [`\n${head}`, `${tail}\n`] : [`\n${text}`, '\n']
  const lines = `\n${whole}\n`
  const found: Range[] = []
  for (
    let at = lines.indexOf(start);
    at >= 0 && found.length < 2;
    at = lines.indexOf(start, at + 1)
  ) {
    const from = at + start.length
    const to = mayDiffer ? lines.indexOf('\n', from) - end.indexOf('\n') : from
    if (to >= from && lines.startsWith(end, to)) found.push([at, to + end.length - 2])
  }
  return found.length === 1 ? found[0] : undefined
}
