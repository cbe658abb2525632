/**
 * Forms with several independent fields, such as the settings, save only the fields that the user changed.
 *
 * Invariant: a field never overwrites a value that its page did not display, unless the user cleared it.
 */

import type { Child } from 'hono/jsx'

import { shortHash } from '../../../../common/encoding/ids.ts'
import { useLocale } from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { UnsavedText } from '../../pages/error-pages.tsx'
import { Notice } from './components.tsx'
import { Hidden } from './field.tsx'

export type FieldTexts<Name extends string> = readonly (readonly [name: Name, text: string])[]

/** A hash of each field as the page first displayed it. */
export type ShownHashes = ReadonlyMap<string, string>

const prefix = 'was-'

/** Browsers send CR LF at line ends. */
const hashText = (text: string): string => shortHash(text.replace(/\r\n?/g, '\n')).slice(0, 16)

export const hashFields = (fields: FieldTexts<string>): ShownHashes =>
  new Map(fields.map(([name, text]) => [name, hashText(text)]))

export const readShownHashes = (form: URLSearchParams, names: readonly string[]): ShownHashes =>
  new Map(names.map((name) => [name, form.get(prefix + name) ?? '']))

export function ShownHashFields({ hashes }: { readonly hashes: ShownHashes }): Child {
  return (
    <Hidden {...Object.fromEntries([...hashes].map(([name, hash]) => [prefix + name, hash]))} />
  )
}

/**
 * Splits the fields that the user changed into those to save and those that somebody else has changed since.
 *
 * @param readCurrent - returns a field's stored text, or undefined to save the field regardless.
 */
export function findChanges<Name extends string>(
  submitted: FieldTexts<Name>,
  shown: ShownHashes,
  readCurrent: (name: Name) => string | undefined,
): Readonly<Record<'accepted' | 'skipped', FieldTexts<Name>>> {
  const changed = submitted.filter(([name, text]) => hashText(text) !== shown.get(name))
  const skipped = changed.filter(([name, text]) => {
    const hash = shown.get(name) ?? ''
    const current = readCurrent(name)
    if (hash === '' || current === undefined || text.trim() === '') return false
    return ![hash, hashText(text)].includes(hashText(current))
  })
  return { accepted: changed.filter((field) => !skipped.includes(field)), skipped }
}

/**
 * Names the skipped fields, and shows their text for copying.
 * @param props.fields - each field's label and text.
 */
export function SkippedFields({ fields }: { readonly fields: FieldTexts<string> }): Child {
  const { admin, comma } = useLocale()
  if (fields.length === 0) return null
  const names = fields.map(([label]) => label).join(comma)
  const texts = fields.map(([, text]) => text).filter((text) => text !== '')
  return (
    <>
      <Notice isBad>{fill(admin.settingsPage.skipped, { names })}</Notice>
      <UnsavedText label={admin.conflicts.submittedText} text={texts.join('\n\n')} />
    </>
  )
}
