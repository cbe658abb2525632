/** Adds and deletes footnotes, and moves between a footnote and its reference. */

import type { Node, NodeType } from 'prosemirror-model'
import type { Command, Transaction } from 'prosemirror-state'

import { createFootnoteLabel } from '../../shared/footnote-label.ts'
import { countLinkDefinitions } from '../markdown/lex.ts'
import { getAttributes, nodes } from '../schema.ts'
import {
  findAncestor,
  openParagraph,
  placeCaret,
  toCommand,
  type Edit,
  type Located,
} from './edits.ts'

export const readLabel = (node: Node): string => getAttributes(node).label

export function findAll(doc: Node, type: NodeType, label?: string): Located[] {
  const found: Located[] = []
  doc.descendants((node, from) => {
    if (node.type === type && (label === undefined || readLabel(node) === label))
      found.push({ node, from, to: from + node.nodeSize })
  })
  return found
}

export const isLinkDefinitions = (node: Node | null): boolean =>
  node?.type === nodes.source && countLinkDefinitions(node.textContent) > 0

/** The position before the footnotes and link definitions that end the post. */
export function findBodyEnd(doc: Node): number {
  const last = doc.children.findLastIndex(
    (node) => node.type !== nodes.footnote && !isLinkDefinitions(node),
  )
  return doc.resolve(0).posAtIndex(last + 1)
}

/** The labels in the order in which the page numbers them. References in an unused footnote do not count. */
export function listReferencedLabels(doc: Node): string[] {
  const labels = new Set<string>()
  const footnotes = new Map<string, Node>()
  const visit = (node: Node): boolean => {
    if (node.type === nodes.footnoteReference) labels.add(readLabel(node))
    if (node.type !== nodes.footnote) return true
    if (!footnotes.has(readLabel(node))) footnotes.set(readLabel(node), node)
    return false
  }
  doc.descendants(visit)
  // The set grows during the loop.
  for (const label of labels) footnotes.get(label)?.descendants(visit)
  return [...labels]
}

function findFootnotePosition(doc: Node, label: string): number {
  const order = listReferencedLabels(doc)
  const later = order.slice(order.indexOf(label) + 1)
  const next = findAll(doc, nodes.footnote).find(({ node }) => later.includes(readLabel(node)))
  return next?.from ?? doc.content.size
}

/** Replaces the range with a reference, and adds its footnote if there is none. */
export function addReference(tr: Transaction, from: number, to: number, label: string): true {
  tr.replaceWith(from, to, nodes.footnoteReference.create({ label }))
  if (findAll(tr.doc, nodes.footnote, label).length === 0)
    tr.insert(
      findFootnotePosition(tr.doc, label),
      nodes.footnote.create({ label }, nodes.paragraph.create()),
    )
  return true
}

export function goToFootnote(tr: Transaction, label: string): boolean {
  const [footnote] = findAll(tr.doc, nodes.footnote, label)
  return footnote !== undefined && placeCaret(tr, footnote.to, -1)
}

export function goToReference(tr: Transaction, label: string): true {
  const [reference] = findAll(tr.doc, nodes.footnoteReference, label)
  return reference ? placeCaret(tr, reference.to) : openParagraph(tr, findBodyEnd(tr.doc))
}

/** Also deletes its references, unless another footnote has the same label. */
export function removeFootnote(tr: Transaction, position: number): true {
  const footnote = tr.doc.resolve(position + 1).parent
  const label = readLabel(footnote)
  placeCaret(tr.delete(position, position + footnote.nodeSize), position, -1)
  if (findAll(tr.doc, nodes.footnote, label).length > 0) return true
  for (const { from, to } of findAll(tr.doc, nodes.footnoteReference, label).toReversed())
    placeCaret(tr.delete(from, to), from)
  return true
}

export const addFootnote: Edit = (tr) => {
  const { $to, to } = tr.selection
  if (!$to.parent.type.contentMatch.matchType(nodes.footnoteReference)) return false
  const label = createFootnoteLabel()
  addReference(tr, to, to, label)
  return goToFootnote(tr, label)
}

/** Goes to the footnote of the reference next to the caret. */
export const followReference: Command = toCommand((tr) => {
  const { $from, empty } = tr.selection
  if (!empty) return false
  const candidates = [$from.nodeBefore, $from.nodeAfter]
  const reference = candidates.find((node) => node?.type === nodes.footnoteReference)
  return reference ? goToFootnote(tr, readLabel(reference)) : false
})

export const leaveFootnote: Command = toCommand((tr) => {
  const footnote = findAncestor(tr.selection.$from, nodes.footnote)
  return footnote !== undefined && goToReference(tr, readLabel(footnote.node))
})
