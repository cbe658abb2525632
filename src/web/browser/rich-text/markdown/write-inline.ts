/** Writes the content of a paragraph, heading or cell as Markdown, and that of a caption as HTML. */

import type { Mark, Node } from 'prosemirror-model'

import { getAttributes, marks, nodes } from '../schema.ts'
import { getMarkupKey, isSpace } from './compare.ts'
import {
  chooseFence,
  escapeAttribute,
  findEscapes,
  styles,
  toReference,
  type Style,
  type TextBlockName,
} from './escapes.ts'
import { toClosingTag } from './read-inline.ts'
import type { MappedTextBuilder } from './units.ts'

type Marks = readonly Mark[]
type Delimiters = readonly [opening: string, closing: string]

interface Span {
  readonly mark: Mark
  readonly from: number
  readonly to: number
}

const leafCharacter = '\ufffc'
const defaultDelimiters: Partial<Record<string, string>> = { strong: '**', em: '*', del: '~~' }
const asciiPunctuation = /[!-/:-@[-`{-~]/
const punctuation = /[\p{P}\p{S}\ud800-\udfff]/u
/** The page relaxes the flanking rules next to East Asian scripts. */
const wordCharacter = /[^\s\p{P}\p{S}\u0e00-\u0eff\u3000-\udfff]/u

const isEmphasis = ({ type }: Mark): boolean => type.name in defaultDelimiters
const includesMark = (set: Marks, mark: Mark): boolean =>
  set.some(
    (each) =>
      each === mark || (each.type === mark.type && getMarkupKey(each) === getMarkupKey(mark)),
  )

export const escapeTitle = (title: string, style: Style): string =>
  title.replace(style === styles.plain ? /["\\]/g : /["\\$`]/g, '\\$&')

export function formatTarget(url: string, title: string, style: Style): string {
  const escaped = url.replace(/[\\<>]/g, '\\$&')
  const destination = /[\s()]|^$/.test(url) ? `<${escaped}>` : escaped
  return title === '' ? `](${destination})` : `](${destination} "${escapeTitle(title, style)}")`
}

export function formatImage(
  { alt, src, title }: Record<'alt' | 'src' | 'title', string>,
  style: Style,
): string {
  const label =
    style === styles.plain
      ? alt.replace(/[[\]]/g, '\\$&')
      : alt.replace(/[[\]\\`&$<^]/g, toReference)
  return `![${label}${formatTarget(src, title, style)}`
}

function formatTags(mark: Mark): Delimiters {
  const { href, title, spelling } = getAttributes(mark)
  let tag = `<${mark.type.name}>`
  if (spelling?.startsWith('<')) tag = spelling
  else if (mark.type === marks.link)
    tag = `<a href="${escapeAttribute(href)}"${title && ` title="${escapeAttribute(title)}"`}>`
  return [tag, toClosingTag(tag)]
}

class InlineWriter {
  readonly #output: MappedTextBuilder
  readonly #block: TextBlockName
  readonly #prefix: string
  readonly #style: Style
  /** The node that each unit belongs to. */
  readonly #nodes: Node[] = []
  /** One character for each unit. */
  readonly #text: string = ''
  readonly #contentEnd: number
  readonly #escapes: ReadonlySet<number>
  /** The page would collapse these spaces: indentation, and runs of three or more. */
  readonly #fixedSpaces = new Set<number>()

  constructor(output: MappedTextBuilder, block: Node, prefix: string, style: Style) {
    this.#output = output
    this.#block = block.type.name as TextBlockName
    this.#prefix = prefix
    this.#style = style
    for (const node of block.children) {
      this.#text +=
        node.text?.replace(/[\t\n]/g, ' ') ?? (node.type === nodes.lineBreak ? '\n' : leafCharacter)
      const unit = node.isText ? node : node.mark(marks.code.removeFromSet(node.marks))
      for (let count = node.nodeSize; count > 0; count--) this.#nodes.push(unit)
    }
    this.#contentEnd = this.#text.trimEnd().length
    this.#escapes = findEscapes(this.#text, this.#block, style)
    for (const { 0: run, index } of this.#text.matchAll(/^[ \u00a0]+|(?<= )[ \u00a0]{2,}/gm)) {
      for (let at = 0; at < run.length; at++) this.#fixedSpaces.add(index + at)
    }
  }

  write(from: number, to: number, open: Marks): void {
    for (let at = from; at < to;) {
      const span = this.#findLongestSpan(at, to, open)
      if (span === undefined) {
        this.#output.addUnit(this.#formatUnit(at++, open))
        continue
      }
      const inner = [...open, span.mark]
      const [opening, closing] = this.#chooseDelimiters(span, inner)
      this.#output.addSyntax(opening)
      this.write(at, span.to, inner)
      this.#output.addSyntax(this.#escapePipes(closing))
      at = span.to
    }
  }

  #listUnopened(at: number, open: Marks): Marks {
    return this.#nodes[at]?.marks.filter((mark) => !includesMark(open, mark)) ?? []
  }

  /** Emphasis cannot start or end with white space, and code cannot contain other marks. */
  #findLongestSpan(from: number, limit: number, open: Marks): Span | undefined {
    if (this.#fixedSpaces.has(from)) return undefined
    let longest: Span | undefined
    for (const mark of this.#listUnopened(from, open)) {
      for (let at = from; at < limit; at++) {
        const unopened = this.#listUnopened(at, open)
        if (!includesMark(unopened, mark) || (mark.type === marks.code && unopened.length > 1))
          break
        const isEdge =
          !isEmphasis(mark) || /\S/.test(this.#text.charAt(at)) || marks.code.isInSet(unopened)
        if (!isEdge && at === from) break
        if (isEdge && at >= (longest?.to ?? from)) longest = { mark, from, to: at + 1 }
      }
    }
    return longest
  }

  #chooseDelimiters(span: Span, open: Marks): Delimiters {
    const { mark, from, to } = span
    const tags = formatTags(mark)
    if (this.#block === 'figure') return tags
    if (mark.type === marks.link) return this.#chooseLinkDelimiters(span)
    if (mark.type === marks.code) {
      if (this.#style === styles.references) return tags
      const code = this.#text.slice(from, to)
      const fence = chooseFence(code, '`')
      const padding = /^`|`$|^ (?=.*\S).* $/.test(code) ? ' ' : ''
      return [fence + padding, padding + fence]
    }
    if (!isEmphasis(mark)) return tags
    const { spelling } = getAttributes(mark)
    if (spelling?.startsWith('<')) return tags
    const canFlank = this.#canFlank(from, from - 1, open) && this.#canFlank(to - 1, to, open)
    if (this.#style >= styles.html || !canFlank) return tags
    // Underscores do not work inside a word.
    const isInWord = /[\p{L}\d]/u.test(this.#text.charAt(from - 1) + this.#text.charAt(to))
    const preferred = isInWord || this.#style > styles.plain ? null : spelling
    const delimiter = preferred ?? defaultDelimiters[mark.type.name] ?? ''
    return [delimiter, delimiter]
  }

  /** A delimiter does not work between punctuation inside the span and a letter outside it: `**Tip:**wait`. */
  #canFlank(inside: number, outside: number, open: Marks): boolean {
    const hasSyntax = this.#listUnopened(inside, open).some(
      ({ type }) => type !== marks.em && type !== marks.strong,
    )
    const isPunctuation = hasSyntax || punctuation.test(this.#text.charAt(inside))
    return !isPunctuation || !wordCharacter.test(this.#text.charAt(outside))
  }

  #chooseLinkDelimiters({ mark, from, to }: Span): Delimiters {
    const { href, title, spelling } = getAttributes(mark)
    const label = this.#text.slice(from, to)
    const inline: Delimiters = ['[', formatTarget(href, title, this.#style)]
    if (spelling === null || spelling.startsWith('<') || this.#style > styles.plain) return inline
    if (spelling === '>') return label === href || `mailto:${label}` === href ? ['<', '>'] : inline
    // A shortcut reference needs its old label once the text differs.
    return ['[', spelling.replace(/[`*]/g, '') === `][${label}]` ? ']' : spelling]
  }

  #escapePipes(text: string): string {
    return this.#block === 'cell' ? text.replace(/(?<!\\)\|/g, '\\|') : text
  }

  #formatUnit(at: number, open: Marks): string {
    const node = this.#nodes[at]
    if (node === undefined || node.isText) return this.#escapePipes(this.#formatCharacter(at, open))
    if (node.type === nodes.formula) return node.textContent
    if (node.type === nodes.image)
      return this.#escapePipes(formatImage(getAttributes(node), this.#style))
    if (node.type !== nodes.lineBreak) return this.#escapePipes(node.textContent)
    if (this.#block !== 'paragraph' || this.#style >= styles.html || at >= this.#contentEnd)
      return '<br>'
    // More Markdown dialects support two spaces than a backslash, but they work only directly after text.
    const canUseSpaces = this.#style === styles.plain && /\S/.test(this.#text.charAt(at - 1))
    return `${canUseSpaces ? '  ' : '\\'}\n${this.#prefix}`
  }

  #formatCharacter(at: number, open: Marks): string {
    const text = this.#text
    const character = text.charAt(at)
    const usesReferences = this.#style === styles.references
    if (this.#block === 'figure' && this.#escapes.has(at)) return escapeAttribute(character)
    if (!usesReferences && marks.code.isInSet(open)) return character
    if (isSpace(character)) {
      // A lone `&nbsp;` is an empty paragraph.
      if (text.length === 1) return toReference('\u00a0')
      const isTrailing = at >= this.#contentEnd
      const isPadding = this.#block === 'cell' && at < text.length - 1
      const isTrimmed = isTrailing && (character !== ' ' || isPadding || usesReferences)
      return isTrimmed || this.#fixedSpaces.has(at) ? '&nbsp;' : character
    }
    // The lexer trims other white space too, such as an ideographic space.
    if (at >= this.#contentEnd) return toReference(character)
    if (usesReferences) {
      // A letter or digit next to `$x$` would make it a variable or a price.
      const touchesLeaf = text[at - 1] === leafCharacter || text[at + 1] === leafCharacter
      const isUnsafe =
        asciiPunctuation.test(character) || (touchesLeaf ? /[\s\w]/ : /\s/).test(character)
      return isUnsafe ? toReference(character) : character
    }
    if (this.#block === 'figure') return character
    const endsLink = '[]'.includes(character) && marks.link.isInSet(open)
    const startsImage = character === '!' && marks.link.isInSet(this.#listUnopened(at + 1, open))
    return this.#escapes.has(at) || endsLink || startsImage ? `\\${character}` : character
  }
}

/** @param prefix - starts each further line. */
export function writeInline(
  output: MappedTextBuilder,
  block: Node,
  prefix: string,
  style: Style,
): void {
  new InlineWriter(output, block, prefix, style).write(0, block.content.size, [])
}
