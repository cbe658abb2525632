/** Parses Markdown into top-level blocks, each with its place in the source. */

import type { Token } from 'marked'
import type { Node } from 'prosemirror-model'

import type { TextRange } from '../../editor/body-view.ts'
import { expandToLines } from '../../shared/lines.ts'
import { nodes } from '../schema.ts'
import { lex, maskFormulas, type Definitions, type MathSetting } from './lex.ts'
import { readBlock, readVerbatim } from './read-blocks.ts'
import { Scanner, UnsupportedSyntax } from './scanner.ts'
import type { Spans } from './units.ts'

export interface Block extends TextRange {
  readonly node: Node
  /** Relative to `from`. */
  readonly spans: Spans
}

export function createSourceBlock(text: string, { from, to }: TextRange): Block {
  const scanner = new Scanner(text.slice(from, to))
  const node = readVerbatim(scanner, nodes.source, null, scanner.source)
  return { from, to, node, spans: scanner.spans }
}

export function createEmptyParagraph(offset: number): Block {
  return { from: offset, to: offset, node: nodes.paragraph.create(), spans: [0, 0, 0, 0] }
}

function ifSupported<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    // Thousands of nested quotes overflow the stack.
    if (error instanceof UnsupportedSyntax || error instanceof RangeError) return undefined
    throw error
  }
}

/** Finds a token's lines. marked omits repeated definitions, and sometimes alters the white space in `raw`. */
function locateToken(masked: string, offset: number, token: Token): TextRange | undefined {
  const raw = token.raw.replace(/^[ \t\n]+|(?<![ \t\n])[ \t\n]+$/g, '')
  const from = masked.indexOf(/[^\t\n]*/.exec(raw)?.[0] ?? '', offset)
  if (raw === '' || from < 0) return undefined
  const scanner = new Scanner(masked)
  scanner.offset = from
  if (masked.startsWith(raw, from)) scanner.offset += raw.length
  else scanner.skip(raw.replace(/[\s>]/g, ''))
  return expandToLines(masked, { from, to: scanner.offset })
}

/**
 * Parses a range as if it were a post of its own. Every line that is not blank belongs to a block.
 *
 * @param known - the definitions in the rest of the post.
 */
export function parseRange(
  text: string,
  range: TextRange,
  math: MathSetting,
  known?: Definitions,
): { readonly blocks: Block[]; readonly definitions: Definitions } {
  const source = text.slice(range.from, range.to)
  const masked = maskFormulas(text, range, math)
  const { tokens, definitions } = ifSupported(() => lex(masked, known)) ?? lex('', known)
  const blocks: Block[] = []

  function addUnreadLines(end: number): void {
    const start = blocks.at(-1)?.to ?? 0
    const unread = /[^ \t\n](?:[^]*[^ \t\n])?/.exec(masked.slice(start, end))
    if (unread === null) return
    const from = start + unread.index
    blocks.push(
      createSourceBlock(source, expandToLines(masked, { from, to: from + unread[0].length })),
    )
  }

  let offset = 0
  for (const token of tokens) {
    const lines = ifSupported(() => locateToken(masked, offset, token))
    if (lines === undefined) continue
    const { from, to } = lines
    offset = to
    // Left unread, so that consecutive definitions form one block.
    if (token.type === 'def') continue
    addUnreadLines(from)
    const scanner = new Scanner(source.slice(from, to), masked.slice(from, to))
    const node = ifSupported(() => readBlock(scanner, token))
    blocks.push(node ? { from, to, node, spans: scanner.spans } : createSourceBlock(source, lines))
  }
  addUnreadLines(source.length)
  const isEmptyPost = range.from === 0 && blocks.length === 0
  if (range.to === text.length && (isEmptyPost || (source || text).endsWith('\n\n')))
    blocks.push(createEmptyParagraph(source.length))
  return { blocks: blocks.map((block) => moveBlock(block, range.from)), definitions }
}

export function moveBlock({ from, to, node, spans }: Block, distance: number): Block {
  return { from: from + distance, to: to + distance, node, spans }
}

export const listNodes = (blocks: readonly Block[]): Node[] => blocks.map(({ node }) => node)

export function parseMarkdown(text: string, math: MathSetting = 'auto'): Node {
  const { blocks } = parseRange(text, { from: 0, to: text.length }, math)
  return nodes.doc.create(null, listNodes(blocks))
}
