/**
 * A minimal Protocol Buffers client that sends pre-encoded frames and reads only the code and length of responses. It
 * shares CPUs with the cluster, so it must be cheap.
 */

import { connect, type Socket } from 'node:net'

const headerBytes = 5

export interface RawClient {
  /** Allows one request at a time. @returns the response's code and total size. */
  request(frame: Uint8Array): Promise<{ readonly code: number; readonly bytes: number }>
  close(): void
}

interface PendingRequest {
  readonly resolve: (response: { readonly code: number; readonly bytes: number }) => void
  readonly reject: (error: Error) => void
}

/** @param address - `host:port`. @throws if the connection fails. */
export async function connectRaw(address: string): Promise<RawClient> {
  const [host = '', port] = address.split(':')
  const socket = connect({ host, port: Number(port), noDelay: true })
  await new Promise<void>((resolve, reject) => {
    socket.once('connect', resolve).once('error', reject)
  })
  return new RawConnection(socket)
}

class RawConnection implements RawClient {
  readonly #socket: Socket
  #pending: PendingRequest | undefined
  #code = -1
  #bytes = 0
  #arrived = 0
  #partialHeader: Buffer = Buffer.alloc(0)

  constructor(socket: Socket) {
    this.#socket = socket
    socket.on('data', (chunk: Buffer) => this.#onData(chunk))
    socket.on('error', () => undefined)
    socket.on('close', () => {
      this.#pending?.reject(new Error('the node closed the connection'))
    })
  }

  request(frame: Uint8Array): Promise<{ readonly code: number; readonly bytes: number }> {
    return new Promise((resolve, reject) => {
      this.#pending = { resolve, reject }
      this.#socket.write(frame)
    })
  }

  close(): void {
    this.#pending = undefined
    this.#socket.destroy()
  }

  #onData(chunk: Buffer): void {
    if (this.#code < 0) {
      const head =
        this.#partialHeader.length === 0 ? chunk : Buffer.concat([this.#partialHeader, chunk])
      if (head.length < headerBytes) {
        this.#partialHeader = head
        return
      }
      this.#arrived = this.#partialHeader.length
      this.#partialHeader = Buffer.alloc(0)
      this.#bytes = head.readUInt32BE(0) + 4
      this.#code = head[4] ?? -1
    }
    this.#arrived += chunk.length
    if (this.#arrived < this.#bytes) return
    const response = { code: this.#code, bytes: this.#bytes }
    this.#code = -1
    this.#pending?.resolve(response)
  }
}
