/** Renders both versions of each edit conflict, with buttons to resolve it. */

import type { LabChoice, LabConflict, LabSide } from '../../../common/cluster/lab-api.ts'
import { createElement, requireElement } from '../shared/dom.ts'

export function describeResolution({ shown, hidden }: LabConflict, resolution: LabChoice): string {
  const labels = {
    shown: `Keep ${shown.by}'s version`,
    hidden: `Use ${hidden.by}'s version`,
    both: 'Keep both',
  }
  return labels[resolution]
}

function renderEdit(figure: Element, { by, text }: LabSide, label: string): void {
  requireElement('figcaption', Element, figure).textContent = `${by} (${label})`
  requireElement('blockquote', Element, figure).textContent = text.trim() || '(empty)'
}

let renderedJson = ''

export function renderConflicts(
  conflicts: readonly LabConflict[],
  onResolve: (conflict: LabConflict, resolution: LabChoice) => Promise<void>,
): void {
  // Replacing the buttons loses the focus, so do it only when the conflicts change.
  const json = JSON.stringify(conflicts)
  if (json === renderedJson) return
  renderedJson = json
  const template = requireElement('#clash', HTMLTemplateElement)
  const sections = conflicts.map((conflict) => {
    const section = document.importNode(template.content, true)
    const find = (selector: string) => requireElement(selector, Element, section)
    renderEdit(find('figure:first-child'), conflict.hidden, 'conflicting version')
    renderEdit(find('figure:last-child'), conflict.shown, 'current version')
    const buttons = conflict.choices.map((resolution) =>
      createElement('button', {
        textContent: describeResolution(conflict, resolution),
        onclick: () => onResolve(conflict, resolution),
      }),
    )
    find('p:last-child').append(...buttons)
    return section
  })
  requireElement('#clashes', Element).replaceChildren(...sections)
}
