/** Stores the images of a paste in the media library. Until then, they have their original URL or a placeholder. */

import * as Y from 'yjs'

import { formatDestination } from '../shared/urls.ts'
import { messages } from '../shared/messages.ts'
import { randomHex } from '../shared/random-hex.ts'
import type { TextChange } from '../shared/text-change.ts'
import { body } from './body.ts'
import { findImages, removeImage } from './source-images.ts'
import { importImage, showFailure, uploadFile } from './uploads.ts'

type UndoStep = Y.UndoManager['undoStack'][number]

/** Adds changes to an earlier undo step, so that Undo never restores a placeholder. */
function amend(step: UndoStep | undefined, changes: readonly TextChange[]): void {
  if (changes.length === 0) return
  body.edit(changes)
  const { undoStack } = body.undoManager
  const added = step && undoStack.includes(step) && undoStack.pop()
  if (!added) return
  step.insertions = Y.mergeDeleteSets([step.insertions, added.insertions])
  step.deletions = Y.mergeDeleteSets([step.deletions, added.deletions])
}

const findCopies = (url: string) =>
  findImages(body.text.toJSON()).filter(
    (image) => formatDestination(image.url) === formatDestination(url),
  )

function replaceUrl(step: UndoStep | undefined, url: string, insert: string): void {
  const findChanges = () => findCopies(url).map(({ destination }) => ({ ...destination, insert }))
  const changes = findChanges()
  amend(step, changes)
  if (changes.length > 0) return
  // The image was cut or undone during its upload, and may come back.
  body.onChange((event) => {
    if (event?.delta.some((part) => typeof part.insert === 'string' && part.insert.includes(url)))
      queueMicrotask(() => amend(body.undoManager.undoStack.at(-1), findChanges()))
  })
}

/** @param files - the file for each `pasted:INDEX` URL, if the clipboard has it. */
export function insertWithImages(
  insert: (markdown: string) => void,
  converted: string,
  files: readonly (File | undefined)[],
): void {
  if (converted === '') return
  // Another paste may be uploading too.
  const prefix = `pasted:${randomHex(6)}-`
  const markdown = converted.replace(/(?<=\]\(| src=")pasted:(?=\d)/g, prefix)
  insert(markdown)
  const step = body.undoManager.undoStack.at(-1)
  let isIncomplete = false
  for (const url of new Set(findImages(markdown).map((image) => image.url))) {
    const replace = (stored: { url: string }): void => replaceUrl(step, url, stored.url)
    const remove = (): void =>
      amend(
        step,
        findCopies(url).map((image) => removeImage(body.text.toJSON(), image)),
      )
    if (url.startsWith(prefix)) {
      const file = files[Number(url.slice(prefix.length))]
      if (file) uploadFile(file, replace, remove)
      else remove()
      isIncomplete ||= !file
    } else if (!url.startsWith(`${location.origin}/`)) importImage(url, replace)
  }
  if (isIncomplete) showFailure(messages.editorScript.imagesNotPasted, messages.editorScript.done)
}
