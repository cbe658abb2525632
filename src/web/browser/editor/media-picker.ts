/** The dialog for choosing a file from the media library. The server renders its pages. */

import { fetchPage } from '../admin/fetch-page.ts'
import { createButton, createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { createField, openDialog } from './dialog.ts'
import type { StoredFile } from './uploads.ts'

const labels = messages.editorScript
const searchDelayMs = 200

export function chooseFromLibrary(
  picker: 'images' | 'files',
  onChoose: (file: StoredFile) => void,
): void {
  const { field, input } = createField('find', labels.searchByName, '')
  const results = createElement(
    'div',
    { className: 'media-picker', tabIndex: -1 },
    createElement('progress', { ariaLabel: labels.mediaLibrary }),
  )
  const close = openDialog({ title: labels.mediaLibrary, content: [field, results] })
  // An on-screen keyboard would cover the files.
  if (matchMedia('(pointer: coarse)').matches) results.focus()

  let latest = ''
  async function load(url: string): Promise<void> {
    latest = url
    const page = await fetchPage(url)
    if (url !== latest) return
    const hasFocus = results.contains(document.activeElement)
    const content = page?.body.childNodes ?? [
      createElement('p', { role: 'alert' }, labels.libraryFailed),
      createButton(labels.tryAgain, () => void load(url)),
    ]
    results.replaceChildren(...content)
    results.scrollTop = 0
    if (hasFocus) results.focus()
  }
  const search = (): void =>
    void load(`/admin/media?picker=${picker}&find=${encodeURIComponent(input.value)}`)
  let timer: number | undefined
  input.oninput = () => {
    clearTimeout(timer)
    timer = window.setTimeout(search, searchDelayMs)
  }
  results.onclick = (event) => {
    const control = event.target instanceof Element && event.target.closest('a, button[value]')
    event.preventDefault()
    if (control instanceof HTMLAnchorElement) void load(control.href)
    if (!(control instanceof HTMLButtonElement)) return
    close()
    onChoose(JSON.parse(control.value) as StoredFile)
  }
  search()
}
