/**
 * Handles what is pasted or dropped from other applications, in both modes. Text is inserted as it is, and then replaced
 * by its formatted version. Undo therefore gives plain text, and nothing depends on the server responding.
 */

import { Fragment, Slice, type Node } from 'prosemirror-model'
import { handlePaste as pasteCells } from 'prosemirror-tables'

import { codeBlock } from '../../../content/syntax/escape-markdown.ts'
import { isInFencedCode } from '../../../content/syntax/markdown-code.ts'
import { ignoreRequestError, postForm } from '../admin/post-form.ts'
import { completeUrl, isUrl } from '../shared/urls.ts'
import { clearSelection, isOwnHtml, isUnformatted } from '../rich-text/content/clipboard.ts'
import { insertBlocks } from '../rich-text/content/insert-blocks.ts'
import { keepsText } from '../rich-text/content/paste-check.ts'
import { isMarkdown, parsePastedText } from '../rich-text/content/pasted-text.ts'
import { parseCells, parsePlainText } from '../rich-text/content/plain-text.ts'
import { parseMarkdown } from '../rich-text/markdown/parse.ts'
import { marks, nodes } from '../rich-text/schema.ts'
import { messages } from '../shared/messages.ts'
import { trackRange } from './anchors.ts'
import type { TextRange } from './body-view.ts'
import { body } from './body.ts'
import { extractImages } from './embedded-images.ts'
import { titleField } from './form.ts'
import {
  editRichText,
  insertMarkdown,
  readSelection,
  readText,
  replaceSource,
  replaceWithBlocks,
} from './insertion.ts'
import { insertWithImages } from './pasted-images.ts'
import { readSelectedLink } from './selected-link.ts'
import { findImages } from './source-images.ts'
import { showHint } from './status.ts'
import { delaySaving, showFailure, uploadFiles } from './uploads.ts'

const labels = messages.editorScript

function linkSelection(url: string): boolean {
  const selection = readSelection()
  const selected = readText(selection).trim()
  const href = completeUrl(url)
  if (selection.from === selection.to || !href || isUrl(selected)) return false
  const link = readSelectedLink()
  // In Markdown mode, the selection may be the URL that is to be replaced.
  const isDestination =
    !body.view.richText &&
    (link.url !== '' || readText({ from: selection.from - 2, to: selection.from }) === '](')
  if (isDestination || selected.includes('\n') || link.text?.trim() === '') return false
  link.set(href)
  return true
}

/** Moves a heading at the start of the post to the title, unless that is different. @returns the remaining Markdown. */
function extractTitle(markdown: string, { from }: TextRange): string {
  const [heading] = /^# (?!.*\]\().+\n+(?=.)/.exec(markdown) ?? []
  if (heading === undefined || readText({ from: 0, to: from }).trim() !== '') return markdown
  const title = parseMarkdown(heading).textContent
  if ((titleField.value.trim() || title) !== title) return markdown
  titleField.value = title
  titleField.dispatchEvent(new Event('input', { bubbles: true }))
  return markdown.slice(heading.length)
}

/** @returns the range to format. It excludes the spaces around a phrase, which conversion would drop. */
function insertPlainText(text: string): TextRange {
  const { from, to } =
    editRichText((tr) => {
      const position = clearSelection(tr.scrollIntoView())
      return insertBlocks(tr, { from: position, to: position }, parsePlainText(text))
    }) ?? replaceSource(body.selectedRange, text)
  body.view.scrollToCaret()
  const isPhrase = !text.includes('\n') && text.trim() !== ''
  if (!isPhrase) return { from, to }
  return { from: from + Number(text.startsWith(' ')), to: to - Number(text.endsWith(' ')) }
}

function formatText(range: TextRange, text: string): void {
  if (!body.view.richText) return
  const blocks: readonly Node[] = parsePastedText(extractTitle(text, range))
  if (!Fragment.from(blocks).eq(Fragment.from(parsePlainText(text))))
    replaceWithBlocks(range, blocks)
}

/** Note-taking and email applications provide HTML even for Markdown that was typed there as text. */
function readMarkdownSource(converted: string): string | undefined {
  const { children, content } = parseMarkdown(converted)
  const text = content.textBetween(0, content.size, '\n\n')
  return children.every(isUnformatted) && isMarkdown(text) ? text : undefined
}

function formatHtml(inserted: TextRange, text: string, data: DataTransfer): void {
  const { html, files } = extractImages(data.getData('text/html'), () => data.getData('text/rtf'))
  const readRange = trackRange(inserted)
  const original = readText(inserted)

  async function convert(): Promise<void> {
    const response = await postForm<{ markdown?: string; pattern?: string }>('/admin/pasted', {
      html,
      text,
    }).catch(ignoreRequestError)
    const range = readRange()
    const isIntact = readText(range) === original
    // The paste has been undone.
    if (!isIntact && range.from === range.to) return
    const markdown = response?.markdown
    if (response === undefined) {
      const retry = (): void => delaySaving(convert())
      if (files.length > 0) showFailure(labels.pastedWithoutImages, labels.cancel, { retry })
      else showHint(labels.pastedAsPlainText)
    } else if (markdown === undefined) {
      if (isIntact) formatText(range, text)
      if (files.length > 0) showFailure(labels.imagesNotPasted, labels.done)
    } else if (isIntact && keepsText(response.pattern ?? text, parseMarkdown(markdown).children)) {
      const source = readMarkdownSource(markdown)
      if (source === undefined) insertWithImages(range, extractTitle(markdown, range), files)
      else if (body.view.richText)
        replaceWithBlocks(range, parsePastedText(extractTitle(source, range)))
      else replaceSource(range, source)
    } else {
      showHint(labels.pastedAsPlainText)
      const images = findImages(markdown).map(({ from, to }) => markdown.slice(from, to))
      insertWithImages({ from: range.to, to: range.to }, images.join('\n\n'), files)
    }
  }
  delaySaving(convert())
}

/** @returns false to leave the content to the view. */
function insertData(data: DataTransfer, isPlain: boolean): boolean {
  const text = data.getData('text/plain').replace(/\r\n?|[\v\f\u2028\u2029]/g, '\n')
  const html = isPlain ? '' : data.getData('text/html')
  // Office applications add a screenshot to copied text.
  if (data.files.length > 0 && (html === '' || text.trim() === '' || isUrl(text))) {
    uploadFiles(data.files)
    return true
  }
  const view = body.view.richText
  const $from = view?.state.selection.$from
  const isInCodeBlock = $from
    ? $from.parent.type.spec.code
    : isInFencedCode(body.text.toJSON(), body.selectedRange.from)
  if (isInCodeBlock || text + html === '') return false
  if (isUrl(text.trim()) && linkSelection(text.trim())) return true
  if (isOwnHtml(html)) return false

  const hasImages = /<img/i.test(html)
  const hasCells = /\S\t/.test(text) || /<table[^]*<\/tr>\s*<tr/i.test(html)
  if (view && $from?.parent.type === nodes.cell && hasCells && !hasImages) {
    const table = new Slice(Fragment.from(parseCells(text)), 0, 0)
    return pasteCells(view, new ClipboardEvent('paste'), table)
  }
  const isInCode = marks.code.isInSet(view?.state.storedMarks ?? $from?.marks() ?? [])
  const language = /"mode":"([\w-]+)"/.exec(data.getData('vscode-editor-data'))?.[1]
  const range = insertPlainText(text)
  if (isPlain || (!hasImages && (isUrl(text.trim()) || (isInCode && !text.includes('\n')))))
    return true
  if (html !== '' && language === undefined) formatHtml(range, text, data)
  else if (/^(?:markdown|plaintext|)$/.test(language ?? '')) formatText(range, text)
  else if (view && text.trim().includes('\n'))
    insertMarkdown(range, codeBlock(text.trimEnd(), language ?? ''))
  return true
}

async function uploadClipboardImages(): Promise<void> {
  for (const item of await navigator.clipboard.read()) {
    const type = item.types.find((each) => each.startsWith('image/'))
    if (type) uploadFiles([new File([await item.getType(type)], 'image', { type })])
  }
}

function paste(data: DataTransfer, isPlain: boolean): boolean {
  // WebKitGTK omits an image from the event, and would insert a `blob:` URL. Chromium would prompt for permission.
  const mayHideImage = data.types.length === 0 && !/Chrome|Firefox/.test(navigator.userAgent)
  if (!mayHideImage) return insertData(data, isPlain)
  uploadClipboardImages().catch(() => showFailure(labels.imagesNotPasted, labels.done))
  return true
}

/** The listeners capture, because both views ignore an event whose default action has been prevented. */
export function setUpPaste(): void {
  function listen<Type extends keyof HTMLElementEventMap>(
    type: Type,
    handle: (event: HTMLElementEventMap[Type]) => boolean,
  ): void {
    const listener = (event: HTMLElementEventMap[Type]): void => {
      if (!(event.target instanceof HTMLInputElement) && handle(event)) event.preventDefault()
    }
    body.container.addEventListener(type, listener, true)
  }
  let isPlain = false
  let isDraggingWithin = false
  body.container.onkeydown = ({ shiftKey, code }) => void (isPlain = shiftKey && code === 'KeyV')
  body.container.onkeyup = () => void (isPlain = false)
  body.container.ondragstart = () => void (isDraggingWithin = true)
  body.container.ondragend = () => void (isDraggingWithin = false)

  listen('paste', ({ clipboardData }) => clipboardData !== null && paste(clipboardData, isPlain))
  listen('dragover', ({ dataTransfer }) => dataTransfer?.types.includes('Files') === true)
  listen('drop', ({ dataTransfer, x, y }) => {
    const isExternal = !isDraggingWithin
    // There is no `dragend` here if the drop removes the dragged element.
    isDraggingWithin = false
    if (!isExternal || !dataTransfer) return false
    const offset = body.view.findOffset({ x, y })
    body.view.select({ anchor: offset, head: offset })
    body.view.focus()
    return insertData(dataTransfer, false)
  })
}
