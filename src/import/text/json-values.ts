/** Coerces JSON values of unknown shape. */

import { isJsonObject, type JsonObject } from '../../kernel/json.ts'

/** @returns `{}` for anything but an object. */
export function objectOf(value: unknown): JsonObject {
  return isJsonObject(value) ? value : {}
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** Accepts strings and numbers. Anything else becomes an empty string. */
export function stringOf(value: unknown): string {
  if (typeof value === 'string') return value
  return typeof value === 'number' ? String(value) : ''
}

/** Accepts numbers and numeric strings. Anything else becomes NaN, whereas `Number` throws on some objects. */
export function numberOf(value: unknown): number {
  const text = stringOf(value)
  return text === '' ? Number.NaN : Number(text)
}

/** @returns a function that reads a field with `asString`. */
export function textsOfJson(value: unknown): (name: string) => string {
  return (name) => stringOf(objectOf(value)[name])
}
