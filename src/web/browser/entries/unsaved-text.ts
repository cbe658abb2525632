/** Admin pages whose only script protects typed text: a reply, a conflict, a crosspost and a content type. */

import { warnAboutUnsavedChanges } from '../admin/unsaved-form.ts'

const forms = new Set([...document.querySelectorAll('textarea')].map(({ form }) => form))
for (const form of forms) if (form) warnAboutUnsavedChanges(form)
