/** The publish step. */

// The page is the response to a POST, which the Back button could only resubmit. Replacing its history entry makes Back
// load the editor or the post list, which have the same URL.
history.replaceState(null, '', location.href)

// The focus goes just before the button, so that a held or repeated Enter cannot publish. A warning must be read first.
if (document.activeElement === document.body) {
  const id = document.querySelector('.notice.bad') ? 'main' : 'publish-actions'
  document.getElementById(id)?.focus({ preventScroll: true })
}
