/** Finds a stored conflict, which names lines of two revisions, in the current text. */

import { rangeSize, splitLines, type Range } from './hunks.ts'
import { isSameLines, lineMap } from './merge-text.ts'
import { isBlank } from './tokens.ts'

/** Lines of a revision's text. */
interface Excerpt {
  readonly text: string
  readonly range: Range
}

function memoise<T>(compute: (text: string) => T): (text: string) => T {
  const results = new Map<string, { readonly value: T }>()
  return (text) => {
    const result = results.get(text) ?? { value: compute(text) }
    results.set(text, result)
    return result.value
  }
}

/** A text without its blank lines, which a diff can match with any other. */
interface Compact {
  readonly text: string
  /** The number of remaining lines before each original position. */
  readonly counts: readonly number[]
}

function compact(lines: readonly string[]): Compact {
  const kept: string[] = []
  const counts = lines.map((line) =>
    isBlank(line) ? kept.length : kept.push(`${line.trimEnd()}\n`),
  )
  return { text: kept.join(''), counts: [0, ...counts] }
}

/** Splits and compares each text once, because a post may have hundreds of conflicts. */
export class ConflictPlacement {
  readonly #current: string
  readonly #split = memoise(splitLines)
  readonly #compact = memoise((text) => compact(this.#split(text)))
  readonly #map = memoise((text) => lineMap(text, this.#current))
  readonly #mapCompact = memoise((text) =>
    lineMap(this.#compact(text).text, this.#compact(this.#current).text),
  )

  constructor(current: string) {
    this.#current = current
  }

  slice(text: string, range: Range): string {
    return this.#split(text)
      .slice(...range)
      .join('')
  }

  /** @returns the current range of the shown lines, or undefined if they have changed. */
  find(shown: Excerpt, hidden: Excerpt | undefined): Range | undefined {
    const at = this.#map(shown.text)?.(shown.range)
    if (at === undefined) return undefined
    const wanted = this.slice(shown.text, shown.range)
    if (wanted !== '') return this.#search(wanted, at) ?? this.#searchContent(shown)
    const readAround = (text: string, [from, to]: Range): string =>
      this.slice(text, [Math.max(0, from - 2), to + 2])
    const exact = rangeSize(at) === 0 ? at : undefined
    if (exact && readAround(shown.text, shown.range) === readAround(this.#current, at)) return exact
    return (hidden && this.#findGap(shown, hidden)) ?? exact
  }

  /** A mapped range also includes any lines that were inserted next to it. */
  #search(wanted: string, within: Range): Range | undefined {
    const around = this.slice(this.#current, within)
    const offset = `\n${around}\n`.indexOf(`\n${wanted}`)
    const from = within[0] + splitLines(around.slice(0, offset)).length
    const found: Range = [from, from + splitLines(wanted).length]
    return offset >= 0 && isSameLines(this.slice(this.#current, found), wanted) ? found : undefined
  }

  #searchContent(shown: Excerpt): Range | undefined {
    const within = this.#locateContent(shown)
    return within && this.#search(this.slice(shown.text, shown.range), within)
  }

  /** The current lines between the nearest unchanged, non-blank lines around an excerpt. */
  #locateContent({ text, range }: Excerpt): Range | undefined {
    const { [range[0]]: from = 0, [range[1]]: to = from } = this.#compact(text).counts
    const at = this.#mapCompact(text)?.([from, to])
    const { counts } = this.#compact(this.#current)
    return at && [counts.indexOf(at[0]), counts.lastIndexOf(at[1])]
  }

  /** How many of the two non-blank lines around an excerpt are also around a current range. */
  #countNeighbours(excerpt: Excerpt, current: Range): number {
    const read = ({ text, range }: Excerpt, end: 0 | 1): string | undefined => {
      const { text: content, counts } = this.#compact(text)
      return this.#split(content)[(counts[range[end]] ?? 0) + end - 1]
    }
    const found = { text: this.#current, range: current }
    return ([0, 1] as const).filter((end) => read(excerpt, end) === read(found, end)).length
  }

  /** Finds where hidden lines belong if nothing is shown in their place. Their neighbours may come from either side. */
  #findGap(shown: Excerpt, hidden: Excerpt): Range | undefined {
    const a = this.#locateContent(shown)
    const b = this.#locateContent(hidden)
    if (!a || !b) return undefined
    const common: Range = [Math.max(a[0], b[0]), Math.min(a[1], b[1])]
    // If the sides disagree, one of them moved the surrounding lines.
    const hasMoved = this.#countNeighbours(hidden, b) > this.#countNeighbours(shown, a)
    const gap = [common, ...(hasMoved ? [b] : []), a].find(
      (each) => rangeSize(each) >= 0 && isBlank(this.slice(this.#current, each)),
    )
    if (gap === undefined) return undefined
    // The lines follow the text above, unless they rely on a blank line there that they do not include.
    const above = this.#split(hidden.text)[hidden.range[0] - 1] ?? ''
    const at = gap[isBlank(above) ? 1 : 0]
    return [at, at]
  }
}
