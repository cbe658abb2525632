/** The publish step. */

// The page is the response to a POST, which the Back button could only resubmit. Replacing its history entry makes Back
// load the editor or the post list, which have the same URL.
history.replaceState(null, '', location.href)
