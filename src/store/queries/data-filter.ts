/** Equality filters on custom fields. A filter's value is text, and is compared according to the stored value's type. */

import type { DataValue, PostData } from '../../../buckets/posts/fields/post-fields.ts'
import type { ContentType, ContentTypeField } from '../../../buckets/sites/content-types.ts'
import { parseTime } from '../../common/input-issues.ts'
import { normaliseWebUrl } from '../../common/text.ts'

export type DataFilter = (data: PostData) => boolean

export function createDataFilter(
  values: Readonly<Record<string, string>>,
  contentType: ContentType | undefined,
): DataFilter {
  const filters = Object.entries(values).map(([name, text]): DataFilter => {
    const field = contentType?.schema.properties[name]
    // A post may predate the field's format.
    const texts = [text, toStoredText(field, text)].map((each) => each.normalize('NFC'))
    return (data) => {
      const value = Object.hasOwn(data, name) ? data[name] : undefined
      // The editor stores nothing for an unchecked checkbox.
      if (value === undefined) return field?.type === 'boolean' && text === 'false'
      return texts.some((each) => matchesValue(value, each))
    }
  })
  return (data) => filters.every((matches) => matches(data))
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
