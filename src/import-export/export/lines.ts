/** Converts between lines and streams of bytes, with bounded memory. */

import { limits } from '../../common/limits.ts'
import { ArchiveError } from './archive.ts'
import type { Sha256 } from '../../common/encoding/ids.ts'

/** The maximum line length, enough for a maximum-size object in base64. */
const exportLineCharsMax = 4_194_304

const encoder = new TextEncoder()

/**
 * Batches lines into blocks, because one write per line would be slow.
 * @param lines - must include their line feeds.
 */
export async function* encodeLines(
  lines: Iterable<string> | AsyncIterable<string>,
): AsyncGenerator<Uint8Array> {
  let buffered: string[] = []
  let chars = 0
  for await (const line of lines) {
    buffered.push(line)
    chars += line.length
    if (chars < limits.exportBlockBytes) continue
    yield encoder.encode(buffered.join(''))
    buffered = []
    chars = 0
  }
  if (chars > 0) yield encoder.encode(buffered.join(''))
}

/**
 * Splits a stream into lines, numbered from 1, without their line feeds.
 * @throws ArchiveError for a line that is too long, or not UTF-8.
 */
export async function* decodeLines(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<{ number: number; text: string }> {
  const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  let number = 0
  let rest = ''
  const checkLength = (text: string): string => {
    if (text.length <= exportLineCharsMax) return text
    throw new ArchiveError(`line ${number + 1} is too long`)
  }
  const decode = (chunk?: Uint8Array): string => {
    try {
      return decoder.decode(chunk, { stream: chunk !== undefined })
    } catch {
      throw new ArchiveError(`invalid UTF-8 after line ${number}`)
    }
  }
  for await (const chunk of chunks) {
    const pieces = (rest + decode(chunk)).split('\n')
    rest = checkLength(pieces.pop() ?? '')
    for (const piece of pieces) yield { number: ++number, text: checkLength(piece) }
  }
  rest += decode()
  if (rest !== '') yield { number: ++number, text: checkLength(rest) }
}

/** @throws ArchiveError if the file is too large. */
export async function readSmallFile(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  return new TextDecoder().decode(await collectBytes(chunks, exportLineCharsMax))
}

/** @throws ArchiveError if the stream exceeds `bytesMax`. */
export async function collectBytes(
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  let length = 0
  for await (const chunk of chunks) {
    length += chunk.length
    if (length > bytesMax) throw new ArchiveError(`it is larger than ${bytesMax} bytes`)
    parts.push(chunk)
  }
  return Buffer.concat(parts, length)
}

/** Passes chunks on, and adds them to a hash. */
export async function* hashChunks(
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  hash: Sha256,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    hash.update(chunk)
    yield chunk
  }
}
