/** The moderation queue, while its reply form is open. */

import { warnAboutUnsavedChanges } from '../admin/unsaved-form.ts'

const form = document.querySelector<HTMLFormElement>('#reply-form')
if (form) warnAboutUnsavedChanges(form)
