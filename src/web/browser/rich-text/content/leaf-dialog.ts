/** The dialog for a selected image, formula or piece of HTML. */

import type { Node, ResolvedPos } from 'prosemirror-model'
import { Selection, type NodeSelection } from 'prosemirror-state'

import { trackRange } from '../../editor/anchors.ts'
import { openDialog, type DialogOptions } from '../../editor/dialog.ts'
import { editRichText } from '../../editor/insertion.ts'
import { insertBlocks } from './insert-blocks.ts'
import { getAttributes, nodes } from '../schema.ts'
import { deleteLeaf } from './media-editing.ts'

interface LeafDialogOptions extends Pick<DialogOptions, 'title' | 'content'> {
  /** Returns only the attributes that the user has changed, so that a co-author's changes to the others survive. */
  readonly readChanges: () => Record<string, string>
}

interface Found {
  readonly position: number
  readonly node?: Node
}

/** Finds an image by its URL in the block at a position. A co-author may have turned it into a figure, or back. */
function findImage($near: ResolvedPos, src: string | undefined): Found {
  const { parent, pos, doc, depth } = $near
  let found: Found = { position: pos }
  if (src === undefined || depth === 0) return found
  // The URL of a pasted image changes when it has been stored.
  if (parent.type === nodes.figure && (getAttributes(parent).src === src || !src.startsWith('/')))
    return { position: $near.before(), node: parent }
  doc.nodesBetween($near.before(1), $near.after(1), (node, position) => {
    if (getAttributes(node).src === src) found = { position, node }
  })
  return found
}

export function openLeafDialog(
  selection: NodeSelection,
  { title, content, readChanges }: LeafDialogOptions,
): void {
  const opened = selection.node
  // Only a figure's caption has positions in the source.
  const inset = Number(!opened.isLeaf)
  const readRange = trackRange({ from: selection.from + inset, to: selection.to - inset })
  function findLeaf(doc: Node): Found {
    const { from, to } = readRange()
    const node = doc.nodeAt(from)
    if (from < to && node?.type === opened.type) return { position: from, node }
    return findImage(doc.resolve(from), getAttributes(opened).src)
  }
  openDialog({
    title,
    content,
    apply() {
      const changes = readChanges()
      editRichText((tr) => {
        const { position, node } = findLeaf(tr.doc)
        const { type, attrs, marks, children } = node ?? opened
        const changed = type.create({ ...attrs, ...changes }, children, marks)
        if (node?.type === nodes.figure) {
          for (const [name, value] of Object.entries(changes))
            tr.setNodeAttribute(position, name, value)
          tr.setSelection(Selection.near(tr.doc.resolve(position + node.nodeSize - 1)))
        } else if (node) {
          if (!changed.eq(node)) tr.replaceWith(position, position + 1, changed)
          tr.setSelection(Selection.near(tr.doc.resolve(position + 1)))
        } else if (!changed.eq(opened)) {
          // A co-author has deleted it. Restoring it keeps what was typed here.
          insertBlocks(tr, { from: position, to: position }, [
            (changed.isLeaf ? nodes.paragraph : nodes.gallery).create(null, changed),
          ])
        }
      })
      return true
    },
    remove() {
      editRichText((tr) => {
        const { position, node } = findLeaf(tr.doc)
        if (node) deleteLeaf(tr, position)
      })
    },
  })
}
