/**
 * JSON as Riak writes it: everything beyond printable ASCII escaped, no spaces.
 * Source: mochi/mochiweb src/mochijson2.erl `json_encode_string/2`; basho/riak_kv src/json_pp.erl.
 */

import { CrashError } from '../shared/crash-text.ts'
import { asciiJson } from '../../mapreduce/json-writer.ts'
import { limits } from '../../../common/limits.ts'
import { RiakError } from '../../objects/requests.ts'

export function riakJson(value: unknown): string {
  return asciiJson(JSON.stringify(value))
}

const decoder = new TextDecoder('utf-8', { fatal: true })

/**
 * Decodes a name.
 * @throws CrashError if it is not UTF-8, as Riak's encoder does.
 */
export function jsonText(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes)
  } catch {
    throw new CrashError('function_clause', ['mochijson2', 'json_encode_string_unicode', 3])
  }
}

/** One object with a long list in it, encoded batch by batch: encoding a million names at once would block the node. */
export class ListJson {
  readonly #chunks: Uint8Array[]
  #bytes = 0

  /** @param before - the object's properties before the list. */
  constructor(before: Readonly<Record<string, unknown>>, name: string) {
    const head = riakJson({ ...before, [name]: [] })
    this.#chunks = [Buffer.from(head.slice(0, -2), 'latin1')]
  }

  add(batch: readonly unknown[]): void {
    if (batch.length === 0) return
    const rows = riakJson(batch).slice(1, -1)
    const chunk = Buffer.from(this.#bytes === 0 ? rows : `,${rows}`, 'latin1')

    this.#bytes += chunk.length
    // Larger lists must be streamed or paged.
    if (this.#bytes > limits.pbFrameBytesMax) throw new RiakError(`{too_large,${this.#bytes}}`)
    this.#chunks.push(chunk)
  }

  /** @param after - the properties that follow the list. */
  finish(after: Readonly<Record<string, unknown>> = {}): Uint8Array {
    const tail = riakJson(after)
    const end = tail === '{}' ? ']}' : `],${tail.slice(1)}`
    return Buffer.concat([...this.#chunks, Buffer.from(end, 'latin1')])
  }
}

/**
 * Indents by four spaces. An empty list spans two lines.
 * @param json - the output of `riakJson`.
 */
export function prettyJson(json: string): string {
  let depth = 0
  const newLine = (): string => `\n${' '.repeat(depth * 4)}`
  return json.replace(/"(?:\\.|[^"\\])*"|[{}[\],:]/g, (part) => {
    switch (part) {
      case '{':
      case '[':
        depth++
        return part + newLine()
      case '}':
      case ']':
        depth--
        return newLine() + part
      case ',':
        return part + newLine()
      case ':':
        return ': '
      default:
        return part
    }
  })
}
