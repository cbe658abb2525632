/** Which controls of `/admin/appearance` the operator's templates override. */

import type { AdminMessages } from '../../i18n/messages.ts'
import { allParts, type Templates } from '../../themes/templates.ts'

/** @returns the labels of the controls, in the order of the form. */
export function listOverriddenControls(
  templates: Templates | undefined,
  messages: AdminMessages['appearance'],
): readonly string[] {
  if (templates === undefined) return []
  const isInLayout = (slot: string): boolean =>
    templates.keepsBuiltIn('layout') || templates.uses('layout', slot)
  const isUsed = (value: string): boolean => allParts.some((part) => templates.uses(part, value))
  const hasHeader = templates.keepsBuiltIn('header') && isInLayout('header')
  return [
    ...(templates.options?.builtInStyles === false
      ? [messages.theme, messages.accent, messages.fonts]
      : []),
    ...(templates.keepsBuiltIn('list') ? [] : [messages.home]),
    ...(hasHeader ? [] : [isUsed('site.menu') ? messages.builtInLinks : messages.menu]),
    ...(isInLayout('sidebar') ? [] : [messages.widgets]),
    ...(hasHeader || isUsed('site.look.logo') ? [] : [messages.logo.label]),
  ]
}
