/** Signed values for URLs. They pass the result of a form to the next page without server-side state. */

import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { isSignedBy, signatureOf } from '../../request/security.ts'

/** Longer values are compressed, because nginx accepts only 4 KB of response headers, including `Location`. */
const plainCharsMax = 1_000
/** Marks a compressed value. This character does not occur in base64url. */
const packedMark = '~'

/** @param purpose - a label with a version number, which must change whenever the value's shape does. */
export function seal(purpose: string, value: unknown, secret: string): string {
  const json = JSON.stringify(value)
  const text =
    json.length <= plainCharsMax
      ? Buffer.from(json).toString('base64url')
      : packedMark + brotliCompressSync(json).toString('base64url')
  return `${text}.${signatureOf(purpose, text, secret)}`
}

/** @returns undefined if the signature is invalid. */
export function openSealed(purpose: string, sealed: string, secret: string): unknown {
  const [text = '', signature = ''] = sealed.split('.')
  if (!isSignedBy(signature, purpose, text, secret)) return undefined
  const isPacked = text.startsWith(packedMark)
  const bytes = Buffer.from(isPacked ? text.slice(packedMark.length) : text, 'base64url')
  return JSON.parse((isPacked ? brotliDecompressSync(bytes) : bytes).toString())
}
