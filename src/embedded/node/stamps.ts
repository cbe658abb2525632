/**
 * Generates a put's modification time and vtag, and a key if the client gave none.
 *
 * Vtags are unique because a node never uses the same microsecond twice.
 *
 * Source: basho/riak_kv src/riak_object.erl `update_last_modified/1`, riak_kv_util.erl `make_vtag/1`;
 * riak_core_util.erl
 * `unique_id_62/0`.
 */

import { hash } from 'node:crypto'
import { atom, encodeTerm, tuple } from '../terms/external-term.ts'
import type { Clock } from '../../common/ports.ts'
import type { ObjectContent, ObjectValue } from '../objects/riak-object.ts'

const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'

/** The bytes as one unsigned number, most significant first, without leading zeros. */
export function base62(bytes: Uint8Array): string {
  let text = ''
  for (let rest = BigInt(`0x0${Buffer.from(bytes).toString('hex')}`); rest > 0n; rest /= 62n) {
    text = digits.charAt(Number(rest % 62n)) + text
  }
  return text || '0'
}

/** @param micros - since 1970, unique on this node. */
export function makeVtag(node: string, micros: number): string {
  const mega = Math.floor(micros / 1e12)
  const seconds = Math.floor(micros / 1e6) % 1_000_000
  const term = tuple(atom(node), tuple(mega, seconds, micros % 1_000_000))
  return base62(hash('md5', encodeTerm(term), 'buffer'))
}

/** Generates a key from 160 random bits. */
export function makeKey(random: Uint8Array): Uint8Array {
  return Buffer.from(base62(random))
}

export class Stamps {
  readonly #node: string
  readonly #clock: Clock
  #lastMicros = 0

  constructor(node: string, clock: Clock) {
    this.#node = node
    this.#clock = clock
  }

  value(content: ObjectContent, isTombstone: boolean): ObjectValue {
    const micros = this.#nextMicros()
    return {
      ...content,
      isTombstone,
      vtag: makeVtag(this.#node, micros),
      lastModified: { seconds: Math.floor(micros / 1e6), micros: micros % 1e6 },
      dot: undefined,
    }
  }

  /** Wall time in µs; follows the clock when it is set back. */
  #nextMicros(): number {
    const now = this.#clock.nowMs() * 1_000
    const isClose = this.#lastMicros >= now && this.#lastMicros - now < 1e6
    this.#lastMicros = isClose ? this.#lastMicros + 1 : now
    return this.#lastMicros
  }
}
