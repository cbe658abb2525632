/** Equality filters on custom fields. A filter's value is text, and is compared according to the stored value's type. */

import type { DataValue, PostData } from '../../../buckets/posts/fields/post-fields.ts'
import type { ContentType, ContentTypeField } from '../../../buckets/sites/content-types.ts'
import { Issues, parseTime } from '../../common/input-issues.ts'
import { normaliseWebUrl } from '../../common/text.ts'
import { getInputType, isDate } from '../blog/custom-fields.ts'

export type DataFilter = (data: PostData) => boolean

/** @throws InvalidInputError if a filter has an operator, or a value that does not fit the field's declared type. */
export function createDataFilter(
  values: Readonly<Record<string, string>>,
  contentType: ContentType | undefined,
): DataFilter {
  const fields = new Map(Object.entries(contentType?.schema.properties ?? {}))
  validateFilters(values, fields)
  const filters = Object.entries(values).map(([name, text]): DataFilter => {
    const field = fields.get(name)
    // A post may predate the field's format.
    const texts = [text, toStoredText(field, text)].map((each) => each.normalize('NFC'))
    return (data) => {
      const value = Object.hasOwn(data, name) ? data[name] : undefined
      // The editor stores nothing for an unchecked checkbox.
      if (value === undefined)
        return (!contentType || field?.type === 'boolean') && text === 'false'
      return texts.some((each) => matchesValue(value, each))
    }
  })
  return (data) => filters.every((matches) => matches(data))
}

function validateFilters(
  values: Readonly<Record<string, string>>,
  fields: ReadonlyMap<string, ContentTypeField>,
): void {
  const issues = new Issues()
  for (const [name, text] of Object.entries(values)) {
    const field = fields.get(name)
    const expected = field && findTypeMismatch(field, text)
    if (expected !== undefined) issues.add(`data.${name}`, `must be ${expected}`)
    // Such as `price[gte]`, `price>` or `price.gte`.
    const [, base, separator] = /^(.+?)([[\]<>!.])/.exec(name) ?? []
    if (field === undefined && base !== undefined && (separator !== '.' || fields.has(base)))
      issues.add(
        `data.${base}`,
        `supports no operators; filter by one value, as data.${base}=VALUE`,
      )
  }
  issues.throwIfAny()
}

/**
 * Choices and ranges are not checked, because posts keep their values when those change.
 *
 * @returns a description of the expected value, or undefined if the text fits.
 */
function findTypeMismatch(field: ContentTypeField, text: string): string | undefined {
  const inputType = getInputType(field)
  if (inputType === 'number' && (text.trim() === '' || !Number.isFinite(Number(text))))
    return 'a number, such as 20 or 4.5'
  if (inputType === 'tick' && text !== 'true' && text !== 'false') return 'true or false'
  if (inputType === 'date' && !isDate(text)) return 'a date, such as 2024-05-01'
  if (inputType === 'time' && parseTime(text) === undefined)
    return 'a date and time, such as 2024-05-01T08:00:00Z; in a URL, encode + as %2B'
  if (inputType === 'address' && normaliseWebUrl(text) === undefined)
    return 'a URL, such as https://example.com/page'
  return undefined
}

/** Saves normalise URLs and times. */
function toStoredText(field: ContentTypeField | undefined, text: string): string {
  if (field?.format === 'uri') return normaliseWebUrl(text) ?? text
  const ms = field?.format === 'date-time' ? parseTime(text) : undefined
  return ms === undefined ? text : new Date(ms).toISOString()
}

function matchesValue(value: DataValue, text: string): boolean {
  if (typeof value === 'object') return value.some((item) => matchesValue(item, text))
  if (typeof value === 'number') return text.trim() !== '' && Number(text) === value
  return String(value).normalize('NFC') === text
}
