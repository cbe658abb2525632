import { createElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { describeUploadError, imageTypes, isUploaded, upload } from './upload.ts'

/** Adds a button to each image URL field, which uploads an image and fills in its URL. */
export function addImagePickers(): void {
  for (const field of document.querySelectorAll<HTMLInputElement>(
    '#logo,#icon,#card,#aboutPicture,#profile #image',
  )) {
    const input = createElement('input', { type: 'file', accept: imageTypes, hidden: true })
    const button = createElement('button', {
      type: 'button',
      textContent: messages.imagePicker.choose,
    })
    button.addEventListener('click', () => input.click())
    input.onchange = async () => {
      const file = input.files?.[0]
      if (!file) return
      button.disabled = true
      const response = await upload('/admin/media', file)
      button.disabled = false
      if (!isUploaded(response)) {
        button.textContent = describeUploadError(response)
        return
      }
      button.textContent = messages.imagePicker.replace
      field.value = response.body?.url ?? ''
      document.querySelector('.profile-image')?.remove()
      field.dispatchEvent(new Event('input', { bubbles: true }))
    }
    field.after(button, input)
  }
}
