/**
 * Parses forms with files (RFC 7578) without copying: each part is a view of the body. The platform's `formData()`
 * holds a file three times in memory.
 *
 *     --boundary CRLF headers CRLF CRLF bytes CRLF --boundary … CRLF --boundary--
 */

import { WebError } from '../request/problem.ts'

/** Parts of an upload form, and the headers of each. */
const formPartsMax = 100
const formPartHeadBytesMax = 16_384
/** Occurrences of the boundary inside one part. RFC 2046 expects none. */
const falseBoundariesMax = 1_000

export interface FormPart {
  readonly name: string
  /** As it was sent; undefined: the field is a text. */
  readonly fileName: string | undefined
  readonly bytes: Buffer
}

/** @returns undefined where the body is something else. */
export function boundaryOf(contentType: string | null): string | undefined {
  if (contentType === null || !/^\s*multipart\/form-data\s*(?:;|$)/i.test(contentType))
    return undefined
  const found = /;\s*boundary=(?:"([^"]{1,70})"|([^\s;"]{1,70}))/i.exec(contentType)
  return found?.[1] ?? found?.[2] ?? ''
}

/** @throws WebError BLOG_BAD_FORM where the body is cut off, or is no such form. */
export function partsOf(body: Buffer, boundary: string): readonly FormPart[] {
  const parts: FormPart[] = []
  let delimiter = delimiterAt(body, boundary, 0)
  while (!delimiter.isLast) {
    if (parts.length >= formPartsMax) throw broken('it has too many parts')
    const from = delimiter.end
    const headersEnd = body.indexOf('\r\n\r\n', from)
    if (headersEnd === -1 || headersEnd - from > formPartHeadBytesMax) {
      throw broken('a part has no end of its headers')
    }
    const start = headersEnd + 4
    delimiter = delimiterAt(body, boundary, start)
    // In an empty part the boundary follows directly on the headers.
    const end = Math.max(start, delimiter.start)
    parts.push({
      ...namesOf(body.toString('utf8', from, headersEnd)),
      bytes: body.subarray(start, end),
    })
  }
  return parts
}

/** @returns where the part before it ends, and where it ends itself. */
function delimiterAt(body: Buffer, boundary: string, from: number) {
  const line = `--${boundary}`
  for (let at = from, count = 0; count <= falseBoundariesMax; count++) {
    const found = body.indexOf(line, at)
    if (found === -1) throw broken('its end is missing')
    at = found + line.length
    // A file may contain the same characters, within a line or at the beginning of a longer one.
    const isLine = found === 0 || body.toString('latin1', found - 2, found) === '\r\n'
    const rest = isLine ? /^(?:(--)|[ \t]*\r\n)/.exec(body.toString('latin1', at, at + 80)) : null
    if (rest === null) continue
    const isLast = rest[1] !== undefined
    return { start: Math.max(0, found - 2), end: at + rest[0].length, isLast }
  }
  throw new WebError(
    'BLOG_BAD_FORM',
    'The multipart boundary occurs inside a part. Use a longer, random boundary.',
  )
}

function namesOf(headers: string): Pick<FormPart, 'name' | 'fileName'> {
  const lines = headers
    .split('\r\n')
    .map((line) => /^content-disposition:\s*form-data(?=;)(.*)$/is.exec(line))
  const disposition = lines.find((found) => found !== null)?.[1]
  if (disposition === undefined) throw broken('a part does not say which field it is')
  return {
    name: parameterOf(disposition, 'name') ?? '',
    fileName: parameterOf(disposition, 'filename'),
  }
}

/** A parameter of `Content-Disposition`, as browsers and curl write it: only quotes are escaped, as `%22` or `\"`. */
export function parameterOf(disposition: string, name: string): string | undefined {
  const quoted = new RegExp(`;\\s*${name}="((?:\\\\"|[^"])*)"`, 'i').exec(disposition)?.[1]
  if (quoted !== undefined) return quoted.replace(/\\"|%22/g, '"')
  return new RegExp(`;\\s*${name}=([^\\s;"]+)`, 'i').exec(disposition)?.[1]
}

function broken(detail: string): WebError {
  return new WebError('BLOG_BAD_FORM', `The form did not arrive whole: ${detail}. Send it again.`)
}
