/** Replaces bytes of a stored file while it is sent. Its length, and so offsets and ranges, stay the same. */

import { limits } from '../../../common/limits.ts'
import type { OpenMedia } from '../../../store/blog/blog.ts'

export interface Patch {
  readonly at: number
  /** The exclusive end offset. */
  readonly end: number
  /** The replacement, padded with zeros up to `end`. */
  readonly bytes: Uint8Array
}

const none = new Uint8Array(0)

export function patch(at: number, end: number, bytes: Uint8Array = none): Patch {
  return { at, end, bytes: bytes.subarray(0, Math.max(0, end - at)) }
}

/** Buffered random access to a stored file. */
export class FileWindow {
  readonly byteLength: number
  readonly #file: Pick<OpenMedia, 'bytes'>
  #at = 0
  #bytes = Buffer.alloc(0)

  constructor(file: Pick<OpenMedia, 'byteLength' | 'bytes'>) {
    this.byteLength = file.byteLength
    this.#file = file
  }

  /** @returns fewer bytes at the end of the file. */
  async read(at: number, length: number): Promise<Buffer> {
    const end = Math.min(at + length, this.byteLength)
    if (at >= end) return this.#bytes.subarray(0, 0)
    if (at < this.#at || end > this.#at + this.#bytes.length) {
      const chunkSize = limits.mediaChunkBytesMax
      const to = Math.min(
        this.byteLength,
        Math.max(end, (Math.floor(at / chunkSize) + 1) * chunkSize),
      )
      const buffers: Uint8Array[] = []
      for await (const buffer of this.#file.bytes(at, to)) buffers.push(buffer)
      this.#bytes = Buffer.concat(buffers)
      this.#at = at
    }
    return this.#bytes.subarray(at - this.#at, end - this.#at)
  }

  /** @returns the bytes from `at` on that are in memory already; at least one, except at the end of the file. */
  async buffered(at: number): Promise<Buffer> {
    await this.read(at, 1)
    return this.#bytes.subarray(Math.min(this.#bytes.length, Math.max(0, at - this.#at)))
  }
}

/** @param from - the file offset of the first chunk. */
export async function* applyPatches(
  buffers: AsyncIterable<Uint8Array>,
  from: number,
  patches: readonly Patch[],
): AsyncGenerator<Uint8Array> {
  let at = from
  for await (const buffer of buffers) {
    const end = at + buffer.length
    const overlapping = patches.filter((edit) => edit.at < end && edit.end > at)
    // Copy the chunk, because the store may share it with other readers.
    const output = overlapping.length === 0 ? buffer : Uint8Array.from(buffer)
    for (const edit of overlapping) {
      output.fill(0, Math.max(0, edit.at - at), Math.min(output.length, edit.end - at))
      const replacement = edit.bytes.subarray(Math.max(0, at - edit.at), Math.max(0, end - edit.at))
      if (replacement.length > 0) output.set(replacement, Math.max(0, edit.at - at))
    }
    yield output
    at = end
  }
}
