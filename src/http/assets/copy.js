// Adds a copy button to each `input.copied`.
const offerCopies = () => {
  for (const field of document.querySelectorAll('input.copied')) {
    const copy = document.createElement('button')
    copy.type = 'button'
    copy.className = 'quiet'
    copy.textContent = words.copy
    copy.setAttribute('aria-describedby', field.id)
    copy.addEventListener('click', async () => {
      field.select()
      // At a plain http address there is no `navigator.clipboard`.
      const isCopied = await (navigator.clipboard?.writeText(field.value) ?? Promise.reject()).then(
        () => true,
        () => document.execCommand('copy'),
      )
      copy.textContent = isCopied ? words.copied : words.selectedByHand
      setTimeout(() => (copy.textContent = words.copy), 2000)
    })
    field.after(copy)
  }
}
offerCopies()
// What a form has answered is not shown again: Back leads to the page, not to the question whether to send the form once more.
history.replaceState(null, '', location.href)
