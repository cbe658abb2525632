/** Adds a cover image picker to the post settings. */

import { imageTypes } from '../admin/upload.ts'
import { hasPreview } from '../shared/urls.ts'
import { createButton, createElement, requireElement, setText } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'
import { revealField } from './panels.ts'
import { findImages, removeImage, type SourceImage } from './source-images.ts'
import { createFileInput, uploadFile } from './uploads.ts'

const labels = messages.editorScript
/** Finding the cover reads the whole post, which is too slow for every keystroke. */
const refreshDelayMs = 250

const findCover = (): SourceImage | undefined => findImages(body.text.toJSON())[0]

/** The alt text and caption of a replaced image go too, because they describe that image. */
function setCover(url: string, replaced: SourceImage | undefined): void {
  const markdown = `![](${url})`
  if (replaced) body.edit([{ ...replaced, insert: markdown }])
  else {
    const insert = `${markdown}\n\n`
    const { anchor, head } = body.view.getSelection()
    body.edit([{ from: 0, to: 0, insert }], {
      anchor: anchor + insert.length,
      head: head + insert.length,
    })
  }
}

export function setUpCoverPicker(): void {
  let keepsFirstImage = false
  const input = createFileInput(
    { accept: imageTypes, ariaLabel: labels.featuredImage },
    ([file]) => {
      if (!file) return
      const keeps = keepsFirstImage
      // On a narrow screen, the settings hide the upload's progress.
      revealField(body.view.element)
      uploadFile(file, ({ url }) => {
        const cover = findCover()
        setCover(url, keeps && cover?.from !== 0 ? undefined : cover)
        refresh()
      })
    },
  )
  const chooseFile = (keeps: boolean) => () => {
    keepsFirstImage = keeps
    input.click()
  }
  const add = createButton(labels.featuredImage, chooseFile(true))
  Object.assign(add, { className: 'add-cover', title: labels.featuredImageHint })
  const replace = createButton(labels.replace, chooseFile(false))
  const remove = createButton(labels.remove, () => {
    const cover = findCover()
    if (cover) body.edit([removeImage(body.text.toJSON(), cover)])
    refresh()
    const next = add.isConnected ? add : replace
    next.focus()
  })
  const image = createElement('img', { alt: labels.featuredImage, referrerPolicy: 'no-referrer' })
  const actions = createElement('div', { className: 'cover-actions' }, replace, remove)
  const picker = createElement('div', { className: 'cover-picker' }, add)
  requireElement('#about-title', Element).after(picker, input)

  let shown = ''
  function refresh(): void {
    const cover = findCover()
    const isAtTop = cover?.from === 0
    const key = cover ? `${isAtTop} ${cover.url}` : ''
    if (key === shown) return
    shown = key
    if (cover && hasPreview(cover.url)) image.src = cover.url
    else image.removeAttribute('src')
    // An image further down may belong to the text, so another can be added above it.
    setText(add, cover ? labels.addImageAtTop : labels.featuredImage)
    picker.replaceChildren(...(cover ? [actions, image] : []), ...(isAtTop ? [] : [add]))
  }
  let timer: number | undefined
  body.onChange(() => {
    clearTimeout(timer)
    timer = window.setTimeout(refresh, refreshDelayMs)
  })
  refresh()
}
