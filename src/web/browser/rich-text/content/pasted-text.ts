/** Finds the structure in pasted text, which may be Markdown. Lines, indentation and all words stay visible. */

import { Fragment, type Node } from 'prosemirror-model'

import { unescapeHtml } from '../../../../common/encoding/text.ts'
import { codeRanges, isInside } from '../../../../content/syntax/markdown-code.ts'
import { findFormulas } from '../../../../content/syntax/tex.ts'
import { wildcard } from '../../../../content/syntax/text-pattern.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { getAttributes, marks, nodes, schema } from '../schema.ts'
import { escapeAmbiguous, hasFormulas, isMarkdown } from './markdown-signs.ts'
import { keepsText } from './paste-check.ts'
import { escapeLiterals, maskListMarkers, maskMarkup } from './pasted-markup.ts'
import {
  expandTabs,
  isCellRange,
  isUnformatted,
  parseCells,
  parsePlainText,
  splitParagraphs,
} from './plain-text.ts'

const listMarker = /^\s*(?:[-*+•·]|\d{1,3}[.)])[ \t]+(?:\[[ xX]\] )?/
/** A marker that Markdown lacks, such as `a.`, `(ii)` or `2.1`. */
const otherMarker = /^(?:\(?(?:[a-z]|[ivx]+)[.)]|\d+\.[\d.]+|[•◦▪–])\s/i
const divider = /^ {0,3}([-*_])(?: *\1){2,} *$/
const blockSyntax = /^\s*(?:#{1,6} |<\S|\||```|~~~|: |\*?\[[^\]]+\]:|={3,}|\{:)| \| /
const codeSigns = /[={}_\\]|\w\(|^\s*(?:\$|npm|npx|git|sudo|cd|pip|curl|docker) /
const statement =
  /\{$|^\s*\}|\w\((?!s\))[^()]*\)[;:]?$|^\s*(?:(?:const|let|var) )?[a-z_][\w.]* = |^import |^\s+return\b/
/** A longer line was probably wrapped by a text editor, and is not a line of verse. */
const verseCharsMax = 60

/** Tests whether an offset is in code or a formula. Indented text does not count, because it may be verse. */
function findVerbatim(text: string): (offset: number) => boolean {
  const code = codeRanges(text, 'template')
  const formulas = findFormulas(text, true).map(({ start, end }) => [start, end] as const)
  return (offset) => isInside(code, offset) || isInside(formulas, offset)
}

const keepIndentation = (line: string): string =>
  expandTabs(line).replace(/^ +(?=[^\s>])/, ({ length }) => '&nbsp;'.repeat(length))

/** Markdown would join short lines, drop their indentation, and turn the text above a divider into a heading. */
function preserveLines(text: string): string {
  const isVerbatim = findVerbatim(text)
  const hasUnderlinedHeadings = /^={3,}$/m.test(text)
  // With none of these, an indented block is a stanza rather than code or the continuation of an item.
  const mayBeVerse = text.includes('\n') && !/^(?:#|[-*+:] |\d+[.)] |\[\^|<)|:\n\n/m.test(text)
  return text.replace(/[^\n]+(?:\n[^\n]+)*/g, (block, start: number) => {
    const isVerse = mayBeVerse && !isVerbatim(start) && !codeSigns.test(block)
    if (!isVerse && /^(?: {4}|\t|<)/.test(block)) return block
    const lines = block.split('\n')
    const isWrapped = lines.slice(0, -1).every(({ length }) => length > verseCharsMax)
    let offset = start
    let followsProse = false
    let isInList = false
    const preserved = lines.map((line, index) => {
      const isCode = isVerbatim(offset - 1)
      const newline = index === 0 ? '' : '\n'
      offset += line.length + 1
      const content = line.replace(/^[>\s]+/, '')
      isInList ||= listMarker.test(content)
      const isDivider = divider.test(line)
      const isProse = !isCode && !isDivider && content !== '' && !blockSyntax.test(content)
      const continues = followsProse
      followsProse = isProse && !line.endsWith('\\')
      if (continues && isDivider && !isCode && !hasUnderlinedHeadings) return `\n\n${line}`
      if (index === 0 && isVerse && isProse && !isInList) return keepIndentation(line)
      // A line whose marker has been escaped keeps its line break.
      const isEscaped = index > 0 && !isCode && /^(?:\d*&#\d+;|\\[#>]) /.test(content)
      if (isInList && !isEscaped) {
        const isShort = (lines[index - 1] ?? '').length <= verseCharsMax
        const startsLine = otherMarker.test(content) || (isShort && !listMarker.test(content))
        return (continues && isProse && startsLine ? '  ' : '') + newline + line
      }
      if (!isEscaped && (!continues || !isProse || isWrapped)) return newline + line
      return `  \n${keepIndentation(line)}`
    })
    return preserved.join('')
  })
}

function parseList(lines: readonly string[]): readonly Node[] {
  const indent = Math.min(...lines.map((line) => line.search(/\S/)))
  const escaped = lines.map((line) => {
    const [marker = ''] = listMarker.exec(line) ?? []
    const content = line
      .slice(marker.length)
      .replace(/[\\`*_[\]<>&#~$|]|^[-+](?= )|(?<=^\d{1,9})[.)](?= )/g, '\\$&')
    return (marker.replace(/[•·]/, '-').replace(/\s+$/, ' ') + content).slice(indent)
  })
  return parseMarkdown(preserveLines(escaped.join('\n')), false).children
}

/** @param masked - the text with wildcards for its list markers. */
function parseParagraph(text: string, masked = text): readonly Node[] {
  const lines = text.split('\n')
  const maskedLines = masked.split('\n')
  if (lines.length > 1 && isCellRange(text)) return [parseCells(text)]
  if (lines.every((line) => /^(?: {4}|\t)/.test(line)) && codeSigns.test(text))
    return [nodes.codeBlock.create(null, schema.text(text.replace(/^(?: {4}|\t)/gm, '')))]
  const runs: { type: 'divider' | 'list' | 'text'; lines: string[] }[] = []
  for (const [index, line] of lines.entries()) {
    const run = runs.at(-1)
    const isItem = listMarker.test(line)
      ? line !== maskedLines[index]
      : run?.type === 'list' && /^\s/.test(line)
    const type = divider.test(line) ? 'divider' : isItem ? 'list' : 'text'
    if (run?.type === type) run.lines.push(line)
    else runs.push({ type, lines: [line] })
  }
  return runs.flatMap((run) => {
    if (run.type === 'divider') return [nodes.divider.create()]
    return run.type === 'list' ? parseList(run.lines) : parsePlainText(run.lines.join('\n'))
  })
}

/** As Markdown, its comments would become headings. */
function isProgram(text: string): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|\/\/|$)/.test(line))
  const statements = lines.filter((line) => statement.test(line))
  return (
    statements.length > Math.max(1, lines.length / 2) && !/```|~~~|\$\$|\\begin|^\\\[/m.test(text)
  )
}

/** Gives each link its URL instead of a label, which may mean something else in the post. */
function inlineLinks(node: Node): Node {
  const inlined = node.marks.map((mark) =>
    getAttributes(mark).spelling?.startsWith('][')
      ? marks.link.create({ ...mark.attrs, spelling: null })
      : mark,
  )
  return node.isLeaf ? node.mark(inlined) : node.copy(Fragment.from(node.children.map(inlineLinks)))
}

/** A source block is stored as it is, with the character references of `escapeLiterals`. HTML needs few of them. */
function simplifyEscapes(block: Node): Node {
  if (block.type !== nodes.source) return block
  const escape = /^\s*</.test(block.textContent) ? '' : '\\'
  const source = block.textContent.replace(
    /&#(?:4[2356]|9[125]|126);/g,
    (reference) => escape + unescapeHtml(reference),
  )
  return block.copy(Fragment.from(schema.text(source)))
}

function parseAsMarkdown(text: string): readonly Node[] {
  const blocks = parseMarkdown(preserveLines(escapeLiterals(text.trimEnd())))
    .children.map(inlineLinks)
    .map((block) => (text.includes('&#') ? block : simplifyEscapes(block)))
  const content = blocks.filter(
    (block) => block.type !== nodes.source || !/^ *\[(?!\^)[^\]]+\]:/.test(block.textContent),
  )
  // The links in a source block still need their definitions.
  return content.some((block) => block.type === nodes.source && block.textContent.includes(']'))
    ? blocks
    : content
}

/** Finds only lists, tables, dividers and indented code. */
function parseAsText(text: string): readonly Node[] {
  if (!text.includes('\n')) return parsePlainText(text)
  // Blank lines between items do not end a list.
  const lines = text.split('\n')
  const masked = maskListMarkers(text).split('\n')
  const isItem = (index: number): boolean => lines[index] !== masked[index]
  const split = (all: string[]): string[] =>
    splitParagraphs(
      all
        .filter((line, index) => line !== '' || !isItem(index - 1) || !isItem(index + 1))
        .join('\n'),
    )
  const maskedParagraphs = split(masked)
  return split(lines).flatMap((paragraph, index) =>
    parseParagraph(paragraph, maskedParagraphs[index]),
  )
}

/** @returns undefined if formatting would change the text. */
export function convertText(text: string): readonly Node[] | undefined {
  if (isProgram(text)) return [createCode(text)]
  const escaped = escapeAmbiguous(text)
  const source = isMarkdown(escaped) ? escaped : undefined
  const blocks = source ? parseAsMarkdown(source) : parseAsText(text)
  // Spreadsheets put quotation marks around a cell that has several lines.
  const pattern = maskMarkup(source ?? text).replace(/"/g, isCellRange(text) ? wildcard : '"')
  return keepsText(pattern, blocks) ? blocks : undefined
}

export const createCode = (text: string, info = ''): Node =>
  nodes.codeBlock.create({ info }, schema.text(text.trimEnd()))

/** Whether the text shows all its words if it is taken as Markdown source. */
export const isValidSource = (text: string): boolean =>
  escapeAmbiguous(text) === text && keepsText(maskMarkup(text), parseMarkdown(text).children)

/**
 * Checks the server's conversion of HTML. Note-taking and email applications provide HTML even for Markdown that was
 * typed there as text.
 *
 * @returns the blocks, or such Markdown, or undefined if the conversion has changed the text.
 */
export function readConvertedHtml(
  markdown: string,
  pattern: string,
): readonly Node[] | string | undefined {
  const { children, content } = parseMarkdown(markdown.trimEnd(), hasFormulas(markdown))
  if (!keepsText(pattern, children)) return undefined
  const text = content.textBetween(0, content.size, '\n\n')
  return children.every(isUnformatted) && isMarkdown(escapeAmbiguous(text)) ? text : children
}
