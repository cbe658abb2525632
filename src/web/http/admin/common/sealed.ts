/** Signed values for URLs. They pass the result of a form to the next page without server-side state. */

import { brotliCompressSync, brotliDecompressSync } from 'node:zlib'
import { verifySignature, createSignature } from '../../request/security.ts'

/** Longer values are compressed, because nginx accepts only 4 KB of response headers, including `Location`. */
const plainCharsMax = 1_000
/** Marks a compressed value. This character does not occur in base64url. */
const compressedPrefix = '~'

/** @param purpose - a label with a version number, which must change whenever the value's shape does. */
export function seal(purpose: string, value: unknown, secret: string): string {
  const json = JSON.stringify(value)
  const text =
    json.length <= plainCharsMax
      ? Buffer.from(json).toString('base64url')
      : compressedPrefix + brotliCompressSync(json).toString('base64url')
  return `${text}.${createSignature(purpose, text, secret)}`
}

/** @returns undefined if the signature is invalid. */
export function openSealed(purpose: string, sealed: string, secret: string): unknown {
  const [text = '', signature = ''] = sealed.split('.')
  if (!verifySignature(signature, purpose, text, secret)) return undefined
  const isCompressed = text.startsWith(compressedPrefix)
  const bytes = Buffer.from(isCompressed ? text.slice(compressedPrefix.length) : text, 'base64url')
  return JSON.parse((isCompressed ? brotliDecompressSync(bytes) : bytes).toString())
}
