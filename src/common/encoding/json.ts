import { utf8 } from './bytes.ts'

/** Any JSON value. */
export type JsonValue =
  | null
  | boolean
  | number
  | string
  | readonly JsonValue[]
  | { readonly [name: string]: JsonValue }

export type JsonObject = Readonly<Record<string, unknown>>

export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The values that an RFC 7396 merge patch sets. */
export function withoutNulls<T extends object>(patch: T): { [K in keyof T]: Exclude<T[K], null> } {
  const entries = Object.entries(patch).filter(([, value]) => value !== null)
  return Object.fromEntries(entries) as { [K in keyof T]: Exclude<T[K], null> }
}

/** Returns undefined for invalid JSON. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Deep equality for primitives, arrays and plain objects. Other objects are compared by identity. */
export function isSameData(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, index) => isSameData(item, b[index]))
  }
  if (!isPlain(a) || !isPlain(b)) return false
  const names = Object.keys(a)
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => name in b && isSameData(a[name], b[name]))
  )
}

/** Replaces lone surrogates with U+FFFD in all strings and property names of JSON data. */
export function toWellFormedJson<T>(value: T): T {
  if (typeof value === 'string') return value.toWellFormed() as T
  if (Array.isArray(value)) return value.map(toWellFormedJson) as T
  if (!isJsonObject(value)) return value
  return Object.fromEntries(Object.entries(value).map(toWellFormedJson)) as T
}

function isPlain(value: unknown): value is JsonObject {
  return isJsonObject(value) && Object.getPrototypeOf(value) === Object.prototype
}

export function jsonBytes(value: unknown): Uint8Array {
  return Buffer.from(JSON.stringify(value))
}

/** @throws SyntaxError */
export function parseJsonBytes(bytes: Uint8Array): unknown {
  return JSON.parse(utf8(bytes))
}
