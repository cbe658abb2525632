/**
 * Decides which characters of pasted text are meant as markup. Markdown itself would also consume the asterisks of a
 * product, the backslashes of a path and the numbers of dates.
 *
 *     pasted       **Total** is 60*45*2, not `a*b`
 *     classified   ··Total·· is 60*45*2, not ·###·
 *
 * - Markup is masked (·): conversion may drop it. Each `mask…` function has the rule for one syntax.
 * - Code, formulas and URLs are hidden (#) from later rules.
 * - Everything else must stay visible, so `escapeLiterals` escapes it.
 */

import { applyEdits, type Edit } from '../../../../content/syntax/fences.ts'
import { knownTags } from '../../../../content/syntax/html-elements.ts'
import { isListNumbering } from '../../../../content/syntax/list-numbers.ts'
import { codeRanges } from '../../../../content/syntax/markdown-code.ts'
import { containsTex, findFormulas } from '../../../../content/syntax/tex.ts'
import { wildcard } from '../../../../content/syntax/text-pattern.ts'
import { toReference } from '../markdown/escapes.ts'
import { specialName } from './special-names.ts'

export const needsNoEndTag = /^(?:br|hr|wbr|img|col|embed|source|track|input)$/

/** Stands for a character of code, a formula or a URL. */
const verbatim = '\ufdd4'
const mask = (text: string): string => text.replace(/\S/g, wildcard)
const hide = (text: string): string => text.replace(/[^\s\ufdd3]/g, verbatim)

export function hideVerbatim(text: string): string {
  const formulas = findFormulas(text, containsTex(text)).map(
    ({ start, end }) => [start, end] as const,
  )
  const edits = [...codeRanges(text), ...formulas].map(([start, end]): Edit => {
    const content = text
      .slice(start, end)
      // A code span drops the spaces that pad it.
      .replace(/^(`+) (.+) \1$/, `$1${wildcard}$2${wildcard}$1`)
      .replace(/^[ \t>]*(?:```|~~~).*|[>`~]|\\(?=\|)/gm, mask)
    return [start, end, hide(content)]
  })
  return applyEdits(text, edits)
}

/** Enough for a list marker and the name of a month. */
export const lineStartChars = 32

/** Right-aligned numbers differ by one space. */
const indentTolerance = 1
const zeroPaddedOrYear = /^0\d|\d{4}/

interface List {
  readonly indent: number
  readonly isNumbered: boolean
  readonly items: { readonly offset: number; readonly marker: string }[]
}

export function findLists(text: string): List[] {
  const lists: List[] = []
  const open: List[] = []
  const lines = /^([ \t>]*)(?:([-*+•·]|\d{1,9}[.)])(?=[ \t]+\S)|[^\s>])/gm
  for (const { 0: line, 1: prefix = '', 2: marker, index } of text.matchAll(lines)) {
    const continuesItem = !marker && text[index - 2] !== '\n' && !line.endsWith('#')
    if (continuesItem) continue
    const indent = prefix.replaceAll('\t', '    ').length
    const isNumbered = /\d/.test(marker ?? '')
    while ((open.at(-1)?.indent ?? 0) > indent + indentTolerance) open.pop()
    let list = (open.at(-1)?.indent ?? 0) >= indent - indentTolerance ? open.pop() : undefined
    if (!marker) continue
    if (list?.isNumbered !== isNumbered) lists.push((list = { indent, isNumbered, items: [] }))
    list.items.push({ offset: index + prefix.length, marker })
    open.push(list)
  }
  return lists
}

/** Skips numbers that a list would change, and the signs of `+ cheap` and `- loud`. */
export function maskListMarkers(text: string): string {
  const lists = findLists(text)
  const findIndents = (sign: string): Set<number> =>
    new Set(
      lists.flatMap(({ indent, items }) =>
        items.some(({ marker }) => marker === sign) ? indent : [],
      ),
    )
  const plus = findIndents('+')
  const minus = findIndents('-')
  const edits = lists.flatMap(({ indent, isNumbered, items }) => {
    const numbers = items.map(({ marker }) =>
      zeroPaddedOrYear.test(marker) ? NaN : Number.parseInt(marker, 10),
    )
    const hasSigns = items.some(
      ({ offset, marker }) =>
        marker === '+' &&
        ((items.length === 1 && indent === 0) || /\d/.test(text.charAt(offset + 2))),
    )
    const isText = isNumbered
      ? numbers.includes(NaN) ||
        !isListNumbering(items.map(({ offset }) => text.slice(offset, offset + lineStartChars)))
      : hasSigns || (plus.has(indent) && minus.has(indent))
    if (isText) return []
    return items.map(({ offset, marker }, index): Edit => {
      // A list of ones counts up. Other numbers must be shown as they are.
      const digits = index > 0 && numbers[index] === 1 ? wildcard : marker.slice(0, -1)
      return [offset, offset + marker.length, digits + wildcard]
    })
  })
  return applyEdits(text, edits)
}

/** East Asian scripts have no spaces between words, so emphasis may start anywhere in them. */
const isInWord = (character = ''): boolean =>
  /(?![\u0e00-\u0eff\u3000-\ud7ff])[\p{L}\p{N}]/u.test(character)

/** Masks pairs of delimiters around words, but not those in products, file patterns and identifiers. */
function maskEmphasis(paragraph: string): string {
  const characters = paragraph.split('')
  const open: Record<string, number[]> = {}
  const prose = paragraph.replace(/\b__[a-z]+__\b(\(|\.\w)?/gi, (name, suffix?: string) =>
    suffix || specialName.test(name) ? hide(name) : name,
  )
  for (const { 0: run, index } of prose.matchAll(/\*+|_+|~~+/g)) {
    const end = index + run.length
    const before = paragraph[index - 1] ?? ' '
    const after = paragraph[end] ?? ' '
    const isDouble = run.length > 1
    const openers = (open[run.charAt(0)] ??= [])
    const closes = /[^\s/\\(]/.test(before) && (isDouble ? !/\d/.test(after) : !isInWord(after))
    const opens =
      !isInWord(before) &&
      !/[.)\]\\]/.test(before) &&
      /[^\s/,)]/.test(after) &&
      (isDouble || (before !== '/' && !/^\.[^.]/.test(paragraph.slice(end, end + 2))))
    const isClosing = closes && openers.length > 0
    for (let at = index; at < end; at++) {
      const opener = isClosing ? openers.pop() : undefined
      if (opener !== undefined) characters[opener] = characters[at] = wildcard
      else if (opens) openers.push(at)
    }
  }
  return characters.join('')
}

/** Skips what the page would hide: an unknown tag, and one that is never opened or closed. */
function maskTags(text: string): string {
  const tags = new Set(text.toLowerCase().match(/<\/?\w+/g))
  return text.replace(/<\/?(\w+)(?:\s[^<>]*)?\/?>/g, (tag, written: string) => {
    const name = written.toLowerCase()
    const isPaired = tags.has(`<${name}`) && tags.has(`</${name}`)
    const isMarkup = needsNoEndTag.test(name)
      ? /r$/.test(name) || tag.includes('=')
      : isPaired && knownTags.has(name)
    return isMarkup ? mask(tag) : tag
  })
}

/** Skips unused definitions. A bare `[1]` is a citation, whose number would join the word before it. */
function maskReferences(text: string): string {
  const lowercase = text.toLowerCase()
  const used = new Set(
    lowercase.match(/(?:(?<=\])(?<!\[\d+\])\[|\[(?!\d+\]))[^[\]]+\](?!(?<=^ {0,3}\[[^[\]]+\]):)/gm),
  )
  const defined = new Set<string>()
  // The destination must resemble a URL, or a file name such as LICENSE.
  const definitions =
    /^ {0,3}(?=(\[[^[\]\n]+\]))(?:\[\^[^\]\n]+\]:|\1:\s*(?=\S*[/.#:]|[A-Z]{4})\S+(?: +["'(].*)? *$)/gm
  function maskUse(use: string, content: string, tail = ''): string {
    const isDefined = defined.has((tail.length > 2 ? tail : `[${content}]`).toLowerCase())
    if (!isDefined || /^(?:\[\d+\])+$/.test(use)) return use
    return use.startsWith('!') ? mask(use) : wildcard + content + wildcard + mask(tail)
  }
  return text
    .replace(definitions, (definition, name: string) => {
      const key = name.toLowerCase()
      // The page uses only the first definition of a label. Labels with hidden code cannot be compared.
      if (!used.has(key) || (defined.has(key) && !key.includes(verbatim))) return definition
      defined.add(key)
      return mask(definition)
    })
    .replace(/!\[(?!\^)([^[\]]*)\](\[[^[\]]*\])?/g, maskUse)
    .replace(/\[([^[\]]+)\](\[(?!\^)[^[\]]*\])?/g, maskUse)
}

const destination =
  /\]\((?:[^\s()]|\([^\s()]*\)|(?<=<[^<>]{1,200}) ){0,2000}(?: +(?:".{0,999}?"|'.{0,999}?'))?\)/
    .source
const label = /((?:[^[\]]|\[[^[\]]*\])*)/.source
const image = new RegExp(`!\\[${label}${destination}`, 'g')
const link = new RegExp(`\\[${label}(${destination})`, 'g')
const ruleLine = /^[ >]*(?! )(?:([-*_])(?: *\1){2,}|={3,}|\|?(?: *:?-+:? *\|)+(?: *:?-+:?)?) *$/gm
const blockMarkers =
  /^(?:[ \t]*(?:>(?![\d=]|>> )|\d*\ufdd3+ ))*(?:[ \t]*(?:#{1,6} |: |\[[ xX]\] |\[!\w+\]))?/gm
const otherMarkup =
  /\||&#?\w+;|<!--(?:(?!<!--)[^])*?-->|<(?:https?:|[\w.+-]+@)[^\s<>]+>| #+$|^\*\[[^\]\n]+\]:/gm
const backslashEscape = /\\[!#$&(-+<>@[\]_`{-~-]|(?<=\d)\\\.$|\\$/g
/** A path, which may contain spaces, a command that continues with an option, or any other word. */
const backslashContext = /\b[A-Z]:\\.*|\\\n\s*(?:--?\w|&&)|\S+/g

/** In a path or a regular expression, no backslash is an escape. */
function maskEscapes(word: string, offset: number, text: string): string {
  if (/\\[\p{L}\d\\\n]|\b[A-Z]:\\|(?:\B\.|[¯%])\\[_*]\S/u.test(word)) return word
  const breaksLine = /^\n./.test(text.slice(offset + word.length, offset + word.length + 2))
  return word.replace(backslashEscape, (found) =>
    found === '\\' && !breaksLine ? found : wildcard.padEnd(found.length, verbatim),
  )
}

/** Offsets stay the same. */
export function classify(text: string): string {
  const blocks = maskListMarkers(hideVerbatim(text).replace(ruleLine, mask))
    .replace(blockMarkers, (markers) => markers.replace(/\D+/g, mask))
    .replace(backslashContext, maskEscapes)
    .replace(image, mask)
    // `handlers[0](event)` is no link.
    .replace(link, (found, content: string, tail: string, at: number) =>
      content === '' || (isInWord(text[at - 1]) && !/[/#]/.test(tail))
        ? found
        : wildcard + content + mask(tail),
    )
  return maskTags(maskReferences(blocks))
    .replace(otherMarkup, mask)
    .replace(/(?:https?:\/\/|www\.)[^\s<\ufdd3]*[a-z\d/]/gi, hide)
    .replace(/.+(?:\n.+)*/g, maskEmphasis)
}

/** The pattern that the converted text must match. */
export const maskMarkup = (text: string): string =>
  classify(text).replace(/\ufdd4/g, (_, at: number) => text.charAt(at))

const possibleSyntax =
  /[*\\[]|\b_+|_(?![a-z\d])|~~|<(?=[a-z/!?])|(?:[-+>=]|[.)](?!\S))(?<=^(?:[ \t\ufdd3]|\d{1,3}\ufdd3){0,40}(?:[-+>=]|\d{1,9}[.)]))/gim

/** Escapes whatever is not meant as markup. Character references work in HTML too. */
export function escapeLiterals(text: string): string {
  const edits = Array.from(classify(text).matchAll(possibleSyntax), ({ 0: found, index }): Edit => [
    index,
    index + found.length,
    found.replace(/./g, toReference),
  ])
  // An escaped definition is a paragraph. It would continue the footnote above it, and absorb the definition below it.
  return applyEdits(text, edits).replace(
    /^&#91;[^\]\n]+\]:.*\n(?=\[)|.\n(?=&#91;[^\]\n]+\]:)/gm,
    '$&\n',
  )
}
