/** Shows the settings or the preview beside the text, or instead of it on a narrow screen. */

import { loadValues, storeValues } from '../shared/storage.ts'
import { requireElement } from '../shared/dom.ts'
import { form } from './form.ts'

const storageKey = 'ringpost editor'
/** Matches the breakpoint in `editor.css`. */
const narrowScreen = matchMedia('(width < 60rem)')

const toggles = Object.entries({
  preview: requireElement('#preview', HTMLButtonElement),
  settings: requireElement('#settings-toggle', HTMLButtonElement),
})

function showPanel(panel: string): void {
  form.dataset['panel'] = panel
  for (const [name, button] of toggles) button.ariaExpanded = String(name === panel)
  form.dispatchEvent(new Event('panelchange'))
}

function showPreferredPanel(): void {
  const { panel = 'settings' } = loadValues('localStorage', storageKey)
  showPanel(narrowScreen.matches ? 'none' : panel)
}

export function revealField(field: HTMLElement): void {
  if (field.offsetParent === null) showPanel(field.closest('#settings') ? 'settings' : 'none')
  field.focus()
  // The error is above its field, which can be taller than the viewport.
  field.closest('.field')?.querySelector('.error')?.scrollIntoView({ block: 'center' })
}

export function setUpPanels(): void {
  for (const [name, button] of toggles) {
    Object.assign(button, { type: 'button', ariaLabel: null })
    button.addEventListener('click', () => {
      // Safari does not focus a clicked button, and the text stays visible while it has the focus.
      button.focus({ preventScroll: true })
      const isOpen = form.dataset['panel'] === name
      if (name === 'settings' && !narrowScreen.matches) {
        storeValues('localStorage', storageKey, { panel: isOpen ? 'none' : name })
      }
      if (isOpen && name === 'preview') showPreferredPanel()
      else showPanel(isOpen ? 'none' : name)
    })
  }
  form.addEventListener('invalid', ({ target }) => revealField(target as HTMLElement), true)
  narrowScreen.addEventListener('change', showPreferredPanel)
  showPreferredPanel()
}
