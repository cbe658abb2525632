/**
 * Prompts before the page is left with changes that the form has not submitted.
 *
 * @param ignored - the names of fields that are never saved.
 */
export function warnAboutUnsavedChanges(
  form: HTMLFormElement,
  ignored: readonly string[] = [],
): void {
  const serialize = (): string =>
    JSON.stringify([...new FormData(form)].filter(([name]) => !ignored.includes(name)))
  // The user may have typed before the script loaded.
  const isEdited = [...form.elements].some(
    (each) =>
      (each instanceof HTMLTextAreaElement ||
        (each instanceof HTMLInputElement && each.type === 'text')) &&
      each.value !== each.defaultValue,
  )
  const isRejected = form.querySelector('[aria-invalid=true]') !== null
  let submitted = isEdited || isRejected ? undefined : serialize()
  form.addEventListener('submit', ({ submitter }) => {
    // A preview saves nothing.
    if (!submitter?.hasAttribute('formtarget')) submitted = serialize()
  })
  addEventListener('beforeunload', (event) => {
    if (serialize() !== submitted) event.preventDefault()
  })
}
