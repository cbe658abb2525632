/**
 * The engine interface for JavaScript phases, which run off the main thread under resource limits.
 *
 *     map phase ──batch of values as JSON text──▶ engine (a thread) ──JSON text──▶ next phase
 *
 * Values and results are passed as JSON text. Invariants: a call completes exactly once, no later than its deadline,
 * whatever the code does; a failed call leaves no state visible to later calls.
 *
 * The caller decides which inputs reach a function. In Riak 2.x a missing object bypasses a map function, and reaches a
 * reduce function as `{"not_found": {bucket, key, keydata}}`.
 *
 * Source: basho/riak_kv src/riak_kv_js_vm.erl, priv/mapred_builtins.js; basho/erlang_js
 * src/js_driver.erl, c_src/spidermonkey.c (what an error is).
 */

import { limits } from '../../common/limits.ts'
/** A phase's function: source code, or the name of a built-in such as `Riak.mapValuesJson`. */
export type JavascriptFunction =
  | { readonly kind: 'source'; readonly source: string }
  | { readonly kind: 'name'; readonly name: string }

/**
 * Error categories.
 *
 *     exception     a thrown value, syntax error, out of memory or stack overflow
 *     undefined     the function returned nothing
 *     not-a-list    the result is not an array
 *     timeout       the call or the job timed out
 *     too-large     the result exceeds the size limit
 *     overload      the call queue is full
 *     unavailable   the thread crashed or the engine is closed
 */
export type JavascriptFault =
  | 'exception'
  | 'undefined'
  | 'not-a-list'
  | 'timeout'
  | 'too-large'
  | 'overload'
  | 'unavailable'

export interface JavascriptError {
  readonly kind: 'error'
  readonly fault: JavascriptFault
  /** Uses SpiderMonkey's wording for errors common to both engines, such as `ReferenceError: x is not defined`. */
  readonly message: string
  /** One-based line number in the phase's source, or 0 if unknown. */
  readonly lineno: number
  /** The source line of a syntax error, or `unknown` for a runtime error. */
  readonly source: string
}

/** The result for one input of a map batch, or for a whole reduce call. */
export type JavascriptResult =
  /** The returned array, as JSON text. */
  { readonly kind: 'list'; readonly json: string } | JavascriptError

export interface JavascriptCall {
  /** One JSON argument list per invocation: `[value, keyData, arg]` or `[values, arg]`. */
  readonly argumentLists: readonly string[]
  readonly fn: JavascriptFunction
  /**
   * Identifies the job. Calls with the same job and function may share globals, as in Riak, which makes small calls
   * several times cheaper. If absent, every call is isolated.
   */
  readonly job?: object
  /** The job's remaining time. A per-call limit also applies. */
  readonly timeoutMs: number
}

export interface JavascriptEngine {
  /**
   * Calls the function once per argument list, in order, and stops at the first error, which becomes the last result.
   * If the thread has to be terminated, the earlier results are lost.
   *
   * A batch shares one set of globals, isolated from other jobs. Exceeding the time or memory limit also produces an
   * `error` result. Never rejects.
   */
  call(call: JavascriptCall): Promise<readonly JavascriptResult[]>
  /** Cancels the job's queued and running calls. */
  endJob(job: object): void
  /** Cancels all calls. Later calls fail with `unavailable`. Idempotent. */
  close(): Promise<void>
}

/*
 * Parses the results and log messages written by `sandbox-prelude.ts`. This runs on the main thread, so that a batch
 * crosses threads as a single string.
 */

/** The phase's file name in stack traces, which `errorPosition` searches for. */
export const phaseFile = 'phase'

export interface LogLine {
  readonly file: string
  readonly message: string
}

export interface SandboxOutput {
  readonly results: readonly JavascriptResult[]
  readonly logged: readonly LogLine[]
}

/** The source line defaults to `unknown`, as in Riak. */
export function javascriptError(
  fault: JavascriptFault,
  message: string,
  position: { readonly lineno: number; readonly source: string } = { lineno: 0, source: 'unknown' },
): JavascriptError {
  return { kind: 'error', fault, message, lineno: position.lineno, source: position.source }
}

/** @param source - the phase's source, used to quote a syntax error. Empty for a built-in. */
export function parseSandboxOutput(lines: string, source: string): SandboxOutput {
  const results: JavascriptResult[] = []
  const logged: LogLine[] = []
  for (const line of lines.split('\n')) {
    if (line.startsWith('L')) {
      results.push({ kind: 'list', json: line.slice(1) })
    } else if (line.startsWith('E')) {
      results.push(parseError(splitFields(line), source))
    } else if (line.startsWith('S')) {
      const [file = '', words = ''] = splitFields(line)
      logged.push({ file, message: words })
    }
  }
  return { results, logged }
}

function splitFields(line: string): readonly string[] {
  return String(JSON.parse(line.slice(1))).split('\0')
}

function parseError(
  [fault = '', message = '', stack = '']: readonly string[],
  source: string,
): JavascriptError {
  switch (fault) {
    case 'undefined':
    case 'not-a-list':
    case 'too-large':
      return javascriptError(fault, message)
    default:
      return javascriptError(
        'exception',
        toSpiderMonkeyMessage(message),
        errorPosition(message, stack, source),
      )
  }
}

/** Translates a QuickJS error message to its SpiderMonkey equivalent, if there is one. */
export function toSpiderMonkeyMessage(message: string): string {
  switch (message) {
    case 'InternalError: stack overflow':
      return 'InternalError: too much recursion'
    case 'InternalError: out of memory':
    case 'out of memory':
      return 'out of memory'
    default:
      return message.replace(
        /^ReferenceError: '(.+)' is not defined$/,
        'ReferenceError: $1 is not defined',
      )
  }
}

/**
 * Finds the innermost stack frame (`at f (phase:3:7)`, `at phase:3:7`) in the phase's source or, failing that, in a
 * built-in.
 */
function errorPosition(
  message: string,
  stack: string,
  source: string,
): { readonly lineno: number; readonly source: string } {
  const phaseFrame = /\bphase:(\d+)/.exec(stack)
  const frameLine = Number((phaseFrame ?? /\briak:(\d+)/.exec(stack))?.[1] ?? 0)
  // SpiderMonkey's reporter gives a source line only for syntax errors.
  const isCompileError = message.startsWith('SyntaxError') && /^ *at phase:\d+:\d+\s*$/.test(stack)
  if (!isCompileError) return { lineno: frameLine, source: 'unknown' }
  const lines = source.split('\n')
  // Exclude the extra line on which `compile` adds the closing parenthesis.
  const lineno = Math.min(frameLine, lines.length)
  const line = lines[lineno - 1] ?? ''
  return { lineno, source: line.slice(0, limits.javascriptErrorCharsMax) }
}
