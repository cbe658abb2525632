/**
 * Writes bold, italic and strikethrough text in a line of Markdown.
 *
 * While a line is being built, each mark is a control character that cannot occur in the input (`plain-text.ts`).
 * Finally each pair becomes Markdown delimiters, or HTML tags where Markdown would not parse the delimiters:
 *
 *     a⟨b⟩c⟨/b⟩ d      ──▶  a**c** d
 *     a⟨b⟩(c)⟨/b⟩d     ──▶  a<strong>(c)</strong>d      (CommonMark 0.31 §6.2, flanking runs)
 */

/** The control characters, the Markdown and the HTML of each mark. */
const marks = {
  strong: { open: '\u0001', close: '\u0002', sign: '**', tag: 'strong' },
  em: { open: '\u0003', close: '\u0004', sign: '*', tag: 'em' },
  del: { open: '\u0005', close: '\u0006', sign: '~~', tag: 'del' },
}
export type MarkName = 'strong' | 'em' | 'del'

const all = Object.values(marks)
const anyMark = /[\u0001-\u0006]/

export function wrapMark(name: MarkName, inner: string): string {
  const { open, close } = marks[name]
  // Nested marks of the same type are redundant.
  return open + inner.replaceAll(open, '').replaceAll(close, '') + close
}

/** @param hasTags - if false, emphasis that would need HTML tags is dropped. */
export function resolveMarks(line: string, hasTags: boolean): string {
  if (!anyMark.test(line)) return line
  const tidy = tidyMarks(line)
  const signs = Array.from(tidy)
  const made = [...signs]
  for (const mark of all) {
    let openAt = -1
    for (const [at, sign] of signs.entries()) {
      if (sign === mark.open) openAt = at
      if (sign !== mark.close || openAt < 0) continue
      const isPlain =
        isFlanking(signs, openAt, 1) &&
        isFlanking(signs, at, -1) &&
        isCertain(signs, openAt, at) &&
        !isCrowded(signs, openAt, at)
      made[openAt] = isPlain ? mark.sign : hasTags ? `<${mark.tag}>` : ''
      made[at] = isPlain ? mark.sign : hasTags ? `</${mark.tag}>` : ''
      openAt = -1
    }
  }
  return made.join('').replace(/[\u0001-\u0006]/g, '')
}

/** Renderers disagree about delimiters next to punctuation, so these are only used there if no emphasis is nested. */
function isCertain(signs: readonly string[], from: number, to: number): boolean {
  const isBare = !isPunctuation(beyond(signs, from, 1)) && !isPunctuation(beyond(signs, to, -1))
  if (isBare) return true
  const inner = signs.slice(from + 1, to).join('')
  const before = signs.slice(0, from).join('')
  const opened = before.match(/[\u0001\u0003\u0005]/g)?.length ?? 0
  const closed = before.match(/[\u0002\u0004\u0006]/g)?.length ?? 0
  return opened === closed && !/[\u0001-\u0006]|(?<!\\)[*~]/.test(inner)
}

/**
 * Whether renderers would pair the delimiters differently. That happens around two marks of one type (`***a* *b***`),
 * and for strikethrough that starts or ends with a mark inside a word or another mark (`**~~a *b*~~**`).
 */
function isCrowded(signs: readonly string[], from: number, to: number): boolean {
  if (signs[from] === marks.del.open) {
    const isBare = (inner: number, outer: number): boolean =>
      !anyMark.test(signs[inner] ?? '') || isEdge(signs[outer])
    return !isBare(from + 1, from - 1) || !isBare(to - 1, to + 1)
  }
  const inner = all.find(({ open, close }) => open === signs[from + 1] && close === signs[to - 1])
  return inner !== undefined && signs.indexOf(inner.close, from) < to - 1
}

/** Moves whitespace outside marks, drops empty pairs, and merges adjacent pairs of the same type. */
export function tidyMarks(line: string): string {
  let now = line
  for (let before = ''; before !== now;) {
    before = now
    now = now
      .replace(/([\u0001\u0003\u0005])(\s+)/g, '$2$1')
      .replace(/(\s+)([\u0002\u0004\u0006])/g, '$2$1')
      .replace(/\u0001\u0002|\u0003\u0004|\u0005\u0006/g, '')
      .replace(/\u0002\u0001|\u0004\u0003|\u0006\u0005/g, '')
  }
  return now
}

const isSpace = (sign: string | undefined): boolean => sign === undefined || /\s/.test(sign)
/**
 * Whether a delimiter next to this character can open or close. Renderers test one UTF-16 unit, so an emoji is not a
 * symbol.
 */
const isEdge = (sign: string | undefined): boolean =>
  isSpace(sign) || (sign?.length === 1 && isPunctuation(sign))
/** Includes the placeholders for the start of an image or code span (`escape-markdown.ts`). */
const isPunctuation = (sign: string | undefined): boolean =>
  sign !== undefined && /[\p{P}\p{S}\u000f\u0010]/u.test(sign)

/** Returns the nearest character that is not a mark. */
function beyond(signs: readonly string[], from: number, step: number): string | undefined {
  let at = from + step
  while (anyMark.test(signs[at] ?? '')) at += step
  return signs[at]
}

/**
 * Whether a delimiter at this position can open or close. Adjacent delimiters must all open or all close.
 *
 * @param inward - 1 for an opening mark, -1 for a closing one.
 */
function isFlanking(signs: readonly string[], at: number, inward: 1 | -1): boolean {
  const others = inward === 1 ? /[\u0002\u0004\u0006]/ : /[\u0001\u0003\u0005]/
  const inner = beyond(signs, at, inward)
  if (others.test(`${signs[at - 1] ?? ''}${signs[at + 1] ?? ''}`) || isSpace(inner)) return false
  return !isPunctuation(inner) || isEdge(beyond(signs, at, -inward))
}

/** The elements that become marks. */
export const markOf: Readonly<Record<string, MarkName>> = {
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
