/**
 * Handles what is pasted or dropped from other applications, in both modes. Text is inserted as it is, and then replaced
 * by its formatted version. Undo therefore gives plain text, and nothing depends on the server responding.
 */

import { Fragment, type Node } from 'prosemirror-model'

import { isInFencedCode } from '../../../content/syntax/markdown-code.ts'
import { ignoreRequestError, postForm } from '../admin/post-form.ts'
import { completeUrl, isUrl } from '../shared/urls.ts'
import { annotateText } from '../rich-text/content/annotate-text.ts'
import { clearSelection, isOwnHtml } from '../rich-text/content/clipboard.ts'
import { insertBlocks } from '../rich-text/content/insert-blocks.ts'
import {
  canStaySource,
  fillCells,
  pasteBlocks,
  planCellPaste,
  planCodePaste,
  planEscapes,
  planSourcePaste,
} from '../rich-text/content/paste-blocks.ts'
import {
  convertText,
  createCode,
  isValidSource,
  readConvertedHtml,
} from '../rich-text/content/pasted-text.ts'
import { parsePlainText, stripTags } from '../rich-text/content/plain-text.ts'
import { parseMarkdown } from '../rich-text/markdown/parse.ts'
import { getAttributes, marks } from '../rich-text/schema.ts'
import { createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { trackPosition, trackRange } from './anchors.ts'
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
} from './insertion.ts'
import { insertWithImages } from './pasted-images.ts'
import { readSelectedLink } from './selected-link.ts'
import { findImages } from './source-images.ts'
import { showHint } from './status.ts'
import { delaySaving, showFailure, uploadFiles } from './uploads.ts'

const labels = messages.editorScript
/** What was last copied in Markdown mode. Source that is moved within the post needs no check. */
let copiedText: string | undefined
/** A clipboard type that marks source from Markdown mode, which may be pasted into another post. */
const ownSourceType = 'application/x-ringpost-source'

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

function setTitle(title: string): void {
  if (titleField.value === title) return
  titleField.value = title
  titleField.dispatchEvent(new Event('input', { bubbles: true }))
}

/** A heading at the start of the post moves to the title, unless that is different. */
function findTitle([heading, next]: readonly Node[], { from }: TextRange): string | undefined {
  if (!heading || !next || getAttributes(heading).level !== 1) return undefined
  const isText = heading.children.every((node) => node.isText && !marks.link.isInSet(node.marks))
  const title = heading.textContent.trim()
  const isAtStart = readText({ from: 0, to: from }).trim() === ''
  return isText && isAtStart && (titleField.value.trim() || title) === title ? title : undefined
}

/**
 * Replaces the pasted text, as an undo step of its own.
 * @returns false if that would break the rule for pasting.
 */
function replacePasted(range: TextRange, all: readonly Node[]): boolean {
  const title = findTitle(all, range)
  const blocks = title === undefined ? all : all.slice(1)
  const view = body.view.richText
  const movesCaret = readSelection().to === range.to
  if (view) {
    if (!pasteBlocks(view, range, blocks)) return false
  } else {
    const plan = planSourcePaste(body.text.toJSON(), range, blocks)
    if (!plan) return false
    body.edit(plan.changes, movesCaret ? { anchor: plan.end, head: plan.end } : undefined)
  }
  if (movesCaret && body.hasFocus) body.view.scrollToCaret()
  if (title !== undefined) setTitle(title)
  return true
}

/** In rich-text mode, the text is already escaped. */
function keepPlainText(range: TextRange, text: string): void {
  if (!body.view.richText) replacePasted(range, parsePlainText(text))
  showHint(labels.pastedAsPlainText)
}

const undoButton = createElement('button', { type: 'button' }, labels.undo)

function escapeSource(range: TextRange): boolean {
  const plan = planEscapes(body.text.toJSON(), range)
  if (plan) body.edit(plan.changes, { anchor: plan.end, head: plan.end })
  return plan !== undefined
}

function formatText(range: TextRange, text: string, isSource = false): void {
  const blocks = convertText(text)
  const isPlain = blocks && Fragment.from(blocks).eq(Fragment.from(parsePlainText(text)))
  const previousTitle = titleField.value
  if (isPlain && body.view.richText) return
  const previousStep = body.undoManager.undoStack.at(-1)
  const isConverted = (isSource && escapeSource(range)) || (blocks && replacePasted(range, blocks))
  if (!isConverted) keepPlainText(range, text)
  if (body.undoManager.undoStack.at(-1) !== previousStep) {
    const title = titleField.value
    undoButton.onclick = () => {
      body.view.focus()
      body.view.undo()
      if (titleField.value === title) setTitle(previousTitle)
    }
    showHint(
      isPlain || !isConverted ? labels.pastedAsPlainText : labels.formattedAsMarkdown,
      undoButton,
    )
  }
}

/** In Markdown mode, text is source, and stays as it is unless the page would change its words or the rest of the post. */
const staysSource = (range: TextRange, isOwn = false): boolean =>
  !body.view.richText && canStaySource(body.text.toJSON(), range, isOwn)

/** Unlike plain text, the text of a page or document may not be meant as source. */
function formatHtmlText(range: TextRange, text: string): void {
  if (!staysSource(range) || !isValidSource(readText(range))) formatText(range, text)
}

function formatHtml(inserted: TextRange, text: string, data: DataTransfer): void {
  const { html, files } = extractImages(data.getData('text/html'), () => data.getData('text/rtf'))
  const readRange = trackRange(inserted)
  const original = readText(inserted)
  const fields = { html, text: data.getData('text/plain') }

  /** If the text has been edited or the conversion is rejected, only the images are added. */
  function insert(range: TextRange, markdown: string, pattern: string): void {
    const isIntact = readText(range) === original
    const content = isIntact ? readConvertedHtml(markdown, pattern) : undefined
    if (typeof content === 'string') formatHtmlText(range, content)
    else if (!content || !replacePasted(range, content)) {
      const readEnd = trackPosition(range.to, 0)
      if (isIntact) keepPlainText(range, text)
      else showHint(labels.pastedAsPlainText)
      const images = findImages(markdown).map(({ from, to }) => markdown.slice(from, to))
      const end = { from: readEnd(), to: readEnd() }
      const source = images.join('\n\n')
      if (source !== '' && !replacePasted(end, parseMarkdown(source).children))
        insertMarkdown(end, source)
    }
  }

  async function convert(): Promise<void> {
    const response = await postForm<{ markdown: string; pattern: string } | { markdown?: never }>(
      '/admin/pasted',
      fields,
    ).catch(ignoreRequestError)
    const range = readRange()
    const isIntact = readText(range) === original
    // The paste has been undone.
    if (!isIntact && range.from === range.to) return
    if (response?.markdown !== undefined) {
      const { markdown, pattern } = response
      insertWithImages((converted) => insert(range, converted, pattern), markdown, files)
    } else if (response) {
      if (isIntact) formatHtmlText(range, text)
      if (files.length > 0) showFailure(labels.imagesNotPasted, labels.done)
    } else {
      const retry = (): void => delaySaving(convert())
      if (isIntact) keepPlainText(range, text)
      if (files.length > 0) showFailure(labels.pastedWithoutImages, labels.cancel, { retry })
    }
  }
  delaySaving(convert())
}

function pasteCells(text: string, html: string): boolean {
  const view = body.view.richText
  if (view) {
    const tr = fillCells(view.state, text, html)
    if (tr) view.dispatch(tr)
    return tr !== undefined
  }
  const plan = planCellPaste(body.text.toJSON(), body.selectedRange, text, html)
  if (plan) body.edit(plan.changes, { anchor: plan.end, head: plan.end })
  return plan !== undefined
}

function pasteCode(text: string, html: string): boolean {
  const code = annotateText(text, html, true)
  const mayEndBlock = !body.view.richText && /```|~~~/.test(code) && code.trim().includes('\n')
  const plan = mayEndBlock && planCodePaste(body.text.toJSON(), body.selectedRange, code)
  if (plan) body.edit(plan.changes, { anchor: plan.end, head: plan.end })
  else if (code === text) return false
  else if (!editRichText((tr) => tr.insertText(code).scrollIntoView()))
    replaceSource(body.selectedRange, code)
  return true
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
  const language = /"mode":"([\w-]+)"/.exec(data.getData('vscode-editor-data'))?.[1]
  if (isInCodeBlock) return !isPlain && pasteCode(text, language ? '' : html)
  if (text + html === '') return false
  if (isUrl(text.trim()) && linkSelection(text.trim())) return true
  if (view ? isOwnHtml(html) : html === '' && text === copiedText) return false

  const shown = annotateText(text || stripTags(html).trim(), isOwnHtml(html) ? '' : html)
  const hasImages = /<img/i.test(html)
  if (!hasImages && (view || !isPlain) && pasteCells(text && shown, html)) return true
  const isInCode = marks.code.isInSet(view?.state.storedMarks ?? $from?.marks() ?? [])
  showHint('')
  const range = insertPlainText(shown)
  if (isPlain || (!hasImages && (isUrl(text.trim()) || (isInCode && !text.includes('\n')))))
    return true
  // The range excludes the spaces around a phrase.
  const content = shown.includes('\n') ? shown : shown.replace(/^ | $/g, '')
  if (html !== '' && language === undefined && !isOwnHtml(html)) formatHtml(range, content, data)
  else if (view && !/^(?:markdown|plaintext|)$/.test(language ?? '')) {
    if (text.trim().includes('\n')) replacePasted(range, [createCode(text, language)])
  } else if (isOwnHtml(html)) formatHtmlText(range, content)
  else if (!staysSource(range, data.types.includes(ownSourceType)))
    formatText(range, content, !view)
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
  body.container.oncopy = body.container.oncut = ({ clipboardData }) => {
    copiedText = clipboardData?.getData('text/plain')
    if (copiedText && !body.view.richText) clipboardData?.setData(ownSourceType, 'true')
  }
  body.container.ondragstart = () => void (isDraggingWithin = true)
  body.container.ondragend = () => void (isDraggingWithin = false)
  // After any other edit, the button would undo something else.
  body.onChange(() => {
    if (undoButton.isConnected) showHint('')
  })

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
