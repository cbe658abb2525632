/**
 * Prints terms on one line as Erlang does, and measures their length.
 *
 * With a character limit, the term is expanded to the smallest depth at which it exceeds the limit, and the rest is
 * shown as `...`. `pretty-term.ts` adds line wrapping.
 *
 * Source: Erlang/OTP stdlib io_lib.erl, io_lib_pretty.erl (what `~p` prints; `{chars_limit, N}`).
 */

import {
  isAtom,
  isFloat,
  isImproper,
  isInteger,
  isTermMap,
  isTuple,
  type Term,
} from './external-term.ts'

/**
 * Prints a term on one line.
 * @example printTerm(tuple(atom('r_val_unsatisfied'), 2, 1)) // '{r_val_unsatisfied,2,1}'
 */
export function printTerm(term: Term): string {
  return oneLine(measureTerm(term))
}

export type MeasuredTerm = {
  /** The length in characters when printed on one line. */
  readonly length: number
  /** Whether a greater depth would show more. */
  readonly isTruncated: boolean
} & (
  | { readonly kind: 'text'; readonly text: string }
  /** A binary, `<<1,2,3>>`: it may be broken after a comma. The last number may be `...`. */
  | { readonly kind: 'numbers'; readonly numbers: readonly string[] }
  | Group
)

export interface Group {
  readonly kind: 'list' | 'tuple'
  /** A tuple of more than one element whose first is an atom. */
  readonly isTagged: boolean
  readonly items: readonly MeasuredTerm[]
  /** What follows the elements: the tail of an improper list, or `dots`. */
  readonly tail: MeasuredTerm | undefined
}

export const dots: MeasuredTerm = text('...', true)

/** Disables the character or depth limit. */
export const unlimited = -1

/** Subtracts from a limit, preserving `unlimited`. */
function subtractUsed(limit: number, used: number): number {
  if (limit < 0) return limit
  return Math.max(0, limit - used)
}

/** @param limitChars - a soft limit, or `unlimited`. */
export function measureTerm(term: Term, limitChars: number = unlimited): MeasuredTerm {
  if (limitChars < 0) return measure(term, unlimited, unlimited)
  // Exponential search, then binary search, for the smallest depth that exceeds the limit.
  let lower = measure(term, 1, limitChars)
  let low = 1
  if (!lower.isTruncated || lower.length > limitChars) return lower
  let upper = measure(term, 5, limitChars, lower)
  let high = 5
  while (upper.isTruncated && upper.length !== lower.length && upper.length <= limitChars) {
    ;[lower, low, high] = [upper, high, high + 2 * (high - low)]
    upper = measure(term, high, limitChars, lower)
  }
  if (!upper.isTruncated || upper.length === lower.length) return upper
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    const piece = measure(term, middle, limitChars, lower)
    if (piece.length > limitChars) [upper, high] = [piece, middle]
    else [lower, low] = [piece, middle]
  }
  return lower.length === limitChars ? lower : upper
}

function text(content: string, isTruncated = false): MeasuredTerm {
  return { kind: 'text', text: content, length: content.length, isTruncated }
}

/**
 * @param depth - at least 1, or negative for no limit.
 * @param before - the term at a smaller depth. Tuple elements shown there are kept regardless of the limit.
 */
function measure(term: Term, depth: number, limit: number, before?: MeasuredTerm): MeasuredTerm {
  if (before?.isTruncated === false) return before
  if (isInteger(term)) return text(String(term))
  if (term instanceof Uint8Array) return measureBinary(term, depth, limit)
  if (isAtom(term)) return text(printAtom(term.atom))
  if (isFloat(term)) return text(printFloat(term.float))
  if (isTuple(term)) {
    if (term.tuple.length === 0) return text('{}')
    if (depth === 1) return text('{...}', true)
    const shown = before?.kind === 'tuple' ? before.items : []
    return measureGroup('tuple', term.tuple, undefined, depth, limit, shown)
  }
  if (isTermMap(term)) {
    if (depth === 1 && term.map.length > 0) return text('#{...}', true)
    // Riak only prints small maps, so they are shown in full on one line.
    return text(`#{${term.map.map((pair) => pair.map(printTerm).join(' => ')).join(',')}}`)
  }
  const [elements, tail] = isImproper(term) ? [term.head, term.tail] : [term]
  if (elements.length === 0) return text('[]')
  const charsMax = limit < 0 ? Infinity : subtractUsed(limit, 2)
  const codes = depth === 1 ? undefined : printablePrefix(elements, charsMax)
  // An improper list prints as a string only if it is truncated before its tail.
  if (codes === undefined || (tail !== undefined && codes.length < charsMax))
    return measureGroup('list', elements, tail, depth, limit)
  // A greater depth would not show more of a string, so it is not marked as truncated.
  const isComplete = tail === undefined && codes.length === elements.length
  return text(quoteLatin1(codes) + (isComplete ? '' : '...'))
}

/** Each element is measured one level less deep than the one before. */
function measureGroup(
  kind: Group['kind'],
  elements: readonly Term[],
  end: Term | undefined,
  depth: number,
  limit: number,
  shown: readonly MeasuredTerm[] = [],
): MeasuredTerm {
  const items: MeasuredTerm[] = []
  let remaining = subtractUsed(limit, 2)
  const isSpent = (): boolean => depth - items.length === 1 || remaining === 0
  for (const element of elements) {
    if (isSpent() && items.length >= shown.length) break
    const isLast = items.length === elements.length - 1 && end === undefined
    if (!isLast) remaining = subtractUsed(remaining, 1)
    const piece = measure(element, depth - items.length - 1, remaining, shown[items.length])
    remaining = subtractUsed(remaining, piece.length)
    items.push(piece)
  }
  let tail = items.length < elements.length ? dots : undefined
  if (end !== undefined) tail = isSpent() ? dots : measure(end, depth - items.length - 1, remaining)
  const parts = tail === undefined ? items : [...items, tail]
  const length = parts.reduce((sum, part) => sum + part.length + 1, 1)
  const isTagged = kind === 'tuple' && elements.length > 1 && isAtom(elements[0])
  return {
    kind,
    isTagged,
    items,
    tail,
    length,
    isTruncated: parts.some((part) => part.isTruncated),
  }
}

/** @returns the characters to print as a string, or undefined if the list is not printable. */
function printablePrefix(list: readonly Term[], charsMax: number): readonly number[] | undefined {
  const codes: number[] = []
  for (const code of list) {
    if (codes.length === charsMax) break
    if (!isPrintable(code)) return undefined
    codes.push(code)
  }
  return codes
}

/** The number of string characters that count as one level of depth. */
const charsPerLevel = 4

function measureBinary(bytes: Uint8Array, depth: number, limit: number): MeasuredTerm {
  if (bytes.length === 0) return text('<<>>')
  if (depth === 1) return text('<<...>>', true)
  const shown = printableBytes(bytes, depth - 1, subtractUsed(limit, 6))
  if (shown === 0) return measureNumbers(bytes, depth, limit)
  const isTruncated = shown < bytes.length
  return text(
    `<<${quoteLatin1(bytes.subarray(0, shown))}${isTruncated ? '...' : ''}>>`,
    isTruncated,
  )
}

/** @returns the number of bytes to print as a string, or 0 if the binary is not printable. */
function printableBytes(bytes: Uint8Array, depth: number, limit: number): number {
  let max = depth < 0 ? bytes.length : Math.min(charsPerLevel * depth, bytes.length)
  if (limit >= 0) max = Math.min(max, limit)
  let count = 0
  while (count < max && isPrintable(bytes[count])) count++
  if (count === max) return max
  return depth > 0 && count >= depth ? count : 0
}

function measureNumbers(bytes: Uint8Array, depth: number, limit: number): MeasuredTerm {
  const numbers: string[] = []
  let remaining = subtractUsed(limit, 4)
  for (const byte of bytes) {
    if (depth - numbers.length === 1 || remaining === 0) break
    numbers.push(String(byte))
    remaining = subtractUsed(remaining, String(byte).length + 1)
  }
  const isTruncated = numbers.length < bytes.length
  if (isTruncated) numbers.push('...')
  return { kind: 'numbers', numbers, length: numbers.join(',').length + 4, isTruncated }
}

export function oneLine(piece: MeasuredTerm): string {
  if (piece.kind === 'text') return piece.text
  if (piece.kind === 'numbers') return `<<${piece.numbers.join(',')}>>`
  const [open, separator, close] = piece.kind === 'list' ? ['[', '|', ']'] : ['{', ',', '}']
  const { items, tail } = piece
  const parts = items.map(oneLine).join(',')
  if (tail === undefined) return `${open}${parts}${close}`

  return `${open}${parts}${items.length > 0 ? separator : ''}${oneLine(tail)}${close}`
}

/** Words that must be quoted although they look like atoms. */
const reserved = new Set(
  (
    'after and andalso band begin bnot bor bsl bsr bxor case catch cond div end fun if let ' +
    'maybe not of or orelse receive rem try when xor'
  ).split(' '),
)

/** Prints the shortest round-trip digits in decimal or scientific notation, whichever is shorter. */
function printFloat(value: number): string {
  const [mantissa = '0', exponent = '0'] = Math.abs(value).toExponential().split('e')
  const digits = mantissa.replace('.', '')
  const scale = Number(exponent)
  const scientific = `${digits[0] ?? '0'}.${digits.slice(1) || '0'}e${scale}`
  const decimal = decimalText(digits, scale)
  const sign = value < 0 || Object.is(value, -0) ? '-' : ''
  return sign + (decimal.length <= scientific.length ? decimal : scientific)
}

/** `digits` with the point after the first, times 10 to the power of `scale`, without an exponent. */
export function decimalText(digits: string, scale: number): string {
  if (scale < 0) return `0.${'0'.repeat(-scale - 1)}${digits}`
  const integerPart = digits.slice(0, scale + 1).padEnd(scale + 1, '0')
  return `${integerPart}.${digits.slice(scale + 1) || '0'}`
}

export function printAtom(name: string): string {
  const plain = /^[a-z][a-zA-Z0-9_@]*$/.test(name) && !reserved.has(name)
  return plain ? name : `'${name.replace(/[\\']/g, '\\$&')}'`
}

/** Whether Erlang considers this Latin-1 character printable. */
function isPrintable(code: Term | undefined): code is number {
  if (typeof code !== 'number') return false
  if (code >= 32 && code <= 126) return true
  return (code >= 160 && code <= 255) || (code >= 8 && code <= 13) || code === 27
}

const escapes: Readonly<Record<number, string>> = {
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
  27: '\\e',
  34: '\\"',
  92: '\\\\',
}

/** Quotes printable Latin-1 characters as an Erlang string. */
function quoteLatin1(codes: Iterable<number>): string {
  let text = ''
  for (const code of codes) text += escapes[code] ?? String.fromCodePoint(code)
  return `"${text}"`
}
