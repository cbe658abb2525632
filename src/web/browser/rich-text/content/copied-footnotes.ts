/** Copies and pastes footnotes together with their references. */

import { Fragment, Slice, type Node } from 'prosemirror-model'
import type { Transaction } from 'prosemirror-state'

import { createFootnoteLabel } from '../../shared/footnote-label.ts'
import { getAttributes, nodes } from '../schema.ts'

export const isFootnote = ({ type }: Node): boolean => type === nodes.footnote

const readLabels = (blocks: readonly Node[]): string[] =>
  blocks.filter(isFootnote).map((note) => getAttributes(note).label)

/** Renames pasted footnotes whose labels the post already uses, because the page shows one footnote for each label. */
function renameFootnotes(blocks: readonly Node[], tr: Transaction): readonly Node[] {
  const { doc } = tr
  const isMove = tr.getMeta('pasteCheck') === undefined
  const existing = readLabels(doc.children)
  // A footnote that is moved or pasted alone is meant for the reference that the post already has.
  const text = isMove || blocks.every(isFootnote) ? '' : doc.textContent
  const mentioned = new Set(text.match(/(?<=\[\^)[^[\]]+/g))
  const taken = readLabels(blocks).filter(
    (label) => existing.includes(label) || mentioned.has(label),
  )
  const renamed = new Map(taken.map((label) => [label, createFootnoteLabel()]))
  function rename(node: Node): Node {
    if (node.isText) return node
    const label = renamed.get(getAttributes(node).label)
    const content = Fragment.from(node.children.map(rename))
    return node.type.create(label ? { label } : node.attrs, content, node.marks)
  }
  return renamed.size === 0 ? blocks : blocks.map(rename)
}

/** Appends the footnotes that the slice refers to. */
export function includeFootnotes(slice: Slice, doc: Node): Slice {
  const missing = new Set<string>()
  slice.content.descendants((node) => {
    if (node.type === nodes.footnoteReference) missing.add(getAttributes(node).label)
  })
  for (const label of readLabels(slice.content.content)) missing.delete(label)
  const notes = doc.children.filter((node) => missing.has(getAttributes(node).label))
  if (notes.length === 0 || slice.content.firstChild?.type === nodes.row) return slice
  return new Slice(slice.content.append(Fragment.from(notes)), slice.openStart, 0)
}

/**
 * Adds footnotes to the end of the post, unless it has them already.
 * @returns the blocks to insert at the caret.
 */
export function storeFootnotes(tr: Transaction, blocks: readonly Node[]): readonly Node[] {
  if (blocks.every(isFootnote)) return renameFootnotes(blocks, tr)
  const isPresent = (block: Node): boolean =>
    isFootnote(block) && tr.doc.children.some((node) => node.eq(block))
  const renamed = renameFootnotes(
    blocks.filter((block) => !isPresent(block)),
    tr,
  )
  const notes = renamed.filter(isFootnote)
  if (notes.length > 0) tr.insert(tr.doc.content.size, notes)
  return renamed.filter((block) => !isFootnote(block))
}
