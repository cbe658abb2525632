/**
 * The `Passwords` port with scrypt, which runs on the threads of Node.js.
 *
 *     $scrypt$ln=15,r=8,p=3$<salt>$<hash>       ln: log2 of N; base64 without padding
 *
 * According to OWASP, N = 2^15 with p = 3 is as hard to guess as N = 2^17 with p = 1, but needs 32 MiB instead of 128.
 * It takes some 0.2 s; `hashConcurrency` run at the same time.
 *
 * Invariant: checking against an invalid or missing hash takes as long as checking a wrong password.
 *
 * Source: RFC 7914 (scrypt); OWASP Password Storage Cheat Sheet, "scrypt"; the PHC string format.
 */

import { scrypt, timingSafeEqual, type ScryptOptions } from 'node:crypto'
import { limitConcurrency } from '../concurrency/async.ts'
import type { Random, Passwords } from '../ports.ts'
import { promisify } from 'node:util'

/** Each hash needs 32 MiB and one of the four libuv threads, which also serve file I/O. */
export const hashConcurrency = 2
/** The queue limit. Further requests are rejected with BLOG_OVERLOADED. */
export const hashQueueMax = 32

/** Memory: 128 · N · r bytes. */
export interface ScryptCost {
  /** log2 of N. */
  readonly ln: number
  readonly r: number
  readonly p: number
}

interface Hash {
  readonly cost: ScryptCost
  readonly salt: Buffer
  readonly hash: Buffer
}

const defaultCost: ScryptCost = { ln: 15, r: 8, p: 3 }
const scryptAsync = promisify<string, Buffer, number, ScryptOptions, Buffer>(scrypt)
const saltBytes = 16
const hashBytes = 32
const pattern = /^\$scrypt\$ln=(\d{1,2}),r=(\d{1,2}),p=(\d{1,2})\$([\w+/]{6,86})\$([\w+/]{43})$/

/** @param cost - the cost of new hashes. Existing hashes with a lower cost are reported as `isDated`. */
export function scryptPasswords(random: Random, cost: ScryptCost = defaultCost): Passwords {
  const limit = limitConcurrency(
    hashConcurrency,
    hashQueueMax,
    'too many passwords are being checked',
  )
  const derive = (password: string, salt: Buffer, parameters: ScryptCost): Promise<Buffer> =>
    limit(() => deriveKey(password, salt, parameters))
  const freshSalt = (): Buffer => Buffer.from(random.bytes(saltBytes))
  return {
    async hash(password) {
      const salt = freshSalt()
      return encode({ cost, salt, hash: await derive(password, salt, cost) })
    },
    async verify(password, encoded) {
      const stored = decode(encoded)
      const hash = await derive(password, stored?.salt ?? freshSalt(), stored?.cost ?? cost)
      const isRight = stored !== undefined && timingSafeEqual(hash, stored.hash)
      return { isRight, isDated: stored !== undefined && isCheaper(stored.cost, cost) }
    },
  }
}

function deriveKey(password: string, salt: Buffer, { ln, r, p }: ScryptCost): Promise<Buffer> {
  const N = 2 ** ln
  const maxmem = 128 * N * r + 128 * r * p + 1_048_576
  return scryptAsync(password, salt, hashBytes, { N, r, p, maxmem })
}

function isCheaper(a: ScryptCost, b: ScryptCost): boolean {
  return 2 ** a.ln * a.r * a.p < 2 ** b.ln * b.r * b.p
}

function encode({ cost: { ln, r, p }, salt, hash }: Hash): string {
  const text = (bytes: Buffer): string => bytes.toString('base64').replaceAll('=', '')
  return `$scrypt$ln=${ln},r=${r},p=${p}$${text(salt)}$${text(hash)}`
}

/** @returns undefined if the format is unknown or the cost would need too much memory. */
function decode(encoded: string): Hash | undefined {
  const match = pattern.exec(encoded)
  if (match === null) return undefined
  const [ln, r, p] = match.slice(1, 4).map(Number) as [number, number, number]
  if (ln < 1 || ln > 20 || r < 1 || r > 16 || p < 1 || p > 16) return undefined
  return {
    cost: { ln, r, p },
    salt: Buffer.from(match[4] ?? '', 'base64'),
    hash: Buffer.from(match[5] ?? '', 'base64'),
  }
}
