/** The post editor. */

import type { SyncState } from '../../../common/collaboration/protocol.ts'
import { bindActions } from '../editor/actions.ts'
import { createBodyEditor } from '../editor/body-editor.ts'
import { fieldNames, form, readEarlyEdits, readField, reflectFields } from '../editor/form.ts'
import { modifierLabel } from '../editor/formatting-toolbar.ts'
import { setUpPanels } from '../editor/panels.ts'
import { setUpPreview } from '../editor/preview.ts'
import { Session } from '../editor/session.ts'
import { setUpTagField } from '../editor/tag-field.ts'
import { createElement, requireElement } from '../shared/dom.ts'

// A form that was rejected before the script loaded has no working copy, and remains a plain form.
const { sync } = form.dataset
if (sync !== undefined) {
  const earlyEdits = readEarlyEdits()
  const view = createBodyEditor()
  const session = new Session(view, JSON.parse(sync) as SyncState, earlyEdits)
  form.addEventListener('input', ({ target }) => {
    const { name } = target as HTMLInputElement
    if (!fieldNames.includes(name)) return
    session.client.set(name, readField(name))
    reflectFields()
  })
  bindActions(view, session)
  setUpPreview(() => session.client.capture())
  setUpPanels()
  setUpTagField()
  requireElement('#last-act', Element).after(createElement('kbd', {}, `${modifierLabel}Enter`))
}
