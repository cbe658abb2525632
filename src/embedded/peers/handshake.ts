/**
 * How two nodes prove to each other that they know the cluster's cookie, without sending it. Pure.
 *
 *     listener ──challenge: version, nonce L───────────────────────────▶ caller
 *     listener ◀──hello: nonce C, name, mac(cookie, caller, L, C, name)── caller
 *     listener ──welcome: name, mac(cookie, listener, C, L, name)──────▶ caller
 *
 * Invariants: neither side accepts a message before the other's mac is right; a mac is valid for one connection
 * and one direction. What follows is not encrypted, as in Erlang.
 *
 * Source: Erlang/OTP "Distribution Protocol", §13.2 (challenge and digest); RFC 2104.
 */

import { createHmac, timingSafeEqual } from 'node:crypto'
import { ByteReader, ByteWriter } from '../../kernel/byte-fields.ts'

/** Nodes of another version are refused: their messages mean something else. */
const protocolVersion = 2
export const nonceBytes = 32

export type Side = 'caller' | 'listener'

/** @param theirs - the other side's nonce; @param own - this side's. */
function macOf(
  cookie: Uint8Array,
  side: Side,
  theirs: Uint8Array,
  own: Uint8Array,
  name: string,
): Buffer {
  return createHmac('sha256', cookie)
    .update(`ringpost ${protocolVersion} ${side}\0`)
    .update(theirs)
    .update(own)
    .update(name)
    .digest()
}

export function writeChallenge(nonce: Uint8Array): Uint8Array {
  return new ByteWriter().uint8(protocolVersion).block(nonce).done()
}

/** @returns undefined where the body is no challenge, or one of another version. */
export function readChallenge(body: Uint8Array): Uint8Array | undefined {
  const reader = new ByteReader(body)
  if (reader.uint8() !== protocolVersion) return undefined
  const nonce = reader.block()
  return nonce.length === nonceBytes ? nonce : undefined
}

export interface Introduction {
  readonly nonce: Uint8Array
  readonly name: string
}

/** `hello` and `welcome` have one form: the sender's nonce and name, and the proof. */
export function writeIntroduction(
  cookie: Uint8Array,
  side: Side,
  theirs: Uint8Array,
  { nonce, name }: Introduction,
): Uint8Array {
  const mac = macOf(cookie, side, theirs, nonce, name)
  return new ByteWriter().block(nonce).text(name).block(mac).done()
}

/** @returns undefined where the proof is wrong. */
export function readIntroduction(
  cookie: Uint8Array,
  side: Side,
  own: Uint8Array,
  body: Uint8Array,
): Introduction | undefined {
  const reader = new ByteReader(body)
  const nonce = reader.block()
  const name = reader.text()
  const mac = reader.block()
  const expected = macOf(cookie, side, own, nonce, name)
  const isRight = mac.length === expected.length && timingSafeEqual(mac, expected)
  return isRight && nonce.length === nonceBytes && name !== '' ? { nonce, name } : undefined
}
