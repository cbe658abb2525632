/**
 * Opens an authenticated connection to a node with security enabled.
 *
 *     TCP ─▶ RpbStartTls ─▶ TLS, the certificate checked ─▶ RpbAuthReq ─▶ ready for requests
 *
 * basho-riak-client's own implementation sends the password without verifying the certificate.
 *
 * Source: riak_api src/riak_api_pb_server.erl, `wait_for_tls` and `wait_for_auth`.
 */

import { once } from 'node:events'
import { isIP, type LookupFunction, type Socket } from 'node:net'
import { connect as startTls } from 'node:tls'
import { asError } from '../../common/errors.ts'
import type { RiakLogin } from '../riak-kv.ts'
import { messageCodes, encodeFrame } from '../protocol/messages.ts'
import { ResponseDecoder } from './connection.ts'
import { ConnectError } from './node-failure.ts'
import { utf8 } from '../../common/encoding/bytes.ts'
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
  // An error between the steps would have no listener and crash the process. `close` always follows it.
  plain.on('error', () => undefined)
  plain.connect({ port, host, lookup })
  await once(plain, 'connect')

  const tlsError = await roundTrip(plain, encodeFrame('RpbStartTls', {}), messageCodes.RpbStartTls)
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
  const authError = await roundTrip(secured, authRequest, messageCodes.RpbAuthResp)
  if (authError !== undefined)
    throw new ConnectError('authentication-failed', `"${user}" may not sign in: ${authError}`)
  return secured
}

/**
 * Sends a request, reads the response and pauses the socket.
 * @returns Riak's error text, if any.
 */
function roundTrip(socket: Socket, frame: Buffer, expected: number): Promise<string | undefined> {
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
        const error = response.message as Message<'RpbErrorResp'> | null
        resolve(response.code === expected ? undefined : utf8(error?.errmsg))
      } catch (error) {
        failed(error)
      }
    }
    socket.on('data', onData).on('error', failed).on('close', closed).resume()
    socket.write(frame)
  })
}
