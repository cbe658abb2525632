/** Uploads files one at a time, inserts them into the body and prompts for alt text and a caption. */

import { EditorView } from '@codemirror/view'

import { formatMessage } from '../admin/format.ts'
import { postForm, RequestError } from '../admin/post-form.ts'
import { describeUploadError, isRetryable, isUploaded, upload } from '../admin/upload.ts'
import { findBlockStart } from '../markdown/commands.ts'
import { formatImage } from '../markdown/images.ts'
import { replaceCharacters } from '../markdown/inline-edits.ts'
import { replaceWithStructure } from '../markdown/replace-range.ts'
import { escapeLabel } from '../markdown/syntax.ts'
import { createButton, createElement, isComposing } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { createAnchor, insertFileEvent, type Anchor } from './anchors.ts'
import type { PastedImage } from './pasted-images.ts'

interface StoredFile {
  readonly contentType: string
  readonly name: string
  readonly url: string
}

/** Shows progress, errors and alt text prompts. */
export const uploadList = createElement('ul', { className: 'uploads', ariaLive: 'polite' })

let queue = Promise.resolve()

export const waitForUploads = (): Promise<void> => queue
export const isUploading = (): boolean => uploadList.querySelector('progress') !== null

function addRow(...content: (Node | string)[]): HTMLElement {
  return uploadList.appendChild(createElement('li', {}, ...content))
}

function toMarkdown({ contentType, name, url }: StoredFile): string {
  const [type] = contentType.split('/')
  if (type === 'image') return `![](${url})`
  if (type === 'video' || type === 'audio') return `<${type} src="${url}" controls></${type}>`
  return `[${escapeLabel(name)}](${url})`
}

function replaceAll(view: EditorView, search: string, insert: string): void {
  const text = view.state.sliceDoc()
  const changes = []
  for (let from = text.indexOf(search); from !== -1; from = text.indexOf(search, from + 1)) {
    changes.push({ from, to: from + search.length, insert })
  }
  view.dispatch({ changes })
}

function focusNextPrompt(view: EditorView): void {
  const next = uploadList.querySelector('input') ?? view
  next.focus()
}

function promptForAltText(view: EditorView, { name, url }: StoredFile): void {
  const { altText, altTextHint, caption, done } = messages.editorScript
  const altInput = createElement('input', { type: 'text', autocomplete: 'off' })
  const captionInput = createElement('input', { type: 'text', autocomplete: 'off' })
  const close = (): void => {
    row.remove()
    focusNextPrompt(view)
  }
  const row = addRow(
    createElement('img', { src: url.replace(/[^/]+$/, '240/$&'), alt: '' }),
    createElement('label', {}, formatMessage(altText, { name }), ' ', altInput),
    createElement('small', {}, altTextHint),
    createElement('label', {}, caption, ' ', captionInput),
    createButton(done, close),
  )
  row.className = 'asked'
  let markdown = `![](${url})`
  for (const input of [altInput, captionInput]) {
    // Apply every keystroke, because the next click may be on Publish.
    input.addEventListener('input', () => {
      const previous = markdown
      markdown = formatImage({
        url,
        alt: altInput.value.trim(),
        caption: captionInput.value.trim(),
      })
      replaceAll(view, previous, markdown)
    })
    input.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' || isComposing(event)) return
      event.preventDefault()
      close()
    })
  }
}

function insertFile(
  view: EditorView,
  file: StoredFile,
  anchor: Anchor,
  pasted?: PastedImage,
): void {
  const to = anchor.position
  const { empty, head } = view.state.selection.main
  const isAtCaret = empty && head === to
  const markdown = pasted?.markdown.replace(/pasted:\d+/, file.url) ?? toMarkdown(file)
  const block = findBlockStart(view.state, to)
  const from = pasted?.isInline ? to : block.from
  const insert = pasted?.isInline ? markdown : `${block.separator}${markdown}\n\n`
  const { changes, selection } = replaceCharacters(view.state, [
    replaceWithStructure(from, to, insert),
  ])
  view.dispatch({
    changes,
    selection: isAtCaret ? selection : undefined,
    userEvent: insertFileEvent,
  })
  if (!markdown.startsWith('![]')) return
  promptForAltText(view, file)
  if (isAtCaret && document.activeElement === view.contentDOM) focusNextPrompt(view)
}

export function uploadFiles(
  view: EditorView,
  files: Iterable<File>,
  anchor = createAnchor(view.state.selection.main.from),
  pasted?: PastedImage,
): void {
  async function uploadFile(file: File): Promise<void> {
    const progress = createElement('progress', { ariaLabel: file.name })
    const row = addRow(createElement('strong', {}, file.name), ' ', progress)
    const response = await upload('/admin/media', file, (fraction) => (progress.value = fraction))
    if (isUploaded(response)) {
      row.remove()
      insertFile(view, response.body as StoredFile, anchor, pasted)
      return
    }
    const skip = createButton(messages.editorScript.skipFile, () => row.remove())
    const retry = createButton(messages.editorScript.tryAgain, () => {
      row.remove()
      uploadFiles(view, [file], anchor, pasted)
    })
    progress.replaceWith(
      describeUploadError(response),
      ' ',
      isRetryable(response) ? retry : '',
      ' ',
      skip,
    )
  }
  for (const file of files) queue = queue.then(() => uploadFile(file)).catch(reportError)
}

/** Copies an image from another site into the media library, and updates its URL in the body. */
export function importImage(view: EditorView, address: string): void {
  const { imageFrom, imageCopyFailed, noResponse, keepExternalImage } = messages.editorScript
  const { host } = new URL(address)
  queue = queue.then(async () => {
    const label = formatMessage(imageFrom, { host })
    const row = addRow(label, ' ', createElement('progress', { ariaLabel: label }))
    try {
      const { url } = await postForm<StoredFile>('/admin/pasted/picture', { address })
      for (const end of [')', ' ']) replaceAll(view, `](${address}${end}`, `](${url}${end}`)
      row.remove()
    } catch (error) {
      const why = (error instanceof RequestError && error.message) || noResponse
      const dismiss = createButton(keepExternalImage, () => row.remove())
      row.replaceChildren(formatMessage(imageCopyFailed, { host, why }), ' ', dismiss)
    }
  })
}

/** Creates a hidden file input, which `click()` opens. */
export function createFileInput(
  properties: Partial<HTMLInputElement>,
  onChoose: (files: File[]) => void,
): HTMLInputElement {
  const input = createElement('input', { type: 'file', hidden: true, ...properties })
  input.addEventListener('change', () => {
    onChoose([...(input.files ?? [])])
    input.value = ''
  })
  return input
}

export const fileHandlers = EditorView.domEventHandlers({
  dragover: ({ dataTransfer }) => dataTransfer?.types.includes('Files'),
  drop({ dataTransfer, x, y }, view) {
    if (!dataTransfer?.files.length) return false
    uploadFiles(view, dataTransfer.files, createAnchor(view.posAtCoords({ x, y }, false)))
    return true
  },
  paste({ clipboardData }, view) {
    // Office applications add a screenshot to copied text.
    if (!clipboardData?.files.length || clipboardData.types.includes('text/plain')) return false
    uploadFiles(view, clipboardData.files)
    return true
  },
})
