/**
 * A scriptable Protocol Buffers server on a real socket, for simulating broken or overloaded Riak nodes.
 *
 * By default it acts as a healthy empty node: pings and writes succeed, and reads return not found.
 */

import { createServer, type AddressInfo, type Socket } from 'node:net'
import { FrameDecoder } from '../../src/riak/protocol/frame.ts'
import {
  type MessageName,
  decodeMessage,
  embeddedPingCode,
  encodeFrame,
  type Messages,
} from '../../src/riak/protocol/messages.ts'
import { messageNameOf } from './pb-messages.ts'

export interface StubRequest {
  readonly name: MessageName
  readonly message: Messages[MessageName]
  readonly socket: Socket
  /** The 1-based sequence number for this message type, across all connections. */
  readonly serial: number
  reply<N extends MessageName>(name: N, message: Messages[N]): void
  error(text: string): void
}

type Handler = (request: StubRequest) => void

export interface StubRiak {
  readonly port: number
  readonly address: string
  /** Sets the handler for a message type. Undefined restores the default. */
  on(name: MessageName, handler: Handler | undefined): void
  /** Called for each new connection, before anything is read. */
  onConnection(handler: ((socket: Socket) => void) | undefined): void
  /** Counts the requests of one type. */
  received(name: MessageName): number
  /** All requests, in arrival order. */
  readonly requests: readonly StubRequest[]
  openConnections(): number
  /** Reset every connection. */
  resetAll(): void
  /** Close the listener and every connection, as a killed process does. */
  close(): Promise<void>
}

const defaultHandlers: Partial<Record<MessageName, Handler>> = {
  RpbPingReq: (request) => request.reply('RpbPingResp', {}),
  RpbGetServerInfoReq: (request) => {
    const bytes = (text: string): Buffer => Buffer.from(text)
    request.reply('RpbGetServerInfoResp', {
      node: bytes('stub@127.0.0.1'),
      server_version: bytes('3.2.3'),
    })
  },
  RpbGetReq: (request) => request.reply('RpbGetResp', {}),
  RpbPutReq: (request) => request.reply('RpbPutResp', {}),
  RpbDelReq: (request) => request.reply('RpbDelResp', {}),
  RpbSetBucketReq: (request) => request.reply('RpbSetBucketResp', {}),
  RpbStartTls: (request) => request.error('Security not enabled; STARTTLS not allowed.'),
}

const frameBytesMax = 64 * 1024 * 1024

/** @param port - 0: any free one. */
export async function openStubRiak(port = 0): Promise<StubRiak> {
  const handlers = new Map<MessageName, Handler>()
  const sockets = new Set<Socket>()
  const counts = new Map<MessageName, number>()
  const requests: StubRequest[] = []
  let onConnect: ((socket: Socket) => void) | undefined

  const serve = (socket: Socket): void => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
    socket.on('error', () => undefined)
    onConnect?.(socket)
    const decoder = new FrameDecoder(frameBytesMax)
    socket.on('data', (chunk: Buffer) => {
      decoder.push(chunk)
      for (;;) {
        const event = decoder.next()
        if (event.kind !== 'frame') return
        if (event.code === embeddedPingCode) {
          const errmsg = Buffer.from(`Unknown message code: ${event.code}`)
          socket.write(encodeFrame('RpbErrorResp', { errmsg, errcode: 0 }))
          continue
        }
        const name = messageNameOf(event.code)
        if (name === undefined) throw new Error(`the client sent code ${event.code}`)
        const serial = (counts.get(name) ?? 0) + 1
        counts.set(name, serial)
        const request: StubRequest = {
          name,
          message: decodeMessage(name, event.body),
          socket,
          serial,
          reply: (responseName, message) => {
            if (!socket.destroyed) socket.write(encodeFrame(responseName, message))
          },
          error: (text) => request.reply('RpbErrorResp', { errmsg: Buffer.from(text), errcode: 0 }),
        }
        requests.push(request)
        const handler = handlers.get(name) ?? defaultHandlers[name]
        handler?.(request)
      }
    })
  }

  // As in Riak. Otherwise the second of two pipelined responses waits 40 ms.
  const server = createServer({ noDelay: true }, serve)
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, '127.0.0.1', resolve)
  })
  const bound = (server.address() as AddressInfo).port
  return {
    port: bound,
    address: `127.0.0.1:${bound}`,
    on: (name, handler) => {
      if (handler === undefined) handlers.delete(name)
      else handlers.set(name, handler)
    },
    onConnection: (handler) => {
      onConnect = handler
    },
    received: (name) => counts.get(name) ?? 0,
    requests,
    openConnections: () => sockets.size,
    resetAll: () => {
      for (const socket of sockets) socket.resetAndDestroy()
    },
    close: async () => {
      const closed = new Promise<void>((resolve) => {
        server.close(() => resolve())
      })
      for (const socket of sockets) socket.destroy()
      await closed
    },
  }
}
