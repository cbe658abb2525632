/**
 * Ids and hashes. Ids are ULIDs (26 characters of Crockford base 32), either random or derived from a key. A retried
 * request derives the same id, so it creates no duplicate.
 */

import { createHash, createHmac, hash } from 'node:crypto'

import type { Clock, Random } from '../ports.ts'

const crockford = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/**
 * Builds the string in one call. V8 stores a concatenated string as a rope, which takes 500 bytes for 26 characters.
 */
function encode(bits: bigint): string {
  const digits = bits.toString(32).padStart(26, '0')
  return String.fromCharCode(
    ...Array.from(digits, (digit) => crockford.charCodeAt(Number.parseInt(digit, 32))),
  )
}

/** 48 bits of the current time, 80 random bits. */
export function freshId(clock: Clock, random: Random): string {
  const time = BigInt.asUintN(48, BigInt(Math.floor(clock.nowMs())))
  return encode((time << 80n) | BigInt(`0x${Buffer.from(random.bytes(10)).toString('hex')}`))
}

/** Whether a `freshId` was created at or after this time, by the clock of its server. */
export function isIdSince(id: string, ms: number): boolean {
  return id >= encode(BigInt(Math.max(0, ms)) << 80n)
}

/** The same parts give the same id; `['ab', 'c']` and `['a', 'bc']` give different ones. */
export function derivedId(...parts: readonly string[]): string {
  return encode(BigInt(`0x${sha256(JSON.stringify(parts)).slice(0, 32)}`))
}

export function isId(text: string): boolean {
  return /^[0-7][0-9A-HJKMNP-TV-Z]{25}$/.test(text)
}

/** SHA-256 in hex: ids of revisions, tokens, sessions and uploaded files. */
export const hashPattern: RegExp = /^[0-9a-f]{64}$/

export function isHash(text: string): boolean {
  return hashPattern.test(text)
}

/** Returns hex; strings are hashed as UTF-8. Uses `node:crypto`, which is ten times faster than pure JavaScript. */
export function sha256(data: string | Uint8Array): string {
  return hash('sha256', data, 'hex')
}

/** Returns hex. */
export function hmacSha256(secret: string, text: string): string {
  return createHmac('sha256', secret).update(text).digest('hex')
}

/** Incremental SHA-256. */
export class Sha256 {
  readonly #hash = createHash('sha256')

  update(bytes: Uint8Array): void {
    this.#hash.update(bytes)
  }

  /** Call it once, at the end. */
  digest(): string {
    return this.#hash.digest('hex')
  }
}

/** A strong ETag value, without the quotes. */
export function shortHash(data: string | Uint8Array): string {
  return hash('sha256', data, 'base64url').slice(0, 22)
}
