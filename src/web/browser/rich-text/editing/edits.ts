/** Helpers for building one transaction from several edits. */

import type { Attrs, Node, NodeType, ResolvedPos } from 'prosemirror-model'
import { EditorState, Selection, type Command, type Transaction } from 'prosemirror-state'

import { getAttributes, nodes } from '../schema.ts'

/** Adds steps to a transaction. If it returns false, it does not apply and the transaction is discarded. */
export type Edit = (tr: Transaction) => boolean

export type Direction = -1 | 1

export function toCommand(edit: Edit): Command {
  return ({ tr }, dispatch) => {
    if (!edit(tr)) return false
    dispatch?.(tr.scrollIntoView())
    return true
  }
}

/** Runs a command as part of a transaction, on its selection or on another target. */
export function applyCommand(tr: Transaction, command: Command, target?: Selection): boolean {
  const state = EditorState.create({ doc: tr.doc, selection: target ?? tr.selection })
  return command(state, (result) => {
    for (const step of result.steps) tr.step(step)
    if (!target) tr.setSelection(result.selection.getBookmark().resolve(tr.doc))
  })
}

export function placeCaret(tr: Transaction, position: number, direction: Direction = 1): true {
  tr.setSelection(Selection.near(tr.doc.resolve(position), direction))
  return true
}

export function insertParagraph(tr: Transaction, position: number): true {
  return placeCaret(tr.insert(position, nodes.paragraph.create()), position)
}

/** Moves the caret to an empty paragraph at a position between blocks, and adds one if needed. */
export function openParagraph(tr: Transaction, position: number): true {
  const exists = isEmptyParagraph(tr.doc.nodeAt(position))
  return exists ? placeCaret(tr, position) : insertParagraph(tr, position)
}

export function setAttributes(tr: Transaction, position: number, attributes: Attrs): Transaction {
  return tr.setNodeMarkup(position, null, { ...tr.doc.nodeAt(position)?.attrs, ...attributes })
}

export interface Located {
  readonly node: Node
  readonly from: number
  readonly to: number
}

/** The innermost node of one of these types that contains the position. */
export function findAncestor($position: ResolvedPos, ...types: NodeType[]): Located | undefined {
  for (let { depth } = $position; depth > 0; depth--) {
    const node = $position.node(depth)
    if (types.includes(node.type))
      return { node, from: $position.before(depth), to: $position.after(depth) }
  }
  return undefined
}

export const isEmptyParagraph = (node: Node | null): boolean =>
  node?.type === nodes.paragraph && node.childCount === 0

export const isCallout = (node: Node): boolean => Boolean(getAttributes(node).callout)

export const isEmpty = (node: Node): boolean => !node.isLeaf && node.children.every(isEmpty)

export const isAtEdge = ($position: ResolvedPos, direction: Direction): boolean =>
  $position.pos === (direction < 0 ? $position.start() : $position.end())

/** A textblock's text, with one character per position. */
export const readText = (block: Node): string =>
  block.textBetween(0, block.content.size, null, ({ type }) =>
    type === nodes.lineBreak ? '\n' : '\ufffc',
  )
