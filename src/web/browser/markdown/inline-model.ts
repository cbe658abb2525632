/** Reads Markdown as rich text: a list of characters, each with its formats, and without the delimiters. */

import type { EditorState } from '@codemirror/state'

import { findNode, parseUpTo, textBlock, type SyntaxNode, type TextRange } from './language.ts'

export interface Format {
  readonly type: 'link' | 'strong' | 'em' | 'del' | 'code' | 'u' | 'sub' | 'sup'
  readonly open: string
  /** For a link, this includes the URL. */
  readonly close: string
}

export const formats = {
  strong: { type: 'strong', open: '**', close: '**' },
  em: { type: 'em', open: '*', close: '*' },
  del: { type: 'del', open: '~~', close: '~~' },
  code: { type: 'code', open: '`', close: '`' },
} as const

/** The formats that may be written as HTML. Markdown has no syntax for the last three. */
const htmlFormats: readonly Format[] = [
  formats.strong,
  formats.em,
  formats.del,
  ...(['u', 'sub', 'sup'] as const).map((type) => ({
    type,
    open: `<${type}>`,
    close: `</${type}>`,
  })),
]

/** Formatted text, including its delimiters. */
export interface Span extends TextRange {
  readonly format: Format
  readonly content: TextRange
}

/** A code point, or something else that cannot be split, such as an image or an escape. */
export interface Character {
  readonly text: string
  /** `structure` is whatever cannot be formatted, such as line breaks, list markers and code blocks. */
  readonly role: 'text' | 'space' | 'structure'
  readonly formats: readonly Format[]
  /** Absent if it is not in the document yet. */
  readonly source?: TextRange | undefined
}

type SourceCharacter = Character & { readonly source: TextRange }

export const formatKey = ({ type, close }: Format): string => (type === 'link' ? close : type)

export const includesFormat = (list: readonly Format[], format: Format): boolean =>
  list.some((each) => formatKey(each) === formatKey(format))

/** Bold and italic are invisible on a space, so they continue across one. */
export const isEmphasis = ({ type }: Format): boolean => type === 'strong' || type === 'em'

const typeByNode: Readonly<Record<string, Format['type']>> = {
  StrongEmphasis: 'strong',
  Emphasis: 'em',
  Strikethrough: 'del',
  InlineCode: 'code',
}

/** The parts of an inline link or image. Undefined for a reference, or for text in brackets. */
export function splitLink(node: SyntaxNode) {
  const [open, close] = node.getChildren('LinkMark')
  const url = node.getChildren('URL').find(({ from }) => close && from > close.from)
  if (!open || !close || !url) return undefined
  return { label: { from: open.to, to: close.from }, url, title: node.getChild('LinkTitle') }
}

function readHtmlSpan(state: EditorState, node: SyntaxNode): Span | undefined {
  const tag = state.sliceDoc(node.from, node.to)
  const format = htmlFormats.find(({ type }) => tag === `<${type}>`)
  for (let end = node.nextSibling; format && end; end = end.nextSibling) {
    if (state.sliceDoc(end.from, end.to) === `</${format.type}>`)
      return { from: node.from, to: end.to, format, content: { from: node.to, to: end.from } }
  }
  return undefined
}

function readSpan(state: EditorState, node: SyntaxNode): Span | undefined {
  const { name, from, to, firstChild, lastChild } = node
  if (name === 'HTMLTag') return readHtmlSpan(state, node)
  const type = name === 'Link' ? 'link' : typeByNode[name]
  if (!type || !firstChild || !lastChild) return undefined
  // Markdown strips one space from each end of code.
  const padding = Number(
    type === 'code' && /^ .*\S.* $/.test(state.sliceDoc(firstChild.to, lastChild.from)),
  )
  const content =
    type === 'link'
      ? splitLink(node)?.label
      : { from: firstChild.to + padding, to: lastChild.from - padding }
  if (!content) return undefined
  const [open, close] = [state.sliceDoc(from, content.from), state.sliceDoc(content.to, to)]
  return { from, to, content, format: { type, open, close } }
}

/** Extends a range to whole lines and paragraphs. */
export function extendToBlocks(state: EditorState, { from, to }: TextRange): TextRange {
  return {
    from: state.doc.lineAt(findNode(state, from, textBlock)?.from ?? from).from,
    to: state.doc.lineAt(findNode(state, to, textBlock)?.to ?? to).to,
  }
}

/** The spans that overlap or touch the range, outer ones first. */
export function findSpans(state: EditorState, range: TextRange): Span[] {
  const spans: Span[] = []
  const blocks = extendToBlocks(state, range)
  parseUpTo(state, blocks.to).iterate({
    ...blocks,
    enter({ node }) {
      const span = readSpan(state, node)
      if (span && span.content.from < span.content.to) spans.push(span)
      return node.name !== 'Image'
    },
  })
  return spans.filter(({ from, to }) => from <= range.to && to >= range.from)
}

/** @param range - whole blocks. */
export function readCharacters(state: EditorState, range: TextRange): SourceCharacter[] {
  const source = state.sliceDoc(range.from, range.to)
  const offset = (position: number): number => Math.max(0, position - range.from)
  const roles = Array.from<Character['role'] | 'delimiter'>({ length: source.length })
  const applied = Array.from(roles, (): readonly Format[] => [])
  const lengths = new Map<number, number>()
  parseUpTo(state, range.to).iterate({
    ...range,
    enter({ name, from, to, node }) {
      if (textBlock.test(name)) roles.fill('text', offset(from), offset(to))
      else if (/^(?:QuoteMark|HeaderMark|TaskMarker|HardBreak)$/.test(name))
        roles.fill('structure', offset(from), offset(to))
      else if (name === 'Escape' || (name === 'Image' && splitLink(node)))
        lengths.set(offset(from), to - from)
    },
  })
  for (const { from, to, content, format } of findSpans(state, range)) {
    roles.fill('delimiter', offset(from), offset(content.from))
    roles.fill('delimiter', offset(content.to), offset(to))
    for (let at = offset(content.from); at < offset(content.to); at++) {
      const outer = applied[at] ?? []
      if (!includesFormat(outer, format)) applied[at] = [...outer, format]
    }
  }
  const characters: SourceCharacter[] = []
  for (let at = 0, length = 1; at < source.length; at += length) {
    length = lengths.get(at) ?? ((source.codePointAt(at) ?? 0) > 0xffff ? 2 : 1)
    const text = source.slice(at, at + length)
    let role = roles[at] ?? 'structure'
    if (role === 'delimiter') continue
    if (text.trim() === '') {
      const isIndent = roles[at - 1] !== 'delimiter' && characters.at(-1)?.role === 'structure'
      role = text === '\n' || isIndent || roles[at] === 'structure' ? 'structure' : 'space'
    }
    const from = range.from + at
    characters.push({ text, role, formats: applied[at] ?? [], source: { from, to: from + length } })
  }
  return characters
}

const isWithin = ({ source }: Character, { from, to }: TextRange): boolean =>
  source !== undefined && source.to > from && source.from < to

export function readSelected(state: EditorState, range: TextRange): SourceCharacter[] {
  return readCharacters(state, extendToBlocks(state, range)).filter((each) => isWithin(each, range))
}

/** The characters on either side of a position, in the same block. */
export function readAround(state: EditorState, position: number) {
  const all = readCharacters(state, extendToBlocks(state, { from: position, to: position }))
  const before = all.filter(({ source }) => source.to <= position)
  return { before, after: all.slice(before.length) }
}

/** The formats of text that replaces the range. Links and code do not grow at their ends. */
export function inheritFormats(state: EditorState, range: TextRange): readonly Format[] {
  if (findSpans(state, range).length === 0) return []
  const selected = readSelected(state, range).filter(({ role }) => role !== 'structure')
  const { before, after } = readAround(state, range.from)
  const neighbours = selected.length > 0 ? selected : [before.at(-1), after[0]]
  const first = neighbours.find((each) => each && each.role !== 'structure')
  return (first?.formats ?? []).filter(
    (format) =>
      isEmphasis(format) || neighbours.every((each) => includesFormat(each?.formats ?? [], format)),
  )
}

export function createText(text: string, applied: readonly Format[]): Character[] {
  return Array.from(text, (each) => ({
    text: each,
    role: each.trim() === '' ? 'space' : 'text',
    formats: applied,
  }))
}

export function createStructure(text: string): Character[] {
  return text === '' ? [] : [{ text, role: 'structure', formats: [] }]
}
