/**
 * Upgrades an accepted connection to TLS 1.2, the version that Riak uses.
 *
 * A client certificate is optional, but one that `ca` has not signed closes the connection.
 *
 * Source: basho/riak_api src/riak_api_ssl.erl `options/0`.
 */

import type { Socket } from 'node:net'
import { createServer, type TLSSocket } from 'node:tls'
import type { TlsIdentity } from '../ports.ts'

const version = 'TLSv1.2'

/** @throws Error if the handshake fails. */
export function secureSocket(socket: Socket, identity: TlsIdentity): Promise<TLSSocket> {
  const options = { requestCert: true, rejectUnauthorized: false, minVersion: version } as const
  const server = createServer({ ...identity, ...options, maxVersion: version })
  return new Promise((resolve, reject) => {
    const fail = (error: Error): void => {
      socket.destroy()
      reject(error)
    }
    socket.once('close', () => {
      fail(new Error('the client disconnected before the TLS handshake completed'))
    })
    server.once('tlsClientError', fail)
    server.once('secureConnection', (secured) => {
      const hasCertificate = secured.getPeerX509Certificate() !== undefined
      if (hasCertificate && !secured.authorized) fail(secured.authorizationError)
      else resolve(secured)
    })
    // This server never listens. It handles only this connection.
    server.emit('connection', socket)
  })
}

/** Reads the common name in the client's certificate. */
export function readCommonName(socket: TLSSocket): string | undefined {
  return /^CN=(.*)$/m.exec(socket.getPeerX509Certificate()?.subject ?? '')?.[1]
}
