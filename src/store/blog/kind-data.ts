/**
 * Formats, parses and validates the custom fields of a content type.
 *
 *     value ──formatFieldValue──▶ form input ──parseFieldValue──▶ value ──checkData──▶ stored value
 */

import {
  postDataSchema,
  tidyData,
  type DataValue,
  type PostData,
} from '../../../buckets/post-fields.ts'
import type { Kind, KindField } from '../../../buckets/sites/content-types.ts'
import { reason, type Reason } from '../../kernel/faults.ts'
import type { Issues } from '../../kernel/input-issues.ts'
import { webAddress, trimmedParts } from '../../kernel/text.ts'
import { momentIn, wallMs } from '../../kernel/time-zone.ts'

/** Limits on the JSON size of a post's custom fields and on the length of a list. */
const postDataBytesMax = 32_768
const dataLinesMax = 500

const utf8 = new TextEncoder()

export type FieldUse = 'line' | 'choice' | 'number' | 'tick' | 'lines' | 'date' | 'time' | 'address'

export function useOf({ type, format, enum: choices }: KindField): FieldUse {
  if (type === 'array') return 'lines'
  if (type === 'boolean') return 'tick'
  if (type !== 'string') return 'number'
  if (choices !== undefined) return 'choice'
  if (format === undefined) return 'line'
  return ({ date: 'date', 'date-time': 'time', uri: 'address' } as const)[format]
}

const storedTime = /^\d{4}-\d{2}-\d{2}T[\d:.]+Z$/

/** @param zone - the time zone for displaying times. */
export function dataText(value: DataValue, zone: string): string {
  if (typeof value === 'boolean') return value ? 'yes' : ''
  if (typeof value === 'object') return value.join('\n')
  const text = String(value)
  if (!storedTime.test(text) || Number.isNaN(Date.parse(text))) return text
  return new Date(wallMs(Date.parse(text), zone)).toISOString().slice(0, 16)
}

/** @returns undefined for blank input. */
export function dataTyped(field: KindField, text: string, zone: string): DataValue | undefined {
  const typed = text.trim()
  const use = useOf(field)
  if (typed === '') return undefined
  if (use === 'tick') return typed === 'yes'
  if (use === 'lines') return trimmedParts(typed, /\r\n?|\n/)
  if (use === 'number') return Number.isNaN(Number(typed)) ? typed : Number(typed)
  return use === 'time' ? (momentIn(zone, typed) ?? typed) : typed
}

/**
 * Validates a post's custom fields.
 *
 * @param contentType - if undefined, only the shape is validated. The same applies to fields that the type lacks, which
 *   may predate a schema change.
 * @param prefix - the prefix of field names in errors.
 */
export function checkData(
  issues: Issues,
  sent: unknown,
  kind: Kind | undefined,
  place = 'data',
): PostData {
  const parsed = postDataSchema.safeParse(sent)
  if (!parsed.success) {
    issues.add('data', 'must be an object of strings, numbers, booleans and string arrays')
    return {}
  }
  const data = parsed.data
  if (utf8.encode(JSON.stringify(data)).length > postDataBytesMax) {
    issues.add('data', `at most ${postDataBytesMax} bytes as JSON`)
    return {}
  }
  const checked = Object.entries(data).map(([name, value]) => {
    const field = kind?.schema.properties[name]
    return [
      name,
      field === undefined ? value : checkValue(issues, `${place}.${name}`, value, field),
    ] as const
  })
  return tidyData(Object.fromEntries(checked))
}

function checkValue(issues: Issues, name: string, value: DataValue, field: KindField): DataValue {
  const refuse = (why: string | Reason): DataValue => {
    issues.add(name, why)
    return value
  }
  const use = useOf(field)
  if (use === 'lines') {
    if (typeof value !== 'object') return refuse('must be an array of strings')
    return value.length > dataLinesMax ? refuse(reason('most', { count: dataLinesMax })) : value
  }
  if (use === 'tick') return typeof value === 'boolean' ? value : refuse('must be true or false')
  if (use === 'number') return checkNumber(refuse, value, field)
  // A cleared field.
  if (value === '') return value
  if (typeof value !== 'string') return refuse('must be a string')
  if (use === 'choice') {
    const choices = field.enum ?? []
    return choices.includes(value)
      ? value
      : refuse(reason('choice', { choices: choices.join(', ') }))
  }
  if (use === 'address') return webAddress(value) ?? refuse('must be a URL')
  if (use === 'date') {
    return isDay(value) ? value : refuse('must be a date such as 2026-11-23')
  }
  return use === 'time' ? (issues.time(name, value) ?? value) : value
}

function checkNumber(
  refuse: (why: Reason) => DataValue,
  value: DataValue,
  { type, minimum = -Infinity, maximum = Infinity }: KindField,
): DataValue {
  if (typeof value !== 'number') return refuse(reason('number'))
  if (type === 'integer' && !Number.isInteger(value)) return refuse(reason('integer'))
  if (value < minimum) return refuse(reason('least', { count: minimum }))
  return value > maximum ? refuse(reason('most', { count: maximum })) : value
}

function isDay(text: string): boolean {
  const ms = Date.parse(`${text}T00:00:00Z`)
  return !Number.isNaN(ms) && new Date(ms).toISOString().startsWith(text)
}
