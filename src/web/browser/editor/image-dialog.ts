/** Edits the selected image's alt text and caption. */

import type { Command } from '@codemirror/view'

import { applyFormat } from '../markdown/editing-state.ts'
import { findSelectedImage, formatImage, removeImage } from '../markdown/images.ts'
import { messages } from '../shared/messages.ts'
import { findChange } from '../shared/text-change.ts'
import { createField, openDialog } from './dialog.ts'

const labels = messages.editorScript

export const editImage: Command = (view) => {
  const opened = findSelectedImage(view.state)
  if (opened === undefined) return false
  const alt = createField('alt', labels.altTextLabel, opened.alt, labels.altTextHint)
  const caption = createField('caption', labels.caption, opened.caption)
  openDialog(view, {
    title: labels.image,
    content: [alt.field, caption.field],
    apply() {
      const image = findSelectedImage(view.state)
      // A co-author has deleted it.
      if (image === undefined) return true
      const source = formatImage({
        url: image.url,
        alt: alt.input.value === opened.alt ? image.alt : alt.input.value.trim(),
        caption:
          caption.input.value === opened.caption ? image.caption : caption.input.value.trim(),
      })
      const { from, to, insert } = findChange(view.state.sliceDoc(image.from, image.to), source)
      return applyFormat(view, {
        changes: { from: image.from + from, to: image.from + to, insert },
        selection: { anchor: image.from + source.length },
      })
    },
    remove() {
      const image = findSelectedImage(view.state)
      if (image) applyFormat(view, removeImage(view.state, image))
    },
  })
  return true
}
