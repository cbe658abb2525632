/** Extracts the fields that a browser would submit for an HTML form. */

import { unescapeHtml } from '../../../common/encoding/text.ts'

export function parseAttributes(tag: string): ReadonlyMap<string, string> {
  const found = [...tag.matchAll(/([\w-]+)(?:="([^"]*)")?/g)].slice(1)
  return new Map(found.map(([, name = '', value = '']) => [name, unescapeHtml(value)]))
}

/**
 * @param marker - text in the form's opening tag.
 * @param options.tick - values of additional checkboxes to check.
 * @param options.button - the name and value of the submit button.
 */
export function sentForm(
  html: string,
  marker: string,
  options: { readonly tick?: readonly string[]; readonly button?: readonly [string, string] } = {},
): URLSearchParams {
  const form = [...html.matchAll(/<form [^>]*>.*?<\/form>/gs)].find(([text]) =>
    text.slice(0, text.indexOf('>')).includes(marker),
  )?.[0]
  if (form === undefined) throw new Error(`no form with ${marker}`)
  const fields = new URLSearchParams()
  for (const [tag] of form.matchAll(/<input [^>]*>/g)) {
    const attributes = parseAttributes(tag)
    const name = attributes.get('name')
    const value = attributes.get('value') ?? ''
    const isCheckable = /^(?:checkbox|radio)$/.test(attributes.get('type') ?? '')
    const isChecked = attributes.has('checked') || options.tick?.includes(value) === true
    if (name !== undefined && (!isCheckable || isChecked)) fields.append(name, value)
  }
  for (const [, tag = '', text = ''] of form.matchAll(/(<textarea [^>]*>)\n?([^<]*)</g)) {
    const name = parseAttributes(tag).get('name')
    if (name !== undefined) fields.append(name, unescapeHtml(text).replaceAll('\n', '\r\n'))
  }
  for (const [, tag = '', options = ''] of form.matchAll(/(<select [^>]*>)(.*?)<\/select>/gs)) {
    const name = parseAttributes(tag).get('name')
    const all = [...options.matchAll(/<option[^>]*>/g)].map(([option]) => parseAttributes(option))
    const chosen = all.find((option) => option.has('selected')) ?? all[0]
    if (name !== undefined && chosen !== undefined) fields.append(name, chosen.get('value') ?? '')
  }
  if (options.button !== undefined) {
    const [name, value] = options.button
    const tags = [...form.matchAll(/<button [^>]*>/g)].map(([tag]) => parseAttributes(tag))
    if (!tags.some((each) => each.get('name') === name && each.get('value') === value)) {
      throw new Error(`no button ${name}=${value}`)
    }
    fields.append(name, value)
  }
  return fields
}
