/**
 * The files of an upload form as they arrive: an export may be larger than the memory that one request may take.
 *
 *     --boundary headers text … --boundary headers bytes, bytes, … --boundary--
 *                (in memory, few)             (passed on)
 */

import { reason } from '../../../kernel/faults.ts'
import { limits } from '../../../kernel/limits.ts'
import { boundaryOf, parameterOf, partsOf } from '../../files/multipart.ts'
import { WebError } from '../../request/problem.ts'

export interface ArrivingFile {
  /** Empty: no file was chosen. */
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array>
}

export interface ArrivingForm extends ArrivingFile {
  /** The fields before the first file. */
  readonly fields: ReadonlyMap<string, string>
  /** The files behind the first, each once the one before it has been read. */
  readonly others: AsyncIterable<ArrivingFile>
}

const cutOff = (): WebError => new WebError('BLOG_BAD_FORM', reason('cutOff'))

const tooLarge = (): WebError =>
  new WebError(
    'BLOG_BODY_TOO_LARGE',
    reason('importSize', { size: limits.importFileBytesMax / 1_073_741_824 }),
  )

/** @throws WebError BLOG_BAD_FORM, BLOG_BODY_TOO_LARGE; `bytes` throws them, too. */
export async function openSentFile(request: Request): Promise<ArrivingForm> {
  const boundary = boundaryOf(request.headers.get('content-type'))
  if (boundary === undefined || boundary === '' || request.body === null) throw cutOff()
  if (Number(request.headers.get('content-length')) > limits.importFileBytesMax) throw tooLarge()
  const arriving = new Arriving(request.body, boundary)
  const first = await arriving.next()
  if (first === undefined) throw cutOff()
  return { ...first, others: arriving.rest() }
}

/** The body of a form, read once from its beginning to its end. */
class Arriving {
  readonly #reader: ReadableStreamDefaultReader<Uint8Array>
  readonly #boundary: string
  #held: Buffer = Buffer.alloc(0)
  #passed = 0

  constructor(body: ReadableStream<Uint8Array>, boundary: string) {
    this.#reader = body.getReader()
    this.#boundary = boundary
  }

  /** @returns undefined behind the last file. */
  async next(): Promise<(ArrivingFile & Pick<ArrivingForm, 'fields'>) | undefined> {
    for (;;) {
      const found = fileIn(this.#held, this.#boundary)
      if (found !== undefined) {
        this.#held = this.#held.subarray(found.start)
        return { name: found.name, fields: found.fields, bytes: this.#bytes() }
      }
      if (this.#held.includes(`--${this.#boundary}--`, 0, 'latin1')) return undefined
      if (this.#held.length > limits.uploadFormBytesMax) throw cutOff()
      await this.#readOn()
    }
  }

  async *rest(): AsyncGenerator<ArrivingFile, void, undefined> {
    for (let file = await this.next(); file !== undefined; file = await this.next()) yield file
  }

  async #readOn(): Promise<void> {
    const { done, value } = await this.#reader
      .read()
      .catch(() => ({ done: true, value: undefined }) as const)
    if (done) throw cutOff()
    this.#held = Buffer.concat([this.#held, value])
  }

  /** Holds back as much as the end mark is long, because it may be cut anywhere. */
  async *#bytes(): AsyncGenerator<Uint8Array, void, undefined> {
    const mark = `\r\n--${this.#boundary}`
    let isWhole = false
    try {
      for (;;) {
        const end = this.#held.indexOf(mark, 0, 'latin1')
        const ready = end === -1 ? Math.max(0, this.#held.length - mark.length) : end
        this.#passed += ready
        if (this.#passed > limits.importFileBytesMax) throw tooLarge()
        const bytes = this.#held.subarray(0, ready)
        this.#held = this.#held.subarray(ready)
        isWhole = end !== -1
        if (ready > 0) yield bytes
        if (isWhole) return
        await this.#readOn()
      }
    } finally {
      if (!isWhole) await this.#reader.cancel().catch(() => undefined)
    }
  }
}

/** Where the bytes of the file begin; undefined: its headers have not come yet. */
function fileIn(
  begun: Buffer,
  boundary: string,
): { name: string; start: number; fields: ReadonlyMap<string, string> } | undefined {
  const text = begun.toString('latin1')
  const found = /\r\ncontent-disposition:[^\r\n]*;\s*filename=[^\r\n]*/i.exec(text)
  const end = found === null ? -1 : text.indexOf('\r\n\r\n', found.index + 2)
  if (found === null || end === -1) return undefined
  const disposition = begun.toString('utf8', found.index, found.index + found[0].length)
  const headersAt = text.lastIndexOf(`--${boundary}`, found.index)
  const before = Buffer.concat([begun.subarray(0, headersAt), Buffer.from(`--${boundary}--\r\n`)])
  const fields = partsOf(before, boundary).map(({ name, bytes }) => [name, String(bytes)] as const)
  return {
    name: parameterOf(disposition, 'filename') ?? '',
    start: end + 4,
    fields: new Map(fields),
  }
}
