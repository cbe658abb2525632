/** Converts marked's block tokens to nodes. */

import type { MarkedToken, Token, Tokens } from 'marked'
import type { Attrs, Node, NodeType } from 'prosemirror-model'

import { blockAttributes, headingAttributes } from '../../../../content/markdown/attribute-lists.ts'
import { alertMark } from '../../../../content/markdown/post-syntax.ts'
import { nodes, parseCalloutType, schema, type ListSpelling } from '../schema.ts'
import { hasMask } from './lex.ts'
import { readHtmlFigures, readTitledImages } from './read-figures.ts'
import { isLineBreakTag, readInline } from './read-inline.ts'
import { UnsupportedSyntax, type Scanner } from './scanner.ts'

/** Markdown has no empty paragraph, so this stands for one. */
export const emptyParagraph = '&nbsp;'
export const codeIndentation = '    '

const restOfLine = /[^\n]*/y

function readTextBlock(
  scanner: Scanner,
  type: NodeType,
  attributes: Attrs | null,
  all: readonly Token[],
): Node {
  const tokens = all.filter((token) => token.type !== 'checkbox')
  const first = tokens[0]
  const last = tokens.at(-1)
  if (first?.type === 'text') first.raw = first.raw.replace(/^[ \t\n]+/, '')
  if (last?.type === 'text') last.raw = last.raw.replace(/(?<![ \t\n])[ \t\n]+$/, '')
  const text = tokens.map(({ raw }) => raw).join('')
  scanner.seek(text)
  scanner.addUnit()
  const content: Node[] = []
  if (text === emptyParagraph) scanner.skip(text)
  else if (text !== '') {
    // The lexer drops the space that an author has just typed. In a cell, most spaces are padding.
    content.push(...readInline(scanner, tokens))
    const raw = scanner.peek(type === nodes.cell ? / (?= \|)/y : /[^\S\n]+(?=\n|$)/y)
    content.push(...readInline(scanner, [{ type: 'text', raw }]))
  }
  scanner.addUnit()
  return type.create(attributes, content)
}

function readParagraph(scanner: Scanner, tokens: readonly Token[]): Node {
  return readTextBlock(scanner, nodes.paragraph, null, tokens)
}

/** Separates a heading's attribute list, which is syntax to the page's renderer but not to the lexer. */
function splitOffAttributes(tokens: Token[]): void {
  const token = tokens.at(-1)
  const syntax = token?.type === 'text' ? headingAttributes.exec(token.raw)?.[0].trim() : undefined
  if (token === undefined || syntax === undefined) return
  const start = token.raw.lastIndexOf(syntax)
  tokens.splice(
    -1,
    1,
    { type: 'text', raw: token.raw.slice(0, start) },
    { type: 'syntax', raw: syntax },
    { type: 'text', raw: token.raw.slice(start + syntax.length) },
  )
}

/** Returns the length of a code line in the source, where the spaces that marked reports may be tabs. */
function measureCodeLine(sourceLine: string, line: string): number {
  if (sourceLine.endsWith(line)) return line.length
  let length = 0
  let rest = line
  while (rest !== '') {
    const character = sourceLine.at(-++length)
    if (character === '\t' && rest.endsWith(' ')) rest = rest.replace(/ {1,4}$/, '')
    else if (character === rest.at(-1)) rest = rest.slice(0, -1)
    else if (character !== ' ') throw new UnsupportedSyntax()
  }
  return length
}

/** Reads lines without inline syntax. Each is the end of a line of the source. */
export function readVerbatim(
  scanner: Scanner,
  type: NodeType,
  attributes: Attrs | null,
  text: string,
): Node {
  const lines = text.split('\n').map((line, index) => {
    const previousEnd = scanner.offset
    if (index > 0) scanner.skip('\n')
    const length = measureCodeLine(scanner.read(restOfLine), line)
    const end = scanner.offset
    scanner.offset -= length
    scanner.addUnit(index > 0 ? previousEnd : scanner.offset)
    while (scanner.offset < end) scanner.addUnit(scanner.offset++)
    return scanner.source.slice(end - length, end)
  })
  scanner.addUnit()
  const content = lines.join('\n')
  return type.create(attributes, content === '' ? null : schema.text(content))
}

function readCode(scanner: Scanner, { raw, text, lang = '', codeBlockStyle }: Tokens.Code): Node {
  if (codeBlockStyle === 'indented') {
    scanner.offset = scanner.source.lastIndexOf('\n', scanner.offset) + 1
    return readVerbatim(
      scanner,
      nodes.codeBlock,
      { spelling: codeIndentation },
      text.replace(/(?<!\n)\n+$/, ''),
    )
  }
  if (hasMask(lang)) throw new UnsupportedSyntax()
  const fence = scanner.read(/`+|~+/y)
  const lines = raw.trim().split('\n').slice(1)
  const isClosed = new RegExp(`^ {0,3}${fence}[\`~]*$`).test(lines.at(-1) ?? '')
  scanner.read(restOfLine)
  if (lines.length > Number(isClosed)) scanner.skip('\n')
  // marked adds a newline to code that ends in a blank line.
  const code = text.replace(isClosed ? /\n$/ : /\n(?<!\n[^\S\n]*\n)\s*$/, '')
  const block = readVerbatim(scanner, nodes.codeBlock, { info: lang, spelling: fence }, code)
  if (isClosed && scanner.read(/\n[ \t>]*(?:```|~~~)[^\n]*/y) === '') throw new UnsupportedSyntax()
  return block
}

function readHeading(scanner: Scanner, { depth, tokens, raw }: Tokens.Heading): Node {
  const isUnderlined = raw.trim().includes('\n')
  if (!isUnderlined) scanner.read(/#+ ?/y)
  splitOffAttributes(tokens)
  const heading = readTextBlock(scanner, nodes.heading, { level: depth }, tokens)
  if (isUnderlined) scanner.skip('\n')
  scanner.read(restOfLine)
  return heading
}

/** Removes a callout's marker from its tokens. */
function readCalloutMarker(scanner: Scanner, tokens: Token[]): string | undefined {
  const inline = tokens[0]?.type === 'paragraph' ? (tokens[0].tokens ?? []) : []
  const [lead, next] = inline
  const [marker, name] = alertMark.exec(lead?.raw ?? '') ?? []
  if (lead?.type !== 'text' || marker === undefined) return undefined
  scanner.skip(marker.trim())
  scanner.read(/[ \t]*(?:\\?\n[ \t]*> ?)?/y)
  lead.raw = lead.raw.slice(marker.length)
  if (lead.raw === '') inline.splice(0, next?.type === 'br' && !marker.endsWith('\n') ? 2 : 1)
  if (inline.length === 0) tokens.shift()
  return name
}

function readQuote(scanner: Scanner, { tokens, text }: Tokens.Blockquote): Node {
  scanner.read(/> ?/y)
  const [first] = tokens
  const callout = alertMark.test(text) ? parseCalloutType(readCalloutMarker(scanner, tokens)) : null
  // The page shows no caption in the paragraph that has the callout's marker.
  return readContainer(scanner, nodes.quote, { callout }, tokens, !callout || tokens[0] !== first)
}

function readList(scanner: Scanner, { items, raw, loose, ordered, start }: Tokens.List): Node {
  const content = items.map((item) => {
    scanner.skip(/\S+/.exec(item.raw)?.[0] ?? '')
    if (item.task) scanner.skip('[]')
    scanner.read(/ ?/y)
    const checked = item.task ? item.checked === true : null
    return readContainer(scanner, nodes.item, { checked }, item.tokens)
  })
  const [, marker = '', spaces = ' '] = /^( *\S+)( {1,4}(?=\S))?/.exec(raw) ?? []
  const listSpelling: ListSpelling = { marker: marker + spaces, isLoose: loose }
  return nodes.list.create({ start: ordered ? start : null, listSpelling }, content)
}

function readTable(scanner: Scanner, { header, rows }: Tokens.Table): Node {
  const content = [header, ...rows].map((row, index) => {
    if (index > 0) scanner.skip('\n')
    const cells = row.map(({ align, tokens }) => {
      scanner.read(/(?:[^\S\n]|>)*\| ?/y)
      return readTextBlock(scanner, nodes.cell, { align }, tokens)
    })
    // The page omits surplus cells and attribute lists. A grid would hide them from the author too.
    if (/[^\s|]/.test(scanner.read(restOfLine)) || blockAttributes.test(row[0]?.text ?? ''))
      throw new UnsupportedSyntax()
    if (index === 0) scanner.read(/\n[^\n]*/y)
    return nodes.row.create(null, cells)
  })
  return nodes.table.create(null, content)
}

function readEmbed(scanner: Scanner, token: Tokens.Generic): Node {
  const raw = token.raw.trim()
  const href = String(token['address'])
  const type = raw.startsWith('!') ? 'image' : 'link'
  return readParagraph(scanner, [
    { type, raw, href, text: String(token['title']), tokens: [token] },
  ])
}

function readContainer(
  scanner: Scanner,
  type: NodeType,
  attributes: Attrs | null,
  tokens: readonly Token[],
  mayStartWithFigure = false,
): Node {
  const blocks = tokens
    .filter((token) => token.type !== 'space' && token.type !== 'checkbox')
    .map((token, index) => readBlock(scanner, token, index > 0 || mayStartWithFigure))
  const node = type.create(attributes, blocks.length > 0 ? blocks : readParagraph(scanner, []))
  if (!type.validContent(node.content)) throw new UnsupportedSyntax()
  return node
}

/** @param allowsFigures - false at the start of a list item or footnote, which must be a paragraph. */
export function readBlock(scanner: Scanner, generic: Tokens.Generic, allowsFigures = true): Node {
  const token = generic as MarkedToken
  const raw = token.raw.trim()
  if (token.type === 'paragraph' || token.type === 'text') {
    const { tokens = [] } = token
    return (allowsFigures && readTitledImages(scanner, tokens)) || readParagraph(scanner, tokens)
  }
  if (isLineBreakTag(raw) && token.type === 'html')
    return readParagraph(scanner, [{ type: 'html', raw }])
  if (generic.type === 'playerLine') return readEmbed(scanner, generic)
  scanner.seek(raw)
  if (token.type === 'html') return readHtmlFigures(scanner, raw)
  if (token.type === 'heading') return readHeading(scanner, token)
  if (token.type === 'blockquote') return readQuote(scanner, token)
  if (token.type === 'list') return readList(scanner, token)
  if (token.type === 'table') return readTable(scanner, token)
  if (token.type === 'code') return readCode(scanner, token)
  if (token.type === 'hr') {
    scanner.skip(raw)
    return nodes.divider.create()
  }
  if (generic.type !== 'footnote') throw new UnsupportedSyntax()
  scanner.skip(']:')
  return readContainer(
    scanner,
    nodes.footnote,
    { label: String(generic['name']) },
    generic.tokens ?? [],
  )
}
