import { Fragment, type Node } from 'prosemirror-model'

import { getAttributes, nodes } from '../schema.ts'

const readLabels = (blocks: readonly Node[]): string[] =>
  blocks.filter(({ type }) => type === nodes.footnote).map((note) => getAttributes(note).label)

/** Renames pasted footnotes whose labels the post already uses, because the page shows one footnote for each label. */
export function renameFootnotes(blocks: readonly Node[], doc: Node): readonly Node[] {
  const existing = readLabels(doc.children)
  const pasted = readLabels(blocks)
  const used = new Set([...existing, ...pasted])
  const renamed = new Map<string, string>()
  let number = 1
  for (const label of pasted.filter((each) => existing.includes(each))) {
    while (used.has(String(number))) number++
    renamed.set(label, String(number++))
  }
  function rename(node: Node): Node {
    if (node.isText) return node
    const label = renamed.get(getAttributes(node).label)
    const content = Fragment.from(node.children.map(rename))
    return node.type.create(label ? { label } : node.attrs, content, node.marks)
  }
  return renamed.size === 0 ? blocks : blocks.map(rename)
}
