/** Sends raw bytes that an HTTP client would reject, and reads the server's responses. */

import { once } from 'node:events'
import { connect, type Socket } from 'node:net'

export interface RawResponse {
  readonly status: number
  /** The headers in order, with lowercase names. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: string
}

export interface Peer {
  readonly socket: Socket
  /** The data received so far, as Latin-1. */
  said: string
  isClosed: boolean
}

/** Opens a socket that treats a reset like a normal close. */
export async function openRaw(port: number): Promise<Peer> {
  const socket = connect({ port, host: '127.0.0.1' })
  const peer: Peer = { socket, said: '', isClosed: false }
  socket.setEncoding('latin1').on('data', (chunk: string) => (peer.said += chunk))
  socket.on('close', () => (peer.isClosed = true)).on('error', () => undefined)
  await once(socket, 'connect')
  return peer
}

/** @returns everything the server sent before closing. */
export async function sendRaw(port: number, bytes: string): Promise<string> {
  const peer = await openRaw(port)
  peer.socket.write(Buffer.from(bytes, 'latin1'))
  await once(peer.socket, 'close')
  return peer.said
}

/** @param raw - consecutive responses with `Content-Length`. @throws on a malformed status line or header. */
export function parseRawResponses(raw: string): readonly RawResponse[] {
  const responses: RawResponse[] = []
  for (let rest = raw; rest !== '';) {
    const end = rest.indexOf('\r\n\r\n')
    const [first = '', ...lines] = rest.slice(0, end).split('\r\n')
    const [, status] = /^HTTP\/1\.1 (\d{3}) /.exec(first) ?? []
    if (end === -1 || status === undefined) throw new Error(`malformed response: ${rest}`)
    const headers = lines.map((line) => {
      const [, name, value] = /^([!#$%&'*+.^_`|~\w-]+): ([\t\x20-\x7e\x80-\xff]*)$/.exec(line) ?? []
      if (name === undefined || value === undefined) throw new Error(`malformed header: ${line}`)
      return [name.toLowerCase(), value] as const
    })
    const length = Number(headers.find(([name]) => name === 'content-length')?.[1] ?? Infinity)
    responses.push({ status: Number(status), headers, body: rest.slice(end + 4, end + 4 + length) })
    rest = rest.slice(end + 4 + length)
  }
  return responses
}

/** Builds a request with `Connection: close`. */
export function buildRawRequest(
  method: string,
  target: string,
  headers: readonly string[] = [],
): string {
  const host = headers.some((line) => /^host\s*:/i.test(line)) ? [] : ['Host: blog.example']
  return [`${method} ${target} HTTP/1.1`, ...host, ...headers, 'Connection: close', '', ''].join(
    '\r\n',
  )
}
