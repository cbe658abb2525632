/**
 * A keep-alive HTTP connection with one request in flight.
 *
 * It does minimal work so that the server is the bottleneck: requests are pre-encoded, only response headers are
 * parsed, and body bytes are just counted.
 */

import { type Socket, connect } from 'node:net'

export interface TimedResponse {
  readonly status: number
  readonly head: string
  /** From the first byte sent to the last one received. */
  readonly ms: number
}

export interface Script {
  /** Returns the next request, or undefined to idle until `wake`. */
  readonly next: () => Buffer | undefined
  /** Throw on an unexpected response to stop the client with that error. */
  readonly onResponse: (response: TimedResponse) => void
}

const endOfHead = Buffer.from('\r\n\r\n')
/** Terminates a chunked body. None of the benchmark content ends with these bytes. */
const lastChunk = Buffer.from('0\r\n\r\n')
const responseTimeoutMs = 20_000

export class HttpClient {
  readonly #url: URL
  readonly #script: Script
  readonly #endMs: number
  #socket: Socket | undefined
  #sentMs = 0
  #status = 0
  #head = ''
  #partialHead: Buffer | undefined
  /** The remaining body bytes, or undefined for a chunked body. */
  #remainingBytes: number | undefined = 0
  #isInBody = false
  /** The server will close the connection after this response, as it does periodically. */
  #isLast = false
  /** The connection is open, but there is no request to send. */
  #isIdle = false
  #resolve: () => void = () => undefined
  #reject: (error: Error) => void = () => undefined

  /** @param endMs - the `performance.now()` time after which no new request starts. */
  constructor(url: URL, endMs: number, script: Script) {
    this.#url = url
    this.#endMs = endMs
    this.#script = script
  }

  run(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#resolve = resolve
      this.#reject = reject
      this.#open()
    })
  }

  /** Resumes an idle connection. Does nothing while a request is in flight. */
  wake(): void {
    if (!this.#isIdle || this.#socket === undefined) return
    this.#isIdle = false
    this.#send(this.#socket)
  }

  /** Stops an idle client. A busy one stops when its response arrives. */
  finish(): void {
    if (!this.#isIdle) return
    this.#isIdle = false
    this.#disconnect()
    this.#resolve()
  }

  close(): void {
    this.#socket?.destroy()
  }

  #open(): void {
    const { port, hostname } = this.#url
    const socket = connect({ port: Number(port), host: hostname, noDelay: true })
    this.#socket = socket
    this.#isLast = false
    socket.on('connect', () => this.#send(socket))
    socket.on('data', (chunk: Buffer) => {
      try {
        this.#onData(socket, chunk)
      } catch (error) {
        this.#reject(error instanceof Error ? error : new Error(String(error)))
      }
    })
    socket.on('error', this.#reject)
    socket.on('close', () => {
      if (this.#socket === socket) this.#reject(new Error('the server closed the connection'))
    })
    socket.setTimeout(responseTimeoutMs, () => {
      if (!this.#isIdle) this.#reject(new Error('timed out waiting for a response'))
    })
  }

  #send(socket: Socket): void {
    const request = this.#script.next()
    if (request === undefined) {
      this.#isIdle = true
      if (performance.now() >= this.#endMs) this.finish()
      return
    }
    this.#sentMs = performance.now()
    socket.write(request)
  }

  #onData(socket: Socket, chunk: Buffer): void {
    if (this.#isInBody) {
      this.#onBody(socket, chunk)
      return
    }
    const bytes =
      this.#partialHead === undefined ? chunk : Buffer.concat([this.#partialHead, chunk])
    const end = bytes.indexOf(endOfHead)
    if (end === -1) {
      this.#partialHead = bytes
      return
    }
    this.#partialHead = undefined
    this.#head = bytes.toString('latin1', 0, end)
    this.#status = Number(this.#head.slice(9, 12))
    this.#isLast = /\r\nconnection: *close/i.test(this.#head)
    this.#remainingBytes = parseBodyLength(this.#head, this.#status)
    this.#isInBody = true
    this.#onBody(socket, bytes.subarray(end + endOfHead.length))
  }

  #onBody(socket: Socket, bytes: Buffer): void {
    if (this.#remainingBytes === undefined) {
      if (bytes.subarray(-lastChunk.length).equals(lastChunk)) this.#onResponseEnd(socket)
      return
    }
    this.#remainingBytes -= bytes.length
    if (this.#remainingBytes < 0) throw new Error('the response is longer than its Content-Length')
    if (this.#remainingBytes === 0) this.#onResponseEnd(socket)
  }

  #onResponseEnd(socket: Socket): void {
    this.#isInBody = false
    const now = performance.now()
    this.#script.onResponse({ status: this.#status, head: this.#head, ms: now - this.#sentMs })
    if (now < this.#endMs && !this.#isLast) {
      this.#send(socket)
      return
    }
    this.#disconnect()
    if (now >= this.#endMs) this.#resolve()
    else this.#open()
  }

  #disconnect(): void {
    const socket = this.#socket
    this.#socket = undefined
    socket?.destroy()
  }
}

/** @returns undefined for a chunked body. */
function parseBodyLength(head: string, status: number): number | undefined {
  if (status === 304 || status === 204) return 0
  const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1]
  if (length !== undefined) return Number(length)
  if (/\r\ntransfer-encoding: *chunked/i.test(head)) return undefined
  throw new Error(`the response has no length:\n${head}`)
}

/** @param body - a URL-encoded form. Its length and type headers are added. */
export function requestBytes(
  url: URL,
  method: 'GET' | 'POST',
  path: string,
  headers: Readonly<Record<string, string>>,
  body = '',
): Buffer {
  const bodyHeaders =
    method === 'GET'
      ? {}
      : {
          'content-type': 'application/x-www-form-urlencoded',
          'content-length': String(Buffer.byteLength(body)),
        }
  const fields = Object.entries({ host: url.host, ...headers, ...bodyHeaders })
  const lines = fields.map(([name, value]) => `${name}: ${value}\r\n`).join('')
  return Buffer.from(`${method} ${path} HTTP/1.1\r\n${lines}\r\n${body}`)
}
