/**
 * Pretty-prints a term like Erlang's `~p`, wrapping at 80 columns, with an optional character limit.
 *
 *     {error,                      a tagged tuple aligns its elements after the tag if they fit,
 *         {bad_term,               and otherwise indents them by 4
 *             [1,2,…
 *
 * A term is printed on one line if it fits. Otherwise each compound element starts a new line. Multi-line maps and
 * Unicode (`~tp`) are not supported. `print-term.ts` handles truncation.
 *
 * Source: Erlang/OTP stdlib io_lib_pretty.erl `pp/8`, `cind/7`.
 */

import type { Term } from './external-term.ts'
import {
  measureTerm,
  oneLine,
  unlimited,
  dots,
  type Group,
  type MeasuredTerm,
} from './print-term.ts'

const lineChars = 80

export interface PrettyOptions {
  /** The first column of the text, from 1: later lines are indented to it. Default 1. */
  readonly column?: number
  /** A soft limit on the output length. Unlimited by default. */
  readonly limitChars?: number
}

/** @example prettyTerm(tuple(atom('error'), tuple(atom('bad_filter'), bytes))) // '{error,{bad_filter,<<"x">>}}' */
export function prettyTerm(term: Term, options: PrettyOptions = {}): string {
  const { column = 1, limitChars = unlimited } = options
  const piece = measureTerm(term, limitChars)
  if (piece.length < lineChars - column) return oneLine(piece)
  const start = { col: column, depth: 0, width: 0 }
  const fitsWithIndent = (tagIndent: number): boolean => {
    const trial = new Layout(piece.length, tagIndent, true)
    trial.render(piece, start)
    return !trial.isTooWide
  }
  return new Layout(piece.length, [alignAfterTag, 4].find(fitsWithIndent) ?? 1, false).render(
    piece,
    start,
  )
}

/** The indent that aligns elements after the tag's comma. */
const alignAfterTag = Infinity

/** Where a piece begins. */
interface Position {
  readonly col: number
  /** The number of closing brackets that follow and must fit on the same line. */
  readonly depth: number
  /** Characters on its line so far. */
  readonly width: number
}

const newLine = (col: number): string => `\n${' '.repeat(col - 1)}`

class Layout {
  /** Set if an indent exceeded half the line width. */
  isTooWide = false
  readonly #maxLength: number
  readonly #tagIndent: number
  readonly #isTrial: boolean

  constructor(maxLength: number, tagIndent: number, isTrial: boolean) {
    this.#maxLength = maxLength
    this.#tagIndent = tagIndent
    this.#isTrial = isTrial
  }

  render(piece: MeasuredTerm, at: Position): string {
    if (piece.kind === 'text' || this.#fits(piece.length, at)) return oneLine(piece)
    if (piece.kind === 'numbers') return this.#numbers(piece.numbers, { ...at, col: at.col + 2 })
    const inside = { ...at, col: at.col + 1, width: at.width + 1 }
    if (piece.kind === 'list') return `[${this.#elements(piece, 0, inside)}]`
    const [tag] = piece.items
    if (!piece.isTagged || tag === undefined) return `{${this.#elements(piece, 0, inside)}}`
    const followsTag = tag.length + 2 <= this.#tagIndent
    const start = at.col + Math.min(tag.length + 2, this.#tagIndent)
    // Erlang allows one column less after a comma.
    const reach = start + Number(followsTag)
    this.isTooWide ||= this.#maxLength + reach > lineChars && reach > lineChars / 2
    const next = { ...at, col: at.col + tag.length + 2, width: inside.width + tag.length }
    const rest = followsTag
      ? `,${this.#elements(piece, 1, { ...next, width: next.width + 1 })}`
      : this.#tail(piece, 1, start, next)
    return `{${oneLine(tag)}${rest}}`
  }

  #fits(length: number, { col, depth, width }: Position): boolean {
    return length < lineChars - col - depth && length + width + depth <= this.#maxLength
  }

  /** Lays out the elements starting at `from`, aligned with the first. */
  #elements(group: Group, from: number, at: Position): string {
    const item = group.items[from]
    if (item === undefined) return '...'
    const first = this.#element(item, { ...at, depth: closingBrackets(group, from, at) })
    const next = { ...at, col: at.col + first.width, width: at.width + first.width }
    return first.text + this.#tail(group, from + 1, at.col, next)
  }

  /**
   * Lays out the remaining elements.
   * @param start - the column at which new lines begin.
   */
  #tail(group: Group, from: number, start: number, at: Position): string {
    let text = ''
    let { col, width } = at
    for (const [n, item] of group.items.slice(from).entries()) {
      const depth = closingBrackets(group, from + n, at)
      const length = item.length + 1
      // If no bracket follows, leave room for a comma.
      if (item.kind === 'text' && this.#fits(length, { col, depth: Math.max(1, depth), width })) {
        text += `,${item.text}`
        col += length
        width += length
        continue
      }
      const element = this.#element(item, { col: start, depth, width: 0 })
      text += `,${newLine(start)}${element.text}`
      col = start + element.width
      width = element.width
    }
    const { tail } = group
    if (tail === undefined) return text
    text += group.kind === 'list' ? '|' : ','
    const depth = at.depth + 1
    const isOnLine = tail.kind === 'text' && this.#fits(tail.length + 1, { col, depth, width })
    if (tail === dots || isOnLine) return text + oneLine(tail)
    return (
      text +
      newLine(start) +
      this.render(tail, { col: this.#isTrial ? col : start, depth, width: 0 })
    )
  }

  /** Returns a `width` of a full line to force a break before the next element. */
  #element(piece: MeasuredTerm, at: Position): { readonly text: string; readonly width: number } {
    const isAtomic = piece.kind === 'text' && this.#fits(piece.length, at)
    return { text: this.render(piece, at), width: isAtomic ? piece.length : lineChars }
  }

  #numbers(numbers: readonly string[], { col, depth, width }: Position): string {
    const available = Math.max(8, Math.min(lineChars - col, this.#maxLength - 4 - width) - depth)
    let remaining = available
    const parts = numbers.map((number, at) => {
      const part = at < numbers.length - 1 ? `${number},` : number
      remaining -= part.length
      if (remaining >= 0) return part
      remaining = available - part.length
      return newLine(col) + part
    })
    return `<<${parts.join('')}>>`
  }
}

/** Returns the number of closing brackets after an element. */
function closingBrackets({ items }: Group, index: number, { depth }: Position): number {
  return index + 1 < items.length ? 0 : depth + 1
}
