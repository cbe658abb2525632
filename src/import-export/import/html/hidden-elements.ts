/**
 * Removes the elements that the old site hid. Conversion drops `hidden` and `style`, so they would become visible.
 * Only their TeX macros remain, still hidden. Runs in linear time.
 */

import { oneLine } from '../../../common/encoding/text.ts'
import { applyEdits, type Edit } from '../../../content/syntax/fences.ts'
import { isHiddenElement } from '../../../content/syntax/hidden-html.ts'
import { voidNames } from '../../../content/syntax/html-elements.ts'
import { isInside } from '../../../content/syntax/markdown-code.ts'
import { removeTexLiterals } from '../../../content/syntax/tex.ts'
import { literalRanges } from '../text/literals.ts'
import { findings, type Note } from '../text/notes.ts'
import { truncate } from '../text/plain-text.ts'
import { escapeText } from './escape-html.ts'
import { hideMacros, splitMacros } from './hidden-macros.ts'
import { blockNames, flattenElements, htmlToLine, parseHtml, rawText } from './html-tree.ts'

type Syntax = 'html' | 'markdown'

interface ElementRange {
  readonly name: string
  readonly tag: string
  readonly start: number
  /** Undefined if the element is not closed. */
  end: number | undefined
}

const mayHide = /\shidden\b|(?:display|visibility)\s{0,9}:/i
const tagOrComment =
  /<!--|(?<!\\)<(\/?)([a-z][\w-]*)(?=[\s/>])(?:[^<>=]|=\s*(?:"[^"<]*"|'[^'<]*'|(?!["'\s]))){0,4000}>/gi
const noteCharsMax = 100

/** @param notes - receives the beginning of each removed text, or the URL of a removed image or player. */
export function removeHiddenElements(text: string, syntax: Syntax, notes: Note[]): string {
  if (!mayHide.test(text)) return text
  const edits: Edit[] = []
  for (const { name, tag, start, end: closed } of findElements(text, syntax === 'markdown')) {
    if (start < (edits.at(-1)?.[1] ?? 0) || !mayHide.test(tag)) continue
    const [element] = flattenElements(parseHtml(tag) ?? [])
    if (element === undefined || !isHiddenElement(name, element.attribs)) continue
    const end = closed ?? findImpliedEnd(text, name, start)
    const html = text.slice(start, end)
    const { macros, rest } = readContent(html.slice(tag.length), syntax)
    const content = rest || /\ssrc=["']?([^\s"'>]+)/i.exec(html)?.[1]
    if (content !== undefined)
      notes.push({ kind: findings.hidden, text: truncate(oneLine(content), noteCharsMax) })
    edits.push([start, end, hideMacros(escapeText(macros))])
  }
  return applyEdits(text, edits)
}

/** Splits a hidden element's content into its TeX macros and the text that is lost. */
function readContent(html: string, syntax: Syntax): ReturnType<typeof splitMacros> {
  const prose = removeTexLiterals(html)
  const { macros, rest } = splitMacros(syntax === 'html' ? rawText(parseHtml(prose) ?? []) : prose)
  return { macros, rest: htmlToLine(macros === '' ? html : rest) }
}

/** As in a browser, an unclosed container reaches to the end of the post. Other elements end with their paragraph. */
function findImpliedEnd(text: string, name: string, start: number): number {
  if (blockNames.has(name) && !/^(?:p|li|d[dt]|t[dhr])$/.test(name)) return text.length
  const boundary = /\n[ \t]*\n|<\/?(?:p|div|li|[dou]l|d[dt]|t[dhr]|table)[\s>]/gi
  boundary.lastIndex = start + 1
  return boundary.exec(text)?.index ?? text.length
}

/** The elements outside code, comments, scripts and the alternative text of Markdown images, in order. */
function findElements(text: string, isMarkdown: boolean): readonly ElementRange[] {
  const code = isMarkdown ? literalRanges(text, ['fenced', 'code']) : []
  const indented = isMarkdown ? literalRanges(text, ['indented']) : []
  const alts = Array.from(
    isMarkdown ? text.matchAll(/!\[[^[\]\n]*\](?=[([])/g) : [],
    ({ 0: alt, index }) => [index, index + alt.length] as const,
  )
  const elements: ElementRange[] = []
  const open = new Map<string, ElementRange[]>()
  let openBlocks = 0
  const tags = new RegExp(tagOrComment)
  for (let found = tags.exec(text); found !== null; found = tags.exec(text)) {
    const { 0: tag, 1: slash, index: start } = found
    // Indentation within a block element is only layout.
    if (isInside(code, start) || (openBlocks === 0 && isInside(indented, start))) continue
    if (isInside(alts, start)) continue
    const name = found[2]?.toLowerCase()
    if (name === undefined || (slash === '' && /^(?:script|style)$/.test(name))) {
      const terminator = name === undefined ? /-->|$/g : new RegExp(`</${name}|$`, 'gi')
      terminator.lastIndex = start
      tags.lastIndex = terminator.exec(text)?.index ?? text.length
      continue
    }
    const stack = open.getOrInsert(name, [])
    const weight = blockNames.has(name) ? 1 : 0
    // A paragraph also ends where the next one starts.
    const closed = slash === '/' || name === 'p' ? stack.pop() : undefined
    if (closed !== undefined) openBlocks -= weight
    if (slash === '/') {
      if (closed !== undefined) closed.end = tags.lastIndex
      continue
    }
    const isEmpty = voidNames.has(name) || tag.endsWith('/>')
    const element = { name, tag, start, end: isEmpty ? tags.lastIndex : undefined }
    elements.push(element)
    if (isEmpty) continue
    stack.push(element)
    openBlocks += weight
  }
  return elements
}
