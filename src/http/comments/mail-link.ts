/**
 * The link in every mail to a reader, by which its owner chooses what mail comes.
 *
 *     /mail?key=<their address as a hash, and their comment; encrypted>
 *     /subscription?key=<the hash alone>
 *
 * Encrypted, because links stand in the logs of proxies, and whoever has the hash can try addresses on it. It works for
 * good: whoever finds an old mail can still end such mail with it.
 */

import { createCipheriv, createDecipheriv, createHash, createHmac } from 'node:crypto'

import { isEmailHash } from '../../../buckets/subscribers/reader.ts'
import { isId } from '../../kernel/ids.ts'

const method = 'aes-256-gcm'
const startBytes = 12
const tagBytes = 16

export const mailPath = '/mail'
export const subscriptionPath = '/subscription'

export interface MailLink {
  /** Stands for the mail address. */
  readonly reader: string
  /** The comment that the mail was about. */
  readonly commentId: string
}

function cipherKey(secret: string): Uint8Array {
  return createHash('sha256').update(`mail choices ${secret}`).digest()
}

export function mailKeyOf({ reader, commentId }: MailLink, secret: string): string {
  return seal(`${reader}.${commentId}`, secret)
}

/** A path. */
export function subscriptionLink(reader: string, secret: string): string {
  return `${subscriptionPath}?key=${seal(reader, secret)}`
}

/** @returns undefined where the key is not that of such a link of this blog. */
export function readerOfKey(key: string, secret: string): string | undefined {
  const reader = openSealed(key, secret) ?? ''
  return isEmailHash(reader) ? reader : undefined
}

function seal(text: string, secret: string): string {
  const key = cipherKey(secret)
  // Made of the text, so that no two texts have the same one.
  const start = createHmac('sha256', key).update(text).digest().subarray(0, startBytes)
  const cipher = createCipheriv(method, key, start)
  const hidden = Buffer.concat([cipher.update(text), cipher.final()])
  return Buffer.concat([start, cipher.getAuthTag(), hidden]).toString('base64url')
}

/** @returns undefined where this server has not made the key, or somebody has changed it. */
export function openMailKey(key: string, secret: string): MailLink | undefined {
  const [reader = '', commentId = ''] = openSealed(key, secret)?.split('.') ?? []
  return isEmailHash(reader) && isId(commentId) ? { reader, commentId } : undefined
}

/** @returns the text that `seal` was given. */
function openSealed(key: string, secret: string): string | undefined {
  const bytes = Buffer.from(key, 'base64url')
  const hiddenAt = startBytes + tagBytes
  if (bytes.length <= hiddenAt) return undefined
  const cipher = createDecipheriv(method, cipherKey(secret), bytes.subarray(0, startBytes))
  cipher.setAuthTag(bytes.subarray(startBytes, hiddenAt))
  const opened = cipher.update(bytes.subarray(hiddenAt)).toString()
  // defence: links-of-mails
  if (!isWhole(cipher)) return undefined
  return opened
}

function isWhole(cipher: ReturnType<typeof createDecipheriv>): boolean {
  try {
    cipher.final()
    return true
  } catch {
    return false
  }
}
