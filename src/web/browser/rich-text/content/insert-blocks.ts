/** Fits pasted or uploaded blocks into the paragraph, heading, list or table cell at a position. */

import { Fragment, Slice, type Node, type ResolvedPos } from 'prosemirror-model'
import { Selection, type Transaction } from 'prosemirror-state'
import { liftTarget } from 'prosemirror-transform'

import type { TextRange } from '../../editor/body-view.ts'
import { getAttributes, marks, nodes } from '../schema.ts'
import { storeFootnotes } from './copied-footnotes.ts'
import { toInlineImage } from './figures.ts'
import { leaveMedia } from './media-editing.ts'
import { isMediaParagraph, isTextParagraph, readEmbed } from './media.ts'
import { createLine, joinLines } from './plain-text.ts'

/** The inline content of each line in a block. List markers and checkboxes become text. */
function readLines(block: Node, bullet = '•'): Node[][] {
  const start = getAttributes(block).start ?? null
  if (block.type === nodes.list)
    return block.children.flatMap((item, index) => {
      const [first = [], ...rest] = readLines(item, bullet)
      const { checked } = getAttributes(item)
      const marker = start === null ? bullet : `${start + index}.`
      const checkbox = checked === null ? '' : checked ? '☑ ' : '☐ '
      return [[...createLine(`${marker} ${checkbox}`), ...first], ...rest]
    })
  if (block.type.spec.code)
    return block.textContent.split('\n').map((line) => createLine(line, [marks.code.create()]))
  if (!block.isTextblock) return block.children.flatMap((child) => readLines(child, bullet))
  const lines: Node[][] = block.type === nodes.figure ? [[toInlineImage(block)], []] : [[]]
  for (const child of block.children) {
    if (child.type === nodes.lineBreak) lines.push([])
    else lines.at(-1)?.push(child)
  }
  return lines
}

/** @returns the range of the inserted text. */
function replace(tr: Transaction, from: number, to: number, slice: Slice): TextRange {
  const stepCount = tr.steps.length
  tr.replace(from, to, slice)
  const start = Selection.near(tr.doc.resolve(from)).from
  let end = start
  tr.mapping.maps[stepCount]?.forEach((_from, _to, newFrom, newTo) => {
    if (newFrom <= from) end = newTo
  })
  const $end = tr.doc.resolve(end)
  return { from: start, to: (Selection.findFrom($end, -1, true) ?? Selection.near($end)).to }
}

/** Unformatted text continues the formatting around it, as typed text does. */
function insertInline(tr: Transaction, $at: ResolvedPos, content: readonly Node[]): TextRange {
  const inherited = (tr.storedMarks ?? $at.marks()).filter(
    (mark) => mark.type !== marks.link || mark.isInSet($at.nodeAfter?.marks ?? []),
  )
  const marked = content.map((node) =>
    node.isText && node.marks.length === 0 ? node.mark(inherited) : node,
  )
  return replace(tr, $at.pos, $at.pos, new Slice(Fragment.from(marked), 0, 0))
}

/** Each line becomes an item. */
function insertItems(tr: Transaction, $at: ResolvedPos, blocks: readonly Node[]): TextRange {
  const checked = getAttributes($at.node(-1)).checked === null ? null : false
  const items = blocks.flatMap((block) => {
    if (block.type === nodes.list) return block.children
    return readLines(block).map((line) =>
      nodes.item.create({ checked }, nodes.paragraph.create(null, line)),
    )
  })
  const [first] = items
  if (first && $at.parent.content.size === 0 && getAttributes(first).checked !== null)
    tr.setNodeMarkup($at.before(-1), null, first.attrs)
  const { content, openStart, openEnd } = Slice.maxOpen(Fragment.from(items), false)
  // Without its marker, the first item would join the word before it.
  const startsItem = blocks[0]?.type === nodes.list && $at.nodeBefore !== null
  return replace(tr, $at.pos, $at.pos, new Slice(content, startsItem ? 0 : openStart, openEnd))
}

/** Whether the list at the position would show the items of a numbered list with other numbers. */
function changesNumbers($at: ResolvedPos, blocks: readonly Node[]): boolean {
  const next =
    (getAttributes($at.node(-2)).start ?? NaN) + $at.index(-2) + Number($at.nodeBefore !== null)
  return blocks.some((block, index) => {
    const start = getAttributes(block).start ?? null
    return start !== null && (index > 0 || start !== next || $at.index(-1) > 0)
  })
}

/** Splits the block at the position. Paragraphs of text at either end join its two halves. */
function insertBetween(tr: Transaction, $at: ResolvedPos, blocks: readonly Node[]): TextRange {
  const { parent, nodeBefore, nodeAfter } = $at
  const [first = parent] = blocks
  const last = blocks.at(-1) ?? first
  const isAboveHeading = parent.type === nodes.heading && !nodeBefore && nodeAfter !== null
  const joinsStart = isTextParagraph(first) && !isAboveHeading
  const joinsEnd = isTextParagraph(last) && !isAboveHeading
  // Elsewhere than at the end of the post, an unused empty paragraph would be published.
  const isAtEnd = $at.after() === tr.doc.content.size
  const endsInText = joinsEnd || [nodes.heading, nodes.list, nodes.quote].includes(last.type)
  const needsParagraph =
    !nodeAfter && !endsInText && (isAtEnd || last.isLeaf || readEmbed(last) !== undefined)
  const content = Fragment.from(needsParagraph ? [...blocks, nodes.paragraph.create()] : blocks)
  const from = joinsStart || nodeBefore ? $at.pos : $at.before()
  if (isAboveHeading) return replace(tr, from, from, new Slice(content, 0, 0))
  const to = joinsEnd || nodeAfter ? $at.pos : $at.after()
  return replace(tr, from, to, new Slice(content, Number(joinsStart), Number(joinsEnd)))
}

/** Adds a paragraph if the position is between blocks, in code or beside an image. */
function findTextPosition(tr: Transaction, position: number): ResolvedPos {
  const $at = tr.doc.resolve(position)
  const isInText = $at.parent.isTextblock && !$at.parent.type.spec.code && !readEmbed($at.parent)
  if (isInText || $at.parent.type === nodes.gallery) {
    const outside = leaveMedia(tr, position)
    return tr.doc.resolve(outside)
  }
  const boundary = $at.parent.isTextblock ? $at.after() : position
  tr.insert(boundary, nodes.paragraph.create())
  return Selection.near(tr.doc.resolve(boundary)).$from
}

function insertAt(
  tr: Transaction,
  $at: ResolvedPos,
  blocks: readonly Node[],
  bullet?: string,
): TextRange {
  const { parent } = $at
  const [first = parent] = blocks
  const lines = blocks.flatMap((block) => readLines(block, bullet))
  // A block that is flattened must not join the word before it.
  if (
    first.type !== nodes.paragraph &&
    (lines.length > 1 || !first.isTextblock) &&
    $at.nodeBefore?.isText
  )
    lines.unshift([])
  if (parent.type === nodes.figure) {
    const content = joinLines(lines)
    const isText = blocks.length === 1 && (isTextParagraph(first) || first.type === nodes.heading)
    // Formatting does not move pasted lines out of the caption.
    const isPasted = tr.getMeta('pasteCheck') !== undefined && content.some((node) => node.isText)
    const staysInside =
      isText || (isPasted && ($at.nodeAfter !== null || first.type === nodes.list))
    if (staysInside && parent.type.validContent(Fragment.from(content)))
      return insertInline(tr, $at, content)
    // A caption is one paragraph without images or footnotes. Anything else goes below it.
    return insertAt(tr, findTextPosition(tr, $at.after()), blocks)
  }
  const isEmpty = parent.content.size === 0
  const isPhrase =
    blocks.length === 1 &&
    lines.length === 1 &&
    first.isTextblock &&
    (isEmpty ? isTextParagraph(first) : !isMediaParagraph(first) && !first.type.spec.code)
  if (isPhrase || parent.type === nodes.cell) return insertInline(tr, $at, joinLines(lines))

  if ($at.node(-1).type === nodes.item) {
    // Items that are moved within the post take the numbers of their new place.
    const staysApart = tr.getMeta('pasteCheck') !== undefined && changesNumbers($at, blocks)
    if (!staysApart && blocks.every((block) => isTextParagraph(block) || block.type === nodes.list))
      return insertItems(tr, $at, blocks)
    // Other blocks replace an empty item.
    const range = isEmpty && $at.node(-1).childCount === 1 ? $at.blockRange() : null
    const depth = range && liftTarget(range)
    if (range && depth !== null) {
      const position = tr
        .lift(range, depth)
        .mapping.slice(tr.steps.length - 1)
        .map($at.pos)
      const { start } = getAttributes($at.node(-2))
      // The items after the split continue the numbers before it.
      if (start !== null && $at.indexAfter(-2) < $at.node(-2).childCount)
        tr.setNodeAttribute(position + 1, 'start', start + $at.index(-2))
      return insertBetween(tr, tr.doc.resolve(position), blocks)
    }
  }
  const [firstLine, ...otherLines] = readLines(first)
  if (parent.type === nodes.heading && isTextParagraph(first) && otherLines.length > 0) {
    const split = [firstLine, joinLines(otherLines)].map((each) => first.copy(Fragment.from(each)))
    return insertBetween(tr, $at, [...split, ...blocks.slice(1)])
  }
  return insertBetween(tr, $at, blocks)
}

/**
 * Replaces the range. A caret at its end moves to the end of the blocks.
 * @returns the range of the inserted text.
 */
export function insertBlocks(
  tr: Transaction,
  range: TextRange,
  blocks: readonly Node[],
  plainText = tr.doc.textBetween(range.from, range.to, '\n'),
): TextRange {
  if (blocks.length === 0) return range
  const movesCaret = tr.selection.to === range.to
  tr.delete(range.from, range.to)
  const content = storeFootnotes(tr, blocks)
  // A dash may be a minus sign, so a flattened list has dashes only if its plain text does.
  const bullet = /^[ \t>]*([-+])\s/m.exec(plainText)?.[1]
  const inserted = insertAt(tr, findTextPosition(tr, range.from), content, bullet)
  if (movesCaret) tr.setSelection(Selection.near(tr.doc.resolve(inserted.to)))
  return inserted
}
