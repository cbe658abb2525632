/** A connection to a Riak node, with at most one request at a time (`basho-connection.ts` makes it), and how a request on it ends. */

import type { EventEmitter } from 'node:events'
import { utf8 } from '../../kernel/bytes.ts'
import { StoreError } from '../../kernel/errors.ts'
import type { Message } from '../../wire/fields.ts'
import { messageCodes, decodeMessage, nameOfCode } from '../../wire/messages.ts'
import { connectFailures, type RiakLogin } from '../riak-kv.ts'
import type { Clock, Timer } from '../../kernel/ports.ts'
import { FrameDecoder } from '../../wire/frame.ts'

/** A request, as the client's connection takes it. */
export interface Command {
  /** The message code of its answers. */
  readonly expectedCode: number
  /** For the client's log. */
  readonly name: string
  /** The whole frame. */
  getRiakMessage(): { readonly header: Buffer }
}

/** A command, and the decoding of its answer. */
export interface PbRequest<T> extends Command {
  /**
   * Called for each message of the answer.
   *
   * @returns the result, once the answer is complete.
   * @throws a `StoreError`, which is then the result of the call; any other error for a message that makes no sense.
   */
  receive(message: unknown): { readonly value: T } | undefined
}

export type Ending<T = unknown> =
  | { readonly kind: 'done'; readonly value: T }
  /** Riak answered with an error. */
  | { readonly kind: 'refused'; readonly text: string }
  /** The connection broke before the answer was complete: the node may have done it or not. */
  | { readonly kind: 'broken'; readonly reason: string }
  /** The answer cannot be used, and would be the same again: for example, it is too large. */
  | { readonly kind: 'rejected'; readonly error: StoreError }

/** A request on a connection. It ends with one call of `end`, unless `next` hands the connection on. */
export interface Exchange<T = unknown> {
  readonly request: PbRequest<T>
  /** It left in the packet of the request before. */
  readonly isSent?: boolean
  /** The node has sent nothing for a while, to nobody. */
  silent?(): void
  /** Called when the connection is fit for more. @returns the exchange that goes on with it. */
  next?(ending: Ending<T>): Exchange | undefined
  end(ending: Ending<T>): void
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
  /** Milliseconds until the connection must be open. */
  readonly connectionTimeout: number
  /** Signs in before the first request. */
  readonly login: RiakLogin | undefined
}

export type MakeConnection = (options: ConnectionOptions) => Connection

/** A connection and its state. Maps by connection would slow garbage collection down: they change at each request. */
export interface Link {
  readonly connection: Connection
  state: 'opening' | 'idle' | 'in flight' | 'gone'
  exchange?: Exchange | undefined
  /** Since when it is in this state, monotonic ms. */
  sinceMs: number
}

/** What a message means for the request that it answers. @returns undefined if more messages follow. */
export function endingOf(
  request: PbRequest<unknown>,
  code: number,
  message: unknown,
): Ending | undefined {
  if (code === messageCodes.RpbErrorResp) {
    return { kind: 'refused', text: utf8((message as Message<'RpbErrorResp'> | null)?.errmsg) }
  }
  if (code !== request.expectedCode)
    return { kind: 'broken', reason: `an answer with code ${code}` }
  try {
    const result = request.receive(message)
    return result && { kind: 'done', value: result.value }
  } catch (error) {
    return error instanceof StoreError
      ? { kind: 'rejected', error }
      : { kind: 'broken', reason: describe(error) }
  }
}

/**
 * Errors after which a connection is of no use: Riak closes it a moment later, or answers every request on it in the
 * same way, because security was on when it was opened.
 */
export const endsConnection: RegExp =
  /^Error processing (?:incoming|stream) message|^Security is enabled/

/**
 * Errors of a node that is starting or stopping: for about a second it answers pings and nothing else. The second one
 * is of a node that stops because its disk is full: its tables (ets) are gone, and its connections not yet.
 */
export const hasNoServices: RegExp =
  /^Unknown message code: (?:9|11|13|25)$|^Error processing incoming message: error:badarg:\[\{ets,/

/** Why a connection ended, for messages. */
export function describe(reason: unknown): string {
  if (reason instanceof Error) {
    const code = (reason as NodeJS.ErrnoException).code
    return code === undefined || reason.message.includes(code)
      ? reason.message
      : `${code}: ${reason.message}`
  }
  return typeof reason === 'string' && reason !== '' ? reason : 'the connection was closed'
}

/**
 * A timer for an answer that is late. The event loop turns once more before the task runs: if this process paused, the
 * answer may have arrived and wait to be read.
 */
export function deadline(clock: Clock, delayMs: number, task: () => void): Timer {
  let timer = clock.after(delayMs, () => {
    timer = clock.after(0, task)
  })
  return { cancel: () => timer.cancel() }
}

/** One message of a node. */
export interface PbResponse {
  readonly code: number
  /** Null if the answer is only a code. */
  readonly message: unknown
}

/** More than any answer has. The text of another protocol, such as `HTTP`, reads as the length of a longer frame. */
const frameBytesMax = 0x4000_0000

/** Splits the bytes of a connection into answers, and decodes them without a copy. */
export class Answers {
  readonly #frames = new FrameDecoder(frameBytesMax)

  /** @throws if an answer cannot be decoded: the connection is of no use after that. */
  take(chunk: Uint8Array): readonly PbResponse[] {
    this.#frames.push(chunk)
    const answers: PbResponse[] = []
    for (;;) {
      const event = this.#frames.next()
      if (event.kind === 'more') return answers
      if (event.kind === 'too-long') throw new Error(connectFailures.otherProtocol)
      if (event.kind === 'empty') throw new Error('an answer without a code')
      answers.push({ code: event.code, message: decoded(event.code, event.body) })
    }
  }
}

function decoded(code: number, body: Uint8Array): unknown {
  if (body.length === 0) return null
  const name = nameOfCode(code)
  if (name === undefined) throw new Error(`an answer with the unknown code ${code}`)
  return decodeMessage(name, body)
}
