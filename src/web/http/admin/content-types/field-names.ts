/** Chooses the key of a new custom field. Posts keep the values of removed fields, so reusing a key publishes them. */

import { hashId } from '../../../../../buckets/canonical-json.ts'
import type { RemovedField } from '../../../../../buckets/sites/content-types.ts'
import { upperFirst } from '../../../../common/encoding/text.ts'

export const foldTitle = (title: string): string =>
  title.normalize('NFC').replace(/\s+/g, ' ').toLowerCase()

/** A removed field's label brings that field back. Any other label gets a key that no field has or had. */
export function chooseFieldName(
  title: string,
  taken: readonly string[],
  removed: readonly RemovedField[],
): string {
  const restored = removed.findLast(
    (field) => foldTitle(field.title) === foldTitle(title) && !taken.includes(field.name),
  )
  if (restored !== undefined) return restored.name
  // defence: removed-field-key
  const used = new Set([...taken, ...removed.map((field) => field.name)])
  const name = deriveName(title)
  let free = name
  for (let number = 2; used.has(free); number += 1) free = `${name}${number}`
  return free
}

/**
 * `Cooking time` → `cookingTime`. A label that a key cannot spell also gets a hash. That keeps it apart from a field that
 * another server adds concurrently, and from one that 0.6.0 removed without a record, such as `field2`.
 */
function deriveName(title: string): string {
  const decomposed = title.normalize('NFKD')
  const joined = (decomposed.match(/[a-z0-9]+/gi) ?? [])
    .map((word, index) => (index === 0 ? word.toLowerCase() : upperFirst(word.toLowerCase())))
    .join('')
  const name = (/^[a-z]/.test(joined) ? joined : `field${joined}`).slice(0, 50)
  const isAmbiguous = /^field\d*$/.test(name) || /(?![a-zA-Z])\p{L}/u.test(decomposed)
  return isAmbiguous ? name + upperFirst(hashId(foldTitle(title)).slice(0, 6)) : name
}
