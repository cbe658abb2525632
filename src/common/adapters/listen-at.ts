/** Listens on a port. */

import type { AddressInfo, Server } from 'node:net'

import { OperationError, systemCode } from '../errors.ts'
import type { Listening, NetworkAddress } from '../ports.ts'

/**
 * @returns the bound address.
 * @throws OperationError `BLOG_UNAVAILABLE`
 */
export function listenAt(
  server: Server,
  { host, port }: NetworkAddress,
  backlog?: number,
): Promise<Omit<Listening, 'close'>> {
  return new Promise((resolve, reject) => {
    server.once('error', (cause) => {
      const message = `port ${port} at ${host} ${describeListenError(cause)}`
      reject(new OperationError('BLOG_UNAVAILABLE', message, 'definite', { cause }))
    })
    server.listen({ host, port, backlog }, () => {
      // Later errors concern only one new connection, for example because no file descriptor is left.
      server.on('error', () => undefined)
      const bound = server.address() as AddressInfo
      resolve({ host: bound.address, port: bound.port })
    })
  })
}

function describeListenError(cause: Error): string {
  const code = systemCode(cause)
  if (code === 'EADDRINUSE') return 'is in use by another process'
  return code === 'EACCES' ? 'may not be opened by this user' : `cannot be opened: ${cause.message}`
}
