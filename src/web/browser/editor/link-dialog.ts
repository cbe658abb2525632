/** Adds, edits and removes links, and shows the URL of the link at the caret. */

import { showTooltip, type Command, type EditorView, type TooltipView } from '@codemirror/view'

import { ignoreRequestError, postForm } from '../admin/post-form.ts'
import { applyFormat, isEditingSource, revealed, sourceMode } from '../markdown/editing-state.ts'
import { findSpans } from '../markdown/inline-model.ts'
import { isInCodeBlock } from '../markdown/language.ts'
import { readLink, removeLink, setLink, type Link } from '../markdown/links.ts'
import { completeUrl, isUrl } from '../markdown/syntax.ts'
import { createButton, createElement, setText } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { createField, openDialog } from './dialog.ts'

interface LinkTarget {
  readonly title: string
  readonly path: string
}

const labels = messages.editorScript
const searchDelayMs = 200

const readSelectedLink = ({ state }: EditorView): Link => readLink(state, state.selection.main)

function unlink(view: EditorView): void {
  applyFormat(view, removeLink(view.state, readSelectedLink(view)))
  view.focus()
}

/** Lists the posts that match the input. The arrow keys move between the input and the results. */
function createPostSearch(
  input: HTMLInputElement,
  choose: (post: LinkTarget) => void,
): HTMLElement {
  const results = createElement('div', { className: 'link-targets', ariaLive: 'polite' })
  let timer: number | undefined
  async function search(find: string): Promise<void> {
    const found = await postForm<{ posts: LinkTarget[] }>('/admin/link-targets', { find }).catch(
      ignoreRequestError,
    )
    if (input.value !== find) return
    const buttons = (found?.posts ?? []).map((post) => {
      const button = createButton('', () => choose(post))
      button.append(
        createElement('bdi', {}, post.title),
        createElement('small', { dir: 'ltr' }, decodeURI(post.path)),
      )
      return button
    })
    results.replaceChildren(...buttons)
  }
  input.addEventListener('input', () => {
    const { value } = input
    clearTimeout(timer)
    if (value.trim() === '' || isUrl(value.trim()) || value.includes('/')) results.replaceChildren()
    else timer = window.setTimeout(() => void search(value), searchDelayMs)
  })
  input.onkeydown = results.onkeydown = (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step === undefined || event.isComposing) return
    event.preventDefault()
    const stops = [input, ...results.querySelectorAll('button')]
    stops[stops.findIndex((each) => each === event.target) + step]?.focus()
  }
  return results
}

export const editLink: Command = (view) => {
  if (isInCodeBlock(view.state)) return true
  const opened = readSelectedLink(view)
  const initialUrl = opened.url || (isUrl(opened.text) ? opened.text : '')
  const url = createField('url', labels.linkUrl, initialUrl, labels.linkHint)
  const text = createField('text', labels.linkText, opened.text)
  text.field.hidden = opened.text.includes('![')
  url.input.autocapitalize = 'none'
  url.input.spellcheck = false
  const results = createPostSearch(url.input, ({ title, path }) => {
    url.input.value = path
    text.input.value ||= title
    url.input.form?.requestSubmit()
  })
  const showValidity = (isValid: boolean): void => {
    url.input.ariaInvalid = String(!isValid)
    url.description.className = isValid ? 'hint' : 'error'
    setText(url.description, isValid ? labels.linkHint : labels.linkInvalid)
  }
  url.input.addEventListener('input', () => showValidity(true))
  openDialog(view, {
    title: labels.link,
    content: [url.field, results, text.field],
    apply() {
      const entered = url.input.value.trim()
      const href = entered === opened.url ? entered : completeUrl(entered)
      if (!href) {
        showValidity(false)
        url.input.focus()
        return false
      }
      const link = readSelectedLink(view)
      const label = text.input.value === opened.text ? link.text : text.input.value
      return applyFormat(view, setLink(view.state, link, href, label.trim() ? label : entered))
    },
    remove: opened.url === '' ? undefined : () => unlink(view),
  })
  url.input.select()
  return true
}

function createLinkTooltip(view: EditorView): TooltipView {
  const anchor = createElement('a', { target: '_blank', rel: 'noreferrer', dir: 'ltr' })
  const controls = [
    anchor,
    createButton(labels.edit, () => editLink(view)),
    createButton(labels.remove, () => unlink(view)),
  ]
  // The keyboard has Ctrl+K.
  for (const control of controls) control.tabIndex = -1
  const dom = createElement('div', { className: 'link-tooltip' }, ...controls)
  dom.onmousedown = (event) => event.preventDefault()
  const update = (): void => {
    const { url } = readSelectedLink(view)
    setText(anchor, url)
    if (completeUrl(url) === url) anchor.href = url
    else anchor.removeAttribute('href')
  }
  return { dom, mount: update, update, offset: { x: 0, y: 6 } }
}

export const linkTooltip = showTooltip.compute(['selection', revealed, sourceMode], (state) => {
  const { main } = state.selection
  const spans = main.empty && !isEditingSource(state) ? findSpans(state, main) : []
  const link = spans.find(({ format }) => format.type === 'link')
  return link ? { pos: link.content.from, create: createLinkTooltip } : null
})
