/**
 * Decides whether a source post is a new version of a stored post with the same key.
 *
 * A path such as `index.md`, or a row number, is unique only within one source. A source has no stable identity of its
 * own (folders move, uploads have only a name), so the decision weighs what the two posts have in common.
 */

import { slugify } from '../../../buckets/names.ts'
import type { PostFields } from '../../../buckets/post-fields.ts'
import { parseUrl } from '../../kernel/text.ts'
import type { SourcePost } from '../source/import-source.ts'
import { replaceEnclosed } from '../text/fences.ts'
import { splitWords, wordPairs } from '../text/words.ts'

/** The weight of one field that agrees or differs. Agreement that the shared key already implies counts half. */
const vote = 2
/** Dates this close may be the same local time interpreted in different time zones. */
const sameDateMs = 15 * 3_600_000
/** Below this word count, unrelated bodies often have half their words in common. */
const shortBodyWords = 12

/** @returns a negative number for unrelated posts; otherwise a score that increases with similarity. */
export function matchScore(post: SourcePost, stored: PostFields, isSameFolder: boolean): number {
  return (
    scoreTitle(post, stored) +
    scoreDate(post, stored) +
    scoreBody(post.body, stored.body) +
    scoreSite(post, stored) +
    (isSameFolder ? 2 * vote : 0)
  )
}

function scoreTitle({ title, localKey = '' }: SourcePost, stored: PostFields): number {
  const slug = slugify(title)
  if (slug !== slugify(stored.title)) return -vote
  if (slug === 'untitled' || !/\p{L}/u.test(slug)) return 0
  return slugify(localKey).includes(slug) ? vote / 2 : vote
}

function scoreDate({ publishedAt, dateSource }: SourcePost, stored: PostFields): number {
  if (publishedAt === null || stored.publishedAt === null || dateSource === 'mtime') return 0
  if (Math.abs(Date.parse(publishedAt) - Date.parse(stored.publishedAt)) > sameDateMs) return -vote
  return dateSource === 'path' ? vote / 2 : vote
}

/** Ignores HTML comments, because an earlier import may have left markers and unconverted tags in them. */
const visiblePairs = (body: string): ReadonlySet<string> =>
  new Set(wordPairs(splitWords(replaceEnclosed(body, /<!--/g, '-->', () => ' '))))

function scoreBody(body: string, stored: string): number {
  const ours = visiblePairs(body)
  const theirs = visiblePairs(stored)
  const smaller = Math.min(ours.size, theirs.size)
  if (smaller === 0) return 0
  const shared = [...ours].filter((pair) => theirs.has(pair)).length
  const isShort = smaller < shortBodyWords
  if (shared > 2 && shared >= (isShort ? 1 : 0.8) * Math.max(ours.size, theirs.size))
    return 2 * vote
  return shared >= (isShort ? 0.75 : 0.5) * smaller ? vote : -vote
}

function scoreSite(post: SourcePost, stored: PostFields): number {
  const [ours, theirs] = [post, stored].map(({ feedId = '' }) => parseUrl(feedId)?.href)
  if (ours === undefined || theirs === undefined) return 0
  if (ours === theirs) return vote
  return new URL(ours).host === new URL(theirs).host ? 0 : -vote
}
