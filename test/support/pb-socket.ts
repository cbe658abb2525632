/** A low-level Protocol Buffers client that sends arbitrary bytes and reads frames. */

import { connect, type Socket } from 'node:net'
import { FrameDecoder } from '../../src/riak/protocol/frame.ts'

export interface Frame {
  readonly code: number
  readonly body: Buffer
}

export interface PbSocket {
  readonly socket: Socket
  send(bytes: Uint8Array): void
  /** Reads the next `count` frames. @throws if the connection closes first. */
  read(count: number): Promise<readonly Frame[]>
  /** Resolves with the unread frames when the connection closes. */
  readonly closed: Promise<readonly Frame[]>
  destroy(): void
}

export async function pbConnect(port: number): Promise<PbSocket> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true })
  const frames = wrapPbSocket(socket)
  await new Promise<void>((resolve, reject) => {
    socket.once('connect', resolve)
    socket.once('error', reject)
  })
  return frames
}

/** @param socket - a TCP or TLS socket. */
export function wrapPbSocket(socket: Socket): PbSocket {
  const decoder = new FrameDecoder(1_000_000_000)
  const frames: Frame[] = []
  let isClosed = false
  let wake = (): void => undefined
  socket.on('data', (chunk: Buffer) => {
    decoder.push(chunk)
    for (let event = decoder.next(); event.kind === 'frame'; event = decoder.next()) {
      frames.push({ code: event.code, body: Buffer.from(event.body) })
    }
    wake()
  })
  socket.on('error', () => undefined)
  const closed = new Promise<readonly Frame[]>((resolve) => {
    socket.on('close', () => {
      isClosed = true
      resolve(frames)
      wake()
    })
  })
  return {
    socket,
    closed,
    send: (bytes) => {
      socket.write(bytes)
    },
    read: async (count) => {
      while (frames.length < count) {
        if (isClosed) throw new Error(`closed after ${frames.length} of ${count} frames`)
        await new Promise<void>((resolve) => (wake = resolve))
      }
      return frames.splice(0, count)
    },
    destroy: () => {
      socket.destroy()
    },
  }
}
