/**
 * Emulates the response that Riak sends before closing the connection when a request crashes its server process: the
 * class and reason of the Erlang exception, and the call that raised it.
 *
 *     Error processing incoming message: error:function_clause:[{riak_api_basic_pb_service,
 *                                                                decode,
 *                                                                [2,<<>>],
 *                                                                []}]
 *
 * Riak also prints the full stack trace with files and line numbers, which would be meaningless here.
 *
 * Source: basho/riak_api src/riak_api_pb_server.erl `connected/2`.
 */

import { toBytes } from '../../../common/encoding/bytes.ts'
import { VclockError } from '../../objects/vclock.ts'
import { printTerm } from '../../terms/print-term.ts'

/** The function that crashes in Riak for the same input, with the printed arguments or the arity. */
export type CrashedCall = readonly [module: string, name: string, args: string | number]

/** An emulated Erlang exception. When a handler throws it, the client receives its text and is disconnected. */
export class CrashError extends Error {
  override readonly name = 'CrashError'
  /** Stack frames, innermost first. */
  readonly calls: readonly CrashedCall[]

  /** @param reason - the formatted term. Continuation lines are aligned with the first. */
  constructor(reason: string, ...calls: readonly CrashedCall[]) {
    super(reason)
    this.calls = calls
  }
}

/** An exception whose whole text is known when it is thrown. */
export class PrintedCrashError extends Error {
  /** A Latin-1 string. */
  readonly text: string

  constructor(text: string) {
    super('a request crashed')
    this.name = 'PrintedCrashError'
    this.text = text
  }
}

/** The maximum number of client bytes echoed in an error. */
const printedBytesMax = 512

/** `<<"text">>` where every byte is printable in latin1, `<<1,2,3>>` otherwise. */
export function printBinary(bytes: Uint8Array | undefined): string {
  if (bytes === undefined) return 'undefined'
  if (bytes.length <= printedBytesMax) return printTerm(bytes)
  return `${printTerm(bytes.subarray(0, printedBytesMax)).slice(0, -2)}...>>`
}

/** Whether the crash occurred while handling the request or while streaming the response. */
export type Stage = 'incoming' | 'stream'

/** Formats any handler error. Never exposes internal paths, stack traces or error messages. */
export function crashText(stage: Stage, error: unknown): Buffer {
  if (error instanceof PrintedCrashError) return toBytes(error.text)
  const handler = stage === 'incoming' ? 'process_message' : 'process_stream'
  const { message, calls } = asCrash(error, ['riak_api_pb_server', handler, 4])
  const prefix = `Error processing ${stage} message: error:`
  const newLine = `\n${' '.repeat(prefix.length)}`
  const reason = message.includes('\n') ? `${message}:\n`.replaceAll('\n', newLine) : `${message}:`
  const head = `${prefix}${reason}[`
  const column = head.length - head.lastIndexOf('\n') - 1
  const printed = calls.map((call) => printCall(call, column))
  return toBytes(`${head}${printed.join(`,\n${' '.repeat(column)}`)}]`)
}

/** @param handler - the stack frame reported for errors that have no Riak equivalent. */
export function asCrash(error: unknown, handler: CrashedCall): CrashError {
  if (error instanceof CrashError) return error
  if (!(error instanceof VclockError)) return new CrashError('badarg', handler)
  return error.reason === 'data_error'
    ? new CrashError(
        'data_error',
        ['zlib', 'inflateEnd_nif', '[#Ref<0.0.0.0>]'],
        ['zlib', 'unzip', 1],
        ['riak_object', 'decode_vclock', 1],
      )
    : invalidTermError()
}

/** Erlang's printer breaks lines here. */
const lineChars = 80

/** Short elements share a line as long as they fit; a list begins a new one. */
function printCall([module, name, args]: CrashedCall, column: number): string {
  if (typeof args === 'number') return `{${module},${name},${args},[]}`
  const pad = `\n${' '.repeat(column + 1)}`
  const isWide = column + `{${module},${name},`.length > lineChars
  const call = isWide ? `{${module},${pad}${name},` : `{${module},${name},`
  return `${call}${pad}${args.replaceAll('\n', pad)},${pad}[]}`
}

/** Creates the `function_clause` error that Riak raises when no clause matches these arguments. */
export function functionClause(module: string, name: string, args: string): CrashError {
  return new CrashError('function_clause', [module, name, args])
}

/** Creates the error for a body that cannot be decoded as the message type its code specifies. */
export function decodingCrash(recordName: string, body: Uint8Array): CrashError {
  const reason = [
    '{gpb_error,',
    ' {decoding_failure,',
    `  {${printBinary(body)},${recordName},`,
    '   {error,function_clause,',
    '    [{riak_kv_pb,decode_msg,2,[]}]}}}}',
  ]
  return new CrashError(reason.join('\n'), ['riak_pb_codec', 'decode', 2])
}

/** The error for a vector clock or value that is not a valid Erlang term. */
export function invalidTermError(): CrashError {
  return new CrashError('badarg', ['erlang', 'binary_to_term', 1])
}

/** Printed errors of 2i fields: an unknown type, or a number that cannot be read. */
const fieldErrors = [
  { form: /^\{(unknown_field_type),(.*)\}$/s, indents: [2] },
  { form: /^\{(field_parsing_failed),(\{.*?>>,)(<<.*\})\}$/s, indents: [2, 3] },
] as const

/**
 * Emulates the crash that occurs when Riak formats an index field error.
 *
 * @param term - printed, e.g. `{unknown_field_type,<<"foo">>}`.
 * @returns undefined for any other error.
 */
export function indexFieldCrash(term: string): CrashError | undefined {
  for (const { form, indents } of fieldErrors) {
    const parts = form.exec(term)
    if (parts === null) continue
    const [, tag = '', ...values] = parts
    const lines = values.map((value, at) => `${' '.repeat(indents[at] ?? 0)}${value}`)
    const args = [`[{${tag},`, `${lines.join('\n')}},`, ' {state,', '  {gen_tcp,inet}}]']
    return functionClause('riak_api_pb_server', 'send_error', args.join('\n'))
  }
  return undefined
}
