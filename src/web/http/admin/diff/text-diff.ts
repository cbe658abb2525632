/** Marks deletions and insertions in HTML, and compares plain text: fields, code and Markdown source. */

import { diffTexts } from '../../../../../buckets/text/diff.ts'
import { escapeHtml, unescapeHtml } from '../../../../common/encoding/text.ts'
import { allowSteps } from './align.ts'
import { maskNumbers } from './numbers.ts'

/** The inline layout, or one column of the side-by-side layout. */
export type DiffView = 'inline' | 'before' | 'after'

/** The HTML for each view. */
export type DiffHtml = Readonly<Record<DiffView, string>>

export const ellipsis = '[…]'

/** The unchanged text that is shown on each side of a change. */
const contextChars = 400
const contextLines = 3

export const unchanged = (html: string): DiffHtml => ({ inline: html, before: html, after: html })

export function joinHtml(parts: readonly DiffHtml[]): DiffHtml {
  const join = (view: DiffView): string => parts.map((part) => part[view]).join('')
  return { inline: join('inline'), before: join('before'), after: join('after') }
}

const invisible = /\p{Default_Ignorable_Code_Point}|(?![ \n\t])[\s\p{Cc}]/gu

const formatCodePoint = (character: string): string =>
  `[U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}]`

const isLonePunctuation = (html: string): boolean =>
  /^ ?[\p{P}\p{Sm}\p{Sk}]{1,3} ?$/u.test(unescapeHtml(html.replace(/<\/?\w+>/g, '')))

/** Takes HTML. A real space separates the two, so that 6 and 5 do not read 65, even when copied. */
export function markChange(deleted: string, inserted: string): DiffHtml {
  const strip = (html: string): string => html.replace(invisible, '').replace(/\s/g, '')
  const looksSame = strip(deleted) === strip(inserted)
  const mark = (tag: string, html: string): string => {
    if (html === '') return ''
    if (isLonePunctuation(html)) return `<${tag}><span class="punctuation">${html}</span></${tag}>`
    const shown = looksSame ? html.replace(invisible, formatCodePoint) : html
    const symbol = /\S/.test(shown)
      ? ''
      : `<span class="mark">${html.includes('\n') ? '¶' : '␣'}</span>`
    return `<${tag}>${symbol}${shown}</${tag}>`
  }
  const before = mark('del', deleted)
  const after = mark('ins', inserted)
  const separator = before === '' || after === '' || deleted.endsWith('\n') ? '' : ' '
  return { inline: before + separator + after, before, after }
}

function abridge(text: string): string {
  if (text.length < contextChars) return text
  const head = text.slice(0, contextChars).split('\n').slice(0, contextLines).join('\n')
  const tail = text.slice(-contextChars).split('\n').slice(-contextLines).join('\n')
  if (text.length < 1.5 * (head.length + tail.length)) return text
  // A cut may have split a surrogate pair.
  return `${head}\n${ellipsis}\n${tail}`.replace(/\p{Cs}/gu, '')
}

export function diffPlainText(before: string, after: string, isComplete = false): DiffHtml {
  const blocks = diffTexts(before, after, allowSteps(before.length + after.length))
  const oldNumbers = maskNumbers(before)
  const newNumbers = maskNumbers(after)
  const parts: DiffHtml[] = []
  // The offsets of the current piece, and of the end of the last unchanged text.
  let oldAt = 0
  let newAt = 0
  let oldFrom = 0
  let newFrom = 0
  const splitsNumber = (at: number) => oldNumbers[oldAt + at] === 1 || newNumbers[newAt + at] === 1
  const markUpTo = (at: number): DiffHtml =>
    markChange(
      escapeHtml(before.slice(oldFrom, oldAt + at)),
      escapeHtml(after.slice(newFrom, newAt + at)),
    )
  for (const { kind, text } of blocks.flatMap((block) => block.pieces)) {
    let from = 0
    let to = kind === 'same' ? text.length : 0
    while (from < to && splitsNumber(from)) from++
    while (from < to && splitsNumber(to)) to--
    if (from < to) {
      const same = text.slice(from, to)
      parts.push(markUpTo(from), unchanged(escapeHtml(isComplete ? same : abridge(same))))
      ;[oldFrom, newFrom] = [oldAt + to, newAt + to]
    }
    if (kind !== 'new') oldAt += text.length
    if (kind !== 'gone') newAt += text.length
  }
  return joinHtml([...parts, markUpTo(0)])
}
