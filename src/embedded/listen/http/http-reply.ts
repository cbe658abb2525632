/**
 * An HTTP response builder, modelled on the request data that WebMachine passes to Riak's resources.
 *
 * `set` replaces a header, and `merge` joins values with a comma. Names keep their first spelling and are sent in
 * descending order, as in Riak. Control characters, which a Protocol Buffers client may have stored, become spaces to
 * prevent header injection.
 *
 * Source: mochi/mochiweb src/mochiweb_headers.erl; basho/webmachine src/webmachine_error_handler.erl.
 */

import { noBytes, toBytes } from '../../../common/encoding/bytes.ts'
import type { HttpResponse } from '../../../common/ports.ts'
import { compareText } from '../../../common/encoding/text.ts'
import type { RiakError } from '../../objects/requests.ts'
import { asCrash, type CrashedCall } from '../shared/crash-text.ts'

type Field = readonly [name: string, value: string]

const token = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/
/** Connection and framing headers, which stored metadata must not set. */
const framing = new Set([
  'connection',
  'content-length',
  'date',
  'keep-alive',
  'server',
  'trailer',
  'transfer-encoding',
  'upgrade',
])

export class Reply {
  readonly #fields = new Map<string, Field>()
  body: HttpResponse['body'] | undefined

  has(name: string): boolean {
    return this.#fields.has(name.toLowerCase())
  }

  set(name: string, value: string): void {
    this.#fields.set(name.toLowerCase(), [name, sanitiseHeaderValue(value)])
  }

  remove(name: string): void {
    this.#fields.delete(name.toLowerCase())
  }

  /** Appends to the header's existing value. */
  merge(name: string, value: string): void {
    const before = this.#fields.get(name.toLowerCase())
    if (before === undefined) this.set(name, value)
    else
      this.#fields.set(name.toLowerCase(), [
        before[0],
        `${before[1]}, ${sanitiseHeaderValue(value)}`,
      ])
  }

  /** Like `merge`, for a client-supplied name. Skips invalid and reserved names. */
  mergeStored(name: string, value: string): void {
    if (token.test(name) && !framing.has(name.toLowerCase())) this.merge(name, value)
  }

  /** Appends to the body and sets the content type to `text/plain`. */
  appendText(text: string): void {
    this.set('Content-Type', 'text/plain')
    this.append(text)
  }

  /** Appends a plain-text error message and returns `status`. */
  reject(status: number, text: string): number {
    this.appendText(text)
    return status
  }

  append(text: string): void {
    const before = this.body instanceof Uint8Array ? this.body : noBytes
    this.body = Buffer.concat([before, toBytes(text)])
  }

  /** Adds the default error page if an error response has no body. */
  addErrorPage(status: number): void {
    if (this.body !== undefined || status < 400) return
    this.set('Content-Type', 'text/html')
    this.append(errorPage(status))
  }

  finish(status: number): HttpResponse {
    const fields = [...this.#fields.values()]
    return buildResponse(status, fields, this.body ?? noBytes)
  }
}

/** Riak's reason phrases where they differ from those of RFC 9110. */
const reasons: Readonly<Record<number, string>> = {
  404: 'Object Not Found',
  413: 'Request Entity Too Large',
  414: 'Request-URI Too Large',
}

const statusNames: Readonly<Record<number, string>> = {
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  406: 'Not Acceptable',
  409: 'Conflict',
  412: 'Precondition Failed',
  415: 'Unsupported Media Type',
  501: 'Not Implemented',
}

/** @param headers - in any order. The listener sorts them later. */
export function buildResponse(
  status: number,
  headers: readonly Field[],
  body: HttpResponse['body'],
): HttpResponse {
  const reason = reasons[status]
  return { status, ...(reason !== undefined && { reason }), headers, body }
}

/** Returns the default page for an error status. */
export function statusPage(status: number, headers: readonly Field[] = []): HttpResponse {
  return buildResponse(
    status,
    [...headers, ['Content-Type', 'text/html']],
    toBytes(errorPage(status)),
  )
}

/** Stable sort by header name, descending. */
export function sortHeaders(headers: readonly Field[]): readonly Field[] {
  return headers.toSorted(([a], [b]) => compareText(b.toLowerCase(), a.toLowerCase()))
}

function sanitiseHeaderValue(value: string): string {
  return value.replace(/[\u0000-\u0008\u000a-\u001f\u007f]|[^\u0000-\u00ff]/g, ' ')
}

const serverSignature = 'mochiweb+webmachine web server'

function errorPage(status: number): string {
  if (status === 404) {
    return (
      '<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD><BODY><H1>Not Found</H1>' +
      'The requested document was not found on this server.' +
      `<P><HR><ADDRESS>${serverSignature}</ADDRESS></BODY></HTML>`
    )
  }
  const name = statusNames[status] ?? 'Internal Server Error'
  return (
    `<html><head><title>${status} ${name}</title></head><body><h1>${name}</h1>` +
    `<p><hr><address>${serverSignature}</address></body></html>`
  )
}

/** The page for a method that WebMachine does not know. */
export function unknownMethodPage(method: string): string {
  return (
    '<html><head><title>501 Not Implemented</title></head><body><h1>Not Implemented</h1>' +
    `The server does not support the "${escapeHtml(method)}" method.<br>` +
    `<P><HR><ADDRESS>${serverSignature}</ADDRESS></body></html>`
  )
}

/** @param term - the formatted error, which must not contain file paths or a JavaScript stack trace. */
export function crashPage(term: string): string {
  return (
    '<html><head><title>500 Internal Server Error</title></head><body>' +
    '<h1>Internal Server Error</h1>The server encountered an error while processing this request:' +
    `<br><pre>${escapeHtml(term)}</pre><P><HR><ADDRESS>${serverSignature}</ADDRESS></body></html>`
  )
}

/** Riak echoes client input unescaped. This escapes just enough to prevent HTML tags. */
function escapeHtml(text: string): string {
  return text.replace(/<(?=[a-zA-Z/!?])/g, '&lt;')
}

/*
 * Error responses: Riak's messages for node errors, and crash pages.
 * Source: basho/riak_kv src/riak_kv_wm_object.erl `handle_common_error/3`.
 */

const unsatisfied = /^\{(r|pr|w|dw|pw|node_confirms)_val_unsatisfied,(\d+),(\d+)\}$/
const hookFailure = /^\{precommit_fail,(.*)\}$/s
const violation = /^\{n_val_violation,(\d+)\}$/

/**
 * Writes the message to `reply` and returns the status.
 * @param type - the request's bucket type, as Latin-1.
 */
export function writeRiakError(error: RiakError, reply: Reply, type: string): number {
  const { text } = error
  switch (text) {
    case 'notfound':
      return reply.reject(404, 'not found\n')
    case 'no_type':
      return reply.reject(404, `Unknown bucket type: ${type}`)
    case 'timeout':
      return reply.reject(503, 'request timed out\n')
    case 'precommit_fail':
      return reply.reject(403, 'PUT aborted by pre-commit hook.')
  }
  const hook = hookFailure.exec(text)
  if (hook !== null) return reply.reject(403, hook[1] ?? '')
  const tooMany = violation.exec(text)
  if (tooMany !== null) {
    // The response keeps the negotiated content type, if any.
    const [, n = ''] = tooMany
    reply.append(`Specified w/dw/pw/node_confirms values invalid for bucket n value of ${n}\n`)
    return 400
  }
  const missed = unsatisfied.exec(text)
  if (missed !== null) {
    const [, name = '', required = '', received = ''] = missed
    const shown = name === 'node_confirms' ? name : name.toUpperCase()
    const message = `${shown}-value unsatisfied: ${received}/${required}\n`
    if (name === 'pw' || name === 'node_confirms') reply.append(message)
    else reply.appendText(message)
    return 503
  }
  return reply.reject(500, `Error:\n${text}\n`)
}

/** A malformed request. The message becomes the body of a 400 response. */
export class MalformedError extends Error {
  override readonly name = 'MalformedError'
}

/** A crash whose page shows the message as an Erlang term. */
export class CrashTerm extends Error {
  override readonly name = 'CrashTerm'
}

/** A crash inside WebMachine, whose page shows only the stack frame. */
export function crashIn(call: CrashedCall): CrashTerm {
  return new CrashTerm(printCalls([call]))
}

function printCalls(calls: readonly CrashedCall[]): string {
  return `[${calls.map((call) => `{${call.join()},[]}`).join()}]`
}

/** The stage determines how deeply Riak's crash page nests the error term. */
export type CrashStage = 'deciding' | 'accepting'

/** Formats the term for a crash page. Never exposes internal paths, stack traces or error messages. */
export function printCrash(stage: CrashStage, error: unknown): string {
  if (error instanceof CrashTerm) return error.message
  const { message, calls } = asCrash(error, ['webmachine_resource', 'resource_call', 3])
  const pad = stage === 'accepting' ? '        ' : '    '
  const term = `{error,${message},\n${pad}${printCalls(calls)}}`
  return stage === 'accepting' ? `{error,\n    ${term}}` : term
}
