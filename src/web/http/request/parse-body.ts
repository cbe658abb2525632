/** Bounds the structure of request bodies. Parsing costs far more per field than per byte, so a byte limit is not enough. */

import { WebError } from './problem.ts'

const formFieldsMax = 10_000
const jsonValuesMax = 50_000

const ascii = {
  space: 0x20,
  quote: 0x22,
  percent: 0x25,
  ampersand: 0x26,
  plus: 0x2b,
  comma: 0x2c,
  equals: 0x3d,
  bracket: 0x5b,
  backslash: 0x5c,
  brace: 0x7b,
} as const

/** @returns -1 for a byte that is not a hexadecimal digit. */
function hexValue(byte = 0): number {
  if (byte >= 0x30 && byte <= 0x39) return byte - 0x30
  const lower = byte | 0x20
  return lower >= 0x61 && lower <= 0x66 ? lower - 0x57 : -1
}

function percentDecode(bytes: Uint8Array): string {
  const decoded = Buffer.allocUnsafe(bytes.length)
  let length = 0
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0
    const escaped =
      byte === ascii.percent ? (hexValue(bytes[at + 1]) << 4) | hexValue(bytes[at + 2]) : -1
    if (escaped >= 0) {
      decoded[length++] = escaped
      at += 2
    } else decoded[length++] = byte === ascii.plus ? ascii.space : byte
  }
  return decoded.toString('utf8', 0, length)
}

/**
 * Parses `application/x-www-form-urlencoded` (WHATWG URL §5.1). The parser of `URLSearchParams` has no field limit, and
 * takes most of a second for 6 MB of `+`.
 *
 * @throws WebError BLOG_BODY_TOO_LARGE
 */
export function parseForm(bytes: Uint8Array): URLSearchParams {
  const form = new URLSearchParams()
  for (let start = 0, count = 0; start < bytes.length; count++) {
    if (count === formFieldsMax)
      throw new WebError('BLOG_BODY_TOO_LARGE', `A form may have at most ${formFieldsMax} fields.`)
    const end = bytes.indexOf(ascii.ampersand, start)
    const field = bytes.subarray(start, end === -1 ? undefined : end)
    start += field.length + 1
    if (field.length === 0) continue
    const equals = field.indexOf(ascii.equals)
    const name = equals === -1 ? field : field.subarray(0, equals)
    form.append(percentDecode(name), percentDecode(field.subarray(name.length + 1)))
  }
  return form
}

/**
 * Counts values by their delimiters, without parsing them.
 * @throws WebError BLOG_BODY_TOO_LARGE
 */
export function limitJsonValues(bytes: Uint8Array): void {
  let isInString = false
  for (let at = 0, count = 0; at < bytes.length; at++) {
    const byte = bytes[at]
    if (byte === ascii.backslash) at++
    else if (byte === ascii.quote) isInString = !isInString
    else if (
      !isInString &&
      (byte === ascii.comma || byte === ascii.bracket || byte === ascii.brace) &&
      ++count > jsonValuesMax
    ) {
      throw new WebError(
        'BLOG_BODY_TOO_LARGE',
        `A JSON body may have at most ${jsonValuesMax} values.`,
      )
    }
  }
}
