/**
 * Splits a byte stream into frames.
 *
 *     │ length: uint32 big endian │ code: 1 byte │ body: length - 1 bytes │
 *
 * Call `push` with each chunk, then `next` until it returns `more`. A frame within one chunk is returned as a view. A
 * fragmented frame is copied into a buffer that grows with the data received, not with the declared length.
 *
 * Invariant: the decoder holds at most one frame of `frameBytesMax`, plus the last chunk.
 *
 * Source: basho/riak_api src/riak_api_pb_server.erl `decode_buffer/2` (erlang:decode_packet, 4).
 */

import { assert } from '../../common/errors.ts'

export type FrameEvent =
  | { readonly kind: 'frame'; readonly code: number; readonly body: Uint8Array }
  /** The next frame is incomplete. */
  | { readonly kind: 'more' }
  /** A zero-length frame. Riak closes the connection without responding. */
  | { readonly kind: 'empty' }
  /** The frame exceeds the limit. The stream cannot be resynchronised. */
  | { readonly kind: 'too-long'; readonly frameBytes: number }

const lengthBytes = 4
/** The initial size of the reassembly buffer, which doubles as needed. */
const bufferBytesMin = 512
const more: FrameEvent = { kind: 'more' }
const emptyBuffer = new Uint8Array(0)

export class FrameDecoder {
  readonly #frameBytesMax: number
  /** The unread bytes are `#buffer[#start, #end)`. */
  #buffer: Uint8Array = emptyBuffer
  #start = 0
  #end = 0
  /** Whether `#buffer` was allocated here. Chunks from the socket must not be modified. */
  #ownsBuffer = false

  /** @param frameBytesMax - the largest length field accepted (code and body). */
  constructor(frameBytesMax: number) {
    assert(frameBytesMax > 0, 'frameBytesMax must be positive')
    this.#frameBytesMax = frameBytesMax
  }

  /** Bytes that `next` has not returned yet. */
  get heldBytes(): number {
    return this.#end - this.#start
  }

  /** The decoder retains `chunk` without copying it. */
  push(chunk: Uint8Array): void {
    if (this.heldBytes === 0) {
      this.#buffer = chunk
      this.#start = 0
      this.#end = chunk.length
      this.#ownsBuffer = false
      return
    }
    const needed = this.heldBytes + chunk.length
    if (!this.#ownsBuffer || this.#end + chunk.length > this.#buffer.length) this.#grow(needed)
    this.#buffer.set(chunk, this.#end)
    this.#end += chunk.length
  }

  next(): FrameEvent {
    if (this.heldBytes < lengthBytes) return more
    const frameBytes = this.#length()
    if (frameBytes === 0) {
      this.#start += lengthBytes
      if (this.#start === this.#end) this.#reset()
      return { kind: 'empty' }
    }
    if (frameBytes > this.#frameBytesMax) return { kind: 'too-long', frameBytes }
    const bodyStart = this.#start + lengthBytes + 1
    const frameEnd = this.#start + lengthBytes + frameBytes
    if (this.#end < frameEnd) return more
    const frame: FrameEvent = {
      kind: 'frame',
      code: this.#buffer[bodyStart - 1] ?? 0,
      body: this.#buffer.subarray(bodyStart, frameEnd),
    }
    this.#start = frameEnd
    // Returned frames lie before `#start`, so the next chunk never overwrites them.
    if (this.#start === this.#end) this.#reset()
    return frame
  }

  #length(): number {
    const b = this.#buffer
    const at = this.#start
    return (
      (b[at] ?? 0) * 0x1000000 +
      (((b[at + 1] ?? 0) << 16) | ((b[at + 2] ?? 0) << 8) | (b[at + 3] ?? 0))
    )
  }

  #reset(): void {
    this.#buffer = emptyBuffer
    this.#start = 0
    this.#end = 0
    this.#ownsBuffer = false
  }

  /** Moves the unread bytes to a new buffer with space for `needed` bytes. */
  #grow(needed: number): void {
    let size = bufferBytesMin
    while (size < needed) size *= 2
    const held = this.heldBytes
    const larger = Buffer.allocUnsafe(size)
    larger.set(this.#buffer.subarray(this.#start, this.#end), 0)
    this.#buffer = larger
    this.#start = 0
    this.#end = held
    this.#ownsBuffer = true
  }
}
