/**
 * `term_regex`: runs a client's pattern within a time limit, so that it cannot block the node.
 *
 * `node:vm` can interrupt catastrophic backtracking. One batch runs for at most `turnMsMax`, and a query spends at most
 * `queryMsMax` matching in total.
 *
 * Patterns use JavaScript syntax rather than PCRE. They match bytes, like Erlang's `re` without `unicode`.
 *
 * Source: basho/riak_kv src/riak_index.erl; Erlang stdlib `re` ("match_limit": PCRE gives up as well).
 */

import { Script, createContext, type Context } from 'node:vm'
import { latin1 } from '../../common/encoding/bytes.ts'
import type { Clock } from '../../common/ports.ts'
import { RiakError } from '../objects/requests.ts'

/** A query rejected before any data is read. HTTP prefixes the message with `Invalid query: `. */
export class InvalidQueryError extends RiakError {}

/**
 * @returns whether each term matches.
 * @throws InvalidQueryError if matching times out.
 */
export type TermFilter = (terms: readonly Uint8Array[]) => readonly boolean[]

/** Far longer than any realistic pattern. */
const charsMax = 1_000
/** Time limit per batch. It is generous because a busy machine may suspend the process. */
const turnMsMax = 250
const queryMsMax = 1_000

/** The VM context holds only the current callback. Client input is never evaluated as code. */
const contextGlobals: { work: () => unknown } = { work: () => undefined }
/** Created lazily, because it takes about a tenth of the time of a page request. */
let context: Context | undefined
const workScript = new Script('work()')

/** @throws Error `ERR_SCRIPT_EXECUTION_TIMEOUT`, or what `work` throws. */
function runWithin<T>(ms: number, work: () => T): T {
  contextGlobals.work = work
  try {
    context ??= createContext(contextGlobals)
    return workScript.runInContext(context, { timeout: ms }) as T
  } finally {
    contextGlobals.work = () => undefined
  }
}

/** @throws InvalidQueryError if the pattern is invalid. */
export function termFilter(text: string, clock: Clock): TermFilter {
  if (text.length > charsMax) {
    throw new InvalidQueryError('Invalid term regular expression: too long')
  }
  const message = `Invalid term regular expression ${JSON.stringify(text)}`
  let pattern: RegExp
  try {
    pattern = new RegExp(text)
  } catch {
    throw new InvalidQueryError(message)
  }
  let spentMs = 0
  return (terms) => {
    const startMs = clock.monotonicMs()
    const remainingMs = Math.ceil(Math.min(turnMsMax, queryMsMax - spentMs))
    if (remainingMs <= 0) throw new InvalidQueryError(`${message}: takes too long`)
    try {
      return runWithin(remainingMs, () => terms.map((term) => pattern.test(latin1(term))))
    } catch (error) {
      // Matching timed out, or the pattern is too large, which the engine only detects at run time.
      throw new InvalidQueryError(`${message}: ${describeFailure(error)}`)
    } finally {
      spentMs += clock.monotonicMs() - startMs
    }
  }
}

function describeFailure(error: unknown): string {
  // An error from the other context is not an instance of our `Error`.
  const isObject = typeof error === 'object' && error !== null
  const code = isObject && 'code' in error ? error.code : undefined
  return code === 'ERR_SCRIPT_EXECUTION_TIMEOUT' ? 'takes too long' : 'too large'
}
