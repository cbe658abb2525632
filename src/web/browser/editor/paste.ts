/** Converts pasted rich text to Markdown, and turns the selection into a link when a URL is pasted over it. */

import { EditorView } from '@codemirror/view'

import { ignoreRequestError, postForm } from '../admin/post-form.ts'
import { findBlockStart } from '../markdown/commands.ts'
import { applyFormat, isEditingSource } from '../markdown/editing-state.ts'
import { findSpans } from '../markdown/inline-model.ts'
import { isInCodeBlock } from '../markdown/language.ts'
import { readLink, setLink } from '../markdown/links.ts'
import { continueBlock, convertPlainText } from '../markdown/pasted-text.ts'
import { insertMarkdown } from '../markdown/rich-input.ts'
import { completeUrl, isUrl } from '../markdown/syntax.ts'
import { normaliseLineBreaks } from '../markdown/view.ts'
import { messages } from '../shared/messages.ts'
import { createAnchor } from './anchors.ts'
import { titleField } from './form.ts'
import { extractPlaceholders, readImageFiles } from './pasted-images.ts'
import { showHint } from './status.ts'
import { importImage, uploadFiles } from './uploads.ts'

function linkSelection(view: EditorView, url: string): boolean {
  const { state } = view
  const { main } = state.selection
  const link = readLink(state, main)
  const href = completeUrl(url)
  // In visible source, the selection may be the URL that is to be replaced.
  const isInSource =
    isEditingSource(state) && (link.url !== '' || state.sliceDoc(main.from - 2, main.from) === '](')
  const isLabel = link.text.trim() !== '' && !/^https?:|^www\./.test(link.text.trim())
  if (main.empty || !href || isInSource || !isLabel) return false
  return applyFormat(view, setLink(state, link, href))
}

/** Moves a leading heading to the title, unless the post has a different one. @returns the remaining Markdown. */
function extractTitle(markdown: string): string {
  const [heading = '', title] = /^# ([^\n\\*_`[<]+)\n+/.exec(markdown) ?? []
  if (title === undefined || (titleField.value.trim() || title) !== title) return markdown
  titleField.value = title
  titleField.dispatchEvent(new Event('input', { bubbles: true }))
  return markdown.slice(heading.length)
}

/** @returns where the Markdown starts, or undefined if the plain text has been edited since it was pasted. */
function replacePlainText(
  view: EditorView,
  start: number,
  plain: string,
  markdown: string,
  continuesBlock: boolean,
): number | undefined {
  const { state } = view
  const to = start + plain.length
  if (state.sliceDoc(start, to) !== plain) return undefined
  const isBlock = !continuesBlock && /\n|^(?:#{1,6} |[-*>|] |\d+\. |```)/.test(markdown)
  const { from, separator: before } = isBlock
    ? findBlockStart(state, start)
    : { from: start, separator: '' }
  const after = isBlock && to < state.doc.lineAt(to).to ? '\n\n' : ''
  const insert = before + markdown + after
  const { changes = [] } =
    findSpans(state, { from, to }).length > 0
      ? insertMarkdown(state, { from, to }, insert)
      : { changes: { from, to, insert } }
  if (insert !== plain) applyFormat(view, { changes, scrollIntoView: false })
  return from + before.length
}

/** Inserts the plain text immediately, and replaces it when the server has converted the HTML. Undo restores it. */
async function pasteRichText(
  view: EditorView,
  plain: string,
  html: string,
  rtf: string,
): Promise<void> {
  const { state } = view
  const { main } = state.selection
  const inserted = convertPlainText(state, main.from, plain)
  applyFormat(view, insertMarkdown(state, main, inserted))
  const anchor = createAnchor(Math.max(0, view.state.selection.main.head - inserted.length))
  const { markdown } = await postForm<{ markdown?: string }>('/admin/pasted', { html })
  if (!markdown) return
  const isAtStart = view.state.sliceDoc(0, anchor.position).trim() === ''
  const continued = continueBlock(state, main.from, markdown)
  const { text, images } = extractPlaceholders(
    continued ?? (isAtStart ? extractTitle(markdown) : markdown),
  )
  const start = replacePlainText(view, anchor.position, inserted, text, continued !== undefined)
  const files = images.length > 0 ? readImageFiles(html, rtf) : []
  for (const image of images) {
    const file = files[image.index]
    if (file === undefined || start === undefined) showHint(messages.editorScript.imagesNotPasted)
    else uploadFiles(view, [file], createAnchor(start + image.offset), image)
  }
  if (start === undefined) return
  const linked = text.matchAll(/!\[(?:\\.|[^\]\\])*\]\((https?:[^\s()]+)/g)
  for (const url of new Set(Array.from(linked, (match) => match[1] ?? ''))) {
    if (!url.startsWith(`${location.origin}/`)) importImage(view, url)
  }
}

export const pasteHandler = EditorView.domEventHandlers({
  paste({ clipboardData: data }, view) {
    if (data === null || isInCodeBlock(view.state)) return false
    const plain = normaliseLineBreaks(data.getData('text/plain'))
    const html = data.getData('text/html')
    if (isUrl(plain.trim())) return linkSelection(view, plain.trim())
    if (plain === '' || html === '' || data.types.includes('vscode-editor-data')) return false
    // RTF can be very large, so read it only if there are images.
    const rtf = /<img/i.test(html) ? data.getData('text/rtf') : ''
    pasteRichText(view, plain, html, rtf).catch(ignoreRequestError)
    return true
  },
})
