/** Finds the structure in pasted text, which may be Markdown. Lines, indentation and all words stay visible. */

import type { Node } from 'prosemirror-model'

import { codeRanges, isInside } from '../../../../content/syntax/markdown-code.ts'
import { containsTex, findFormulas } from '../../../../content/syntax/tex.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { nodes, schema } from '../schema.ts'
import { expandTabs, parseCells, parsePlainText, splitParagraphs } from './plain-text.ts'

/** Syntax that plain text is unlikely to have. Lists and dividers are common in both. */
const markdownSigns = [
  /^ {0,3}(?:#{1,6} \S|> |```|~~~|: |\[\^[^\]\n]+\]:|={3,}$|[ :|]*-+[ :]*\|[ :|-]*$)/m,
  /\]\([^\s)]{1,2000}[ )]|(?<!\w)`[^`\n]+`|(?<!\w)(\*\*|~~)\S[^\n]*\1|\$\$[^$]+\$\$/,
  /(?:^|\s)([*_])[^\s*_][^\n*_]*\1(?!\w)/,
  /^ {0,3}\[[^\]\n]+\]: +<?(?:https?:)?\//m,
  /^<(?:iframe|video|audio|figure|details|table|blockquote|img)\b[^]*>\s*$/,
]

const listMarker = /^\s*(?:[-*+•·]|\d{1,3}[.)])[ \t]+(?:\[[ xX]\] )?/
const divider = /^ {0,3}([-*_])(?: *\1){2,} *$/
const blockSyntax = /^\s*(?:#{1,6} |[<|]|```|~~~|: |\*?\[[^\]]+\]:|={3,}|\{:)| \| /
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

/** Escapes what the page would hide: a tag that is never closed, and a link definition that is never used. */
function escapeHiddenText(text: string): string {
  const isVerbatim = findVerbatim(text)
  const lowercase = text.toLowerCase()
  const candidates = /<(?=[a-z]\w*>)(?<![\\(]<|^ {4}.*)(?!br|hr|wbr)([a-z]\w*)>|^(\[[^\]\n]+\]):/gim
  return text.replace(candidates, (found, tag: string | undefined, label: string, at: number) => {
    const isUsed = tag
      ? lowercase.includes(`</${tag.toLowerCase()}>`)
      : lowercase.split(label.toLowerCase()).length > 2
    return isUsed || isVerbatim(at) ? found : `\\${found}`
  })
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
      const content = line.replace(/^[> ]+/, '')
      isInList ||= listMarker.test(content)
      const isDivider = divider.test(line)
      const isProse =
        !isCode && !isInList && !isDivider && content !== '' && !blockSyntax.test(content)
      const continues = followsProse
      followsProse = isProse && !line.endsWith('\\')
      if (continues && isDivider && !isCode && !hasUnderlinedHeadings) return `\n\n${line}`
      if (index === 0 && isVerse && isProse) return keepIndentation(line)
      if (!continues || !isProse || isWrapped) return newline + line
      return `  \n${keepIndentation(line)}`
    })
    return preserved.join('')
  })
}

function parseList(lines: readonly string[]): readonly Node[] {
  const indent = Math.min(...lines.map((line) => line.search(/\S/)))
  const escaped = lines.map((line) => {
    const [marker = ''] = listMarker.exec(line) ?? []
    const content = line.slice(marker.length).replace(/[\\`*_[\]<>&#~$|]/g, '\\$&')
    return (marker.replace(/[•·]/, '-').replace(/\s+$/, ' ') + content).slice(indent)
  })
  return parseMarkdown(escaped.join('\n'), false).children
}

function isTable(lines: readonly string[]): boolean {
  const widths = new Set(lines.map((line) => line.split('\t').length))
  const hasCells = lines.every((line) => /\S\t/.test(line) && !listMarker.test(line))
  return lines.length > 1 && widths.size === 1 && hasCells
}

function parseParagraph(text: string): readonly Node[] {
  const lines = text.split('\n')
  if (isTable(lines)) return [parseCells(text)]
  if (lines.every((line) => /^(?: {4}|\t)/.test(line)) && codeSigns.test(text))
    return [nodes.codeBlock.create(null, schema.text(text.replace(/^(?: {4}|\t)/gm, '')))]
  const runs: { type: 'divider' | 'list' | 'text'; lines: string[] }[] = []
  for (const line of lines) {
    const run = runs.at(-1)
    const isItem = listMarker.test(line) || (run?.type === 'list' && /^\s/.test(line))
    const type = divider.test(line) ? 'divider' : isItem ? 'list' : 'text'
    if (run?.type === type) run.lines.push(line)
    else runs.push({ type, lines: [line] })
  }
  return runs.flatMap((run) => {
    if (run.type === 'divider') return [nodes.divider.create()]
    return run.type === 'list' ? parseList(run.lines) : parsePlainText(run.lines.join('\n'))
  })
}

export const isMarkdown = (text: string): boolean =>
  markdownSigns.some((sign) => sign.test(text)) || containsTex(text)

/** As Markdown, its comments would become headings. */
function isProgram(text: string): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|\/\/|$)/.test(line))
  const statements = lines.filter((line) => statement.test(line))
  return (
    statements.length > Math.max(1, lines.length / 2) && !/```|~~~|\$\$|\\begin|^\\\[/m.test(text)
  )
}

export function parsePastedText(text: string): readonly Node[] {
  if (isProgram(text)) return [nodes.codeBlock.create(null, schema.text(text.trimEnd()))]
  if (isMarkdown(text))
    return parseMarkdown(preserveLines(escapeHiddenText(text.trimEnd()))).children
  return text.includes('\n') ? splitParagraphs(text).flatMap(parseParagraph) : parsePlainText(text)
}
