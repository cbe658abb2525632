/** Adds a cover image picker to the post settings. */

import { ViewPlugin, type EditorView } from '@codemirror/view'

import { imageTypes } from '../admin/upload.ts'
import { applyFormat } from '../markdown/commands.ts'
import { createButton, createElement, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { createAnchor } from './anchors.ts'
import { revealField } from './panels.ts'
import { createFileInput, uploadFiles } from './uploads.ts'

const coverCharsMax = 2_000

/** The cover is the image at the start of the body. */
function findCover({ state }: EditorView): { length: number; url: string | undefined } {
  const image = /^!\[(?:\\.|[^\]\\])*\]\(([^\s)]+)(?: "[^"\n]*")?\)\n*/
  const [markdown = '', url] = image.exec(state.sliceDoc(0, coverCharsMax)) ?? []
  return { length: markdown.length, url }
}

export const coverPicker = ViewPlugin.define((view) => {
  const { featuredImage, featuredImageHint, removeFeaturedImage } = messages.editorScript
  const input = createFileInput({ accept: imageTypes, ariaLabel: featuredImage }, (files) => {
    revealField(view.contentDOM)
    uploadFiles(view, files, createAnchor(0))
  })
  const add = createButton(featuredImage, () => input.click())
  add.title = featuredImageHint
  const image = createElement('img', { alt: featuredImage, referrerPolicy: 'no-referrer' })
  const remove = createButton(removeFeaturedImage, () => {
    applyFormat(view, { changes: { from: 0, to: findCover(view).length }, scrollIntoView: false })
    add.focus()
  })
  remove.className = 'compact'
  const picker = createElement('div', { className: 'cover-picker' }, add)
  requireElement('#about-title', Element).after(picker, input)
  let shownUrl: string | undefined
  function update(): void {
    const { url } = findCover(view)
    if (url === shownUrl) return
    shownUrl = url
    if (url) image.src = url
    picker.replaceChildren(...(url ? [image, remove] : [add]))
  }
  update()
  return { update }
})
