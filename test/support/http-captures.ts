/** Parses the curl commands and Riak 3.2.3 responses in `test/golden/captures`. */

import { readCapture } from './captures.ts'

export interface HttpExchange {
  /** e.g. `012-get-200`. */
  readonly name: string
  readonly method: string
  readonly target: string
  /** Includes curl's default `Accept` and `Content-Type` headers, but not `Host`. */
  readonly headers: readonly (readonly [name: string, value: string])[]
  readonly body: string
  /** Undefined if Riak did not respond. */
  readonly answer: CapturedHttp | undefined
}

export interface CapturedHttp {
  readonly status: number
  readonly reason: string
  readonly headers: readonly (readonly [name: string, value: string])[]
  /** Latin-1: one character per byte. */
  readonly body: string
}

export function readHttpExchange(path: string, name: string): HttpExchange {
  const text = readCapture(`${path}/${name}`)
  const end = text.indexOf('\n')
  const command = parseCurl(splitShellArgs(text.slice(2, end)))
  // Some captures end with the request's duration.
  const response = text.slice(end + 1).replace(/\n# time_total=\S+\n?$/, '')
  return { name, ...command, answer: parseResponse(response, command.method === 'HEAD') }
}

/** Splits arguments that are quoted or backslash-escaped as by `printf %q`. */
function splitShellArgs(line: string): readonly string[] {
  return [...line.trim().matchAll(/'([^']*)'|(?:\\.|\$'(?:\\.|[^'])*'|[^\s\\'])+/gs)].map(
    ([word, quoted]) => quoted ?? word.replace(/\\(.)/gs, '$1'),
  )
}

function parseCurl(words: readonly string[]): Omit<HttpExchange, 'name' | 'answer'> {
  let method: string | undefined
  let target = ''
  let body: string | undefined
  const headers = new Map<string, readonly [string, string]>([['accept', ['Accept', '*/*']]])
  const removed = new Set<string>()
  for (let at = 1; at < words.length; at++) {
    const word = words[at] ?? ''
    const next = words[at + 1] ?? ''
    if (word === '-I') method = 'HEAD'
    else if (word === '-X') method = next
    else if (word === '-d' || word === '--data-binary') body = next
    else if (word === '-H') {
      const colon = next.indexOf(':')
      const name = next.slice(0, colon)
      const value = next.slice(colon + 1).trim()
      if (value === '') removed.add(name.toLowerCase())
      else headers.set(name.toLowerCase(), [name, value])
    } else if (word === '-u') {
      const credentials = Buffer.from(next).toString('base64')
      headers.set('authorization', ['Authorization', `Basic ${credentials}`])
    } else if (/^https?:/.test(word)) target = word.replace(/^https?:\/\/[^/]*/, '')
    if (['-X', '-d', '--data-binary', '-H', '-u'].includes(word)) at++
  }
  if (body !== undefined && !headers.has('content-type')) {
    headers.set('content-type', ['Content-Type', 'application/x-www-form-urlencoded'])
  }
  for (const name of removed) headers.delete(name)
  const defaultMethod = body === undefined ? 'GET' : 'POST'
  return {
    method: method ?? defaultMethod,
    target,
    headers: [...headers.values()],
    body: body ?? '',
  }
}

export function parseResponse(text: string, isHead: boolean): CapturedHttp | undefined {
  const [head = '', ...rest] = text.replaceAll('\r\n', '\n').split('\n\n')
  const [status = '', ...lines] = head.split('\n')
  const found = /^HTTP\/1\.1 (\d{3}) (.*)$/.exec(status)
  if (found === null) return undefined
  const headers = lines.map((line): readonly [string, string] => {
    const colon = line.indexOf(':')
    return [line.slice(0, colon), line.slice(colon + 1).trim()]
  })
  // Preserve the body's line endings, except for the final newline that the capture added.
  const start = /\r?\n\r?\n/.exec(text)
  const rawBody = start === null ? '' : text.slice(start.index + start[0].length)
  const length = headers.find(([name]) => name.toLowerCase() === 'content-length')?.[1]
  const hasLength = length !== undefined && rest.length > 0
  const body = hasLength ? rawBody.slice(0, Number(length)) : rawBody.replace(/\n$/, '')
  return { status: Number(found[1]), reason: found[2] ?? '', headers, body: isHead ? '' : body }
}
