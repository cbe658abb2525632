const serialize = (form: HTMLFormElement): string => JSON.stringify([...new FormData(form)])

/** Prompts before the page is left with changes that the form has not submitted. */
export function warnAboutUnsavedChanges(form: HTMLFormElement): void {
  // The user may have typed before the script loaded.
  const isEdited = [...form.elements].some(
    (each) =>
      (each instanceof HTMLTextAreaElement ||
        (each instanceof HTMLInputElement && each.type === 'text')) &&
      each.value !== each.defaultValue,
  )
  const isRejected = form.querySelector('[aria-invalid=true]') !== null
  let submitted = isEdited || isRejected ? undefined : serialize(form)
  form.addEventListener('submit', ({ submitter }) => {
    // A preview saves nothing.
    if (!submitter?.hasAttribute('formtarget')) submitted = serialize(form)
  })
  addEventListener('beforeunload', (event) => {
    if (serialize(form) !== submitted) event.preventDefault()
  })
}
