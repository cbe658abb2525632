/** Reads the markers of quotes, list items, footnotes and callouts from lines of Markdown, for `markdown-blocks.ts`. */

export interface Container {
  /** A `note` is a footnote or a definition, whose content may be indented by two to four spaces. */
  readonly kind: 'quote' | 'item' | 'note'
  /** The indentation of its content. */
  readonly width: number
  readonly isFootnote?: boolean
}

export const containersMax = 32

const quoteMarker = /^ {0,3}> ?/
const listMarker = /^ {0,3}(?:[-*+]|\d{1,9}[.)])(?: {1,4}(?=\S)| |$)/
const noteMarker = /^ {0,3}(?:\[\^[^\]\s]+\]: *|: +(?=\S))/
/** Definitions, and the lists of pandoc. */
const importedListMarker = /^ {0,3}(?::|#\.|\(@[\w-]*\))(?: {1,4}(?=\S)| |$)/
/** Footnotes, and the callouts and tabs of MkDocs. */
const importedNoteMarker = /^( {0,3})(?:\[\^[^\]\s]+\]: *|(?:!!!|\?\?\?\+?|===) +\S.*)/

export const ruleOrHeading: RegExp = /^ {0,3}(?:#{1,6}(?:\s|$)|([-*_])(?:\s*\1){2,200}\s*$)/

export const isBlank = (line: string): boolean => !/\S/.test(line)

/** Expands the tabs among a line's container markers. */
export function expandTabs(line: string): string {
  if (!line.includes('\t')) return line
  return line.replace(/^[\s>*+:\d.)-]+/, (markers) =>
    markers.split('\t').reduce((left, right) => left + ' '.repeat(4 - (left.length % 4)) + right),
  )
}

/** @returns how many containers the line continues, and the line without their markers. */
export function continueContainers(
  line: string,
  containers: readonly Container[],
): [number, string] {
  let rest = line
  for (const [depth, { kind, width }] of containers.entries()) {
    if (kind === 'quote' ? !quoteMarker.test(rest) : !isBlank(rest.slice(0, width)))
      return [depth, rest]
    rest =
      kind === 'item'
        ? rest.slice(width)
        : rest.replace(kind === 'quote' ? quoteMarker : /^ {1,4}/, '')
  }
  return [containers.length, rest]
}

function readMarker(line: string, isImported: boolean): [marker: string, Container] | undefined {
  const item = (listMarker.exec(line) ?? (isImported ? importedListMarker.exec(line) : null))?.[0]
  if (item !== undefined)
    return [item, { kind: 'item', width: item.length + (item.endsWith(' ') ? 0 : 1) }]
  const quote = quoteMarker.exec(line)
  if (quote) return [quote[0], { kind: 'quote', width: 0 }]
  const [note, indent = ''] = (isImported ? importedNoteMarker : noteMarker).exec(line) ?? []
  if (note === undefined) return undefined
  return [
    note,
    isImported
      ? { kind: 'item', width: indent.length + 4 }
      : { kind: 'note', width: 2, isFootnote: note.includes('[') },
  ]
}

/** @returns the containers that the line opens, and the line without their markers. */
export function openContainers(line: string, isImported: boolean): [Container[], string] {
  const opened: Container[] = []
  let rest = line
  while (opened.length < containersMax && !ruleOrHeading.test(rest)) {
    const found = readMarker(rest, isImported)
    if (found === undefined) break
    opened.push(found[1])
    rest = rest.slice(found[0].length)
  }
  return [opened, rest]
}
