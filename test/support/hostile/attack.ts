/** Fuzzing clients that send generated input over successive local connections. */

import { connect } from 'node:net'
import * as fc from 'fast-check'

/** The bytes received, and whether the server closed the connection. */
export interface SendResult {
  readonly answer: Buffer
  readonly isClosed: boolean
}

/** Enough of a response to identify it. */
const responseBytesMax = 65_536

/**
 * Sends bytes and waits until the connection closes, is idle for `quietMs` after receiving data, or receives nothing
 * for `patienceMs`. Never rejects, not even on a reset.
 *
 * @param isAll - half-closes the socket, so that the server does not wait for more input.
 */
export function sendTo(
  port: number,
  bytes: Uint8Array,
  { quietMs = 30, patienceMs = 4_000, isAll = false } = {},
): Promise<SendResult> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port })
    const chunks: Buffer[] = []
    let length = 0
    let isClosed = false
    let timer = setTimeout(end, patienceMs)
    function end(): void {
      clearTimeout(timer)
      socket.destroy()
      resolve({ answer: Buffer.concat(chunks), isClosed })
    }
    socket.on('connect', () => {
      if (isAll) socket.end(bytes)
      else socket.write(bytes)
    })
    socket.on('data', (chunk: Buffer) => {
      if (length < responseBytesMax) chunks.push(chunk)
      length += chunk.length
      clearTimeout(timer)
      timer = setTimeout(end, quietMs)
    })
    socket.on('error', () => undefined)
    socket.on('close', () => {
      isClosed = true
      end()
    })
  })
}

export interface Attack {
  readonly name: string
  /** The number of concurrent connections. */
  readonly parallel: number
  readonly port: number
  readonly what: fc.Arbitrary<Buffer>
  /** By default, each sample is sent unchanged on a new connection. */
  readonly send?: (port: number, bytes: Buffer, isAll: boolean) => Promise<unknown>
}

const sendPlain: NonNullable<Attack['send']> = (port, bytes, isAll) =>
  sendTo(port, bytes, { isAll })

/** @returns the number of connections used. The same seed sends the same input. */
export async function attack(
  { parallel, port, what, send = sendPlain }: Attack,
  seed: number,
  isStopped: () => boolean,
): Promise<number> {
  let sent = 0
  const runClient = async (client: number): Promise<void> => {
    for (let round = 0; !isStopped(); round++) {
      const samples = await fc.sample(what, {
        seed: seed + client * 1_000_003 + round,
        numRuns: 20,
      })
      for (const bytes of samples) {
        if (isStopped()) return
        // Only one connection in eight stays open, since the server may wait for the rest of an incomplete request.
        await send(port, bytes, sent % 8 !== 0)
        sent++
      }
    }
  }
  await Promise.all(Array.from({ length: parallel }, (_, client) => runClient(client)))
  return sent
}
