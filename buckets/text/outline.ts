/** Which lines of Markdown depend on which, so that deleting one does not give its neighbour another meaning. */

import { listIndexes, type Range } from './hunks.ts'
import { isListItem } from './lines.ts'
import { describeLayout, findFence, isParagraphBreak, type SplitText } from './tokens.ts'

const heading = /^ {0,3}(#{1,6}) |^<h([1-6])\b/
const underline = /^(?:=+|-+) *$/
/** A line that ends with a colon, a bold line, an image, which may have a caption, or an opening tag. */
const leadIn = /[:：][*_ ]{0,4}$|^(?:\*\*[^*]+\*\*|__[^_]+__) *$|^\[?!\[|^<[^/][^<]*$/
export const tableDelimiter: RegExp = /^(?=.*\|)(?=.*-)[ \t>|:-]+$/
const completeLine = /^\S.*[.!?。！？]["'’”»)*_]{0,4}$/s
const paragraphDepth = 8

export class Outline {
  readonly #text: SplitText
  #inCode: readonly boolean[] | undefined

  constructor(text: SplitText) {
    this.#text = text
  }

  isBlockStart(at: number): boolean {
    const { units, gaps } = this.#text
    return at === 0 || at === units.length || isParagraphBreak(gaps[at])
  }

  /** Whether the position before a line is between the fences of a code block. */
  isInCode(at: number): boolean {
    let open: string | undefined
    this.#inCode ??= this.#text.units.map((unit) => {
      for (const fence of unit.split('\n').map(findFence)) {
        if (open === undefined) open = fence
        else if (fence?.startsWith(open)) open = undefined
      }
      return open !== undefined
    })
    return this.#inCode[at - 1] ?? false
  }

  /** Whether a line is a fence, or a table's header or delimiter row. The rest of its block does not render without it. */
  isFrame(at: number): boolean {
    const [line = '', next = ''] = this.#text.units.slice(at, at + 2)
    return findFence(line) !== undefined || tableDelimiter.test(line) || tableDelimiter.test(next)
  }

  /** Whether these lines can be omitted without breaking a code block or table. */
  canOmit([from, to]: Range): boolean {
    if (this.isInCode(from) !== this.isInCode(to)) return false
    return this.isBlockStart(to) || !listIndexes([from, to]).some((at) => this.isFrame(at))
  }

  /** A line belongs to the last line before it with a smaller depth: a heading, a lead-in or a parent item. */
  measureDepth(at: number): number {
    if (this.isInCode(at)) return Infinity
    const [line = '', next = ''] = this.#text.units.slice(at, at + 2)
    const [, marks, level = marks?.length] = heading.exec(line) ?? []
    if (level !== undefined) return Number(level)
    if (underline.test(next) && !this.isBlockStart(at + 1)) return next.startsWith('=') ? 1 : 2
    const indentation = line.replaceAll('\t', '    ').search(/[^ >]|$/)
    const isPart =
      isListItem(line) || findFence(line) !== undefined || (line[0] === '|' && !this.isFrame(at))
    return paragraphDepth + 3 * indentation + (isPart ? 1 : -Number(leadIn.test(line)))
  }

  /** Whether the lines of one range keep their meaning without those of an adjacent one. */
  canStandWithout(kept: Range, removed: Range): boolean {
    const [upper, lower] = kept[0] < removed[0] ? [kept, removed] : [removed, kept]
    const seam = lower[0]
    if (removed.some((at) => this.isInCode(at))) return false
    // A new section above the removed lines is complete, unless it ends with their heading or lead-in.
    const parents = upper === removed ? listIndexes(upper) : [seam - 1]
    const depth = this.measureDepth(seam)
    if (parents.some((at) => this.measureDepth(at) < depth)) return false
    if (this.isBlockStart(seam)) return true
    // A new row, item or line needs the rest of its block.
    const isAlone = [upper, [seam, lower[1] + 1] as const].every((range) =>
      listIndexes(range).some((at) => this.isBlockStart(at)),
    )
    const { [seam - 1]: above = '', [seam]: below = '' } = this.#text.units
    return (
      !isAlone &&
      !this.isFrame(seam) &&
      describeLayout(above) === describeLayout(below) &&
      [above, below].every((line) => isListItem(line) || line[0] === '|' || completeLine.test(line))
    )
  }
}
