/**
 * Reads and writes big-endian numbers and length-prefixed blocks.
 *
 * Invariant: any bytes decode to fields or to a `ByteFieldsError`. Blocks are views into the bytes read.
 *
 * Source: Erlang/OTP "External Term Format", whose numbers and binaries have this layout.
 */

/** Thrown when the input is truncated. */
export class ByteFieldsError extends Error {
  override readonly name = 'ByteFieldsError'
}

const initialCapacity = 256

export class ByteWriter {
  #bytes: Buffer
  #end = 0

  /** @param sizeHint - bytes; a good estimate avoids a copy. */
  constructor(sizeHint: number = initialCapacity) {
    this.#bytes = Buffer.allocUnsafe(sizeHint)
  }

  uint8(value: number): this {
    this.#ensureCapacity(1)
    this.#end = this.#bytes.writeUInt8(value, this.#end)
    return this
  }

  uint16(value: number): this {
    this.#ensureCapacity(2)
    this.#end = this.#bytes.writeUInt16BE(value, this.#end)
    return this
  }

  uint32(value: number): this {
    this.#ensureCapacity(4)
    this.#end = this.#bytes.writeUInt32BE(value, this.#end)
    return this
  }

  double(value: number): this {
    this.#ensureCapacity(8)
    this.#end = this.#bytes.writeDoubleBE(value, this.#end)
    return this
  }

  block(bytes: Uint8Array): this {
    return this.uint32(bytes.length).raw(bytes)
  }

  /** Writes bytes without a length prefix. */
  raw(bytes: ArrayLike<number>): this {
    this.#ensureCapacity(bytes.length)
    this.#bytes.set(bytes, this.#end)
    this.#end += bytes.length
    return this
  }

  text(value: string): this {
    return this.block(Buffer.from(value))
  }

  /** @returns what was written. The writer must not be used afterwards. */
  done(): Buffer {
    return this.#bytes.subarray(0, this.#end)
  }

  #ensureCapacity(bytes: number): void {
    const needed = this.#end + bytes
    if (needed <= this.#bytes.length) return
    const larger = Buffer.allocUnsafe(Math.max(needed, this.#bytes.length * 2))
    this.#bytes.copy(larger, 0, 0, this.#end)
    this.#bytes = larger
  }
}

export class ByteReader {
  private readonly bytes: Buffer
  private offset = 0

  constructor(bytes: Uint8Array) {
    this.bytes = Buffer.isBuffer(bytes)
      ? bytes
      : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  }

  remaining(): number {
    return this.bytes.length - this.offset
  }

  uint8(): number {
    return this.bytes[this.skip(1)] ?? 0
  }

  uint16(): number {
    return this.bytes.readUInt16BE(this.skip(2))
  }

  uint32(): number {
    return this.bytes.readUInt32BE(this.skip(4))
  }

  double(): number {
    return this.bytes.readDoubleBE(this.skip(8))
  }

  block(): Buffer {
    return this.raw(this.uint32())
  }

  raw(length: number): Buffer {
    return this.bytes.subarray(this.skip(length), this.offset)
  }

  text(): string {
    return this.block().toString()
  }

  latin1(length: number): string {
    const start = this.skip(length)
    return this.bytes.toString('latin1', start, this.offset)
  }

  /** @returns the offset of the skipped bytes. */
  private skip(length: number): number {
    const start = this.offset
    if (length > this.bytes.length - start) throw new ByteFieldsError('the message is truncated')
    this.offset = start + length
    return start
  }
}
