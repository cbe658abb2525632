/** Converts pasted plain text to Markdown, and fits pasted Markdown into the list or quote at the caret. */

import type { EditorState } from '@codemirror/state'

import { readActiveFormats } from './commands.ts'
import { isEditingSource } from './editing-state.ts'
import { isInSourceBlock } from './language.ts'
import { isList, readLine, toIndent } from './lines.ts'
import { endsInLiteral } from './syntax.ts'

/** Block syntax that plain text is unlikely to have, or inline formatting. Lists are common in both. */
const markdownSyntax =
  /^(?: {0,3}(?:#{1,6} |>|```|~~~|<[a-z!/]|: |\[[^\]\n]+\]:|[-=]{3,}\s*$|[ :|-]*-[ :]*\|)|\\(?:\[|begin\{))|\$\$|\]\(|\*\*\S|`[^`\n]+`|(?:^|\s)([*_])[^\s*_][^\n*_]*\1(?!\w)/m
const listItem = /^\s*(?:[-*+]|\d+[.)]) /

/** Adds hard breaks to plain text, so that its lines stay lines. */
function preserveLines(text: string): string {
  let block: 'prose' | 'list' | 'code' | undefined
  const lines = text.split('\n').map((line, at, all) => {
    const next = all[at + 1] ?? ''
    if (line.trim() === '') block = undefined
    else if (listItem.test(line) && (block !== 'prose' || /^\s*(?:[-*+]|1[.)])/.test(line)))
      block = 'list'
    else block ??= /^(?: {4}|\t)/.test(line) ? 'code' : 'prose'
    if (block === undefined || block === 'code' || next.trim() === '') return line
    if (block === 'prose')
      return /^(?:[-*+]|1[.)]) /.test(next) || line.endsWith('\\') ? line : `${line.trimEnd()}  `
    if (listItem.test(next) || /^\s/.test(next)) return line
    // The next line would become part of the last item.
    block = undefined
    return `${line}\n`
  })
  return lines.join('\n')
}

/** Removes the indentation that would turn prose into a code block. */
function dedentProse(text: string): string {
  if (text.split('\n').some((line) => listItem.test(line))) return text
  return text.replace(/(?<=^\n?|\n\n)(?: {4}|\t).*(?:\n.+)*/g, (block) => {
    const isSentence = /^\s*["“‘']?(?:\p{Lu}[\p{Ll} '’]|\p{Lo})|\p{L}[.!?]$/u.test(block)
    return isSentence && !/[={}<>_\\]|\w\(/.test(block) ? block.replace(/^[ \t]+/gm, '') : block
  })
}

/** Escapes the asterisks in products such as `2*3*4`. @param before - what precedes the text on its line. */
function escapeProducts(text: string, before: string): string {
  return text.replace(/.+/g, (line) =>
    line.replace(/(?<=\d)\*(?=\d)/g, (sign, at: number) =>
      endsInLiteral(before + line.slice(Math.max(0, at - 500), at)) ? sign : '\\*',
    ),
  )
}

/** A block that cannot become a list item. */
const otherBlock =
  /^\s*(?:#{1,6} |[>|]|```|~~~|\$\$|---|\[?!\[|\[\^\w+\]:|<(?!(?:strong|em|del|u|su[bp])>))/m

/** In a list, each line becomes an item. @returns undefined outside a list or quote, or if the Markdown does not fit. */
export function continueBlock(
  state: EditorState,
  position: number,
  markdown: string,
): string | undefined {
  const line = readLine(state, position)
  const indent = toIndent(line.marker)
  const { from, to } = state.selection.main
  const replacesAll = to - from === state.doc.length
  if (replacesAll || otherBlock.test(markdown)) return undefined
  if (line.format === 'quote') return markdown.replaceAll('\n', `\n${indent}`)
  if (!isList(line)) return undefined
  let ownWidth = 0
  const items = markdown.split(/(?: {2}|\\)?\n(?:[ \t]*\n)*/).map((text, at) => {
    if (at === 0 && position > line.content.from) return text
    if (ownWidth > 0 && text.startsWith(' '.repeat(ownWidth))) return indent + text.slice(ownWidth)
    ownWidth = listItem.exec(text)?.[0].length ?? 0
    return (at === 0 ? '' : line.marker) + text.slice(ownWidth).replace(/^\s*(?:[•·]\s+)?/, '')
  })
  return items.filter((item) => item !== line.marker).join('\n')
}

/** The Markdown for pasted text, which may already be Markdown. */
export function convertPlainText(state: EditorState, position: number, text: string): string {
  if (isEditingSource(state) || isInSourceBlock(state, position)) return text
  if (!text.includes('\n') && readActiveFormats(state).some(({ type }) => type === 'code'))
    return text
  const isMarkdown = markdownSyntax.test(text)
  if (isMarkdown && !listItem.test(text)) return text
  const before = state.sliceDoc(state.doc.lineAt(position).from, position)
  const markdown = isMarkdown ? text : preserveLines(escapeProducts(dedentProse(text), before))
  return continueBlock(state, position, markdown) ?? markdown
}
