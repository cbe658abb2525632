/** Edits the selected image's alt text and caption, and adds images beside it. */

import type { NodeSelection } from 'prosemirror-state'

import { findEmbedCard } from '../../../../content/markdown/embeds.ts'
import { imageTypes } from '../../admin/upload.ts'
import { createField } from '../../editor/dialog.ts'
import { createFileInput, uploadToGallery } from '../../editor/uploads.ts'
import { hasPreview } from '../../shared/urls.ts'
import { createButton } from '../../shared/dom.ts'
import { messages } from '../../shared/messages.ts'
import { getAttributes } from '../schema.ts'
import { openLeafDialog } from './leaf-dialog.ts'
import { isMediaParagraph } from './media.ts'

const labels = messages.editorScript

function createGalleryButton(): HTMLElement[] {
  const input = createFileInput({ accept: imageTypes, multiple: true }, (files) => {
    // This puts the caret after the image.
    input.form?.requestSubmit()
    uploadToGallery(files)
  })
  const button = createButton(labels.addToGallery, () => input.click())
  button.className = 'compact'
  return [button, input]
}

export function editImage(selection: NodeSelection): void {
  const opened = getAttributes(selection.node)
  const isEmbed = findEmbedCard(opened.src) !== undefined
  const src = createField('url', labels.linkUrl, opened.src)
  const alt = isEmbed
    ? createField('alt', labels.linkText, opened.alt)
    : createField('alt', labels.altTextLabel, opened.alt, labels.altTextHint)
  const title = createField('caption', labels.caption, opened.title)
  src.field.hidden = /^(?:\/media\/|pasted:)/.test(opened.src)
  title.field.hidden = isEmbed
  const canAdd = !isEmbed && hasPreview(opened.src) && isMediaParagraph(selection.$from.parent)
  openLeafDialog(selection, {
    title: isEmbed ? labels.embed : labels.image,
    content: [alt.field, title.field, src.field, ...(canAdd ? createGalleryButton() : [])],
    readChanges() {
      const changed = Object.entries({ src, alt, title }).filter(
        ([, { input }]) => input.value !== input.defaultValue,
      )
      return Object.fromEntries(changed.map(([name, { input }]) => [name, input.value.trim()]))
    },
  })
}
