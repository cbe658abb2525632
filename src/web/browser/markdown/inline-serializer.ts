/** Writes rich text as Markdown, by putting delimiters between its characters. */

import { formats, includesFormat, isEmphasis, type Character, type Format } from './inline-model.ts'

interface Delimiter {
  readonly text: string
  readonly role: 'open' | 'close' | 'escape'
  readonly source?: undefined
}

export type Token = Character | Delimiter
type Notation = (format: Format) => Format

const escape: Delimiter = { text: '\\', role: 'escape' }

const asHtml: Notation = (format) =>
  format.type === 'link' || format.type === 'code'
    ? format
    : { ...format, open: `<${format.type}>`, close: `</${format.type}>` }
const asAsterisks: Notation = (format) =>
  format.type === 'strong' || format.type === 'em' ? formats[format.type] : format

/** In order of preference. Some formatting needs HTML: `**Tip:**now` is not bold in Markdown. */
export const notations: readonly Notation[] = [
  (format) => format,
  asAsterisks,
  (format) => (format.type === 'em' ? asHtml(format) : format),
  asHtml,
]

/** Markdown allows no delimiter on the outside of a blank character. */
const isBlank = (character: Character | undefined): boolean =>
  character?.role === 'structure' ||
  (character?.role === 'space' && !includesFormat(character.formats, formats.code))

/** The end of the longest span of `format` from `start` that does not split a link. */
function findEnd(
  characters: readonly Character[],
  start: number,
  format: Format,
  listUnopened: (at: number) => readonly Format[],
): number {
  let end = start
  for (let at = start; at < characters.length; at++) {
    const unopened = listUnopened(at)
    const character = characters[at]
    if (isBlank(character) && character?.role === 'space' && isEmphasis(format)) continue
    // Code cannot contain other formats.
    if (!includesFormat(unopened, format) || (format.type === 'code' && unopened.length > 1)) break
    const link = format.type !== 'link' && unopened.find(({ type }) => type === 'link')
    const splitsLink = link && includesFormat(listUnopened(at + 1), link)
    if (!isBlank(character) && !splitsLink) end = at + 1
  }
  return end
}

function fenceCode(content: readonly Character[]): Pick<Format, 'open' | 'close'> {
  const code = content.map(({ text }) => text).join('')
  let fence = '`'
  while (code.includes(fence)) fence += '`'
  const padding = /^`|`$|^ .*\S.* $/.test(code) ? ' ' : ''
  return { open: fence + padding, close: padding + fence }
}

export function serialize(
  characters: readonly Character[],
  notation: Notation = (format) => format,
  opened: readonly Format[] = [],
): Token[] {
  const listUnopened = (at: number): Format[] =>
    (characters[at]?.formats ?? []).filter((format) => !includesFormat(opened, format))
  const isLabel = opened.some(({ type }) => type === 'link') && opened.at(-1)?.type !== 'code'
  const tokens: Token[][] = []
  for (let at = 0, character; (character = characters[at]);) {
    const [longest] = (isBlank(character) ? [] : listUnopened(at))
      .map((format) => ({ format, end: findEnd(characters, at, format, listUnopened) }))
      .sort((a, b) => b.end - a.end)
    if (longest === undefined || longest.end === at) {
      tokens.push(isLabel && /^[[\]]$/.test(character.text) ? [escape, character] : [character])
      at++
      continue
    }
    const { format, end } = longest
    const content = characters.slice(at, end)
    const { open, close } = format.type === 'code' ? fenceCode(content) : notation(format)
    // `![` would start an image.
    if (format.type === 'link' && characters[at - 1]?.text === '!' && tokens.at(-1)?.length === 1)
      tokens.at(-1)?.unshift(escape)
    tokens.push([
      { text: open, role: 'open' },
      ...serialize(content, notation, [...opened, format]),
      { text: close, role: 'close' },
    ])
    at = end
  }
  return tokens.flat()
}

export const joinTokens = (tokens: readonly Token[]): string =>
  tokens.map(({ text }) => text).join('')

const isEmphasisDelimiter = (token: Token | undefined): boolean =>
  (token?.role === 'open' || token?.role === 'close') && /^[*_]/.test(token.text)

/** Rejects what the editor's parser and the blog's read differently: delimiters beside emoji, and ambiguous nesting. */
export function isUnambiguous(tokens: readonly Token[]): boolean {
  let [depth, isNested, isTwoSided] = [0, false, false]
  for (let start = 0, end = 1; start < tokens.length; start = end++) {
    if (!isEmphasisDelimiter(tokens[start])) continue
    while (isEmphasisDelimiter(tokens[end])) end++
    const isOpening = tokens[start]?.role === 'open'
    if (tokens[end - 1]?.role !== tokens[start]?.role) return false
    const before = Array.from(tokens[start - 1]?.text ?? '').at(-1) ?? ' '
    const [after = ' '] = tokens[end]?.text ?? ''
    const [outer, inner] = isOpening ? [before, after] : [after, before]
    const isShared =
      /\S/.test(outer) && isEmphasisDelimiter(tokens[isOpening ? start - 2 : end + 1])
    const isSeparate = outer.length === 1 && !isShared && /[\s\p{P}\p{S}]/u.test(outer)
    if (/[\p{P}\p{S}]/u.test(inner) && !isSeparate) return false
    // Such a run could both open and close a span.
    isTwoSided ||= /\S/.test(outer) && !(isSeparate && /[\p{Lu}\p{Ll}\d]/u.test(inner))
    isNested ||= depth > (isOpening ? 0 : end - start)
    if (isNested && isTwoSided) return false
    depth += isOpening ? end - start : start - end
    if (depth === 0) isNested = isTwoSided = false
  }
  return true
}
