/**
 * How a client and an embedded node prove to each other that they know the node's secret, without sending it. Pure.
 *
 *     client ──RpbAuthReq { user: nonce C }──────────────────────────────▶ node
 *     client ◀─RpbAuthReq { user: nonce N, password: proof(node, N, C) }── node
 *     client ──RpbAuthReq { password: proof(client, N, C) }──────────────▶ node
 *     client ◀─RpbAuthResp──────────────────────────────────────────────── node
 *
 * The node goes first, so a process that has taken over its port gets neither a proof nor a request.
 */

import { createHash, createHmac, timingSafeEqual } from 'node:crypto'

export const secretNonceBytes = 16

/** The error for any other request before the handshake, on either port. */
export const secretRequiredText: string =
  'This embedded node requires the secret in riak/node.json of its data folder. ' +
  'Set RINGPOST_DATA to that folder, or start the node with --riak-open for other Riak clients'

/** @param prover - keeps a proof from being reused in another role. `control` is the node on its control port. */
export function proveSecret(
  secret: string,
  prover: 'client' | 'node' | 'control',
  ...nonces: readonly (Uint8Array | string)[]
): Buffer {
  const mac = createHmac('sha256', secret).update(`${prover}\0`)
  for (const nonce of nonces) mac.update(nonce)
  return mac.digest()
}

/** Compares digests in constant time, because `timingSafeEqual` requires equal lengths. */
export function secretsMatch(sent: Uint8Array | string, expected: Uint8Array | string): boolean {
  const digest = (value: Uint8Array | string): Buffer => createHash('sha256').update(value).digest()
  return timingSafeEqual(digest(sent), digest(expected))
}
