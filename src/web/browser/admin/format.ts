/** Substitutes the placeholders in interface messages. */

import type { PluralForms } from '../shared/messages.ts'

type Part = string | Node
/** A `{name:label}` placeholder takes a function that wraps the label, for example in a link. */
type Values = Readonly<Record<string, Part | ((label: string) => Part)>>

/** Applies bidi isolation, so that the punctuation of a Latin name stays in place in right-to-left text. */
function isolate(part: Part): Part {
  return document.documentElement.dir === 'rtl' && typeof part === 'string'
    ? `\u2068${part}\u2069`
    : part
}

/** @returns strings and nodes to append to an element. */
export function formatToParts(message: string, values: Values): Part[] {
  return message.split(/(\{\w+(?::[^{}]*)?\})/).map((part) => {
    const [, name, label = ''] = /^\{(\w+)(?::(.*))?\}$/.exec(part) ?? []
    if (name === undefined) return part
    const value = values[name] ?? ''
    return typeof value === 'function' ? value(label) : isolate(value)
  })
}

export function formatMessage(message: string, values: Readonly<Record<string, string>>): string {
  return (formatToParts(message, values) as string[]).join('')
}

/** Selects the plural form for the page's locale and substitutes `{count}`. */
export function formatPlural(
  forms: PluralForms,
  count: number,
  values: Readonly<Record<string, string>> = {},
): string {
  const { lang } = document.documentElement
  const message = forms[new Intl.PluralRules(lang).select(count)] ?? forms.other
  return formatMessage(message, { ...values, count: count.toLocaleString(lang) })
}
