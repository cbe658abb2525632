/** Splits the versions of a passage into lines that can be rearranged without cutting Markdown, and joins such lines. Pure. */

import { isListItem, parseLines } from '../../../../buckets/text/lines.ts'
import { tableDelimiter } from '../../../../buckets/text/outline.ts'
import { mapThree, type Three } from '../../../../buckets/text/regions.ts'
import {
  findFence,
  isParagraphBreak,
  unwrap,
  type SplitText,
} from '../../../../buckets/text/tokens.ts'

/** A wrapped sentence counts as one line, and so does a table's header with its delimiter row. */
export interface Line {
  readonly kind: 'text' | 'item' | 'header' | 'row' | 'open' | 'code' | 'close' | 'other'
  readonly text: string
  /** Equal for lines that differ only in wrapping, cell padding or list number. */
  readonly key: string
  /** The line that opens its code block. */
  readonly opener: string | undefined
  /** The header of a row's table. */
  readonly header: Line | undefined
  readonly isInList: boolean
  /** The whitespace before it, and its neighbours in its own version. */
  readonly gap: string
  readonly previous: Line | undefined
  next?: Line
}

const headingUnderline = /^ {0,3}(?:=+|--+) *$/

/** @returns the opening line of the code block that is open after `line`. */
function trackFence(opener: string | undefined, line: string): string | undefined {
  const fence = findFence(line)
  if (fence === undefined) return opener
  if (opener === undefined) return line
  return fence.startsWith(findFence(opener) ?? '') ? undefined : opener
}

/** The opening line of the code block in which the text ends, if any. */
export const findOpener = (text: string): string | undefined =>
  (text.match(/^[ \t>]*(?:```|~~~|\$\$).*/gm) ?? []).reduce(trackFence, undefined)

/** Whether a link, a table's header or a heading continues on the next line. */
const isUnfinished = (line: string, next: string): boolean =>
  (line.lastIndexOf('[') > line.lastIndexOf(']') && /^[^[]*\][([]/.test(next)) ||
  (line.includes('|') ? tableDelimiter : headingUnderline).test(next)

const isInTable = (line: Line | undefined): boolean =>
  line?.kind === 'header' || line?.kind === 'row'

/** @param above - the previous line, unless a blank line lies between them. */
function classify(text: string, above: Line | undefined): Line['kind'] {
  const [, second = ''] = text.split('\n', 2)
  if (tableDelimiter.test(second)) return 'header'
  if (isListItem(text)) return 'item'
  if (isInTable(above) && text.includes('|')) return 'row'
  return /^[ \t>]*(?:#{1,6} |$)/.test(text) || headingUnderline.test(second) ? 'other' : 'text'
}

function normalise(kind: Line['kind'], text: string, opener: string | undefined): string {
  if (opener !== undefined) return `${findFence(opener)} ${text}`
  if (kind !== 'header' && kind !== 'row')
    return unwrap(text).replace(/^([ \t>]*)\d{1,3}(?=[.)] )/, '$1#')
  return text
    .split('|')
    .map((cell) => cell.trim().replace(/^(:?)-+(:?)$/, '$1-$2'))
    .join('|')
}

function listLines({ units, gaps }: SplitText): readonly Line[] {
  const lines: Line[] = []
  for (let at = 0; at < units.length; at++) {
    const previous = lines.at(-1)
    const gap = gaps[at] ?? ''
    const above = isParagraphBreak(gap) ? undefined : previous
    let text = units[at] ?? ''
    const before = getOpenerAfter(previous)
    const after = trackFence(before, text)
    const opener = before ?? after
    if (opener === undefined && !isInTable(above))
      while (gaps[at + 1] === '\n' && isUnfinished(units[at] ?? '', units[at + 1] ?? '')) {
        text += `\n${units[++at]}`
        if (tableDelimiter.test(units[at] ?? '')) break
      }
    const codeKind = before === after ? 'code' : after === undefined ? 'close' : 'open'
    const kind = opener === undefined ? classify(text, above) : codeKind
    const key = `${kind} ${normalise(kind, text, opener)}`
    const isInList = kind === 'item' || above?.isInList === true
    const header = kind === 'row' ? (above?.header ?? above) : undefined
    const line: Line = { kind, text, key, opener, header, isInList, gap, previous }
    if (previous) previous.next = line
    lines.push(line)
  }
  return lines
}

export function parseVersions(texts: Three<string>): Three<readonly Line[]> {
  const split = parseLines(texts)
  return mapThree((name) => listLines(split[name]))
}

const getOpenerAfter = (line: Line | undefined): string | undefined =>
  line?.kind === 'close' ? undefined : line?.opener

const isProse = (line: Line | undefined): boolean => line?.kind === 'text' || line?.kind === 'item'

const continuesParagraph = (line: Line | undefined): boolean =>
  line?.kind === 'text' && line.gap === '\n' && isProse(line.previous)

/** What to put between two lines. It ends or reopens a code block or table if only one of them is in it. */
function separate(upper: Line, lower: Line): string {
  if (lower.previous?.key === upper.key) return lower.gap
  if (upper.next?.key === lower.key) return upper.next.gap
  const open = getOpenerAfter(upper) ?? ''
  const needed = getOpenerAfter(lower.previous) ?? ''
  const start = needed || lower.header?.text
  if (findFence(open) !== findFence(needed) || (lower.header && !isInTable(upper))) {
    const closing = /^[ \t>]*[`~$]+/.exec(open)?.[0]
    return `${closing ? `\n${closing}` : ''}\n\n${start ? `${start}\n` : ''}`
  }
  const isOneBlock =
    open !== '' ||
    lower.kind === 'row' ||
    (lower.kind === 'item' && upper.isInList) ||
    (lower.kind === 'text' &&
      isProse(upper) &&
      upper.isInList === lower.isInList &&
      (continuesParagraph(lower) || [upper.next, lower.next].every(continuesParagraph)))
  if (isOneBlock) return '\n'
  const isInQuote =
    [upper, lower].every(({ text }) => text.startsWith('>')) &&
    [lower, upper.next].some((line) => line?.gap === '\n')
  return isInQuote ? '\n>\n' : '\n\n'
}

export const joinLines = (lines: readonly Line[]): string =>
  lines
    .map((line, at) => {
      const upper = lines[at - 1]
      return upper ? separate(upper, line) + line.text : line.text
    })
    .join('')
