/**
 * Parses JSON into Erlang terms, as leniently as Riak does.
 *
 *     {"a":[1,"x",null]}  ──▶  {struct,[{<<"a">>,[1,<<"x">>,null]}]}
 *
 * It also accepts trailing commas, any scalar as a key, and raw control characters and unknown escapes in strings.
 * Unlike with `JSON.parse`, integers of any size are exact and `1.0` is a float.
 *
 * The parser yields periodically, so that a large job never blocks the thread. Any input produces a `JsonParseResult`;
 * depth and value count are bounded. Strings without escapes are views into the input.
 *
 * Source: mochiweb src/mochijson2.erl `decode/1` (3.x).
 */

import { isUtf8 } from 'node:buffer'
import { atom, tuple, type Term, integer } from '../terms/external-term.ts'
import { struct } from './proplists.ts'
import { latin1, utf8 } from '../../common/encoding/bytes.ts'
import { tryParseJson } from '../../common/encoding/json.ts'

/** Maximum nesting depth of a request. */
const mapReduceJsonDepthMax = 256
/** Maximum values, arrays and objects per request. Each uses about 200 bytes while the job runs. */
export const mapReduceJsonValuesMax = 1_000_000
/** Maximum size of a string that contains escapes, such as JavaScript source. */
export const mapReduceEscapedBytesMax = 1_048_576

export type JsonParseResult =
  | { readonly kind: 'term'; readonly term: Term }
  /** A syntax error. `reason` is `{syntax_error,{line,L},{column,C}}`. */
  | { readonly kind: 'invalid'; readonly reason: Term }
  /** Riak's parser throws in this case, and the body is reported as not being JSON. */
  | { readonly kind: 'bad-utf8' }
  /** More values, or deeper nesting, than a job may have. */
  | { readonly kind: 'too-large' }

class ParseAbort extends Error {
  override readonly name = 'ParseAbort'
  readonly outcome: JsonParseResult

  constructor(outcome: Exclude<JsonParseResult, { kind: 'term' }>) {
    super(outcome.kind)
    this.outcome = outcome
  }
}

const valuesBetweenPauses = 500
/** Far longer than any realistic number literal. */
const numberCharsMax = 4_096
/**
 * Matches whitespace and the next token (only the opening quote of a string). The token is empty at the end of input.
 */
const tokenPattern =
  /[ \t\r\n]*(?:([[\]{},:"]|null|true|false|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|$)|)/y
const escapes = /(?:\\u.{0,4})+|\\./gs

export function* readJson(bytes: Uint8Array): Generator<void, JsonParseResult> {
  try {
    const reader = new JsonReader(bytes)
    const term = yield* reader.value(reader.token(), 0)
    return reader.token() === '' ? { kind: 'term', term } : reader.fail()
  } catch (error) {
    if (error instanceof ParseAbort) return error.outcome
    throw error
  }
}

class JsonReader {
  readonly #bytes: Uint8Array
  /** The input as Latin-1, so that indexes are byte offsets. */
  readonly #text: string
  #offset = 0
  #values = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#text = latin1(bytes)
  }

  token(): string {
    tokenPattern.lastIndex = this.#offset
    const [matched = '', token] = tokenPattern.exec(this.#text) ?? []
    this.#offset += matched.length
    return token ?? this.fail()
  }

  *value(first: string, depth: number): Generator<void, Term> {
    if (++this.#values > mapReduceJsonValuesMax) throw new ParseAbort({ kind: 'too-large' })
    if (this.#values % valuesBetweenPauses === 0) yield
    if (first !== '[' && first !== '{') return this.#scalar(first)
    if (depth >= mapReduceJsonDepthMax) throw new ParseAbort({ kind: 'too-large' })
    const close = first === '[' ? ']' : '}'
    const items: Term[] = []
    for (let token = this.token(); token !== close; token = this.token()) {
      if (first === '[') items.push(yield* this.value(token, depth + 1))
      else {
        const name = this.#scalar(token)
        if (this.token() !== ':') this.fail()
        items.push(tuple(name, yield* this.value(this.token(), depth + 1)))
      }
      const after = this.token()
      if (after === close) break
      if (after !== ',') this.fail()
    }
    return first === '[' ? items : struct(items)
  }

  fail(): never {
    const before = this.#text.slice(0, this.#offset)
    const line = tuple(atom('line'), before.length - before.replaceAll('\n', '').length + 1)
    const column = tuple(atom('column'), before.length - before.lastIndexOf('\n'))
    throw new ParseAbort({ kind: 'invalid', reason: tuple(atom('syntax_error'), line, column) })
  }

  #scalar(token: string): Term {
    if (token === '"') return this.#string()
    if (token === 'null' || token === 'true' || token === 'false') return atom(token)
    if (token.length > numberCharsMax) throw new ParseAbort({ kind: 'too-large' })
    if (/^-?\d+$/.test(token)) return integer(BigInt(token))
    const float = Number.parseFloat(token)
    return Number.isFinite(float) ? { float } : this.fail()
  }

  #string(): Term {
    const end = endOfString(this.#text, this.#offset - 1)
    const raw = this.#bytes.subarray(this.#offset, end)
    if (end === this.#text.length || !isUtf8(raw)) throw new ParseAbort({ kind: 'bad-utf8' })
    const isEscaped = raw.includes(0x5c)
    if (isEscaped && raw.length > mapReduceEscapedBytesMax)
      throw new ParseAbort({ kind: 'too-large' })
    const string = isEscaped
      ? Buffer.from(utf8(raw).replace(escapes, (escape) => this.#unescape(escape)))
      : raw
    this.#offset = end + 1
    return string
  }

  /** An unknown escape keeps its backslash. */
  #unescape(escape: string): string {
    const text = tryParseJson(`"${escape}"`)
    if (typeof text !== 'string') return escape.startsWith('\\u') ? this.fail() : escape
    return /\p{Surrogate}/u.test(text) ? this.fail() : text
  }
}

/**
 * @param from - its opening quote.
 * @returns the index of its closing quote.
 */
export function endOfString(text: string, from: number): number {
  for (let at = text.indexOf('"', from + 1); at !== -1; at = text.indexOf('"', at + 1)) {
    let slashes = 0
    while (text.charCodeAt(at - 1 - slashes) === 0x5c) slashes++
    if (slashes % 2 === 0) return at
  }
  return text.length
}
