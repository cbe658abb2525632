/**
 * Writes bold, italic and strikethrough text in a line of Markdown.
 *
 * While a line is being built, each mark is a control character that cannot occur in the input (`plain-text.ts`).
 * Finally each pair becomes Markdown delimiters, or HTML tags where Markdown would not parse the delimiters:
 *
 *     a⟨b⟩c⟨/b⟩ d      ──▶  a**c** d
 *     a⟨b⟩(c)⟨/b⟩d     ──▶  a<strong>(c)</strong>d      (CommonMark 0.31 §6.2, flanking runs)
 */

import { matchCommentLiteral } from '../../../content/syntax/comment-literals.ts'

/** The control characters, the Markdown and the HTML of each mark. */
const marks = {
  strong: { open: '\u0001', close: '\u0002', sign: '**', tag: 'strong' },
  em: { open: '\u0003', close: '\u0004', sign: '*', tag: 'em' },
  del: { open: '\u0005', close: '\u0006', sign: '~~', tag: 'del' },
}
export type MarkName = 'strong' | 'em' | 'del'

const allMarks = Object.values(marks)
const anyMark = /[\u0001-\u0006]/

export function wrapMark(name: MarkName, inner: string): string {
  const { open, close } = marks[name]
  // Nested marks of the same type are redundant.
  return open + inner.replaceAll(open, '').replaceAll(close, '') + close
}

/** @param hasTags - false for a comment, in which emphasis that would need HTML tags is dropped. */
export function resolveMarks(line: string, hasTags: boolean): string {
  if (!anyMark.test(line)) return line
  const tidy = tidyMarks(line)
  const chars = Array.from(tidy)
  const output = [...chars]
  for (const mark of allMarks) {
    let openAt = -1
    for (const [at, char] of chars.entries()) {
      if (char === mark.open) openAt = at
      if (char !== mark.close || openAt < 0) continue
      const isPlain =
        isFlanking(chars, openAt, 1) &&
        isFlanking(chars, at, -1) &&
        isUnambiguous(chars, openAt, at) &&
        !wouldMispair(chars, openAt, at) &&
        (hasTags || !isLiteralInComment(chars, openAt, mark.sign))
      output[openAt] = isPlain ? mark.sign : hasTags ? `<${mark.tag}>` : ''
      output[at] = isPlain ? mark.sign : hasTags ? `</${mark.tag}>` : ''
      openAt = -1
    }
  }
  return output.join('').replace(/[\u0001-\u0006]/g, '')
}

function isLiteralInComment(chars: readonly string[], at: number, sign: string): boolean {
  const source = sign + (nearestChar(chars, at, 1) ?? '')
  return matchCommentLiteral(nearestChar(chars, at, -1) ?? '', source) !== undefined
}

/** Renderers disagree about delimiters next to punctuation, so these are only used there if no emphasis is nested. */
function isUnambiguous(chars: readonly string[], from: number, to: number): boolean {
  const isBare =
    !isPunctuation(nearestChar(chars, from, 1)) && !isPunctuation(nearestChar(chars, to, -1))
  if (isBare) return true
  const inner = chars.slice(from + 1, to).join('')
  const before = chars.slice(0, from).join('')
  const opened = before.match(/[\u0001\u0003\u0005]/g)?.length ?? 0
  const closed = before.match(/[\u0002\u0004\u0006]/g)?.length ?? 0
  return opened === closed && !/[\u0001-\u0006]|(?<!\\)[*~]/.test(inner)
}

/**
 * Whether renderers would pair the delimiters differently. That happens around two marks of one type (`***a* *b***`),
 * and for strikethrough that starts or ends with a mark inside a word or another mark (`**~~a *b*~~**`).
 */
function wouldMispair(chars: readonly string[], from: number, to: number): boolean {
  if (chars[from] === marks.del.open) {
    const isBare = (inner: number, outer: number): boolean =>
      !anyMark.test(chars[inner] ?? '') || isEdge(chars[outer])
    return !isBare(from + 1, from - 1) || !isBare(to - 1, to + 1)
  }
  // marked also mispairs nested emphasis that has only one end inside a word (`**a *b*c**`).
  const content = chars.slice(from + 1, to).join('')
  const count = (pattern: RegExp): number => content.match(pattern)?.length ?? 0
  if (count(/(?<=[\p{L}\p{N}])[\u0001\u0003]/gu) !== count(/[\u0002\u0004](?=[\p{L}\p{N}])/gu))
    return true
  const inner = allMarks.find(
    ({ open, close }) => open === chars[from + 1] && close === chars[to - 1],
  )
  return inner !== undefined && chars.indexOf(inner.close, from) < to - 1
}

/** Moves whitespace outside marks, drops empty pairs, and merges adjacent pairs of the same type. */
export function tidyMarks(line: string): string {
  let current = line
  for (let before = ''; before !== current;) {
    before = current
    current = current
      .replace(/([\u0001\u0003\u0005])(\s+)/g, '$2$1')
      .replace(/(?<!\s)(\s+)([\u0002\u0004\u0006])/g, '$2$1')
      .replace(/\u0001\u0002|\u0003\u0004|\u0005\u0006/g, '')
      .replace(/\u0002\u0001|\u0004\u0003|\u0006\u0005/g, '')
  }
  return current
}

const isSpace = (char: string | undefined): boolean => char === undefined || /\s/.test(char)
/**
 * Whether a delimiter next to this character can open or close. Renderers test one UTF-16 unit, so an emoji is not a
 * symbol.
 */
const isEdge = (char: string | undefined): boolean =>
  isSpace(char) || (char?.length === 1 && isPunctuation(char))
/** Includes the placeholders for the start of an image or code span (`src/content/syntax/escape-markdown.ts`). */
const isPunctuation = (char: string | undefined): boolean =>
  char !== undefined && /[\p{P}\p{S}\u000f\u0010]/u.test(char)

/** Returns the nearest character that is not a mark. */
function nearestChar(chars: readonly string[], from: number, step: number): string | undefined {
  let at = from + step
  while (anyMark.test(chars[at] ?? '')) at += step
  return chars[at]
}

/**
 * Whether a delimiter at this position can open or close. Adjacent delimiters must all open or all close.
 *
 * @param inward - 1 for an opening mark, -1 for a closing one.
 */
function isFlanking(chars: readonly string[], at: number, inward: 1 | -1): boolean {
  const others = inward === 1 ? /[\u0002\u0004\u0006]/ : /[\u0001\u0003\u0005]/
  const inner = nearestChar(chars, at, inward)
  if (others.test(`${chars[at - 1] ?? ''}${chars[at + 1] ?? ''}`) || isSpace(inner)) return false
  return !isPunctuation(inner) || isEdge(nearestChar(chars, at, -inward))
}

export const marksByElement: Readonly<Record<string, MarkName>> = {
  b: 'strong',
  strong: 'strong',
  em: 'em',
  i: 'em',
  cite: 'em',
  dfn: 'em',
  var: 'em',
  del: 'del',
  s: 'del',
  strike: 'del',
}
