/** The dialog for a selected image, formula or piece of HTML. */

import type { Node } from 'prosemirror-model'
import { Selection, type NodeSelection } from 'prosemirror-state'

import { trackRange } from '../../editor/anchors.ts'
import { openDialog, type DialogOptions } from '../../editor/dialog.ts'
import { editRichText } from '../../editor/insertion.ts'
import { insertBlocks } from './insert-blocks.ts'
import { nodes } from '../schema.ts'
import { deleteLeaf } from './media-editing.ts'

interface LeafDialogOptions extends Pick<DialogOptions, 'title' | 'content'> {
  /** Returns only the attributes that the user has changed, so that a co-author's changes to the others survive. */
  readonly readChanges: () => Record<string, string>
}

export function openLeafDialog(
  selection: NodeSelection,
  { title, content, readChanges }: LeafDialogOptions,
): void {
  const readRange = trackRange(selection)
  function findLeaf(doc: Node): { position: number; node: Node | undefined } {
    const { from, to } = readRange()
    const node = doc.nodeAt(from)
    return {
      position: from,
      node: from < to && node?.type === selection.node.type ? node : undefined,
    }
  }
  openDialog({
    title,
    content,
    apply() {
      const changes = readChanges()
      editRichText((tr) => {
        const { position, node } = findLeaf(tr.doc)
        const { type, attrs, marks } = node ?? selection.node
        const changed = type.create({ ...attrs, ...changes }, null, marks)
        if (node) {
          if (!changed.eq(node)) tr.replaceWith(position, position + 1, changed)
          tr.setSelection(Selection.near(tr.doc.resolve(position + 1)))
        } else if (!changed.eq(selection.node)) {
          // A co-author has deleted it. Restoring it keeps what was typed here.
          insertBlocks(tr, { from: position, to: position }, [
            nodes.paragraph.create(null, changed),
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
