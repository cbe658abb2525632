/** The setup page. */

const zone = document.querySelector<HTMLInputElement>('[name=zone]')
const displayName = document.querySelector<HTMLInputElement>('[name=name]')

if (zone) zone.value = Intl.DateTimeFormat().resolvedOptions().timeZone

// A username cannot be derived from a non-Latin name such as Лена, so show a separate field for it.
displayName?.addEventListener('input', () => {
  const isLatin = /^[\p{Script=Latin}\p{M}\p{N}\s._-]*$/u.test(displayName.value)
  document.querySelector('#own-account')?.toggleAttribute('hidden', isLatin)
})
