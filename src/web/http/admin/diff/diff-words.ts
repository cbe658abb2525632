/** Reads a diff's HTML as words, to mark and abridge them without breaking its elements. */

import { splitWords } from '../../../../../buckets/text/hunks.ts'
import { escapeHtml, oneLine, unescapeHtml } from '../../../../common/encoding/text.ts'
import { ellipsis } from './text-diff.ts'

/** One `<del>` or `<ins>` element. */
interface Change {
  readonly isDeletion: boolean
  readonly words: Word[]
}

/** A word, image or formula, with the punctuation and whitespace after it. */
export interface Word {
  html: string
  /** Identifies its content. Empty for punctuation, and for what a reader does not see, such as a URL. */
  readonly key: string
  readonly change: Change | undefined
  role?: 'moved' | 'restored'
}

/** A string is a start or end tag. */
export type DiffPart = Word | string

const partPattern =
  /(<math.*?<\/math>|<(?:img|hr)\b[^>]*>)|(<bdi.*?<\/bdi>|<span class="mark">.*?<\/span>|<br>)|(<[^>]*>)|[^<]+/gs

/** The words that an excerpt shows at each end of a long run. New and restored words are all shown. */
const contextWords = { unchanged: 6, moved: 6, movedAway: 3, deleted: 15, disputed: Infinity }

/** Omitting fewer words would save no space. */
const omittedWordsMin = 3

export function parseDiff(diff: string): readonly DiffPart[] {
  const parts: DiffPart[] = []
  let change: Change | undefined
  const add = (html: string, key: string): void => {
    const word = { html, key, change }
    parts.push(word)
    if (key !== '') change?.words.push(word)
  }
  for (const { 0: html, 1: object, 2: annotation, 3: tag, index } of diff.matchAll(partPattern)) {
    if (tag !== undefined) {
      parts.push(tag)
      if (tag === '<del>' || tag === '<ins>') change = { isDeletion: tag === '<del>', words: [] }
      // The space that separates a replacement from its deletion is not in the new text.
      const isReplaced = diff.startsWith('</del> <ins>', index)
      if (tag === '</ins>' || (tag === '</del>' && !isReplaced)) change = undefined
    } else if (object ?? annotation) add(html, object?.replace(/ alt="[^"]*"/, '') ?? '')
    else
      for (const text of splitWords(unescapeHtml(html))) {
        const key = /^[\s\p{P}]+$/u.test(text) ? '' : text
        const last = parts.at(-1)
        if (key === '' && typeof last === 'object') last.html += escapeHtml(text)
        else add(escapeHtml(text), key)
      }
  }
  return parts
}

export const selectSide = (parts: readonly DiffPart[], side: 'old' | 'new'): readonly Word[] =>
  parts.filter(
    (part): part is Word =>
      typeof part === 'object' && part.key !== '' && part.change?.isDeletion !== (side === 'new'),
  )

function classify({ change, role }: Word): keyof typeof contextWords {
  if (role === 'moved') return change?.isDeletion ? 'movedAway' : 'moved'
  if (change?.isDeletion) return 'deleted'
  return (change ?? role) ? 'disputed' : 'unchanged'
}

/** Kana and Han are split by character. */
function weigh({ key }: Word): number {
  if (/^[\u3040-\u9fff]/.test(key)) return 0.5
  return key === '' ? 0 : 1
}

function countFitting(words: readonly Word[], limit: number): number {
  let total = 0
  const count = words.findIndex((word) => (total += weigh(word)) > limit)
  return count < 0 ? words.length : count
}

/** Omits the words that are far from a change. */
export function renderExcerpt(parts: readonly DiffPart[]): string {
  const runs: { type: keyof typeof contextWords; words: Word[] }[] = []
  for (const word of parts.filter((part) => typeof part === 'object')) {
    const type = classify(word)
    if (runs.at(-1)?.type !== type) runs.push({ type, words: [] })
    runs.at(-1)?.words.push(word)
  }
  const omissions = new Map<Word, string>()
  for (const [at, { type, words }] of runs.entries()) {
    const limit = (end: number): number =>
      type === 'unchanged' && at === end && runs.length > 1 ? -1 : contextWords[type]
    const from = countFitting(words, limit(0))
    const to = words.length - countFitting(words.toReversed(), limit(runs.length - 1))
    const omitted = words.slice(from, to)
    if (countFitting(omitted, omittedWordsMin) === omitted.length) continue
    const marker = omitted.at(from === 0 ? -1 : 0)
    for (const word of omitted) omissions.set(word, word === marker ? `${ellipsis} ` : '')
  }
  return render(parts, (word) => omissions.get(word) ?? word.html)
}

/** The complete new text. */
export const renderResult = (parts: readonly DiffPart[]): string =>
  render(parts, ({ html, change }) => (change?.isDeletion ? '' : html))

/** A tag or annotation that separates the words around it. */
const separator =
  /^<(?:br|bdi|\/(?:p|pre|li|dt|dd|th|td|caption|figcaption|div|blockquote)|[ou]l)\b/

/** The restored words as plain text, with an ellipsis where other words lie between them. */
export function readRestored(parts: readonly DiffPart[]): string {
  let text = ''
  /** What follows the last restored word. Undefined once that includes another word. */
  let gap: string | undefined
  for (const part of parts) {
    const word = typeof part === 'string' ? undefined : part
    const html = typeof part === 'string' ? part : part.html
    if (word?.change?.isDeletion) continue
    if (word?.role === 'restored') {
      text += (gap ?? (text && ' … ')) + html
      gap = ''
    } else if (word?.key) gap = undefined
    else if (gap !== undefined) gap += separator.test(html) ? ' ' : html
  }
  return oneLine(unescapeHtml(text.replace(/<[^>]*>/g, '')))
}

const roleTags = { moved: ['<span class="moved">', '</span>'], restored: ['<mark>', '</mark>'] }

/** Drops the elements that are left empty, except the cells of a row that is shown. */
function render(parts: readonly DiffPart[], renderWord: (word: Word) => string): string {
  const output: string[] = []
  const starts: number[] = []
  let lastContent = -1
  for (const part of parts) {
    if (typeof part === 'object') {
      const html = renderWord(part)
      if (html === '') continue
      const [open = '', close = ''] = part.role ? roleTags[part.role] : []
      const text = html.trimEnd()
      const continues = close !== '' && output.at(-2) === close && lastContent === output.length - 1
      if (continues) output[output.length - 2] = ''
      lastContent = output.push(continues ? text : open + text, close, html.slice(text.length)) - 1
    } else if (!part.startsWith('</')) starts.push(output.push(part) - 1)
    else {
      const start = starts.pop() ?? -1
      if (lastContent >= start || part === '</td>' || part === '</th>') output.push(part)
      else output.length = start
    }
  }
  return output.join('')
}
