/** Compares nodes by what the page shows. Nodes that differ only in their spelling are equivalent. */

import type { Mark, Node } from 'prosemirror-model'

import { marks, nodes } from '../schema.ts'

export const isSpace = (character = ''): boolean => /[ \t\n\u00a0]/.test(character)

/** Identifies the type and attributes. */
export function getMarkupKey({ type, attrs }: Node | Mark): string {
  return type.name + JSON.stringify({ ...attrs, spelling: undefined, listSpelling: undefined })
}

/**
 * Returns one key for each character and inline leaf.
 *
 * @param hasSpaceMarks - whether the formatting of white space counts. Markdown cannot express it at the edge of a span.
 */
export function listInlineKeys(block: Node, hasSpaceMarks: boolean): string[] {
  if (block.type.spec.code) return block.textContent.split('')
  return block.children.flatMap((node) => {
    const applied = node.isText ? node.marks : marks.code.removeFromSet(node.marks)
    const format = applied.map(getMarkupKey).join()
    const spaceFormat = hasSpaceMarks ? format : ''
    if (node.text === undefined)
      return getMarkupKey(node) + (node.type === nodes.lineBreak ? spaceFormat : format)
    return node.text
      .split('')
      .map((each) => (/\s/.test(each) ? (isSpace(each) ? ' ' : each) + spaceFormat : each + format))
  })
}

export function isEquivalent(a: Node, b: Node): boolean {
  if (a.eq(b)) return true
  if (a.nodeSize !== b.nodeSize || getMarkupKey(a) !== getMarkupKey(b)) return false
  if (!a.isTextblock) return areEquivalent(a.children, b.children)
  return listInlineKeys(a, false).join('\0') === listInlineKeys(b, false).join('\0')
}

export function areEquivalent(a: readonly Node[], b: readonly Node[]): boolean {
  return a.length === b.length && a.every((node, index) => b[index] && isEquivalent(node, b[index]))
}

/** Counts the elements at each end that an edit leaves in place. */
export function countUnchanged<T>(
  before: readonly T[],
  after: readonly T[],
): [head: number, tail: number] {
  const most = Math.min(before.length, after.length)
  let head = 0
  let tail = 0
  while (head < most && before[head] === after[head]) head++
  while (tail < most - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return [head, tail]
}
