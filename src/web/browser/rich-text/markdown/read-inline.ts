/** Converts marked's inline tokens to nodes. */

import type { MarkedToken, Token, Tokens } from 'marked'
import type { Mark, MarkType, Node } from 'prosemirror-model'

import { unescapeHtml } from '../../../../common/encoding/text.ts'
import { readAttribute } from '../../shared/html-attributes.ts'
import { marks, nodes, schema } from '../schema.ts'
import { hasMask, masks } from './lex.ts'
import type { Scanner } from './scanner.ts'

type Marks = readonly Mark[]

const tagMarks: Partial<Record<string, MarkType>> = {
  '<strong>': marks.strong,
  '<b>': marks.strong,
  '<em>': marks.em,
  '<i>': marks.em,
  '<del>': marks.del,
  '<s>': marks.del,
  '<code>': marks.code,
  '<sup>': marks.sup,
  '<sub>': marks.sub,
  '<u>': marks.u,
  '<kbd>': marks.kbd,
  '<mark>': marks.mark,
  '<small>': marks.small,
}

export const toClosingTag = (tag: string): string => tag.replace(/^<(\w+)[^]*/, '</$1>')
export const isLineBreakTag = (html: string): boolean => /^<br ?\/?>$/i.test(html)

const literalUnit = new RegExp(`[^]${masks.filler}+|\\n[ \\t]*|[^]`, 'g')
const textUnit = new RegExp(`&#?\\w+;|${literalUnit.source}`, 'g')

/** Returns the rest of a link from its closing bracket: `](url)` or `][label]`. */
function findLinkTail({ raw, text }: Tokens.Link): string {
  let end = 1
  for (const character of text.split('')) end = raw.indexOf(character, end) + 1
  return raw.slice(end)
}

class InlineReader {
  readonly content: Node[] = []
  readonly #scanner: Scanner
  readonly #isHtml: boolean
  #isIndentation = true

  constructor(scanner: Scanner, isHtml: boolean) {
    this.#isHtml = isHtml
    this.#scanner = scanner
  }

  readTokens(tokens: readonly Token[], active: Marks): void {
    let next = 0
    for (const [index, token] of tokens.entries()) {
      if (index < next) continue
      const count = token.type === 'html' ? this.#readElement(tokens, index, active) : 0
      next = index + count
      if (count > 0) continue
      // The line break's unit includes the next line's indentation.
      if (token.type === 'text' && tokens[index - 1]?.type === 'br')
        this.#readText(token.raw.replace(/^[ \t]+/, ''), active, textUnit)
      else this.#readToken(token as MarkedToken, active)
    }
  }

  /**
   * Reads an HTML element that is a mark or a single leaf.
   * @returns the number of its tokens, or 0 for other HTML.
   */
  #readElement(tokens: readonly Token[], start: number, active: Marks): number {
    const opening = tokens[start]?.raw ?? ''
    const href = readAttribute(opening, 'href')
    const isLink = this.#isHtml && /^<a\s/.test(opening) && href !== '' && !hasMask(opening)
    const type = isLink ? marks.link : tagMarks[opening]
    if (type === undefined && !/^<(?:video|audio)\b/.test(opening)) return 0
    const closing = toClosingTag(opening)
    const end = tokens.findIndex(({ raw }, index) => index > start && raw === closing)
    if (end < 0) return 0
    const inner = tokens.slice(start + 1, end)
    if (type === undefined) {
      this.#readSource(opening + inner.map(({ raw }) => raw).join('') + closing, active)
    } else {
      this.#scanner.skip(opening)
      const mark = type.create({ spelling: opening, href, title: readAttribute(opening, 'title') })
      this.readTokens(inner, mark.addToSet(active))
      this.#scanner.skip(closing)
    }
    return end + 1 - start
  }

  #readToken(token: MarkedToken, active: Marks): void {
    const { raw } = token
    if (token.type === 'text') this.#readText(raw, active, textUnit)
    else if (token.type === 'escape') this.#readLeaf(raw, schema.text(raw.slice(1), active))
    else if (token.type === 'br' || isLineBreakTag(raw))
      this.#readLeaf(raw, nodes.lineBreak.create(null, null, active))
    else if (token.type === 'strong' || token.type === 'em' || token.type === 'del') {
      const spelling = raw.slice(0, (raw.length - token.text.length) / 2)
      this.#scanner.skip(spelling)
      this.readTokens(token.tokens, marks[token.type].create({ spelling }).addToSet(active))
      this.#scanner.skip(spelling)
    } else if (token.type === 'codespan') {
      const size = (raw.length - token.text.length) / 2
      this.#readLiteral(raw, size, marks.code.create().addToSet(active))
    } else if (token.type === 'link' && token.tokens.length > 0) this.#readLink(token, active)
    else if (token.type === 'image' && !hasMask(raw)) {
      const attributes = {
        src: token.href,
        alt: unescapeHtml(token.text),
        title: token.title ?? '',
      }
      this.#readLeaf(raw, nodes.image.create(attributes, null, active))
    } else if ((token as Token).type === 'footnoteReference')
      this.#readLeaf(raw, nodes.footnoteReference.create({ label: raw.slice(2, -1) }, null, active))
    else if ((token as Token).type === 'wrapper') this.#scanner.skip(raw)
    else this.#readSource(raw, active)
  }

  #readLink(token: Tokens.Link, active: Marks): void {
    const { raw, href, text } = token
    const addLink = (spelling: string): Marks =>
      marks.link.create({ href, title: token.title ?? '', spelling }).addToSet(active)
    if (hasMask(href + (token.title ?? '')) && /^[<[]/.test(raw)) this.#readSource(raw, active)
    else if (raw.startsWith('<')) this.#readLiteral(raw, 1, addLink('>'))
    // A bare URL stays text, so that editing it also changes where it leads.
    else if (!raw.startsWith('[')) this.#readText(raw, active, literalUnit)
    else {
      const tail = findLinkTail(token)
      const spelling = /^\](?:\[\])?$/.test(tail) ? `][${text}]` : tail
      this.#scanner.skip('[')
      this.readTokens(token.tokens, addLink(spelling.replace(/(?<!\s)\s*\n\s*/g, ' ')))
      this.#scanner.skip(tail)
    }
  }

  /** Reads text that has no escapes, between two delimiters of the given length. */
  #readLiteral(raw: string, size: number, active: Marks): void {
    this.#scanner.skip(raw.slice(0, size))
    this.#readText(raw.slice(size, -size), active, literalUnit)
    this.#scanner.skip(raw.slice(-size))
  }

  #readLeaf(raw: string, leaf: Node): void {
    this.#scanner.readUnit(raw)
    this.content.push(leaf)
    this.#isIndentation = leaf.type === nodes.lineBreak
  }

  #readSource(raw: string, active: Marks, type = nodes.inlineSource): void {
    this.content.push(type.create({ source: this.#scanner.readUnit(raw) }, null, active))
    this.#isIndentation = false
  }

  #readText(raw: string, active: Marks, pattern: RegExp): void {
    let text = ''
    const flush = (): void => {
      if (text !== '') this.content.push(schema.text(text, active))
      text = ''
    }
    for (const part of raw.match(pattern) ?? []) {
      if (part.length > 1 && hasMask(part)) {
        flush()
        this.#readSource(
          part,
          active,
          part.startsWith(masks.formula) ? nodes.formula : nodes.inlineSource,
        )
      } else {
        const value = this.#readCharacter(part)
        this.#isIndentation &&= value === ' '
        text += value
      }
    }
    flush()
  }

  /** @param part - a character, a character reference, or a newline with the following indentation. */
  #readCharacter(part: string): string {
    const scanner = this.#scanner
    if (!part.startsWith('&')) {
      scanner.readUnit(part.charAt(0))
      return part.startsWith('\n') || part === '\t' ? ' ' : part
    }
    const value = unescapeHtml(part)
    if (value === part) for (const character of part) scanner.readUnit(character)
    else {
      scanner.readUnit(part)
      for (let index = 1; index < value.length; index++) scanner.addUnit()
    }
    // Indentation becomes ordinary spaces, which can wrap once a word is typed before them.
    return value === '\u00a0' && this.#isIndentation ? ' ' : value
  }
}

/** @param isHtml - whether the tokens are from an HTML block, where `<a>` is the only way to link. */
export function readInline(scanner: Scanner, tokens: readonly Token[], isHtml = false): Node[] {
  const reader = new InlineReader(scanner, isHtml)
  reader.readTokens(tokens, [])
  return reader.content
}
