/** Rejects a connection's requests until it has completed the handshake of `riak/protocol/node-secret.ts`. */

import { noBytes } from '../../../common/encoding/bytes.ts'
import type { Random } from '../../../common/ports.ts'
import { encodeFrame, messageCodes } from '../../../riak/protocol/messages.ts'
import {
  proveSecret,
  secretNonceBytes,
  secretRequiredText,
  secretsMatch,
} from '../../../riak/protocol/node-secret.ts'
import { RiakError } from '../../objects/requests.ts'
import { dispatchRequest } from './pb-dispatch.ts'
import { decodeRequest, type Handler, type Session } from './pb-session.ts'

export interface SecretGuardOptions {
  readonly secret: string
  readonly random: Random
}

export class PbSecretGuard {
  readonly #options: SecretGuardOptions
  #expectedProof: Uint8Array | undefined
  #isAuthenticated = false

  constructor(options: SecretGuardOptions) {
    this.#options = options
  }

  handle(session: Session, code: number, body: Uint8Array): ReturnType<Handler> {
    if (this.#isAuthenticated) return dispatchRequest(session, code, body)
    if (code !== messageCodes.RpbAuthReq) throw new RiakError(secretRequiredText)
    const { user = noBytes, password = noBytes } = decodeRequest('RpbAuthReq', body)
    if (this.#expectedProof === undefined) return this.#challenge(user)
    // defence: node-client-proof
    if (!secretsMatch(password, this.#expectedProof)) throw new RiakError(secretRequiredText)
    this.#isAuthenticated = true
    return encodeFrame('RpbAuthResp', {})
  }

  #challenge(clientNonce: Uint8Array): Buffer {
    const { secret, random } = this.#options
    const nonce = random.bytes(secretNonceBytes)
    this.#expectedProof = proveSecret(secret, 'client', nonce, clientNonce)
    const password = proveSecret(secret, 'node', nonce, clientNonce)
    return encodeFrame('RpbAuthReq', { user: nonce, password })
  }
}
