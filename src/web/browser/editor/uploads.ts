/** Uploads files one at a time and inserts them into the body. An upload never takes the focus. */

import { escapeLabel } from '../../../content/syntax/escape-markdown.ts'
import { formatMessage } from '../admin/format.ts'
import { postForm, RequestError } from '../admin/post-form.ts'
import { describeUploadError, isRetryable, isUploaded, upload } from '../admin/upload.ts'
import { nodes } from '../rich-text/schema.ts'
import { createButton, createElement } from '../shared/dom.ts'
import { expandToLines } from '../shared/lines.ts'
import { messages } from '../shared/messages.ts'
import { trackPosition } from './anchors.ts'
import { body } from './body.ts'
import { editRichText, insertMarkdown, readSelection, replaceSource } from './insertion.ts'

export interface StoredFile {
  readonly contentType: string
  readonly name: string
  readonly url: string
}

const labels = messages.editorScript

/** Shows progress and errors. */
export const uploadList = createElement('ul', { className: 'uploads', ariaLive: 'polite' })

const pending = new Set<Promise<void>>()
let queue = Promise.resolve()
let failures = 0

export const isUploading = (): boolean => pending.size > 0

/** @returns false if one of them has failed meanwhile. */
export async function waitForUploads(): Promise<boolean> {
  const failuresBefore = failures
  // The conversion of a paste can start further uploads.
  while (isUploading()) await Promise.all(pending)
  return failures === failuresBefore
}

/** Makes saving wait for work that will change the body. */
export function delaySaving(work: Promise<void>): void {
  const settled = work.catch(reportError).finally(() => pending.delete(settled))
  pending.add(settled)
}

function addRow(...content: (Node | string)[]): HTMLElement {
  return uploadList.appendChild(createElement('li', {}, ...content))
}

function enqueue(label: string, send: (progress: HTMLProgressElement) => Promise<void>): void {
  async function run(): Promise<void> {
    const progress = createElement('progress', { ariaLabel: label })
    const row = addRow(createElement('strong', {}, label), ' ', progress)
    await send(progress).catch(reportError)
    row.remove()
  }
  queue = queue.then(run)
  delaySaving(queue)
}

/** The message stays until the user dismisses it or tries again. */
export function showFailure(
  message: string,
  dismissLabel: string,
  { retry, dismiss }: Partial<Record<'retry' | 'dismiss', (() => void) | undefined>> = {},
): void {
  failures++
  const row = addRow(message)
  function addButton(label: string, action?: () => void): void {
    const button = createButton(label, () => {
      row.remove()
      body.view.focus()
      action?.()
    })
    row.append(' ', button)
  }
  if (retry) addButton(labels.tryAgain, retry)
  addButton(dismissLabel, dismiss)
}

/** An upload finishes by itself, so unlike the author's own edits, it must not clear what they can redo. */
function keepingRedo(edit: () => void): void {
  const { undoManager } = body
  const steps = undoManager.redoStack.splice(0)
  edit()
  undoManager.redoStack = steps
}

export function uploadFile(
  file: File,
  onStore: (file: StoredFile) => void,
  onSkip?: () => void,
): void {
  enqueue(file.name, async (progress) => {
    const response = await upload('/admin/media', file, (fraction) => (progress.value = fraction))
    if (isUploaded(response)) keepingRedo(() => onStore(response.body as StoredFile))
    else {
      showFailure(`${file.name}: ${describeUploadError(response)}`, labels.skipFile, {
        retry: isRetryable(response) ? () => uploadFile(file, onStore, onSkip) : undefined,
        dismiss: onSkip,
      })
    }
  })
}

/** Copies an image from another site into the media library. */
export function importImage(address: string, onStore: (file: StoredFile) => void): void {
  const host = address.split('/')[2] ?? address
  enqueue(formatMessage(labels.imageFrom, { host }), async () => {
    try {
      const stored = await postForm<StoredFile>('/admin/pasted/picture', { address })
      keepingRedo(() => onStore(stored))
    } catch (error) {
      const why = (error instanceof RequestError && error.message) || labels.noResponse
      showFailure(formatMessage(labels.imageCopyFailed, { host, why }), labels.keepExternalImage)
    }
  })
}

function toMarkdown({ contentType, name, url }: StoredFile): string {
  const [type] = contentType.split('/')
  if (type === 'image') return `![](${url})`
  if (type === 'video' || type === 'audio') return `<${type} src="${url}" controls></${type}>`
  return `[${escapeLabel(name)}](${url})`
}

/** Uploads that start at one position share it, so that they stay in order. */
let lastTarget: { readPosition: () => number } | undefined

/** @param insert - returns the position after the file. */
function uploadAtCaret(
  files: Iterable<File>,
  insert: (file: StoredFile, position: number) => number,
): void {
  const { to } = readSelection()
  if (lastTarget?.readPosition() !== to) lastTarget = { readPosition: trackPosition(to) }
  const target = lastTarget
  for (const file of files) {
    uploadFile(file, (stored) => {
      target.readPosition = trackPosition(insert(stored, target.readPosition()))
    })
  }
}

/** @returns the position after the file. */
export function insertFile(file: StoredFile, to = readSelection().to): number {
  return insertMarkdown({ from: to, to }, `${toMarkdown(file)}\n\n`).to
}

/**
 * Adds an image beside the one at a position.
 * @returns the position for the next one.
 */
export function addToGallery(file: StoredFile, to = readSelection().to): number {
  const next = editRichText((tr) => {
    const $to = tr.doc.resolve(to)
    const isFigure = $to.parent.type === nodes.figure
    const position = isFigure ? $to.after() : to
    tr.insert(position, (isFigure ? nodes.figure : nodes.image).create({ src: file.url }))
    return position + 1
  })
  if (next !== undefined) return next
  // The author has switched to Markdown mode, where the position may be inside a caption.
  const end = expandToLines(body.text.toJSON(), { from: to, to }).to
  const separator = body.text.toJSON()[end - 1] === '>' ? '\n\n' : '\n'
  return replaceSource({ from: end, to: end }, separator + toMarkdown(file)).to
}

export const uploadFiles = (files: Iterable<File>): void => uploadAtCaret(files, insertFile)
export const uploadToGallery = (files: Iterable<File>): void => uploadAtCaret(files, addToGallery)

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
