/**
 * Follows list items through an edit, so that they keep their markers. Markdown ignores every number but a list's
 * first, and renumbering the others would conflict with a co-author's edits.
 */

import type { Node } from 'prosemirror-model'

import { getAttributes, nodes, type ListSpelling } from '../schema.ts'
import { getUnitEnd, getUnitStart, type MappedText } from './units.ts'

interface Item {
  readonly node: Node
  readonly list: Node
  readonly index: number
  readonly depth: number
}

/** By the unit that starts each item. */
export type Items = ReadonlyMap<number, Item>
export type ItemSpellings = ReadonlyMap<Node, ListSpelling>

/**
 * What items had before they came to start a list. Deleting an item with Backspace splits its list for one keystroke,
 * after which the next item gets its number back.
 */
const formerSpellings = new WeakMap<Node, ListSpelling>()

const markerPattern = /( {0,3})([-*+]|\d{1,9}[.)])( {1,4}|\t)?/g

export function findItems(blocks: readonly Node[]): Items {
  const items = new Map<number, Item>()
  let unit = 0
  function visit(parent: Node, depth: number): void {
    if (parent.isTextblock) unit += parent.nodeSize
    else
      for (const [index, node] of parent.children.entries()) {
        if (node.type === nodes.item) items.set(unit, { node, list: parent, index, depth })
        visit(node, depth + 1)
      }
  }
  for (const block of blocks) visit(block, 0)
  return items
}

/** Reads the source, because attributes do not follow a change that affects only the spelling. */
export function readSpellings(items: Items, { text, spans }: MappedText): ItemSpellings {
  const spellings = new Map<Node, ListSpelling>()
  for (const [unit, { node, list, depth }] of items) {
    const syntax = text.slice(getUnitEnd(spans, unit - 1), getUnitStart(spans, unit))
    const [, indent, symbol, spaces] = [...syntax.matchAll(markerPattern)].at(-1) ?? []
    if (symbol === undefined) continue
    const { marker = '- ', isLoose = false } = getAttributes(list).listSpelling ?? {}
    const [before = '', after = ''] = marker.split(/\S+/)
    // A nested item's indentation includes its parent's, and an empty item's spaces are not all syntax.
    const start = depth === 0 ? indent : undefined
    const end = node.child(0).childCount > 0 ? spaces : undefined
    spellings.set(node, { marker: (start ?? before) + symbol + (end ?? after), isLoose })
  }
  return spellings
}

const isNumbered = ({ list }: Item): boolean => getAttributes(list).start !== null

/** Returns the spellings of the edited document's items, except for those that are new or have another level or type. */
export function carrySpellings(
  spellings: ItemSpellings,
  items: Items,
  findOld: (unit: number) => Item | undefined,
): ItemSpellings {
  const carried = new Map<Node, ListSpelling>()
  for (const [unit, item] of items) {
    const old = findOld(unit)
    const spelling = old && spellings.get(old.node)
    if (!spelling || old.depth !== item.depth || isNumbered(old) !== isNumbered(item)) continue
    const { node, list, index } = item
    if (index === 0 && old.index > 0) formerSpellings.set(node, spelling)
    const isRejoined = old.index === 0 && index > 0 && carried.has(list.child(0))
    carried.set(node, isRejoined ? (formerSpellings.get(node) ?? spelling) : spelling)
  }
  return carried
}
