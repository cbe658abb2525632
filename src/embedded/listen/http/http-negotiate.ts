/**
 * Chooses the content type, charset and encoding by `Accept`, `Accept-Charset` and `Accept-Encoding`, as
 * WebMachine does.
 *
 * Pure. Among equal preferences the last one in the header wins (`Accept`), or the name that sorts last (other
 * headers).
 *
 * Source: basho/webmachine src/webmachine_util.erl `choose_media_type/2`, `do_choose/5`.
 */

import { crashIn, type CrashTerm } from './http-reply.ts'
import { compareText, trimmedParts } from '../../../common/encoding/text.ts'

export interface MediaType {
  readonly type: string
  readonly parameters: readonly (readonly [name: string, value: string])[]
}

/** `text/plain; charset="utf-8"`: the type in lower case, parameters without quotes. */
export function parseMediaType(text: string): MediaType {
  const [type = '', ...rest] = trimmedParts(text, ';')
  const parameters = rest.flatMap((part): (readonly [string, string])[] => {
    const equals = part.indexOf('=')
    if (equals <= 0) return []
    const value = part
      .slice(equals + 1)
      .trim()
      .replace(/^"(.*)"$/, '$1')
    return [[part.slice(0, equals).trim().toLowerCase(), value]]
  })
  return { type: type.toLowerCase(), parameters }
}

interface MediaPreference extends MediaType {
  readonly weight: number
}

/** Parses a q-value. Erlang's `list_to_float` rejects integers, but WebMachine allows 0 and 1. */
function parseWeight(text: string): number | undefined {
  if (text === '0' || text === '1') return Number(text)
  const normalised = text.startsWith('.') ? `0${text}` : text
  return /^[+-]?\d+\.\d+(e[+-]?\d+)?$/i.test(normalised) ? Number(normalised) : undefined
}

function parseAccept(accept: string): readonly MediaPreference[] {
  const preferences: MediaPreference[] = []
  for (const part of accept.split(',')) {
    if (part === '') continue
    const { type, parameters } = parseMediaType(part)
    const at = parameters.findIndex(([name]) => name === 'q')
    const q = parameters[at]
    const weight = q === undefined ? 1 : parseWeight(q[1])
    // One unreadable part makes the whole header invalid.
    if (weight === undefined || type === '') return []
    preferences.push({ type, parameters: parameters.filter((_, index) => index !== at), weight })
  }
  return preferences.toSorted((a, b) => a.weight - b.weight).reverse()
}

function isMatch(preference: MediaType, provided: string): boolean {
  if (preference.type === '*' || preference.type === '*/*' || preference.type === provided) {
    return preference.parameters.length === 0
  }
  const tokens = (type: string): string[] => type.split('/').filter((part) => part !== '')
  const [major, minor, ...more] = tokens(preference.type)
  const [first, ...rest] = tokens(provided)
  if (major === undefined || rest.length !== 1) throw noMediaType()
  if (preference.parameters.length > 0) return false
  return minor === '*' && more.length === 0 && first === major
}

function noMediaType(): CrashTerm {
  return crashIn(['webmachine_util', 'media_type_match', 2])
}

/**
 * @returns the type to send, if one is acceptable.
 * @throws CrashTerm if a type is not `type/subtype`.
 */
export function chooseMediaType(
  provided: readonly string[],
  accept: string | undefined,
): string | undefined {
  for (const preference of parseAccept(accept ?? '')) {
    const found = provided.find((type) => isMatch(preference, type))
    if (found !== undefined) return found
  }
  return undefined
}

/**
 * Chooses a charset or an encoding.
 *
 * @param fallback - acceptable unless explicitly excluded: `identity` or `ISO-8859-1`.
 * @throws CrashTerm for a non-numeric q-value, as in Riak.
 */
export function chooseCoding(
  provided: readonly string[],
  header: string,
  fallback: string,
): string | undefined {
  const preferences = parseCodings(header)
  const getWeight = (name: string): number | undefined =>
    preferences.find((preference) => preference.name === name)?.weight
  const star = getWeight('*')
  const allowsAny = star !== undefined && star !== 0
  const allowsFallback = (getWeight(fallback) ?? star) !== 0
  let candidates = [...provided]
  for (const { name, weight } of preferences) {
    if (candidates.length === 0) return undefined
    if (weight === 0) candidates = candidates.filter((choice) => choice !== name)
    else {
      const found = candidates.find((choice) => choice.toLowerCase() === name.toLowerCase())
      if (found !== undefined) return found
    }
  }
  if (allowsAny) return candidates[0]
  return allowsFallback && candidates.includes(fallback) ? fallback : undefined
}

function badWeight(q: string): CrashTerm {
  const text = q.replace(/^q=/, '').replace(/["\\]/g, '\\$&')
  return crashIn(['erlang', 'list_to_float', `["${text}"]`])
}

interface CodingPreference {
  readonly name: string
  readonly weight: number
}

function parseCodings(header: string): readonly CodingPreference[] {
  const preferences = header
    .split(',')
    .filter((part) => part !== '')
    .map((part): CodingPreference => {
      const [name = '', q] = part.split(';').map((piece) => piece.trim())
      if (q === undefined) return { name, weight: 1 }
      const weight = q.startsWith('q=') ? parseWeight(q.slice(2)) : undefined
      if (weight !== undefined) return { name, weight }
      throw badWeight(q)
    })
  const byName = (a: CodingPreference, b: CodingPreference): number => compareText(a.name, b.name)
  return preferences.toSorted((a, b) => a.weight - b.weight || byName(a, b)).reverse()
}
