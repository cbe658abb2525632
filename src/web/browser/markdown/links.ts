/** Reads, adds, changes and removes links. */

import type { EditorState } from '@codemirror/state'

import { formatRange, type Edit } from './inline-edits.ts'
import {
  createText,
  findSpans,
  inheritFormats,
  readSelected,
  splitLink,
  type Format,
} from './inline-model.ts'
import { findNode, type TextRange } from './language.ts'
import { replaceRange } from './replace-range.ts'
import { formatDestination, parseDestination, unescapeText } from './syntax.ts'

export interface Link extends TextRange {
  readonly text: string
  /** Empty if the text is not a link yet. */
  readonly url: string
  /** The source after the URL, which includes any title. */
  readonly suffix: string
}

/** The link that contains the range, or else the range's text. */
export function readLink(state: EditorState, range: TextRange): Link {
  const span = findSpans(state, range).find(
    ({ format, from, to }) => format.type === 'link' && from <= range.from && range.to <= to,
  )
  const node = span && findNode(state, span.content.from, /^Link$/)
  const url = node && splitLink(node)?.url
  const { from, to } = span ?? range
  const characters = readSelected(state, { from, to })
  const text = characters.map((each) => (each.role === 'structure' ? ' ' : unescapeText(each.text)))
  return {
    from,
    to,
    text: text.join(''),
    url: url ? parseDestination(state.sliceDoc(url.from, url.to)) : '',
    suffix: url ? state.sliceDoc(url.to, to) : ')',
  }
}

/** Unchanged text keeps its formatting. */
export function setLink(state: EditorState, link: Link, url: string, text = link.text): Edit {
  const format: Format = {
    type: 'link',
    open: '[',
    close: `](${formatDestination(url)}${link.suffix}`,
  }
  if (text === link.text) return formatRange(state, link, 'link', format)
  const inherited = inheritFormats(state, link).filter(({ type }) => type !== 'link')
  const isCode = inherited.some(({ type }) => type === 'code')
  const label = createText(text, [...inherited, format]).map((each) =>
    !isCode && /[*_`<\\]/.test(each.text) ? { ...each, text: `\\${each.text}` } : each,
  )
  return replaceRange(state, link, label)
}

export const removeLink = (state: EditorState, link: Link): Edit => formatRange(state, link, 'link')
