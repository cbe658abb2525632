/**
 * Simulates Riak security in front of a stub: it requires STARTTLS and authentication, then proxies the connection.
 *
 * Source: riak_api src/riak_api_pb_server.erl, `wait_for_tls` and `wait_for_auth`.
 */

import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import { onTestFinished } from 'vitest'
import { FrameDecoder } from '../../src/riak/protocol/frame.ts'
import { messageCodes, decodeMessage, encodeFrame } from '../../src/riak/protocol/messages.ts'
import type { Certificate } from './certificates.ts'
import type { StubRiak } from './stub-riak.ts'

export interface SecuredRiak {
  /** `localhost:port`. */
  readonly address: string
  /** `USER:PASSWORD` for each authentication attempt, in order. Certificate users have no password. */
  readonly signIns: readonly string[]
  /** Like `riak admin security enable` and `disable`. Open connections are unaffected. */
  isOn: boolean
  openConnections(): number
}

const frameBytesMax = 65_536
const text = (bytes: Uint8Array = Buffer.alloc(0)): string => Buffer.from(bytes).toString()

function sendError(socket: Socket, reason: string): void {
  socket.write(encodeFrame('RpbErrorResp', { errmsg: Buffer.from(reason), errcode: 0 }))
}

/** Reads one message; the socket is paused afterwards. */
function nextMessage(
  socket: Socket,
): Promise<{ readonly code: number; readonly body: Uint8Array }> {
  const decoder = new FrameDecoder(frameBytesMax)
  return new Promise((resolve) => {
    const onData = (chunk: Buffer): void => {
      decoder.push(chunk)
      const event = decoder.next()
      if (event.kind !== 'frame') return
      socket.off('data', onData).pause()
      resolve(event)
    }
    socket.on('data', onData).resume()
  })
}

interface SecuredOptions {
  readonly certificate: Certificate
  readonly password: string
}

/** The server closes when the test ends. */
export async function openSecuredRiak(
  upstream: StubRiak,
  { certificate, password }: SecuredOptions,
): Promise<SecuredRiak> {
  const signIns: string[] = []
  const sockets = new Set<Socket>()

  const proxy = (client: Socket): void => {
    const node = connect(upstream.port, '127.0.0.1')
    node.on('error', () => client.destroy())
    client.on('close', () => node.destroy())
    client.pipe(node).pipe(client)
  }
  const signIn = async (plain: Socket): Promise<void> => {
    const first = await nextMessage(plain)
    if (first.code !== messageCodes.RpbStartTls) {
      sendError(plain, 'Security is enabled, please STARTTLS first')
      return
    }
    plain.write(encodeFrame('RpbStartTls', {}))
    const tls = new TLSSocket(plain, { isServer: true, ...certificate })
    tls.on('error', () => undefined)
    const { body } = await nextMessage(tls)
    const credentials = decodeMessage('RpbAuthReq', body)
    signIns.push(`${text(credentials.user)}:${text(credentials.password)}`)
    if (text(credentials.user) !== 'blog' || text(credentials.password) !== password) {
      sendError(tls, 'Authentication failed')
      return
    }
    tls.write(encodeFrame('RpbAuthResp', {}))
    proxy(tls)
  }

  const server = createServer((socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket)).on('error', () => undefined)
    if (secured.isOn) void signIn(socket)
    else proxy(socket)
  })
  const secured = {
    address: '',
    signIns,
    isOn: true,
    openConnections: () => sockets.size,
  }
  await new Promise<void>((resolve) => server.listen(0, 'localhost', resolve))
  secured.address = `localhost:${(server.address() as AddressInfo).port}`
  onTestFinished(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  return secured
}
