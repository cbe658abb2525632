/** Writes HTTP responses with backpressure, and reads request bodies within size limits. */

import type { ServerResponse, IncomingMessage } from 'node:http'
import { setTimeout } from 'node:timers/promises'
import { Interruption } from '../concurrency/async.ts'
import { limits } from '../limits.ts'
import type { HttpResponse } from '../ports.ts'
import { noBytes } from '../encoding/bytes.ts'

export interface SendOptions {
  /** Close the connection after the response. */
  readonly isLast: boolean
  /** The request body was not fully read. */
  readonly isUnread: boolean
}

/** Closes the connection of a client that reads nothing within the stall timeout. */
function setStallTimeout(outgoing: ServerResponse): void {
  outgoing.socket?.setTimeout(limits.socketStallMsMax)
}

/** Resolves when the response is flushed or the client disconnects. Never rejects. */
export async function sendResponse(
  outgoing: ServerResponse,
  response: HttpResponse,
  options: SendOptions,
): Promise<void> {
  const closed = new Promise<void>((resolve) => {
    if (outgoing.closed) resolve()
    outgoing.once('close', resolve)
  })
  outgoing.on('error', () => undefined)
  const { socket } = outgoing
  try {
    writeHead(outgoing, response, options.isLast)
    if (!(response.body instanceof Uint8Array)) await sendChunks(outgoing, response.body, closed)
    else if (options.isUnread) await respondAndDrain(outgoing, response.body, closed)
    else outgoing.write(response.body)
    setStallTimeout(outgoing)
    outgoing.end()
    await closed
  } catch {
    // The headers are already sent, so only a broken connection can signal an incomplete response.
    socket?.destroy()
  }
}

function writeHead(outgoing: ServerResponse, response: HttpResponse, isLast: boolean): void {
  const isHttp10 = outgoing.req.httpVersion === '1.0'
  const names = new Set(response.headers.map(([name]) => name.toLowerCase()))
  const headers = response.headers.filter(
    ([name]) => !(isHttp10 && name.toLowerCase() === 'transfer-encoding'),
  )
  const isStream = !(response.body instanceof Uint8Array)
  const isBodyless = response.status === 204 || response.status === 304
  if (!isStream && !isBodyless && !names.has('content-length')) {
    headers.push(['Content-Length', String(response.body.length)])
  }
  const hasLength = names.has('transfer-encoding') || names.has('content-length')
  if (isStream && !isHttp10 && !hasLength) {
    headers.push(['Transfer-Encoding', 'chunked'])
  }
  if (isLast) headers.push(['Connection', 'close'])
  // Riak does not send `Connection: keep-alive`.
  else if (!isHttp10) outgoing.removeHeader('connection')
  if (names.has('date')) outgoing.sendDate = false
  const flat = headers.flatMap(([name, value]) => [name, value])
  if (response.reason === undefined) outgoing.writeHead(response.status, flat)
  else outgoing.writeHead(response.status, response.reason, flat)
}

async function sendChunks(
  outgoing: ServerResponse,
  chunks: AsyncIterable<Uint8Array>,
  closed: Promise<void>,
): Promise<void> {
  const iterator = chunks[Symbol.asyncIterator]()
  const disconnect = new Interruption()
  void closed.then(() => disconnect.end())
  try {
    for (;;) {
      const next = await disconnect.race(iterator.next())
      if (next === undefined || next.done === true || outgoing.closed) break
      if (next.value.length === 0 || outgoing.write(next.value)) continue
      setStallTimeout(outgoing)
      await disconnect.race(new Promise((resolve) => outgoing.once('drain', resolve)))
      // Producing the next chunk may take longer than the stall timeout.
      outgoing.socket?.setTimeout(0)
    }
  } finally {
    // Not awaited, because it may be blocked on a chunk that never comes.
    iterator.return?.().catch(() => undefined)
  }
}

/** Drains the request for a while, because closing the connection now could discard the response. */
async function respondAndDrain(
  outgoing: ServerResponse,
  body: Uint8Array,
  closed: Promise<void>,
): Promise<void> {
  const incoming = outgoing.req
  outgoing.write(body)
  const requestEnded = new Promise((resolve) => incoming.once('end', resolve))
  incoming.resume()
  await Promise.race([
    requestEnded,
    setTimeout(limits.pbLingerMsMax, undefined, { ref: false }),
    closed,
  ])
}

/** Bytes of all bodies that a listener has in memory. */
export interface BodyBudget {
  heldBytes: number
}

type ReadBody =
  /** Call `release` after responding. */
  | { readonly kind: 'whole'; readonly body: Uint8Array; readonly release: () => void }
  /** Too long (413), or too many bodies in memory (503). */
  | { readonly kind: 'refused'; readonly status: 413 | 503 }
  /** The client closed the connection. */
  | { readonly kind: 'gone' }

interface BodyBounds {
  readonly bytesMax: number
  readonly heldBytesMax: number
  /** Called before the body is read, to send `100 Continue`. */
  readonly onStart: () => void
}

/** Reads the body of an HTTP request into memory, with a limit for each body and one for all together. */
export async function readRequestBody(
  incoming: IncomingMessage,
  budget: BodyBudget,
  bounds: BodyBounds,
): Promise<ReadBody> {
  const declared = Number(incoming.headers['content-length'] ?? 0)
  if (declared > bounds.bytesMax) return { kind: 'refused', status: 413 }
  bounds.onStart()
  const hasBody = declared > 0 || incoming.headers['transfer-encoding'] !== undefined
  if (!hasBody) {
    incoming.resume()
    return { kind: 'whole', body: noBytes, release: () => undefined }
  }
  return new Promise<ReadBody>((resolve) => {
    const chunks: Buffer[] = []
    let bytes = 0
    let isSettled = false
    const settle = (read: ReadBody): void => {
      if (isSettled) return
      isSettled = true
      incoming.off('data', onData)
      if (read.kind !== 'whole') {
        budget.heldBytes -= bytes
        chunks.length = 0
      }
      resolve(read)
    }
    const onData = (chunk: Buffer): void => {
      bytes += chunk.length
      budget.heldBytes += chunk.length
      if (bytes > bounds.bytesMax) settle({ kind: 'refused', status: 413 })
      else if (budget.heldBytes > bounds.heldBytesMax) settle({ kind: 'refused', status: 503 })
      else chunks.push(chunk)
    }
    incoming.on('data', onData)
    incoming.once('end', () => {
      const [first] = chunks
      const body = chunks.length === 1 && first !== undefined ? first : Buffer.concat(chunks)
      let isHeld = true
      const release = (): void => {
        if (isHeld) budget.heldBytes -= bytes
        isHeld = false
      }
      settle({ kind: 'whole', body, release })
    })
    incoming.once('error', () => undefined)
    incoming.once('close', () => settle({ kind: 'gone' }))
  })
}
