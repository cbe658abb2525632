/** The post editor. */

import type { SyncState } from '../../../common/collaboration/protocol.ts'
import { bindActions } from '../editor/actions.ts'
import { setUpBodyEditor } from '../editor/body-editor.ts'
import { setUpChipFields } from '../editor/chip-field.ts'
import { fieldNames, form, readEarlyEdits, readField, reflectFields } from '../editor/form.ts'
import { modifierLabel } from '../editor/formatting-toolbar.ts'
import { openBody } from '../editor/modes.ts'
import { setUpPanels } from '../editor/panels.ts'
import { setUpPreview } from '../editor/preview.ts'
import { setUpSectionField } from '../editor/section-field.ts'
import { Session } from '../editor/session.ts'
import { createElement, requireElement } from '../shared/dom.ts'

// The page remains a plain form until the body is open. A form that was rejected before that has no working copy.
const { sync } = form.dataset
const session = sync === undefined ? undefined : new Session(JSON.parse(sync) as SyncState)
if (session && (await openBody(session.client.body))) {
  for (const [name, value] of readEarlyEdits()) session.client.set(name, value)
  setUpBodyEditor()
  session.start()
  form.addEventListener('input', ({ target }) => {
    const { name } = target as HTMLInputElement
    if (!fieldNames.includes(name)) return
    session.client.set(name, readField(name))
    reflectFields()
  })
  bindActions(session)
  setUpPreview(() => session.client.capture())
  setUpPanels()
  setUpChipFields()
  setUpSectionField(() => session.client.fields())
  // Publishing and discarding reload the page. Tab then continues at their notice, and a held Enter does nothing.
  if (document.activeElement === document.body && !form.querySelector('[autofocus], :target'))
    requireElement('#said', HTMLElement).focus({ preventScroll: true })
  requireElement('#last-act', Element).after(createElement('kbd', {}, `${modifierLabel}Enter`))
}
