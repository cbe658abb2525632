/** Commands for figures, whose captions are edited in place. */

import type { Node, ResolvedPos } from 'prosemirror-model'
import { NodeSelection, TextSelection, type Selection, type Transaction } from 'prosemirror-state'

import { findEmbedCard } from '../../../../content/markdown/embeds.ts'
import {
  insertParagraph,
  isAtEdge,
  openParagraph,
  placeCaret,
  toCommand,
} from '../editing/edits.ts'
import { getAttributes, marks, nodes, schema } from '../schema.ts'
import { isGap, isMediaParagraph, readEmbed } from './media.ts'

export const isFigureSelection = (selection: Selection): selection is NodeSelection =>
  selection instanceof NodeSelection && selection.node.type === nodes.figure

const listImages = ({ children }: Node): Node[] =>
  children.filter(({ type }) => type === nodes.image)

function toFigure(image: Node): Node {
  const { src, alt, title } = getAttributes(image)
  const link = marks.link.isInSet(image.marks)
  const href = link ? getAttributes(link).href : ''
  return nodes.figure.create({ src, alt, href }, title === '' ? null : schema.text(title))
}

/** The image without its caption, for a place that allows no figure. */
export function toInlineImage(figure: Node): Node {
  const { src, alt, href } = getAttributes(figure)
  return nodes.image.create({ src, alt }, null, href === '' ? [] : [marks.link.create({ href })])
}

/** Whether the position is in a paragraph of images that figures can replace. */
export function canAddCaptions($position: ResolvedPos): boolean {
  const { children } = $position.parent
  const fits = (child: Node): boolean => {
    if (child.type !== nodes.image) return isGap(child) && child.type !== nodes.inlineSource
    const { src } = getAttributes(child)
    return src !== '' && !findEmbedCard(src)
  }
  if (!isMediaParagraph($position.parent) || !children.every(fits)) return false
  const index = $position.index(-1)
  return $position.node(-1).canReplaceWith(index, index + 1, nodes.gallery)
}

/** A selection in the paragraph moves to the end of its image's caption. */
export function convertToFigures(tr: Transaction, $position: ResolvedPos): void {
  const { parent } = $position
  const { $to } = tr.selection
  const gallery = nodes.gallery.create(null, listImages(parent).map(toFigure))
  if (!tr.docChanged && gallery.textContent === '') tr.setMeta('opensCaption', $to.pos)
  tr.replaceWith($position.before(), $position.after(), gallery)
  if (!$to.sameParent($position)) return
  const count = listImages(parent.cut(0, $to.parentOffset)).length
  placeCaret(tr, tr.doc.resolve($position.start()).posAtIndex(count || 1), -1)
}

/** Deleting a selection joins the blocks at its ends. If one of them is a figure, this separates them again. */
export function separateCaption(tr: Transaction, { $from, $to }: Selection): void {
  const { $head } = tr.selection
  const { parent } = $head
  const rest = $to.parent.cut($to.parentOffset)
  const isJoined =
    parent.sameMarkup($from.parent) && parent.content.cut($head.parentOffset).eq(rest.content)
  if (!isJoined || !rest.isTextblock || rest.childCount === 0 || parent.sameMarkup(rest)) return
  const isInCaption = parent.type === nodes.figure
  const end = $head.after(parent.type === nodes.cell ? 1 : $head.depth - Number(isInCaption))
  if (rest.type !== nodes.figure)
    tr.insert(end, rest.type === nodes.cell ? nodes.paragraph.create(null, rest.content) : rest)
  else if (isInCaption) tr.insert($head.after(), rest)
  else if (
    $to.indexAfter(-1) < $to.node(-1).childCount &&
    tr.doc.nodeAt(end)?.type === nodes.gallery
  )
    tr.insert(end + 1, rest)
  else tr.insert(end, nodes.gallery.create(null, rest))
  tr.delete($head.pos, $head.end())
}

/** Goes to the caption of the selected image. */
export const editCaption = toCommand((tr) => {
  const { selection } = tr
  if (!(selection instanceof NodeSelection)) return false
  if (selection.node.type === nodes.figure) return placeCaret(tr, selection.to, -1)
  if (!canAddCaptions(selection.$from)) return false
  convertToFigures(tr, selection.$from)
  return true
})

/** Select All stays within a caption, as it does in a form field. */
export const selectCaption = toCommand((tr) => {
  const { $from, $to } = tr.selection
  if ($from.parent.type !== nodes.figure || !$from.sameParent($to)) return false
  tr.setSelection(TextSelection.create(tr.doc, $from.start(), $from.end()))
  return true
})

/** Goes to the gallery's next caption, the text below or a new paragraph, which is above if the caret starts the text. */
export const leaveCaption = toCommand((tr) => {
  const { $from, empty } = tr.selection
  if (isFigureSelection(tr.selection)) return openParagraph(tr, $from.after())
  if ($from.parent.type !== nodes.figure) return false
  if (empty && $from.index(-1) === 0 && isAtEdge($from, -1) && !isAtEdge($from, 1))
    return insertParagraph(tr, $from.before(-1))
  const next = $from.node(-1).maybeChild($from.index(-1) + 1)
  if (next) return placeCaret(tr, $from.after() + next.nodeSize, -1)
  const end = $from.after(-1)
  const below = tr.doc.nodeAt(end)
  const textTypes = [nodes.paragraph, nodes.heading, nodes.list, nodes.quote]
  const isText =
    below && textTypes.includes(below.type) && !isMediaParagraph(below) && !readEmbed(below)
  return isText ? placeCaret(tr, end) : openParagraph(tr, end)
})
