/**
 * The preferences link in every email to a reader.
 *
 *     /mail?key=<encrypted email hash and comment id>
 *     /subscription?key=<encrypted email hash>
 *
 * The key is encrypted because URLs appear in proxy logs, and a bare hash allows guessing the address. Links never
 * expire, so an old email can still be used to unsubscribe.
 */

import { createCipheriv, createDecipheriv, createHash, createHmac } from 'node:crypto'

import { isEmailHash } from '../../../../buckets/subscribers/reader.ts'
import { isId } from '../../../common/encoding/ids.ts'

const algorithm = 'aes-256-gcm'
const ivBytes = 12
const tagBytes = 16

export const mailPath = '/mail'
export const subscriptionPath = '/subscription'

interface MailLink {
  /** The hash of the email address. */
  readonly reader: string
  /** The comment that the mail was about. */
  readonly commentId: string
}

function cipherKey(secret: string): Uint8Array {
  return createHash('sha256').update(`mail choices ${secret}`).digest()
}

export function createMailKey({ reader, commentId }: MailLink, secret: string): string {
  return encrypt(`${reader}.${commentId}`, secret)
}

/** Returns the path of a subscriber's preferences page. */
export function subscriptionLink(reader: string, secret: string): string {
  return `${subscriptionPath}?key=${encrypt(reader, secret)}`
}

/** @returns the email hash, or undefined if the key is invalid. */
export function decryptSubscriptionKey(key: string, secret: string): string | undefined {
  const reader = decrypt(key, secret) ?? ''
  return isEmailHash(reader) ? reader : undefined
}

function encrypt(text: string, secret: string): string {
  const key = cipherKey(secret)
  // A synthetic IV, derived from the plaintext so that different plaintexts never share one.
  const iv = createHmac('sha256', key).update(text).digest().subarray(0, ivBytes)
  const cipher = createCipheriv(algorithm, key, iv)
  const ciphertext = Buffer.concat([cipher.update(text), cipher.final()])
  return Buffer.concat([iv, cipher.getAuthTag(), ciphertext]).toString('base64url')
}

/** @returns undefined if the key is forged or modified. */
export function decryptMailKey(key: string, secret: string): MailLink | undefined {
  const [reader = '', commentId = ''] = decrypt(key, secret)?.split('.') ?? []
  return isEmailHash(reader) && isId(commentId) ? { reader, commentId } : undefined
}

/** @returns the plaintext, or undefined if authentication fails. */
function decrypt(key: string, secret: string): string | undefined {
  const bytes = Buffer.from(key, 'base64url')
  const ciphertextOffset = ivBytes + tagBytes
  if (bytes.length <= ciphertextOffset) return undefined
  const cipher = createDecipheriv(algorithm, cipherKey(secret), bytes.subarray(0, ivBytes))
  cipher.setAuthTag(bytes.subarray(ivBytes, ciphertextOffset))
  const plaintext = cipher.update(bytes.subarray(ciphertextOffset)).toString()
  // defence: signed-email-links
  if (!isAuthentic(cipher)) return undefined
  return plaintext
}

function isAuthentic(cipher: ReturnType<typeof createDecipheriv>): boolean {
  try {
    cipher.final()
    return true
  } catch {
    return false
  }
}
