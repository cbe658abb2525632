/** Escapes the numbers and words of a pasted Markdown document that the page would change. The rest stays as written. */

import { applyEdits, type Edit } from '../../../../content/syntax/fences.ts'
import { isListNumbering, startsWithMonth } from '../../../../content/syntax/list-numbers.ts'
import { blockRanges, isInside } from '../../../../content/syntax/markdown-code.ts'
import { escapeAmbiguous } from './markdown-signs.ts'
import { classify, findLists, hideVerbatim, lineStartChars } from './pasted-markup.ts'

/** A list that was edited by hand may repeat or skip a number. A ranking with a tie does both at once: 1, 1, 3. */
function isMeantAsList(lines: readonly string[]): boolean {
  const numbers = lines.map((line) => Number.parseInt(line, 10))
  const countsUp = numbers.every((number, index) => number <= (numbers[index - 1] ?? -1) + 2)
  const hasTie = numbers.some(
    (rank, index) => numbers[index + 1] === rank && numbers[index + 2] === rank + 2,
  )
  return isListNumbering(lines) || (countsUp && !hasTie && !lines.every(startsWithMonth))
}

function escapeNumbers(text: string): Edit[] {
  return findLists(hideVerbatim(text)).flatMap(({ isNumbered, items }) => {
    const lines = items.map(({ offset }) => text.slice(offset, offset + lineStartChars))
    if (!isNumbered || isMeantAsList(lines)) return []
    return items.flatMap(({ offset, marker }): Edit[] => {
      const at = offset + marker.length - 1
      const escape: Edit = [at, at, '\\']
      // Without its marker, the line would join the one above.
      const newline = text.lastIndexOf('\n', offset)
      const needsBreak = newline > 0 && !/(?:[\n\\]|\s[ >])$/.test(text.slice(newline - 2, newline))
      return needsBreak ? [[newline, newline, '  '], escape] : [escape]
    })
  })
}

/** As in `60*45`, `w*h`, `2**8`, a file pattern or `Leser*innen`. */
const literalAsterisks =
  /(?<=[\d)])\*(?=[\w(])|(?<=\w)\*(?=[\d(]|[a-z]\b|in(?:nen)?\b)|(?<=\w)\*\*(?=\d)|(?<=\/)\*+(?=\/|\.\w)/g
/** A path or regular expression has a backslash that cannot be an escape. */
const path = /\b[A-Z]:\\(?!\\)|(?<!\\)\\[\p{L}\d]/u
const pathEscapes = /(?<![\w:\\])\\\\(?=\w)|(?<!\\)\\(?:[*_]|(?=[!-/:-@[\]^{-~]))/g
/** A path with spaces, or any other word. */
const words = /\b[A-Z]:\\\S*(?:(?: [^\s\\]+){1,2}\\\S*)*|\S+/g

function escapeWords(text: string): Edit[] {
  const literals = classify(text)
  const escape = (part: string, start: number, pattern: RegExp): Edit[] =>
    Array.from(part.matchAll(pattern), ({ 0: found, index }) => [
      start + index,
      start + index + found.length,
      found.replace(/[\\*_]/g, '\\$&'),
    ])
  return [
    // Emphasis needs a second delimiter in the same paragraph.
    ...[...literals.matchAll(/.+(?:\n.+)*/g)].flatMap(({ 0: paragraph, index }) =>
      /\*[^*]+\*/.test(text.slice(index, index + paragraph.length))
        ? escape(paragraph, index, literalAsterisks)
        : [],
    ),
    ...[...literals.matchAll(words)].flatMap(({ 0: word, index }) =>
      escape(word, index, path.test(word) ? pathEscapes : /(?<![\w\\])__[a-z]+__\b/g),
    ),
  ]
}

export function escapeDocument(source: string): string {
  const text = escapeAmbiguous(source)
  const html = blockRanges(text, 'html')
  const edits = [...escapeNumbers(text), ...escapeWords(text)].filter(([at]) => !isInside(html, at))
  return applyEdits(text, edits)
}
