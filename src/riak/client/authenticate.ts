/**
 * Opens an authenticated connection to an embedded node that requires its secret, or to a node with security enabled:
 *
 *     TCP ─▶ RpbStartTls ─▶ TLS, the certificate checked ─▶ RpbAuthReq ─▶ ready for requests
 *
 * basho-riak-client's own implementation sends the password without verifying the certificate.
 *
 * Source: riak_api src/riak_api_pb_server.erl, `wait_for_tls` and `wait_for_auth`.
 */

import { once } from 'node:events'
import { isIP, type LookupFunction, type Socket, type TcpSocketConnectOpts } from 'node:net'
import { connect as startTls } from 'node:tls'
import { asError } from '../../common/errors.ts'
import type { Random } from '../../common/ports.ts'
import type { RiakLogin } from '../riak-kv.ts'
import { messageCodes, encodeFrame } from '../protocol/messages.ts'
import { proveSecret, secretNonceBytes, secretsMatch } from '../protocol/node-secret.ts'
import type { NodeAddress } from '../addresses.ts'
import { ResponseDecoder, type PbResponse } from './connection.ts'
import { ConnectError } from './node-failure.ts'
import { noBytes, utf8 } from '../../common/encoding/bytes.ts'
import type { Message } from '../protocol/fields.ts'

export interface AuthOptions {
  readonly login: RiakLogin
  readonly host: string
  readonly port: number
  readonly lookup: LookupFunction
}

/**
 * Riak takes a second or more to check a password, and five seconds to reject a wrong one.
 *
 * @param plain - a socket that is not connected yet.
 * @returns the paused socket to send requests on.
 * @throws Error if the node or its certificate is not acceptable.
 */
export async function authenticate(plain: Socket, options: AuthOptions): Promise<Socket> {
  const { login, host, port, lookup } = options
  await connect(plain, { port, host, lookup })

  const tlsError = await request(plain, encodeFrame('RpbStartTls', {}), messageCodes.RpbStartTls)
  if (tlsError !== undefined) {
    if (login.mayBePlain && /STARTTLS not allowed/.test(tlsError)) return plain
    throw new ConnectError(
      'security-off',
      'its security is off, and RIAK_USER is for nodes where it is on',
    )
  }

  const { user, password, ca, certificate } = login
  // SNI allows host names but not IP addresses. Either is checked against the certificate.
  const servername = isIP(host) === 0 ? host : ''
  const secured = startTls({ socket: plain, host, servername, ...(ca && { ca }), ...certificate })
  secured.on('error', () => undefined)
  await once(secured, 'secureConnect')

  const authRequest = encodeFrame('RpbAuthReq', {
    user: Buffer.from(user),
    password: Buffer.from(password),
  })
  const authError = await request(secured, authRequest, messageCodes.RpbAuthResp)
  if (authError !== undefined)
    throw new ConnectError('authentication-failed', `"${user}" may not sign in: ${authError}`)
  return secured
}

/**
 * Runs the handshake of `protocol/node-secret.ts`.
 *
 * @param socket - not connected yet.
 * @returns the paused socket to send requests on.
 * @throws Error if whatever listens there does not know the secret.
 */
export async function exchangeProofs(
  socket: Socket,
  address: NodeAddress,
  secret: string,
  random: Random,
): Promise<Socket> {
  await connect(socket, address)
  const nonce = random.bytes(secretNonceBytes)
  const { message } = await roundTrip(socket, encodeFrame('RpbAuthReq', { user: nonce }))
  const { user = noBytes, password = noBytes } = (message ?? {}) as Message<'RpbAuthReq'>
  // defence: node-proof
  if (!secretsMatch(password, proveSecret(secret, 'node', user, nonce)))
    throw new Error('it is not the node that wrote riak/node.json in the data folder')
  const proof = encodeFrame('RpbAuthReq', { password: proveSecret(secret, 'client', user, nonce) })
  const error = await request(socket, proof, messageCodes.RpbAuthResp)
  if (error !== undefined) throw new Error(error)
  return socket
}

async function connect(socket: Socket, options: TcpSocketConnectOpts): Promise<void> {
  // An error between the steps would have no listener and crash the process. `close` always follows it.
  socket.on('error', () => undefined)
  socket.connect(options)
  await once(socket, 'connect')
}

/** @returns Riak's error text, if any. */
async function request(
  socket: Socket,
  frame: Buffer,
  expected: number,
): Promise<string | undefined> {
  const { code, message } = await roundTrip(socket, frame)
  return code === expected ? undefined : utf8((message as Message<'RpbErrorResp'> | null)?.errmsg)
}

/** Sends a request, reads the response and pauses the socket. */
function roundTrip(socket: Socket, frame: Buffer): Promise<PbResponse> {
  const decoder = new ResponseDecoder()
  return new Promise((resolve, reject) => {
    const cleanUp = (): void => {
      socket.off('data', onData).off('error', failed).off('close', closed).pause()
    }
    const failed = (error: unknown): void => {
      cleanUp()
      reject(asError(error))
    }
    const closed = (): void => failed(new Error('it closed the connection during authentication'))
    const onData = (data: Buffer): void => {
      try {
        const [response] = decoder.decode(data)
        if (response === undefined) return
        cleanUp()
        resolve(response)
      } catch (error) {
        failed(error)
      }
    }
    socket.on('data', onData).on('error', failed).on('close', closed).resume()
    socket.write(frame)
  })
}
