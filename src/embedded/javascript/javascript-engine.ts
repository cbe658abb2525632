/**
 * The interface of JavaScript phases: runs a job's code outside the main thread, within limits.
 *
 *     map phase ──batch of values as JSON text──▶ engine (a thread) ──JSON text──▶ next phase
 *
 * Values and results cross as JSON text, so that a job's computation never blocks the thread that serves
 * requests. Invariant: a call ends exactly once, by its deadline at the latest, whatever the code does; a call
 * that failed leaves nothing behind that a later one could see.
 *
 * Not here: which inputs reach a function (Riak 2.x hands a missing object past a map function to the
 * next phase, and to a reduce function as `{"not_found": {bucket, key, keydata}}`).
 *
 * Source: basho/riak_kv src/riak_kv_js_vm.erl, priv/mapred_builtins.js; basho/erlang_js
 * src/js_driver.erl, c_src/spidermonkey.c (what an error is).
 */

import { limits } from '../../kernel/limits.ts'
/** What a phase names: code as text, or one of the built-in functions (`Riak.mapValuesJson`). */
export type JavascriptFunction =
  | { readonly kind: 'source'; readonly source: string }
  | { readonly kind: 'name'; readonly name: string }

/**
 * The kind of an error where its message does not tell.
 *
 * `exception`: thrown, or no JavaScript; also no memory left, endless recursion. `undefined`: nothing was returned.
 * `not-a-list`: something else than a list. `timeout`: the call's limit or the job's. `too-large`: more was returned
 * than may be. `overload`: too many calls wait. `unavailable`: the thread broke, or the engine is closed.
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
  /** In SpiderMonkey's words where both engines know the error: `ReferenceError: x is not defined`. */
  readonly message: string
  /** Line of the phase's source, from 1; 0 where none is known. */
  readonly lineno: number
  /** The line of a syntax error; `unknown` for whatever happens at run time. */
  readonly source: string
}

/** The result for one input of a map batch, or for a whole reduce call. */
export type JavascriptResult =
  /** A JSON list, as text: what was returned. */
  { readonly kind: 'list'; readonly json: string } | JavascriptError

export interface JavascriptCall {
  /** Each element one JSON text, the arguments of one call: `[value, keyData, arg]`, `[values, arg]`. */
  readonly argumentLists: readonly string[]
  readonly what: JavascriptFunction
  /**
   * Stands for the job, the same in all its calls. Calls of one job and function may share globals, as they
   * did in Riak, which makes small calls several times cheaper; without it no two calls share anything.
   */
  readonly job?: object
  /** What is left of the job's time, ms; a call also has a limit of its own. */
  readonly timeoutMs: number
}

export interface JavascriptEngine {
  /**
   * Calls the function once for each list of arguments, in order; ends at the first error, which is
   * then the last result. (Where a thread had to be ended, results before the error are lost with it.)
   *
   * All calls of one batch share one set of globals, and no other job sees them. A call that runs too
   * long, or wants more memory than it may have, is an `error` too. Never rejects.
   */
  call(call: JavascriptCall): Promise<readonly JavascriptResult[]>
  /** Ends all calls of this job, waiting or running: nobody needs their results. */
  endJob(job: object): void
  /** Ends what runs; later calls are answered `unavailable`. Idempotent. */
  close(): Promise<void>
}

/*
 * Reads the lines that `sandbox-prelude.ts` writes: the results, and the job's messages for the log.
 *
 * Read in the thread that wants the results, so that a batch crosses between threads as one text.
 */

/** File name of the phase's source in stack traces; `placeOf` looks for it. */
export const phaseFile = 'phase'

export interface LogLine {
  readonly file: string
  readonly words: string
}

export interface ReadLines {
  readonly results: readonly JavascriptResult[]
  readonly logged: readonly LogLine[]
}

/** Riak's reporter wrote `unknown` where an error has no line of the source. */
export function javascriptError(
  fault: JavascriptFault,
  message: string,
  at: { readonly lineno: number; readonly source: string } = { lineno: 0, source: 'unknown' },
): JavascriptError {
  return { kind: 'error', fault, message, lineno: at.lineno, source: at.source }
}

/** @param source - of the phase, for the line of a syntax error; empty for a built-in. */
export function readLines(lines: string, source: string): ReadLines {
  const results: JavascriptResult[] = []
  const logged: LogLine[] = []
  for (const line of lines.split('\n')) {
    if (line.startsWith('L')) {
      results.push({ kind: 'list', json: line.slice(1) })
    } else if (line.startsWith('E')) {
      results.push(errorOf(partsOf(line), source))
    } else if (line.startsWith('S')) {
      const [file = '', words = ''] = partsOf(line)
      logged.push({ file, words })
    }
  }
  return { results, logged }
}

function partsOf(line: string): readonly string[] {
  return String(JSON.parse(line.slice(1))).split('\0')
}

function errorOf(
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
        inRiaksWords(message),
        errorPosition(message, stack, source),
      )
  }
}

/** Rewrites an error that both engines know in SpiderMonkey's words. */
export function inRiaksWords(message: string): string {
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

/** `at f (phase:3:7)`, `at phase:3:7`: the innermost place in the phase's source, else in a built-in. */
function errorPosition(
  message: string,
  stack: string,
  source: string,
): { readonly lineno: number; readonly source: string } {
  const own = /\bphase:(\d+)/.exec(stack)
  const found = Number((own ?? /\briak:(\d+)/.exec(stack))?.[1] ?? 0)
  // SpiderMonkey's reporter gives a source line only for syntax errors.
  const isCompiled = message.startsWith('SyntaxError') && /^ *at phase:\d+:\d+\s*$/.test(stack)
  if (!isCompiled) return { lineno: found, source: 'unknown' }
  const lines = source.split('\n')
  // The source ends before the bracket that `compile` adds on a line of its own.
  const lineno = Math.min(found, lines.length)
  const line = lines[lineno - 1] ?? ''
  return { lineno, source: line.slice(0, limits.javascriptErrorCharsMax) }
}
