/** Streams the files of the import form, which may be too large to buffer. */

import { reason } from '../../../../common/validation/faults.ts'
import { limits } from '../../../../common/limits.ts'
import {
  parseBoundary,
  formPartsMax,
  streamMultipart,
  type MultipartEvent,
} from '../../files/multipart.ts'
import { WebError } from '../../request/problem.ts'

interface StreamedFile {
  /** Empty if no file was selected. */
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array>
}

interface StreamedForm extends StreamedFile {
  /** The fields before the first file. */
  readonly fields: ReadonlyMap<string, string>
  /** The remaining files. Each becomes available after the previous one has been read. */
  readonly others: AsyncIterable<StreamedFile>
}

const truncatedError = (): WebError => new WebError('BLOG_BAD_FORM', reason('cutOff'))

const tooLarge = (): WebError =>
  new WebError(
    'BLOG_BODY_TOO_LARGE',
    reason('importSize', { size: limits.importFileBytesMax / 1_073_741_824 }),
  )

/** @throws WebError BLOG_BAD_FORM, BLOG_BODY_TOO_LARGE; `bytes` throws them, too. */
export async function openUpload(request: Request): Promise<StreamedForm> {
  const boundary = parseBoundary(request.headers.get('content-type'))
  if (boundary === undefined || boundary === '' || request.body === null) throw truncatedError()
  if (Number(request.headers.get('content-length')) > limits.importFileBytesMax) throw tooLarge()
  const reader = new FormReader(request.body, boundary)
  const first = await reader.next()
  if (first === undefined) throw truncatedError()
  return { ...first, others: reader.rest() }
}

async function* limitSize(body: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  let size = 0
  for await (const chunk of body) {
    size += chunk.length
    if (size > limits.importFileBytesMax) throw tooLarge()
    yield chunk
  }
}

/** Groups the parser's events into files and the text fields before them. */
class FormReader {
  readonly #events: AsyncGenerator<MultipartEvent, void>
  /** The event that ended the previous file. */
  #lookahead: MultipartEvent | undefined

  constructor(body: ReadableStream<Uint8Array>, boundary: string) {
    this.#events = streamMultipart(limitSize(body), boundary)
  }

  /** @returns undefined after the last file. */
  async next(): Promise<(StreamedFile & Pick<StreamedForm, 'fields'>) | undefined> {
    const parts: { name: string; chunks: Buffer[] }[] = []
    let size = 0
    for (let event = await this.#read(); event !== undefined; event = await this.#read()) {
      if (Buffer.isBuffer(event)) {
        parts.at(-1)?.chunks.push(event)
        size += event.length
      } else if (event.fileName === undefined) {
        parts.push({ name: event.name, chunks: [] })
        size += event.name.length
      } else {
        const fields = new Map(
          parts.map(({ name, chunks }) => [name, String(Buffer.concat(chunks))]),
        )
        return { name: event.fileName, fields, bytes: this.#content() }
      }
      if (size > limits.uploadFormBytesMax || parts.length > formPartsMax) throw truncatedError()
    }
    return undefined
  }

  async *rest(): AsyncGenerator<StreamedFile, void, undefined> {
    for (let file = await this.next(); file !== undefined; file = await this.next()) yield file
  }

  async *#content(): AsyncGenerator<Uint8Array, void, undefined> {
    let event = await this.#read()
    try {
      for (; Buffer.isBuffer(event); event = await this.#read()) yield event
      this.#lookahead = event
    } finally {
      // The consumer stopped in the middle of the file, so cancel the upload.
      if (Buffer.isBuffer(event)) await this.#events.return().catch(() => undefined)
    }
  }

  async #read(): Promise<MultipartEvent | undefined> {
    const lookahead = this.#lookahead
    this.#lookahead = undefined
    if (lookahead !== undefined) return lookahead
    try {
      const next = await this.#events.next()
      return next.done ? undefined : next.value
    } catch (error) {
      // A malformed form and a broken connection get the same translated message.
      throw error instanceof WebError && error.code === 'BLOG_BODY_TOO_LARGE'
        ? error
        : truncatedError()
    }
  }
}
