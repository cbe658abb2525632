/** Edits the selected image's alt text, and adds images beside it. */

import type { NodeSelection } from 'prosemirror-state'

import { findEmbedCard } from '../../../../content/markdown/embeds.ts'
import { imageTypes } from '../../admin/upload.ts'
import { createField } from '../../editor/dialog.ts'
import { editRichText } from '../../editor/insertion.ts'
import { chooseFromLibrary } from '../../editor/media-picker.ts'
import { addToGallery, createFileInput, uploadToGallery } from '../../editor/uploads.ts'
import { hasPreview } from '../../shared/urls.ts'
import { createButton, createElement } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { getAttributes, nodes } from '../schema.ts'
import { canAddCaptions, convertToFigures } from './figures.ts'
import { openLeafDialog } from './leaf-dialog.ts'
import { isMediaParagraph } from './media.ts'

const labels = messages.editorScript

/** Each action first applies the dialog, which puts the caret after the image or in its caption. */
function createActions(offersCaption: boolean, offersGallery: boolean): HTMLElement {
  const input = createFileInput({ accept: imageTypes, multiple: true }, (files) => {
    submit()
    uploadToGallery(files)
  })
  const submit = (): void => input.form?.requestSubmit()
  const caption = createButton(labels.addCaption, () => {
    submit()
    editRichText((tr) => {
      const { $to } = tr.selection
      if (canAddCaptions($to)) convertToFigures(tr, $to)
    })
  })
  const upload = createButton(labels.addToGallery, () => input.click())
  const choose = createButton(labels.addFromLibrary, () => {
    submit()
    chooseFromLibrary('images', addToGallery)
  })
  const buttons = [...(offersCaption ? [caption] : []), ...(offersGallery ? [upload, choose] : [])]
  for (const button of buttons) button.className = 'compact'
  return createElement('div', { className: 'image-actions' }, ...buttons, input)
}

export function editImage(selection: NodeSelection): void {
  const opened = getAttributes(selection.node)
  const isEmbed = findEmbedCard(opened.src) !== undefined
  const src = createField('url', labels.linkUrl, opened.src)
  const alt = isEmbed
    ? createField('alt', labels.linkText, opened.alt)
    : createField('alt', labels.altTextLabel, opened.alt, labels.altTextHint)
  const isFigure = selection.node.type === nodes.figure
  const hasCaptionInPlace = isFigure || canAddCaptions(selection.$from)
  const title = createField('caption', labels.caption, isFigure ? '' : opened.title)
  src.field.hidden = /^(?:\/media\/|pasted:)/.test(opened.src)
  title.field.hidden = isEmbed || hasCaptionInPlace
  const canAdd =
    !isEmbed && hasPreview(opened.src) && (isFigure || isMediaParagraph(selection.$from.parent))
  openLeafDialog(selection, {
    title: isEmbed ? labels.embed : labels.image,
    content: [
      alt.field,
      title.field,
      src.field,
      createActions(hasCaptionInPlace && selection.node.childCount === 0, canAdd),
    ],
    readChanges() {
      const changed = Object.entries({ src, alt, title }).filter(
        ([, { input }]) => input.value !== input.defaultValue,
      )
      return Object.fromEntries(changed.map(([name, { input }]) => [name, input.value.trim()]))
    },
  })
}
