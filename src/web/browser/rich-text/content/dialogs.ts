/** Opens the dialogs for images, embeds, formulas and inline HTML. */

import type { Node } from 'prosemirror-model'
import { NodeSelection, type Command } from 'prosemirror-state'

import { findEmbedCard } from '../../../../content/markdown/embeds.ts'
import { createField, createSourceField, openDialog } from '../../editor/dialog.ts'
import { editRichText } from '../../editor/insertion.ts'
import { completeUrl } from '../../shared/urls.ts'
import { createElement } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { getAttributes, nodes, schema } from '../schema.ts'
import { clearSelection } from './clipboard.ts'
import { createFormulaPreview } from './formula-preview.ts'
import { editImage } from './image-dialog.ts'
import { insertBlocks } from './insert-blocks.ts'
import { openLeafDialog } from './leaf-dialog.ts'
import { readEmbed } from './media.ts'

const labels = messages.editorScript

export function splitFormula(source: string): { open: string; tex: string; close: string } {
  const delimited = /^((?:\$[$`]?|\\+[([])\s*(?!\s))(|[^]*?\S)(\s*(?:[$`]?\$|\\+[)\]]))$/
  const [, open = '', tex = source, close = ''] = delimited.exec(source) ?? []
  return { open, tex, close }
}

function createFormulaField(tex: string) {
  const { field, input } = createSourceField('LaTeX', tex)
  const preview = createFormulaPreview()
  input.placeholder = 'E = mc^2'
  input.oninput = () => preview.update(splitFormula(input.value.trim()).tex)
  preview.update(tex)
  field.append(preview.element)
  return { field, input }
}

function editSource(selection: NodeSelection): void {
  const { source } = getAttributes(selection.node)
  const isFormula = selection.node.type === nodes.formula
  const { open, tex, close } = isFormula
    ? splitFormula(source)
    : { open: '', tex: source, close: '' }
  const { field, input } = isFormula ? createFormulaField(tex) : createSourceField('HTML', source)
  openLeafDialog(selection, {
    title: isFormula ? labels.formula : labels.edit,
    content: [field],
    readChanges: () => (input.value === tex ? {} : { source: open + input.value.trim() + close }),
  })
}

export const editSelectedLeaf: Command = ({ selection }) => {
  if (!(selection instanceof NodeSelection)) return false
  const { type } = selection.node
  if (type === nodes.image || type === nodes.figure) editImage(selection)
  else if (type === nodes.formula || type === nodes.inlineSource) editSource(selection)
  else return false
  return true
}

function createFormula(tex: string, isDisplay: boolean): Node {
  if (isDisplay) return nodes.codeBlock.create({ info: 'math' }, schema.text(tex))
  const source = `$$${tex.replace(/\s+/g, ' ')}$$`
  return nodes.paragraph.create(null, nodes.formula.create({ source }))
}

export const editFormula: Command = (state, dispatch) => {
  const { selection, doc } = state
  if (!dispatch) return true
  if (selection instanceof NodeSelection && selection.node.type === nodes.formula)
    return editSelectedLeaf(state)
  const { parent } = selection.$from
  const { field, input } = createFormulaField(doc.textBetween(selection.from, selection.to, '\n'))
  const display = createElement('input', {
    type: 'checkbox',
    checked: parent.type === nodes.paragraph && parent.content.size === 0,
    disabled: parent.type === nodes.cell || parent.type === nodes.figure,
  })
  openDialog({
    title: labels.formula,
    content: [
      field,
      createElement('label', { className: 'option' }, display, labels.displayFormula),
    ],
    apply() {
      const { tex } = splitFormula(input.value.trim())
      if (tex === '') return false
      editRichText((tr) => {
        const position = clearSelection(tr)
        // The next sentence must not continue a display formula.
        const blocks = [createFormula(tex, display.checked)]
        if (display.checked) blocks.push(nodes.paragraph.create())
        insertBlocks(tr.scrollIntoView(), { from: position, to: position }, blocks)
      })
      return true
    },
  })
  return true
}

export const editEmbed: Command = ({ selection: { $from } }, dispatch) => {
  if ($from.parent.type === nodes.cell || $from.parent.type === nodes.figure) return false
  if (!dispatch) return true
  const opened = readEmbed($from.parent) ? $from.parent.textContent : ''
  const { field, input, showError } = createField('url', labels.linkUrl, opened, labels.embedHint)
  input.inputMode = 'url'
  openDialog({
    title: labels.embed,
    content: [field],
    apply() {
      // Providers offer an iframe as their embed code.
      const url = completeUrl(/\ssrc="([^"]+)"/.exec(input.value)?.[1] ?? input.value)
      if (!url || !findEmbedCard(url)) return showError(labels.embedInvalid)
      editRichText((tr) => {
        const { $to, to } = tr.scrollIntoView().selection
        const blocks = [nodes.paragraph.create(null, schema.text(url)), nodes.paragraph.create()]
        if (readEmbed($to.parent)) tr.insertText(url, $to.start(), $to.end())
        else insertBlocks(tr, { from: to, to }, blocks)
      })
      return true
    },
  })
  input.select()
  return true
}
