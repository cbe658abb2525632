/** Adds a cover image picker to the post settings. */

import { ViewPlugin, type ViewUpdate } from '@codemirror/view'

import { imageTypes } from '../admin/upload.ts'
import { applyFormat } from '../markdown/editing-state.ts'
import { findCover, removeImage } from '../markdown/images.ts'
import { createButton, createElement, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { createAnchor } from './anchors.ts'
import { revealField } from './panels.ts'
import { createFileInput, uploadFiles } from './uploads.ts'

/** Finding the cover reads the whole post, which is too slow for every keystroke. */
function mayChangeCover({ changes, startState, state }: ViewUpdate): boolean {
  const hasSyntax = ({ doc }: typeof state, from: number, to: number): boolean =>
    /!\[|```|~~~/.test(doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to))
  let result = false
  changes.iterChangedRanges((fromA, toA, fromB, toB) => {
    result ||= hasSyntax(startState, fromA, toA) || hasSyntax(state, fromB, toB)
  })
  return result
}

export const coverPicker = ViewPlugin.define((view) => {
  const { featuredImage, featuredImageHint, remove: removeLabel } = messages.editorScript
  const input = createFileInput({ accept: imageTypes, ariaLabel: featuredImage }, (files) => {
    revealField(view.contentDOM)
    uploadFiles(view, files, createAnchor(0))
  })
  const add = createButton(featuredImage, () => input.click())
  add.className = 'add-cover'
  add.title = featuredImageHint
  const image = createElement('img', { alt: featuredImage, referrerPolicy: 'no-referrer' })
  const remove = createButton(removeLabel, () => {
    const cover = findCover(view.state)
    if (cover) applyFormat(view, { ...removeImage(view.state, cover), scrollIntoView: false })
    add.focus()
  })
  remove.className = 'compact'
  const picker = createElement('div', { className: 'cover-picker' }, add)
  requireElement('#about-title', Element).after(picker, input)
  let shown = ''
  function showCover(): void {
    const cover = findCover(view.state)
    const key = cover ? `${cover.from === 0} ${cover.url}` : ''
    if (key === shown) return
    shown = key
    if (cover) image.src = cover.url
    // An image further down belongs to the text, so it is not removed from here. Another can be added above it.
    picker.replaceChildren(...(cover ? [image] : []), cover?.from === 0 ? remove : add)
  }
  showCover()
  return {
    update(update: ViewUpdate) {
      if (mayChangeCover(update)) showCover()
    },
  }
})
