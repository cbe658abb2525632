/** Adds, edits and removes links, in both modes. */

import { ignoreRequestError, postForm } from '../admin/post-form.ts'
import { completeUrl, isUrl } from '../shared/urls.ts'
import { createButton, createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { body } from './body.ts'
import { createField, openDialog } from './dialog.ts'
import { readSelectedLink } from './selected-link.ts'
import { showHint } from './status.ts'

interface LinkTarget {
  readonly title: string
  readonly path: string
}

const labels = messages.editorScript
const searchDelayMs = 200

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

export function editLink(): void {
  if (body.view.richText?.state.selection.$from.parent.type.spec.code) {
    showHint(labels.formatUnavailable)
    return
  }
  const opened = readSelectedLink()
  const initialText = opened.text ?? ''
  const initialUrl = opened.url || (isUrl(initialText) ? initialText : '')
  const url = createField('url', labels.linkUrl, initialUrl, labels.linkHint)
  const text = createField('text', labels.linkText, initialText)
  text.field.hidden = opened.text === undefined
  url.input.autocapitalize = 'none'
  url.input.spellcheck = false
  const results = createPostSearch(url.input, ({ title, path }) => {
    url.input.value = path
    text.input.value ||= title
    url.input.form?.requestSubmit()
  })
  openDialog({
    title: labels.link,
    content: [url.field, results, text.field],
    apply() {
      const entered = url.input.value.trim()
      const href = entered === opened.url ? entered : completeUrl(entered)
      if (!href) return url.showError(labels.linkInvalid)
      const link = readSelectedLink()
      const label = text.input.value.trim() ? text.input.value : entered
      const keepsText = link.text !== '' && (opened.text === undefined || label === opened.text)
      link.set(href, keepsText ? undefined : label)
      return true
    },
    remove: opened.url === '' ? undefined : () => readSelectedLink().remove(),
  })
  url.input.select()
}
