/**
 * Formats, parses and validates the custom fields of a content type.
 *
 *     value ──formatFieldValue──▶ form input ──parseFieldValue──▶ value ──checkData──▶ stored value
 */

import {
  postDataSchema,
  normaliseData,
  type DataValue,
  type PostData,
} from '../../../../buckets/posts/fields/post-fields.ts'
import type { ContentType, ContentTypeField } from '../../../../buckets/sites/content-types.ts'
import { reason, type Reason } from '../../../common/validation/faults.ts'
import {
  isLocalTime,
  parseTime,
  toUtcTime,
  type Issues,
} from '../../../common/validation/input-issues.ts'
import { parseQuickly } from '../../../common/validation/strict-input.ts'
import { toWellFormedJson } from '../../../common/encoding/json.ts'
import { normaliseWebUrl, parseUrl, trimmedParts } from '../../../common/encoding/text.ts'
import { wallMs } from '../../../common/time/time-zone.ts'

/** Limits on the JSON size of a post's custom fields and on the length of a list. */
const postDataBytesMax = 32_768
const dataLinesMax = 500

const utf8 = new TextEncoder()

export type FieldInputType =
  | 'line'
  | 'choice'
  | 'number'
  | 'tick'
  | 'lines'
  | 'date'
  | 'time'
  | 'address'

export function getInputType({ type, format, enum: choices }: ContentTypeField): FieldInputType {
  if (type === 'array') return 'lines'
  if (type === 'boolean') return 'tick'
  if (type !== 'string') return 'number'
  if (choices !== undefined) return 'choice'
  if (format === undefined) return 'line'
  return ({ date: 'date', 'date-time': 'time', uri: 'address' } as const)[format]
}

/** Whether a stored value is of the field's current type. Choices and ranges do not affect its meaning, so they are not checked. */
export function fitsField(field: ContentTypeField, value: DataValue): boolean {
  const inputType = getInputType(field)
  if (inputType === 'lines') return typeof value === 'object'
  if (inputType === 'tick') return typeof value === 'boolean'
  if (inputType === 'number') return typeof value === 'number'
  if (typeof value !== 'string') return false
  if (inputType === 'date') return isDate(value)
  if (inputType === 'time') return parseTime(value) !== undefined && !isLocalTime(value)
  return inputType !== 'address' || (/^https?:\/\//i.test(value) && parseUrl(value) !== undefined)
}

/** For templates and structured data, whose readers interpret a value by its field's type. */
export function omitUnfitting(data: PostData, contentType: ContentType | undefined): PostData {
  const fields = new Map(Object.entries(contentType?.schema.properties ?? {}))
  const fitting = Object.entries(data).filter(([name, value]) => {
    const field = fields.get(name)
    return field === undefined || fitsField(field, value)
  })
  return Object.fromEntries(fitting)
}

export const storedTime: RegExp = /^\d{4}-\d{2}-\d{2}T[\d:.]+Z$/

/** @param zone - the time zone for displaying times. */
export function formatFieldValue(value: DataValue, zone: string): string {
  if (typeof value === 'boolean') return value ? 'yes' : ''
  if (typeof value === 'object') return value.join('\n')
  const text = String(value)
  if (!storedTime.test(text) || Number.isNaN(Date.parse(text))) return text
  return new Date(wallMs(Date.parse(text), zone)).toISOString().slice(0, 16)
}

/** @returns undefined for blank input. */
export function parseFieldValue(
  field: ContentTypeField,
  text: string,
  zone: string,
): DataValue | undefined {
  const trimmed = text.trim()
  const inputType = getInputType(field)
  if (trimmed === '') return undefined
  if (inputType === 'tick') return trimmed === 'yes'
  if (inputType === 'lines') return trimmedParts(trimmed, /\r\n?|\n/)
  if (inputType === 'number') return Number.isNaN(Number(trimmed)) ? trimmed : Number(trimmed)
  return inputType === 'time' ? (toUtcTime(trimmed, zone) ?? trimmed) : trimmed
}

/**
 * Validates a post's custom fields.
 *
 * @param contentType - if undefined, only the shape is validated. The same applies to fields that the type lacks, which
 *   may predate a schema change.
 * @param prefix - the prefix of field names in errors.
 * @param zone - the time zone of days, and of times without an offset.
 */
export function checkData(
  issues: Issues,
  input: unknown,
  contentType: ContentType | undefined,
  prefix = 'data',
  zone?: string,
): PostData {
  const parsed = parseQuickly(postDataSchema, input)
  if (!parsed.success) {
    const name = parsed.error.issues[0]?.path[0]
    const advice = name === undefined ? '' : `; change or omit "${String(name)}"`
    issues.add('data', `must be an object of strings, numbers, booleans and string arrays${advice}`)
    return {}
  }
  const data = toWellFormedJson(parsed.data)
  if (utf8.encode(JSON.stringify(data)).length > postDataBytesMax) {
    issues.add('data', `at most ${postDataBytesMax} bytes as JSON`)
    return {}
  }
  const checked = Object.entries(data).map(([name, value]) => {
    const field = contentType?.schema.properties[name]
    return [
      name,
      field === undefined ? value : checkValue(issues, `${prefix}.${name}`, value, field, zone),
    ] as const
  })
  return normaliseData(Object.fromEntries(checked))
}

function checkValue(
  issues: Issues,
  name: string,
  value: DataValue,
  field: ContentTypeField,
  zone: string | undefined,
): DataValue {
  const reject = (problem: string | Reason): DataValue => {
    issues.add(name, problem)
    return value
  }
  const inputType = getInputType(field)
  if (inputType === 'lines') {
    if (typeof value !== 'object') return reject('must be an array of strings')
    return value.length > dataLinesMax ? reject(reason('most', { count: dataLinesMax })) : value
  }
  if (inputType === 'tick')
    return typeof value === 'boolean' ? value : reject('must be true or false')
  if (inputType === 'number') return checkNumber(reject, value, field)
  // A cleared field.
  if (value === '') return value
  if (typeof value !== 'string') return reject('must be a string')
  if (inputType === 'choice') {
    const choices = field.enum ?? []
    return choices.includes(value)
      ? value
      : reject(reason('choice', { choices: choices.join(', ') }))
  }
  if (inputType === 'address') return normaliseWebUrl(value) ?? reject('must be a URL')
  if (inputType === 'date') {
    return isDate(value) ? value : reject('must be a date such as 2026-11-23')
  }
  return inputType === 'time' ? (issues.time(name, value, zone) ?? value) : value
}

function checkNumber(
  reject: (problem: Reason) => DataValue,
  value: DataValue,
  { type, minimum = -Infinity, maximum = Infinity }: ContentTypeField,
): DataValue {
  if (typeof value !== 'number') return reject(reason('number'))
  if (type === 'integer' && !Number.isInteger(value)) return reject(reason('integer'))
  if (value < minimum) return reject(reason('least', { count: minimum }))
  return value > maximum ? reject(reason('most', { count: maximum })) : value
}

export function isDate(text: string): boolean {
  const ms = Date.parse(`${text}T00:00:00Z`)
  return !Number.isNaN(ms) && new Date(ms).toISOString().startsWith(text)
}
