/** The appearance page: updates the preview after every change. */

import { addImagePickers } from '../admin/image-picker.ts'
import { warnAboutUnsavedChanges } from '../admin/unsaved-form.ts'
import { requireElement } from '../shared/dom.ts'

const form = requireElement('#look', HTMLFormElement)
const previewButton = requireElement('#look-preview', HTMLElement)
const accent = requireElement('#accent', HTMLInputElement)
const hasCustomAccent = requireElement('#has-accent', HTMLInputElement)
const scheme = form.elements.namedItem('scheme') as RadioNodeList
let previewTimer: number | undefined

function schedulePreview(): void {
  clearTimeout(previewTimer)
  previewTimer = setTimeout(() => form.requestSubmit(previewButton), 300)
}

form.addEventListener('input', ({ target }) => {
  if (target === accent) hasCustomAccent.checked = true
  const themeAccent = (target as HTMLElement).dataset['accent']
  if (themeAccent && !hasCustomAccent.checked) accent.value = themeAccent
  schedulePreview()
})
requireElement('.preview-choices', HTMLElement).addEventListener('input', schedulePreview)

form.addEventListener('click', (event) => {
  const arrow = (event.target as Element).closest<HTMLButtonElement>('.arrows button')
  const item = arrow?.closest('li')
  if (!arrow || !item) return
  event.preventDefault()
  // Move the sibling instead of the item, so that the arrow keeps the focus.
  if (arrow.name === 'up') item.after(item.previousElementSibling ?? '')
  else item.before(item.nextElementSibling ?? '')
  item.parentNode
    ?.querySelectorAll<HTMLInputElement>('[name$="-place"]')
    .forEach((position, index) => (position.value = String(index + 1)))
  schedulePreview()
})

// Cancel the pending preview on Save: submitting the form again could abort the first submission.
form.addEventListener('submit', ({ submitter }) => {
  if (submitter !== previewButton) clearTimeout(previewTimer)
})

addImagePickers()
warnAboutUnsavedChanges(form, ['scheme', 'post'])
previewButton.hidden = true
scheme.value = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
schedulePreview()
