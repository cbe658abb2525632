/**
 * One Protocol Buffers connection. Requests are handled in order, one at a time.
 *
 *     data ──▶ decoder ──frame──▶ handler ──▶ response ──▶ socket
 *       ▲                            │                       │
 *       └── paused while one runs ◀──┴── waits while full ◀──┘
 *
 * Reading pauses while pipelined requests are handled, so backpressure fills the client's socket instead of this node's
 * memory. A stream produces its next batch once the socket has accepted the previous one. A request that arrives
 * mid-stream gets an error and closes the connection.
 *
 * An invalid frame length gets an error, and later input is discarded because the frame boundaries are lost. Like Riak,
 * the node leaves such a connection open.
 *
 * Invariants: nothing is written after `#isEnding`; each frame gets at most one response; no handler error escapes this
 * module.
 *
 * Source: basho/riak_api src/riak_api_pb_server.erl.
 */

import { toBytes } from '../../../common/encoding/bytes.ts'
import { VclockError } from '../../objects/vclock.ts'
import { limits } from '../../../common/limits.ts'
import type { Clock, Connection, Log, Timer } from '../../../common/ports.ts'
import { FrameDecoder } from '../../../riak/protocol/frame.ts'
import { encodeFrame } from '../../../riak/protocol/messages.ts'
import { RiakError } from '../../objects/requests.ts'
import { DroppedResponseError } from '../../node/injected-faults.ts'
import type { RiakNode } from '../../node/node.ts'
import { CrashError, PrintedCrashError, crashText, type Stage } from '../shared/crash-text.ts'
import { PbAuthenticator, dispatchRequest } from './pb-dispatch.ts'
import { PbSecretGuard, type SecretGuardOptions } from './pb-secret-guard.ts'
import type { FrameStream, Session, Handler } from './pb-session.ts'
import type { Security } from '../../security/security.ts'

/** Callbacks to the listener. */
export interface ConnectionOwner {
  readonly node: RiakNode
  readonly selectNode?: ((remote: string) => RiakNode) | undefined
  readonly clock: Clock
  readonly log: Log
  /** The delay before responding to a wrong password. */
  readonly authFailureDelayMs: number
  readonly guard?: SecretGuardOptions | undefined
  /** Reports a change in the number of buffered request bytes (`heldBytes`). */
  onHeld(deltaBytes: number): void
  onClosed(connection: PbConnection): void
}

type Frames = FrameStream['frames']

const firstClientId = new Uint8Array(4)
/** Responses to pipelined requests are coalesced into writes of up to this size. */
const batchBytesMax = 65_536

export class PbConnection {
  #socket: Connection
  readonly #owner: ConnectionOwner
  readonly #session: Session
  /** Undefined if the node is open, and security was disabled when the connection opened. */
  readonly #authenticator: PbAuthenticator | PbSecretGuard | undefined
  #decoder: FrameDecoder
  /** Responses not yet written to the socket. */
  #batch: Buffer[] = []
  #batchBytes = 0
  /** Whether a request is in flight. */
  #isBusy = false
  #stream: Frames | undefined
  #abortStream: (() => void) | undefined
  #isPumping = false
  #isPaused = false
  /** The socket's buffer is full. */
  #isFull = false
  #drained: (() => void) | undefined
  #ignoresInput = false
  #isEnding = false
  #isClosed = false
  /** Destroys the connection if the client stops reading, or does not close after the last response. */
  #closeTimer: Timer | undefined
  #heldBytes = 0

  constructor(socket: Connection, owner: ConnectionOwner) {
    this.#socket = socket
    this.#owner = owner
    this.#session = {
      get node() {
        return owner.selectNode?.(socket.remote) ?? owner.node
      },
      clientId: firstClientId,
    }
    const { security } = owner.node
    if (security?.isEnabled === true) this.#authenticator = this.#createAuthenticator(security)
    else if (owner.guard !== undefined) this.#authenticator = new PbSecretGuard(owner.guard)
    this.#decoder = new FrameDecoder(limits.pbFrameBytesMax)
    this.#listen(socket)
  }

  #listen(socket: Connection): void {
    socket.onClose(() => this.#onClose())
    socket.onDrain(() => this.#onDrain())
    socket.onData((chunk) => {
      try {
        this.#onData(chunk)
      } catch (error) {
        this.#onInternalError(error)
      }
    })
  }

  #createAuthenticator(security: Security): PbAuthenticator {
    const { clock, authFailureDelayMs } = this.#owner
    const { remote } = this.#socket
    return new PbAuthenticator({
      security,
      clock,
      authFailureDelayMs,
      address: remote.slice(0, remote.lastIndexOf(':')),
      prepareTls: () => this.#prepareTls(),
      reject: (text) => this.reject(text),
    })
  }

  async #prepareTls(): Promise<() => Promise<string | undefined>> {
    const identity = await this.#owner.node.security?.tls?.()
    if (identity === undefined) throw new Error('this node has no certificate')
    this.#pause()
    return async () => {
      // Prevents plaintext command injection across the TLS upgrade.
      if (this.#decoder.heldBytes > 0) throw new Error('unexpected plaintext data after StartTls')
      const secured = await this.#socket.startTls?.(identity)
      if (secured === undefined) throw new Error('this network has no TLS')
      this.#socket = secured
      this.#isPaused = false
      this.#listen(secured)
      return secured.commonName
    }
  }

  /** The buffered bytes of an incomplete request, or 0 while another request is in flight. */
  get unfinishedBytes(): number {
    return this.#isBusy ? 0 : this.#heldBytes
  }

  /** Closes after the in-flight request has completed, or immediately if idle or streaming. */
  finish(): void {
    if (this.#isBusy && this.#stream === undefined) this.#ignoresInput = true
    else this.destroy()
  }

  /** Sends the reason, then closes. */
  reject(text: string): void {
    this.#sendError(toBytes(text))
    this.#end()
  }

  destroy(): void {
    this.#socket.destroy()
    this.#onClose()
  }

  #onData(chunk: Uint8Array): void {
    // Input is still read and discarded, to detect when the client closes.
    if (this.#ignoresInput || this.#isEnding) return
    if (this.#stream !== undefined) {
      this.reject('Cannot send another request while one is in progress')
      return
    }
    this.#decoder.push(chunk)
    if (this.#isBusy || this.#isFull) this.#pause()
    this.#updateHeldBytes(0)
    this.#pump()
  }

  /** Handles buffered requests until one must be awaited or the socket is full. */
  #pump(): void {
    if (this.#isPumping) return
    this.#isPumping = true
    while (!this.#isBusy && !this.#isFull && !this.#ignoresInput && !this.#isEnding) {
      if (!this.#step()) break
    }
    this.#isPumping = false
    this.#flush()
    if (!this.#isBusy && !this.#isFull) this.#resume()
  }

  /** @returns false if no complete frame is buffered. */
  #step(): boolean {
    const event = this.#decoder.next()
    switch (event.kind) {
      case 'more':
        return false
      case 'empty':
        this.#end()
        return false
      case 'too-long':
        this.#sendError(toBytes('Invalid message packet, reason: invalid'))
        this.#ignoresInput = true
        this.#discardInput()
        return false
      case 'frame':
        this.#handle(event.code, event.body)
        return true
    }
  }

  #handle(code: number, body: Uint8Array): void {
    let response: ReturnType<Handler>
    try {
      response =
        this.#authenticator?.handle(this.#session, code, body) ??
        dispatchRequest(this.#session, code, body)
    } catch (error) {
      this.#onRequestError('incoming', error)
      this.#updateHeldBytes(0)
      return
    }
    if (response instanceof Uint8Array) {
      this.#send(response)
      this.#updateHeldBytes(0)
      return
    }
    this.#isBusy = true
    this.#updateHeldBytes(body.length)
    const completion =
      'frames' in response ? this.#sendStream(response) : this.#awaitResponse(response)
    completion.catch((error: unknown) => this.#onInternalError(error))
  }

  async #awaitResponse(response: Promise<Buffer>): Promise<void> {
    try {
      this.#send(await response)
    } catch (error) {
      this.#onRequestError('incoming', error)
    }
    this.#onRequestDone()
  }

  async #sendStream({ frames, abort }: FrameStream): Promise<void> {
    this.#stream = frames
    this.#abortStream = abort
    // Send the responses to earlier requests before waiting for the stream.
    this.#flush()
    // An error before the first frame belongs to the request, a later one to the stream.
    let stage: Stage = 'incoming'
    try {
      for await (const frame of frames) {
        if (this.#isEnding || this.#isClosed) break
        stage = 'stream'
        this.#send(frame)
        this.#flush()
        if (this.#isFull) await new Promise<void>((drained) => (this.#drained = drained))
      }
    } catch (error) {
      this.#onRequestError(stage, error)
    }
    this.#stream = undefined
    this.#abortStream = undefined
    this.#onRequestDone()
  }

  #onRequestDone(): void {
    this.#isBusy = false
    this.#updateHeldBytes(0)
    this.#flush()
    if (this.#ignoresInput) this.#end()
    else this.#pump()
  }

  #onRequestError(stage: Stage, error: unknown): void {
    if (error instanceof DroppedResponseError) {
      this.#end()
      return
    }
    if (error instanceof RiakError) {
      this.#sendError(toBytes(error.text))
      return
    }
    // Client-triggered errors are logged at info level. Any other error is a bug.
    const isClientError =
      error instanceof CrashError ||
      error instanceof PrintedCrashError ||
      error instanceof VclockError
    this.#owner.log.write(isClientError ? 'info' : 'error', 'a Protocol Buffers request crashed', {
      remote: this.#socket.remote,
      ...(isClientError ? { reason: error.message } : { error }),
    })
    this.#sendError(crashText(stage, error))
    this.#end()
  }

  /** Handles a bug in this module by closing the connection instead of crashing the process. */
  #onInternalError(error: unknown): void {
    this.#owner.log.write('error', 'a Protocol Buffers connection failed', {
      remote: this.#socket.remote,
      error,
    })
    this.destroy()
  }

  #sendError(errmsg: Uint8Array): void {
    this.#send(encodeFrame('RpbErrorResp', { errmsg, errcode: 0 }))
  }

  #send(frame: Buffer): void {
    if (this.#isEnding || this.#isClosed) return
    this.#batch.push(frame)
    this.#batchBytes += frame.length
    if (this.#batchBytes >= batchBytesMax) this.#flush()
  }

  #flush(): void {
    const [first] = this.#batch
    if (first === undefined || this.#isClosed) return
    const bytes = this.#batch.length === 1 ? first : Buffer.concat(this.#batch)
    this.#batch = []
    this.#batchBytes = 0
    if (this.#socket.write(bytes)) return
    this.#isFull = true
    this.#startCloseTimer(limits.socketStallMsMax)
  }

  #onDrain(): void {
    if (this.#isEnding || !this.#isFull) return
    this.#isFull = false
    this.#closeTimer?.cancel()
    this.#drained?.()
    this.#drained = undefined
    this.#pump()
  }

  /** Flushes pending responses and closes, with a grace period for the client to read them. */
  #end(): void {
    if (this.#isEnding || this.#isClosed) return
    this.#flush()
    this.#isEnding = true
    this.#discardInput()
    this.#stopStream()
    this.#resume()
    this.#socket.end()
    this.#startCloseTimer(limits.pbLingerMsMax)
  }

  #onClose(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#isEnding = true
    this.#closeTimer?.cancel()
    this.#stopStream()
    this.#owner.onHeld(-this.#heldBytes)
    this.#heldBytes = 0
    this.#owner.onClosed(this)
  }

  /** Wakes a stream that waits for the socket; it sees `#isEnding` and closes its source. */
  #stopStream(): void {
    this.#drained?.()
    this.#drained = undefined
    this.#abortStream?.()
  }

  #startCloseTimer(ms: number): void {
    this.#closeTimer?.cancel()
    this.#closeTimer = this.#owner.clock.after(ms, () => this.destroy())
  }

  #updateHeldBytes(bodyBytes: number): void {
    if (this.#isClosed) return
    const held = this.#decoder.heldBytes + bodyBytes
    const delta = held - this.#heldBytes
    if (delta === 0) return
    this.#heldBytes = held
    this.#owner.onHeld(delta)
  }

  #discardInput(): void {
    this.#decoder = new FrameDecoder(limits.pbFrameBytesMax)
    this.#updateHeldBytes(0)
  }

  #pause(): void {
    if (this.#isPaused) return
    this.#isPaused = true
    this.#socket.pause()
  }

  #resume(): void {
    if (!this.#isPaused) return
    this.#isPaused = false
    this.#socket.resume()
  }
}
