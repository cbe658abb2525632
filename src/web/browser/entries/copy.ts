/** Pages that show a value to copy, such as a feed URL or a new token. */

import { addInputCopyButtons } from '../shared/copy-buttons.ts'

addInputCopyButtons()
// Replace the history entry of a POST response with a GET, so that Back does not offer to resubmit the form.
history.replaceState(null, '', location.href)
