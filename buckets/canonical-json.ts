/**
 * Canonical JSON (RFC 8785) and hashes of it: equal content gets the same id on every server.
 * Source: RFC 8785 "JSON Canonicalization Scheme".
 */

import { assert } from '../src/kernel/errors.ts'
import { sha256 } from '../src/kernel/ids.ts'

const utf8 = new TextEncoder()

/**
 * The same output as the package `canonicalize` (a test compares them), in a quarter of the time: it is
 * called for every put and for every comparison of two values.
 *
 * @throws on NaN, infinities and lone surrogates, which JSON cannot express. Parsed values have none.
 */
export function canonicalJson(value: unknown): string {
  if (typeof value === 'string') return textJson(value)
  if (typeof value === 'number') {
    assert(Number.isFinite(value), 'only finite numbers are written')
    return JSON.stringify(value)
  }
  if (value === null || typeof value !== 'object') {
    assert(value === null || typeof value === 'boolean', 'only JSON values are written')
    return JSON.stringify(value)
  }
  // Appending to a string is faster than joining a list.
  let json = ''
  if (Array.isArray(value)) {
    for (const each of value) json += `${json === '' ? '' : ','}${canonicalJson(each)}`
    return `[${json}]`
  }
  const object = value as Readonly<Record<string, unknown>>
  for (const name of sortedNames(object)) {
    const member = object[name]
    if (member === undefined) continue
    json += `${json === '' ? '' : ','}${textJson(name)}:${canonicalJson(member)}`
  }
  return `{${json}}`
}

/** Names of a parsed canonical value are sorted already. */
function sortedNames(object: object): readonly string[] {
  const names = Object.keys(object)
  const isSorted = names.every((name, at) => at === 0 || (names[at - 1] ?? '') < name)
  return isSorted ? names : names.sort()
}

/** Names, ids and dates: most strings need no escape, and a listing is written a fifth sooner. */
const plainWord = /^[\w .:/-]*$/

/** JSON.stringify writes as RFC 8785 demands, except that it escapes lone surrogates instead of refusing them. */
function textJson(text: string): string {
  if (plainWord.test(text)) return `"${text}"`
  const json = JSON.stringify(text)
  assert(!json.includes('\\ud') || !/\p{Surrogate}/u.test(text), 'only well-formed text is written')
  return json
}

/** UTF-8 bytes of the canonical form. */
export function canonicalBytes(value: unknown): Uint8Array {
  return utf8.encode(canonicalJson(value))
}

/** SHA-256 (hex) over the canonical form. */
export function hashId(value: unknown): string {
  return sha256(canonicalJson(value))
}

export function storedBytes(value: unknown): number {
  return canonicalBytes(value).length
}

/** At least what `storedBytes` says, and much quicker: JSON writes a character in up to six bytes. */
export function storedBytesAtMost(value: unknown): number {
  if (typeof value === 'string') return 6 * value.length + 3
  if (typeof value !== 'object' || value === null) return 25
  let bytes = 2
  if (Array.isArray(value)) {
    for (const each of value) bytes += storedBytesAtMost(each) + 1
    return bytes
  }
  const object = value as Readonly<Record<string, unknown>>
  for (const name in object) bytes += storedBytesAtMost(name) + storedBytesAtMost(object[name]) + 1
  return bytes
}

/** Whether two fields say the same. An absent one is the same only as another absent one. */
export function isSameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (a === undefined || b === undefined) return false
  return typeof a === 'object' && typeof b === 'object' && canonicalJson(a) === canonicalJson(b)
}
