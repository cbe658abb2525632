/** The moderation queue, while its reply form is open. */

import { warnAboutUnsavedChanges } from '../admin/unsaved-form.ts'

document.querySelectorAll<HTMLFormElement>('#reply-form').forEach(warnAboutUnsavedChanges)
