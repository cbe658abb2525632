/** The excerpts that tell snapshots apart in a post's history. */

import { splitLines, splitWords, trimCommonEnds } from '../../../../../buckets/text/hunks.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { excerpt, plainText } from '../../../../content/markdown/html-fragments.ts'
import type { WorkingCopyView } from '../../../../store/blog/blog.ts'
import type { AppContext } from '../../context/app-context.ts'

const excerptCharsMax = 160
const renderedCharsMax = 4_000
/** The words and spaces that are shown before the first difference. */
const contextTokens = 12

const findDifference = (base: readonly string[], side: readonly string[]): number =>
  trimCommonEnds({ base, side }).side[0]

/** @returns the snapshot's text where it first differs from the working copy, or '' if it is unavailable. */
export async function readSnapshotExcerpt(
  { blog, rendered }: AppContext,
  { postId, values }: WorkingCopyView,
  id: string,
): Promise<string> {
  const snapshot = await blog.workingCopies.readSnapshot(postId, id).catch(ignoreStoreError)
  if (snapshot === undefined) return ''
  const restored = { ...values, ...snapshot.changes }
  if (restored.body === values.body) {
    const names = ['title', 'summary', 'tags', 'slug'] as const
    const changed = names.find((name) => restored[name] !== values[name]) ?? 'title'
    return excerpt(restored[changed], excerptCharsMax)
  }
  const current = splitLines(values.body)
  const lines = splitLines(restored.body)
  const firstLine = Math.min(findDifference(current, lines), lines.length - 1)
  const renderWords = async (source: readonly string[]): Promise<readonly string[]> => {
    const body = source.slice(firstLine).join('').slice(0, renderedCharsMax)
    const { html } = await rendered.render({ id: '', revision: '', body, summary: '' })
    return splitWords(plainText(html))
  }
  const words = await renderWords(lines)
  const from = Math.max(0, findDifference(await renderWords(current), words) - contextTokens)
  return excerpt((from > 0 ? '…' : '') + words.slice(from).join(''), excerptCharsMax)
}
