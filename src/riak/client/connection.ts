/**
 * The interface of a Riak connection, which carries one request at a time, and response decoding. `basho-connection.ts`
 * implements it.
 */

import type { EventEmitter } from 'node:events'
import { utf8 } from '../../common/encoding/bytes.ts'
import { StoreError } from '../../common/errors.ts'
import type { Message } from '../protocol/fields.ts'
import { messageCodes, decodeMessage, nameOfCode } from '../protocol/messages.ts'
import type { NodeAddress } from '../addresses.ts'
import type { RiakLogin } from '../riak-kv.ts'
import type { Clock, Timer } from '../../common/ports.ts'
import { FrameDecoder } from '../protocol/frame.ts'
import { ConnectError } from './node-failure.ts'

/** A request in the form that basho-riak-client expects. */
export interface Command {
  /** The expected response message code. */
  readonly expectedCode: number
  /** For the client's log. */
  readonly name: string
  /** Returns the complete frame in `header`. */
  getRiakMessage(): { readonly header: Buffer }
}

/** A command together with its response decoder. */
export interface PbRequest<T> extends Command {
  /**
   * Called for each response message.
   *
   * @returns the result, once the response is complete.
   * @throws a `StoreError` to fail the call, or any other error for a malformed message.
   */
  receive(message: unknown): { readonly value: T } | undefined
}

export type ExchangeResult<T = unknown> =
  | { readonly kind: 'done'; readonly value: T }
  /** Riak returned an error response. */
  | { readonly kind: 'refused'; readonly text: string }
  /** The connection broke before the response was complete. The request may have been applied. */
  | { readonly kind: 'broken'; readonly reason: string }
  /** The response is unusable and a retry would not help, e.g. because it is too large. */
  | { readonly kind: 'rejected'; readonly error: StoreError }

/** One request and its response. `end` is called exactly once, unless `next` returns a follow-up exchange. */
export interface Exchange<T = unknown> {
  readonly request: PbRequest<T>
  /** The request was already sent, pipelined with the previous one. */
  readonly isSent?: boolean
  /** Called when the node has sent nothing on any connection for a while. */
  onUnresponsive?(): void
  /**
   * Called if the connection is reusable.
   * @returns a follow-up exchange to run on it.
   */
  next?(result: ExchangeResult<T>): Exchange | undefined
  end(result: ExchangeResult<T>): void
}

/**
 * Events: `connected` (connection), `connectFailed` (connection, reason), `connectionClosed`
 * (connection, reason?), `responseReceived` (connection, command, code, message | null).
 */
export interface Connection extends EventEmitter {
  connect(): void
  /** @returns false if a request is in flight already. */
  execute(command: Command): boolean
  executeDone(): void
  close(): void
}

export interface ConnectionOptions {
  readonly remoteAddress: string
  readonly remotePort: number
  /** The connect timeout, in ms. */
  readonly connectionTimeout: number
  /** If set, the connection authenticates before the first request. */
  readonly login: RiakLogin | undefined
}

/** Where a connection goes. */
export interface Endpoint extends NodeAddress {
  /** The secret that the embedded node at this address requires. It replaces a login. */
  readonly secret?: string | undefined
}

/** Called before each connection, for a node whose port or secret can change. A rejection fails that connection. */
export type FindEndpoint = (configured: NodeAddress) => Promise<Endpoint>

export type MakeConnection = (options: ConnectionOptions) => Connection

/**
 * A connection and its state. Keeping the state in Maps would slow garbage collection, because it changes on every
 * request.
 */
export interface PooledConnection {
  readonly connection: Connection
  state: 'opening' | 'idle' | 'in flight' | 'gone'
  exchange?: Exchange | undefined
  /** When it entered this state, in monotonic ms. */
  sinceMs: number
}

/**
 * Interprets a response message.
 * @returns undefined if more messages follow.
 */
export function interpretResponse(
  request: PbRequest<unknown>,
  code: number,
  message: unknown,
): ExchangeResult | undefined {
  if (code === messageCodes.RpbErrorResp) {
    return { kind: 'refused', text: utf8((message as Message<'RpbErrorResp'> | null)?.errmsg) }
  }
  if (code !== request.expectedCode)
    return { kind: 'broken', reason: `unexpected response code ${code}` }
  try {
    const result = request.receive(message)
    return result && { kind: 'done', value: result.value }
  } catch (error) {
    return error instanceof StoreError
      ? { kind: 'rejected', error }
      : { kind: 'broken', reason: describeCloseReason(error) }
  }
}

/**
 * Errors that make a connection unusable: Riak is about to close it, or rejects all its requests because security was
 * enabled when it opened. The same goes for an embedded node that had not yet written its secret.
 */
export const fatalErrorPattern: RegExp =
  /^Error processing (?:incoming|stream) message|^Security is enabled|^This embedded node requires/

/**
 * Errors from a starting or stopping node, whose services are not registered. The second pattern occurs when
 * a node stops on a full disk and loses its ETS tables before its connections.
 */
export const notReadyPattern: RegExp =
  /^Unknown message code: (?:1|7|9|11|13|15|17|19|23|25|31|80)$|^Error processing incoming message: error:badarg:\[\{ets,/

/** Why a connection ended, for messages. */
export function describeCloseReason(reason: unknown): string {
  if (reason instanceof Error) {
    const code = (reason as NodeJS.ErrnoException).code
    return code === undefined || reason.message.includes(code)
      ? reason.message
      : `${code}: ${reason.message}`
  }
  return typeof reason === 'string' && reason !== '' ? reason : 'the connection was closed'
}

/**
 * A response timeout. It yields to the event loop once before firing, because after a process pause the response may
 * already be waiting to be read.
 */
export function deadline(clock: Clock, delayMs: number, task: () => void): Timer {
  let timer = clock.after(delayMs, () => {
    timer = clock.after(0, task)
  })
  return { cancel: () => timer.cancel() }
}

/** A decoded response message. */
export interface PbResponse {
  readonly code: number
  /** Null if the response has no body. */
  readonly message: unknown
}

/** Larger than any real response, but smaller than ASCII text such as `HTTP` read as a frame length. */
const frameBytesMax = 0x4000_0000

/** Splits a byte stream into responses and decodes them without copying. */
export class ResponseDecoder {
  readonly #frames = new FrameDecoder(frameBytesMax)

  /** @throws if a response cannot be decoded. The connection is then unusable. */
  decode(chunk: Uint8Array): readonly PbResponse[] {
    this.#frames.push(chunk)
    const responses: PbResponse[] = []
    for (;;) {
      const event = this.#frames.next()
      if (event.kind === 'more') return responses
      if (event.kind === 'too-long')
        throw new ConnectError(
          'wrong-protocol',
          'it speaks HTTP or something else, not Protocol Buffers',
        )
      if (event.kind === 'empty') throw new Error('response without a message code')
      responses.push({ code: event.code, message: decodeBody(event.code, event.body) })
    }
  }
}

function decodeBody(code: number, body: Uint8Array): unknown {
  if (body.length === 0) return null
  const name = nameOfCode(code)
  if (name === undefined) throw new Error(`response with unknown code ${code}`)
  return decodeMessage(name, body)
}

export function isUnknownMessage(result: ExchangeResult): boolean {
  return result.kind === 'refused' && result.text.startsWith('Unknown message code')
}
