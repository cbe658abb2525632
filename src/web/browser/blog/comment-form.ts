/** Progressive enhancements for the comment form. */

import { createElement, hasModifierKey, requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { loadValues, storeValues, type FormValues } from '../shared/storage.ts'

type Field = HTMLInputElement | HTMLTextAreaElement

interface CommentForm extends HTMLFormElement {
  readonly elements: HTMLFormControlsCollection &
    Record<'body' | 'parent' | 'stamp' | 'ticket', Field> &
    Partial<Record<'author' | 'email' | 'url' | 'key', Field>>
}

const commenterKey = 'ringpost commenter'

export function initCommentForm(): void {
  const form = document.querySelector<CommentForm>('form.respond[action$="/comments"]')
  if (!form) return
  const postPath = (form.getAttribute('action') ?? '').replace(/\/comments$/, '')
  const { author, email, url } = form.elements
  // Signed-in users do not see these fields.
  const identityFields = [author, email, url].filter(
    (field): field is Field => !!field && field.type !== 'hidden',
  )
  const draftKey = `ringpost draft ${postPath}`
  persistDraft(form, draftKey, identityFields)
  addIdempotencyKey(form, draftKey)
  fetchStampOnFirstUse(form, postPath)
  if (identityFields.length > 0) addRememberCheckbox(form, identityFields)
  preventDoubleSubmit(form)
  if (!form.elements.parent.value) initInlineReplies(form)
}

function readValues(fields: readonly Field[]): FormValues {
  return Object.fromEntries(fields.map((field) => [field.name, field.value]))
}

function fillEmptyFields(fields: readonly Field[], values: FormValues): void {
  for (const field of fields) {
    const value = values[field.name]
    if (value) field.value ||= value
  }
}

/** Preserves the draft across reloads, and fills in the details of a remembered commenter. */
function persistDraft(form: CommentForm, key: string, identityFields: readonly Field[]): void {
  const fields = [...identityFields, form.elements.body]
  // The redirect after a successful submission has this parameter.
  if (/[?&]comment=/.test(location.search)) {
    storeValues('sessionStorage', key)
    history.replaceState(null, '', location.pathname + location.hash)
  }
  // The first storage access slows down page load, so defer it until the form is visible or focused.
  const restore = () => {
    observer.disconnect()
    form.removeEventListener('focusin', restore)
    fillEmptyFields(fields, loadValues('sessionStorage', key))
    fillEmptyFields(identityFields, loadValues('localStorage', commenterKey))
  }
  const observer = new IntersectionObserver((entries) => {
    if (entries.some((entry) => entry.isIntersecting)) restore()
  })
  observer.observe(form)
  form.addEventListener('focusin', restore)
  form.addEventListener('input', () => updateDraft(key, readValues(fields)))
}

function updateDraft(draftKey: string, values: FormValues): void {
  storeValues('sessionStorage', draftKey, { ...loadValues('sessionStorage', draftKey), ...values })
}

/**
 * Submits a random key, and stores it wherever the text can be restored from: the history entry and the draft. The
 * server combines it with the content, so it need not change when the text does.
 */
function addIdempotencyKey(form: CommentForm, draftKey: string): void {
  form.addEventListener('submit', () => {
    const key =
      form.elements.key?.value ??
      (history.state as FormValues | null)?.['key'] ??
      loadValues('sessionStorage', draftKey)['key'] ??
      // `randomUUID` requires HTTPS.
      crypto.getRandomValues(new Uint8Array(16)).join('-')
    updateDraft(draftKey, { key })
    // A redisplayed form has the field already, and `replaceState` would turn its reload into a GET request.
    if (form.elements.key) return
    form.append(createElement('input', { type: 'hidden', name: 'key', value: key }))
    history.replaceState({ key }, '')
  })
}

/**
 * Requests the form's signed timestamp when the reader starts writing. A failed request is retried on the next input.
 */
function fetchStampOnFirstUse(form: CommentForm, postPath: string): void {
  const { stamp, ticket } = form.elements
  let isRequested = false
  const requestStamp = () => {
    if (isRequested || stamp.value) return
    isRequested = true
    fetch(`${postPath}/comments/stamp?ticket=${encodeURIComponent(ticket.value)}`)
      .then(async (response) => {
        if (response.ok) stamp.value = await response.text()
        else isRequested = false
      })
      .catch(() => (isRequested = false))
  }
  form.addEventListener('focusin', requestStamp)
  form.addEventListener('input', requestStamp)
}

function addRememberCheckbox(form: CommentForm, identityFields: readonly Field[]): void {
  let checkbox: HTMLInputElement | undefined
  form.addEventListener('focusin', (event) => {
    // Inserting the checkbox during a click on a submit button would move the button away from the pointer.
    if (checkbox || (event.target as Field).type === 'submit') return
    checkbox = createElement('input', {
      type: 'checkbox',
      checked: !!loadValues('localStorage', commenterKey)['author'],
    })
    const label = createElement('label', { className: 'remember' })
    label.append(checkbox, ` ${messages.remember}`)
    form.querySelector('.buttons')?.before(label)
  })
  form.addEventListener('submit', () => {
    if (!checkbox) return
    storeValues(
      'localStorage',
      commenterKey,
      checkbox.checked ? readValues(identityFields) : undefined,
    )
  })
}

function preventDoubleSubmit(form: CommentForm): void {
  let isSubmitting = false
  const setButtonsDisabled = (disabled: boolean) => {
    for (const button of form.querySelectorAll('button')) button.disabled = disabled
  }
  const reset = () => {
    isSubmitting = false
    setButtonsDisabled(false)
  }
  form.addEventListener('submit', (event) => {
    if (isSubmitting) {
      event.preventDefault()
      return
    }
    isSubmitting = true
    // Deferred, because the value of a disabled button is not submitted.
    setTimeout(() => setButtonsDisabled(true))
    setTimeout(reset, 8000)
  })
  // Fires when the page is restored from the back/forward cache.
  addEventListener('pageshow', reset)
}

/** Moves the form below the comment that is being replied to. */
function initInlineReplies(form: CommentForm): void {
  const { body, parent } = form.elements
  const section = requireElement('#respond', Element)
  const title = requireElement('#respond-title', Element)
  const originalTitle = title.textContent
  const originalPosition = document.createComment('')
  section.before(originalPosition)

  const cancelRow = createElement('p', { className: 'meta everybody' })
  const cancel = createElement('button', {
    type: 'button',
    className: 'quiet',
    textContent: messages.cancelReply,
  })
  cancelRow.append(cancel)
  cancel.addEventListener('click', () => {
    originalPosition.after(section)
    cancelRow.remove()
    title.textContent = originalTitle
    parent.value = ''
    body.focus()
  })
  document.querySelector<HTMLElement>('#comments')?.addEventListener('click', (event) => {
    const link = (event.target as Element).closest('a[href*="reply="]')
    const comment = link?.closest('article')
    if (!link || !comment || hasModifierKey(event)) return
    event.preventDefault()
    comment.after(section)
    title.after(cancelRow)
    title.textContent = link.getAttribute('aria-label')
    parent.value = comment.id.slice('comment-'.length)
    body.focus()
  })
}
