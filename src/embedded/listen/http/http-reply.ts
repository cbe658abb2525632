/**
 * An HTTP answer that is being built, like the request data that WebMachine hands to Riak's resources.
 *
 * - `set` replaces a header, `merge` joins values with a comma; names keep their first spelling, and are sent in
 *   Riak's order: by name, backwards.
 * - Control characters, which a Protocol Buffers client may have stored, are blanked: no stored value can
 *   add a header of its own.
 *
 * Source: mochi/mochiweb src/mochiweb_headers.erl; basho/webmachine src/webmachine_error_handler.erl.
 */

import { noBytes, toBytes } from '../../../kernel/bytes.ts'
import type { HttpResponse } from '../../../kernel/ports.ts'
import { compareText } from '../../../kernel/text.ts'
import type { RiakError } from '../../objects/requests.ts'
import { asCrash, type CrashedCall } from '../shared/crash-text.ts'

type Field = readonly [name: string, value: string]

const token = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/
/** Headers of the connection and the message: stored metadata must not set them. */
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
    this.#fields.set(name.toLowerCase(), [name, blanked(value)])
  }

  remove(name: string): void {
    this.#fields.delete(name.toLowerCase())
  }

  /** Joins the value with the one that is there. */
  merge(name: string, value: string): void {
    const before = this.#fields.get(name.toLowerCase())
    if (before === undefined) this.set(name, value)
    else this.#fields.set(name.toLowerCase(), [before[0], `${before[1]}, ${blanked(value)}`])
  }

  /** Like `merge`, for a name that a client chose; leaves out names that cannot be a header. */
  mergeStored(name: string, value: string): void {
    if (token.test(name) && !framing.has(name.toLowerCase())) this.merge(name, value)
  }

  /** Adds a text to the body and sets its type. */
  say(text: string): void {
    this.set('Content-Type', 'text/plain')
    this.append(text)
  }

  /** @returns the status of a refusal with this text. */
  refuse(status: number, text: string): number {
    this.say(text)
    return status
  }

  append(text: string): void {
    const before = this.body instanceof Uint8Array ? this.body : noBytes
    this.body = Buffer.concat([before, toBytes(text)])
  }

  /** Without a body: adds the default page of the status. */
  explain(status: number): void {
    if (this.body !== undefined || status < 400) return
    this.set('Content-Type', 'text/html')
    this.append(errorPage(status))
  }

  finish(status: number): HttpResponse {
    const fields = [...this.#fields.values()]
    return answer(status, fields, this.body ?? noBytes)
  }
}

/** Riak's reason phrases where they differ from those of RFC 9110. */
const reasons: Readonly<Record<number, string>> = {
  404: 'Object Not Found',
  413: 'Request Entity Too Large',
  414: 'Request-URI Too Large',
}

const names: Readonly<Record<number, string>> = {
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

/** @param headers - in any order: they are sorted later, with those of the message itself. */
export function answer(
  status: number,
  headers: readonly Field[],
  body: HttpResponse['body'],
): HttpResponse {
  const reason = reasons[status]
  return { status, ...(reason !== undefined && { reason }), headers, body }
}

/** The default page of a status from 400 on. */
export function statusPage(status: number, headers: readonly Field[] = []): HttpResponse {
  return answer(status, [...headers, ['Content-Type', 'text/html']], toBytes(errorPage(status)))
}

/** Sorts headers by name, backwards; equal names keep their order. */
export function inOrder(headers: readonly Field[]): readonly Field[] {
  return headers.toSorted(([a], [b]) => compareText(b.toLowerCase(), a.toLowerCase()))
}

function blanked(value: string): string {
  return value.replace(/[\u0000-\u0008\u000a-\u001f\u007f]|[^\u0000-\u00ff]/g, ' ')
}

const address = 'mochiweb+webmachine web server'

function errorPage(status: number): string {
  if (status === 404) {
    return (
      '<HTML><HEAD><TITLE>404 Not Found</TITLE></HEAD><BODY><H1>Not Found</H1>' +
      'The requested document was not found on this server.' +
      `<P><HR><ADDRESS>${address}</ADDRESS></BODY></HTML>`
    )
  }
  const name = names[status] ?? 'Internal Server Error'
  return (
    `<html><head><title>${status} ${name}</title></head><body><h1>${name}</h1>` +
    `<p><hr><address>${address}</address></body></html>`
  )
}

/** The page for a method that WebMachine does not know. */
export function unknownMethodPage(method: string): string {
  return (
    '<html><head><title>501 Not Implemented</title></head><body><h1>Not Implemented</h1>' +
    `The server does not support the "${escapeHtml(method)}" method.<br>` +
    `<P><HR><ADDRESS>${address}</ADDRESS></body></html>`
  )
}

/** @param term - the printed error; contains no path and no stack of this program. */
export function crashPage(term: string): string {
  return (
    '<html><head><title>500 Internal Server Error</title></head><body>' +
    '<h1>Internal Server Error</h1>The server encountered an error while processing this request:' +
    `<br><pre>${escapeHtml(term)}</pre><P><HR><ADDRESS>${address}</ADDRESS></body></html>`
  )
}

/** Riak prints a client's bytes unescaped; here at least no tag can begin. */
function escapeHtml(text: string): string {
  return text.replace(/<(?=[a-zA-Z/!?])/g, '&lt;')
}

/*
 * The answers for failed requests: Riak's words for the node's errors, and pages for crashes.
 * Source: basho/riak_kv src/riak_kv_wm_object.erl `handle_common_error/3`.
 */

const unsatisfied = /^\{(r|pr|w|dw|pw|node_confirms)_val_unsatisfied,(\d+),(\d+)\}$/
const hookFailure = /^\{precommit_fail,(.*)\}$/s
const violation = /^\{n_val_violation,(\d+)\}$/

/** @param type - the request's bucket type, one character a byte. @returns the status; the reply has the words. */
export function tellRiakError(error: RiakError, reply: Reply, type: string): number {
  const { text } = error
  switch (text) {
    case 'notfound':
      return reply.refuse(404, 'not found\n')
    case 'no_type':
      return reply.refuse(404, `Unknown bucket type: ${type}`)
    case 'timeout':
      return reply.refuse(503, 'request timed out\n')
    case 'precommit_fail':
      return reply.refuse(403, 'PUT aborted by pre-commit hook.')
  }
  const hook = hookFailure.exec(text)
  if (hook !== null) return reply.refuse(403, hook[1] ?? '')
  const tooMany = violation.exec(text)
  if (tooMany !== null) {
    // Sets no content type: the answer keeps the one that was negotiated, if any.
    const [, n = ''] = tooMany
    reply.append(`Specified w/dw/pw/node_confirms values invalid for bucket n value of ${n}\n`)
    return 400
  }
  const missed = unsatisfied.exec(text)
  if (missed !== null) {
    const [, name = '', wanted = '', got = ''] = missed
    const shown = name === 'node_confirms' ? name : name.toUpperCase()
    const words = `${shown}-value unsatisfied: ${got}/${wanted}\n`
    if (name === 'pw' || name === 'node_confirms') reply.append(words)
    else reply.say(words)
    return 503
  }
  return reply.refuse(500, `Error:\n${text}\n`)
}

/** A malformed request: the message is the answer, with status 400. */
export class MalformedError extends Error {
  override readonly name = 'MalformedError'
}

/** A page that shows one term, printed as by Riak. */
export class CrashTerm extends Error {
  override readonly name = 'CrashTerm'
}

/** A crash in WebMachine itself: its page shows only where. */
export function crashIn(call: CrashedCall): CrashTerm {
  return new CrashTerm(printCalls([call]))
}

function printCalls(calls: readonly CrashedCall[]): string {
  return `[${calls.map((call) => `{${call.join()},[]}`).join()}]`
}

/** Riak's page wraps a crash in more terms or fewer, depending on where it happened. */
export type CrashStage = 'deciding' | 'accepting'

/** The printed term of a crash page; never contains a path, a stack or a message of this program. */
export function printCrash(stage: CrashStage, error: unknown): string {
  if (error instanceof CrashTerm) return error.message
  const { message, calls } = asCrash(error, ['webmachine_resource', 'resource_call', 3])
  const pad = stage === 'accepting' ? '        ' : '    '
  const term = `{error,${message},\n${pad}${printCalls(calls)}}`
  return stage === 'accepting' ? `{error,\n    ${term}}` : term
}
