/**
 * Parses `multipart/form-data` (RFC 7578) with Dicer, the streaming parser inside @fastify/busboy. Busboy's own interface
 * silently skips malformed parts, and the platform's `formData()` holds three copies of a file in memory.
 */

import { Dicer } from '@fastify/busboy'

import { WebError } from '../request/problem.ts'

export const formPartsMax = 100
const partHeaderBytesMax = 16_384
/** A part's headers and the boundary lines around it. */
const partOverheadBytesMax = partHeaderBytesMax + 256

const truncated = 'its end is missing'
const tooManyParts = 'it has too many parts'
const invalidHeaders = 'a part has invalid headers, or the boundary occurs inside a part'

interface PartInfo {
  readonly name: string
  /** Unsanitised. Undefined for a text field. */
  readonly fileName: string | undefined
}

export interface FormPart extends PartInfo {
  readonly bytes: Buffer
}

/** The start of a part, or the next chunk of its content. */
export type MultipartEvent = PartInfo | Buffer

interface OpenPart {
  readonly stream: Dicer.PartStream
  /** Set once the headers are parsed. */
  info?: PartInfo
  isStarted?: true
}

type PartHeaders = Readonly<Partial<Record<string, readonly string[]>>>

/** @returns undefined for any other content type. */
export function parseBoundary(contentType: string | null): string | undefined {
  if (contentType === null || !/^\s*multipart\/form-data\s*(?:;|$)/i.test(contentType))
    return undefined
  const found = /;\s*boundary=(?:"([^"]{1,70})"|([^\s;"]{1,70}))/i.exec(contentType)
  return found?.[1] ?? found?.[2] ?? ''
}

/**
 * Parses a buffered body without copying: each part is a view of it.
 * @throws WebError BLOG_BAD_FORM
 */
export async function parseMultipart(body: Buffer, boundary: string): Promise<readonly FormPart[]> {
  const parts: (PartInfo & { chunks: Buffer[] })[] = []
  const form = dropEpilogue(body, boundary)
  limitBoundaries(form, boundary)
  for await (const event of streamMultipart([form], boundary, formPartsMax)) {
    if (Buffer.isBuffer(event)) parts.at(-1)?.chunks.push(event)
    else parts.push({ ...event, chunks: [] })
  }
  return parts.map(({ chunks, ...info }) => {
    const only = chunks.length === 1 ? chunks[0] : undefined
    return { ...info, bytes: only ?? Buffer.concat(chunks) }
  })
}

/**
 * Cuts the body after its closing boundary. Dicer would go on matching boundaries there, outside the part limit, and it
 * silently drops a line that has only one of the two closing hyphens.
 */
function dropEpilogue(body: Buffer, boundary: string): Buffer {
  const line = `--${boundary}-`
  const marker = Buffer.from(
    body.toString('utf8', 0, Buffer.byteLength(line)) === line ? line : `\r\n${line}`,
  )
  const start = body.indexOf(marker)
  if (start === -1) return body
  const end = start + marker.length + 1
  if (body.toString('latin1', end - 1, end) !== '-') throw malformed(invalidHeaders)
  return body.subarray(0, end)
}

/** Dicer keeps a line that only begins with the boundary as content, but is very slow if one chunk has many. */
function limitBoundaries(body: Buffer, boundary: string): void {
  const line = `\r\n--${boundary}`
  let count = 0
  for (let at = body.indexOf(line); at !== -1; at = body.indexOf(line, at + 1))
    if (++count > formPartsMax + 1) throw malformed(tooManyParts)
}

/**
 * Reads each chunk only after the events of the previous one are consumed.
 * @throws WebError BLOG_BAD_FORM
 */
export async function* streamMultipart(
  body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  boundary: string,
  partsMax: number = Infinity,
): AsyncGenerator<MultipartEvent, void, undefined> {
  const parser = new PartReader(boundary, partsMax)
  for await (const chunk of body) yield* parser.write(chunk)
  await parser.end()
}

/** Turns Dicer's stream per part into one sequence of events, and enforces the limits. */
class PartReader {
  readonly #dicer: Dicer
  readonly #isComplete: Promise<boolean>
  /** The parts that the current chunk touches. */
  #parts: OpenPart[] = []
  /** Bytes since the last event that were not content. Dicer discards any amount of them. */
  #overheadBytes = 0

  constructor(boundary: string, partsMax: number) {
    // The caller provides backpressure. Dicer never pauses, so its listeners run, and throw, inside `write`.
    const config = { boundary, partHwm: Number.MAX_SAFE_INTEGER }
    this.#dicer = new Dicer(config)
    this.#isComplete = new Promise((resolve) => {
      this.#dicer.on('finish', () => resolve(true)).on('error', () => resolve(false))
    })
    let count = 0
    this.#dicer.on('part', (stream) => {
      if (++count > partsMax) throw malformed(tooManyParts)
      const part: OpenPart = { stream }
      this.#parts.push(part)
      stream.on('header', (headers) => {
        part.info = parsePartInfo(headers as PartHeaders)
      })
      // Dicer emits the same error on itself.
      stream.on('error', () => undefined)
    })
  }

  write(chunk: Uint8Array): readonly MultipartEvent[] {
    this.#dicer.write(chunk)
    this.#overheadBytes += chunk.length
    const events: MultipartEvent[] = []
    for (const part of this.#parts) {
      if (part.info === undefined) {
        if (part === this.#parts.at(-1)) break
        throw malformed(invalidHeaders)
      }
      if (!part.isStarted) events.push(part.info)
      part.isStarted = true
      for (let content; (content = part.stream.read() as Buffer | null) !== null;) {
        events.push(content)
        this.#overheadBytes -= content.length
      }
    }
    if (this.#overheadBytes > Math.max(1, this.#parts.length) * partOverheadBytesMax) {
      throw malformed(this.#parts.length === 0 ? truncated : invalidHeaders)
    }
    if (events.length > 0) this.#overheadBytes = 0
    this.#parts = this.#parts.slice(-1)
    return events
  }

  async end(): Promise<void> {
    if (this.#parts.some(({ info }) => info === undefined)) throw malformed(invalidHeaders)
    // Dicer may end the last part only now, and does not finish until that has been read.
    this.#parts.at(-1)?.stream.resume()
    this.#dicer.end()
    if (!(await this.#isComplete)) throw malformed(truncated)
  }
}

function parsePartInfo(headers: PartHeaders): PartInfo {
  const size = Object.entries(headers).flat(2).join('').length
  // Dicer decodes headers as Latin-1, but browsers send UTF-8.
  const disposition = Buffer.from(headers['content-disposition']?.[0] ?? '', 'latin1').toString()
  if (size > partHeaderBytesMax || !/^\s*form-data;/i.test(disposition))
    throw malformed(invalidHeaders)
  return {
    name: getDispositionParameter(disposition, 'name') ?? '',
    fileName: getDispositionParameter(disposition, 'filename'),
  }
}

/** A parameter of `Content-Disposition`, as browsers and curl write it: only quotes are escaped, as `%22` or `\"`. */
export function getDispositionParameter(disposition: string, name: string): string | undefined {
  const quoted = new RegExp(`;\\s*${name}="((?:\\\\"|[^"])*)"`, 'i').exec(disposition)?.[1]
  if (quoted !== undefined) return quoted.replace(/\\"|%22/g, '"')
  return new RegExp(`;\\s*${name}=([^\\s;"]+)`, 'i').exec(disposition)?.[1]
}

function malformed(detail: string): WebError {
  return new WebError('BLOG_BAD_FORM', `Incomplete form submission: ${detail}. Send it again.`)
}
