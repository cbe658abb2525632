/** Coerces JSON values of unknown shape. */

import { isJsonObject, type JsonObject } from '../../../common/encoding/json.ts'

/** @returns `{}` for anything but an object. */
export function asObject(value: unknown): JsonObject {
  return isJsonObject(value) ? value : {}
}

export function asArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** Accepts strings and numbers. Anything else becomes an empty string. */
export function asString(value: unknown): string {
  if (typeof value === 'string') return value
  return typeof value === 'number' ? String(value) : ''
}

/** Accepts numbers and numeric strings. Anything else becomes NaN, whereas `Number` throws on some objects. */
export function asNumber(value: unknown): number {
  const text = asString(value)
  return text === '' ? Number.NaN : Number(text)
}

/** @returns a function that reads a field with `asString`. */
export function stringFields(value: unknown): (name: string) => string {
  return (name) => asString(asObject(value)[name])
}
