/** Reads and writes images, which the editor treats as single objects. */

import type { EditorState, TransactionSpec } from '@codemirror/state'

import { replaceCharacters } from './inline-edits.ts'
import { readSelected, splitLink } from './inline-model.ts'
import { findNode, type SyntaxNode, type TextRange } from './language.ts'
import type { Line } from './lines.ts'
import { escapeLabel, formatDestination, parseDestination, unescapeText } from './syntax.ts'

export interface ImageFields {
  readonly url: string
  readonly alt: string
  readonly caption: string
}

export type Image = ImageFields & TextRange

export function readImage(state: EditorState, node: SyntaxNode | undefined): Image | undefined {
  const parts = node && splitLink(node)
  if (!parts) return undefined
  const { label, url, title } = parts
  return {
    from: node.from,
    to: node.to,
    url: parseDestination(state.sliceDoc(url.from, url.to)),
    alt: unescapeText(state.sliceDoc(label.from, label.to)),
    caption: title ? unescapeText(state.sliceDoc(title.from + 1, title.to - 1)) : '',
  }
}

export function findImage(state: EditorState, position: number): Image | undefined {
  return readImage(state, findNode(state, Math.min(position, state.doc.length), /^Image$/))
}

export function findSelectedImage(state: EditorState): Image | undefined {
  const { from, to, empty } = state.selection.main
  const image = empty ? undefined : findImage(state, from + 1)
  return image?.from === from && image.to === to ? image : undefined
}

/** The blog uses a post's first image as its cover, wherever that is. */
export function findCover(state: EditorState): Image | undefined {
  for (const { index } of state.sliceDoc().matchAll(/!\[/g)) {
    const image = findImage(state, index + 1)
    if (image) return image
  }
  return undefined
}

/** Whether the line has only images. Text beside them would cost them their captions. */
export function isImageLine(state: EditorState, { format, content }: Line): boolean {
  if (format !== 'paragraph' || !state.sliceDoc(content.from, content.from + 3).includes('!['))
    return false
  return readSelected(state, content).every(
    ({ role, text }) => role !== 'text' || text.startsWith('!['),
  )
}

export function formatImage({ url, alt, caption }: ImageFields): string {
  const title = caption === '' ? '' : ` "${caption.replace(/["\\]/g, '\\$&')}"`
  return `![${escapeLabel(alt)}](${formatDestination(url)}${title})`
}

/** Also removes the paragraph, if the image is alone in it. */
export function removeImage(state: EditorState, { from, to }: TextRange): TransactionSpec {
  const startsBlock = /^\n*$/.test(state.sliceDoc(Math.max(0, from - 2), from))
  const [breaks = ''] = (startsBlock && /^\n+/.exec(state.sliceDoc(to, to + 2))) || []
  return replaceCharacters(state, [{ from, to: to + breaks.length, insert: [] }])
}
