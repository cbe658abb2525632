/** Reads values of JSON whose shape is not known. */

import { isJsonObject, type JsonObject } from '../../kernel/json.ts'

/** @returns `{}` for anything but an object. */
export function objectOf(value: unknown): JsonObject {
  return isJsonObject(value) ? value : {}
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** A text, or a number as one; empty for anything else. */
export function stringOf(value: unknown): string {
  if (typeof value === 'string') return value
  return typeof value === 'number' ? String(value) : ''
}

/** A number, or a text that is one; NaN for anything else. (`Number` throws on some objects.) */
export function numberOf(value: unknown): number {
  const text = stringOf(value)
  return text === '' ? Number.NaN : Number(text)
}

/** @returns a function that gives a field of an object as `stringOf` does. */
export function textsOfJson(value: unknown): (name: string) => string {
  return (name) => stringOf(objectOf(value)[name])
}
