/**
 * Splits Markdown into code blocks and text blocks, at any depth of lists, quotes, footnotes and callouts. Runs in
 * linear time. marked reports no offsets, and does not know the containers of other dialects.
 */

export interface Block {
  readonly kind: 'fenced' | 'indented' | 'text'
  /** For code, the offset after the first line's container markers and indentation. */
  readonly start: number
  end: number
}

/** A quote, or the width by which a container indents its content. */
type Container = '>' | number

interface Fence {
  readonly block: Block
  readonly marker: string
  readonly indent: number
}

const containersMax = 32
const quoteMarker = /^ {0,3}> ?/
const listMarker = /^ {0,3}(?:[-*+:]|\d{1,9}[.)]|#\.|\(@[\w-]*\))(?: {1,4}(?! )| |$)/
/** Footnotes, and the callouts and tabs of MkDocs. */
const indentingMarker = /^( {0,3})(?:\[\^[^\]\s]+\]: *|(?:!!!|\?\?\?\+?|===) +\S.*)/
const fenceLine = /^ *(`{3,}(?=[^`]*$)|~{3,})(.*)$/
const ruleOrHeading = /^ {0,3}(?:#{1,6}(?: |$)|=+ *$|([-*_])(?: *\1){2,200} *$)/
const containerTag =
  /<(\/?)(?:table|div|[uod]l|details|figure|section|article|aside|center|blockquote|video|audio|picture)(?=[\s>]|$)/gi

const measureIndent = (line: string): number => line.search(/[^ ]|$/)

/** Expands the tabs among a line's container markers. */
export function expandTabs(line: string): string {
  if (!line.includes('\t')) return line
  return line.replace(/^[\s>*+:\d.)-]+/, (markers) =>
    markers.split('\t').reduce((left, right) => left + ' '.repeat(4 - (left.length % 4)) + right),
  )
}

/** @returns how many containers the line continues, and the line without their markers. */
function continueContainers(line: string, containers: readonly Container[]): [number, string] {
  let rest = line
  for (const [depth, container] of containers.entries()) {
    if (container === '>') {
      if (!quoteMarker.test(rest)) return [depth, rest]
      rest = rest.replace(quoteMarker, '')
    } else if (rest.slice(0, container).trim() === '') rest = rest.slice(container)
    else return [depth, rest]
  }
  return [containers.length, rest]
}

/** @returns the containers that the line opens, and the line without their markers. */
function openContainers(line: string): [Container[], string] {
  const opened: Container[] = []
  let rest = line
  while (opened.length < containersMax && !ruleOrHeading.test(rest)) {
    const quote = quoteMarker.exec(rest)
    const [marker, indent] = quote ?? listMarker.exec(rest) ?? indentingMarker.exec(rest) ?? []
    if (marker === undefined) break
    opened.push(quote ? '>' : indent === undefined ? marker.length : indent.length + 4)
    rest = rest.slice(marker.length)
  }
  return [opened, rest]
}

class BlockScanner {
  readonly blocks: Block[] = []
  readonly #hasIndentedCode: boolean
  #containers: readonly Container[] = []
  #fence: Fence | undefined
  /** The paragraph or indented code that the next line may continue. */
  #open: Block | undefined
  #htmlDepth = 0
  #isAfterProse = false

  constructor(hasIndentedCode: boolean) {
    this.#hasIndentedCode = hasIndentedCode
  }

  read(line: string, start: number): void {
    const end = start + line.length
    const [depth, inner] = continueContainers(expandTabs(line), this.#containers)
    if (this.#continueFence(inner, depth, end)) return
    const [opened, rest] = openContainers(inner)
    const isBlank = rest.trim() === ''
    const [, marker] = fenceLine.exec(rest) ?? []
    const isSingleLine = ruleOrHeading.test(rest)
    const isLazy = this.#open?.kind === 'text' && !isBlank && !isSingleLine && marker === undefined
    if (opened.length > 0 || (depth < this.#containers.length && !isLazy)) {
      this.#containers = [...this.#containers.slice(0, depth), ...opened].slice(0, containersMax)
      this.#open = undefined
    }
    if (isBlank) {
      // A callout's opening line has a title.
      if (opened.length > 0) this.blocks.push({ kind: 'text', start, end })
      if (this.#open?.kind === 'text') this.#open = undefined
    } else if (this.#isIndentedCode(rest)) {
      const length = rest.replace(/\s/g, '').length
      this.#extend('indented', start + findSuffix(line, length), end)
    } else if (marker === undefined) {
      if (isSingleLine || /^ *\|.*\| *$/.test(rest)) this.#open = undefined
      this.#extend('text', start, end)
      if (isSingleLine) this.#open = undefined
      this.#trackHtml(rest)
    } else {
      const block = this.#extend('fenced', start + line.indexOf(marker), end)
      this.#fence = { block, marker, indent: measureIndent(rest) }
      this.#open = undefined
    }
  }

  #extend(kind: Block['kind'], start: number, end: number): Block {
    if (this.#open?.kind === kind) this.#open.end = end
    else this.blocks.push((this.#open = { kind, start, end }))
    return this.#open
  }

  /** As in kramdown, code in a list item need not be indented like its fence. */
  #continueFence(line: string, depth: number, end: number): boolean {
    const fence = this.#fence
    if (fence === undefined) return false
    const [, marker = '', info = ''] = fenceLine.exec(line) ?? []
    const isClosing =
      marker.startsWith(fence.marker) &&
      info.trim() === '' &&
      measureIndent(line) < fence.indent + 4
    const isOutside =
      this.#containers.includes('>', depth) || (fence.indent >= 4 && !isClosing && /^\S/.test(line))
    if (isOutside || isClosing) this.#fence = undefined
    if (!isOutside) fence.block.end = end
    return !isOutside
  }

  #isIndentedCode(line: string): boolean {
    if (!this.#hasIndentedCode || measureIndent(line) < 4) return false
    if (this.#open !== undefined) return this.#open.kind === 'indented'
    // Indentation within an HTML element is usually only layout.
    return this.#htmlDepth === 0 || (this.#isAfterProse && !/^ *</.test(line))
  }

  #trackHtml(line: string): void {
    this.#isAfterProse = /^[^\s<]/.test(line)
    if (this.#htmlDepth === 0 && !/^ *</.test(line)) return
    for (const [, slash] of line.matchAll(containerTag))
      this.#htmlDepth = Math.max(0, this.#htmlDepth + (slash === '' ? 1 : -1))
  }
}

/** The offset of a line's last `count` characters, not counting whitespace, which tab expansion changes. */
function findSuffix(line: string, count: number): number {
  let at = line.length
  for (let left = count; left > 0;) if (line.charAt(--at).trim() !== '') left--
  return at
}

/** @param hasIndentedCode - false if indentation is only layout, as in MDX. */
export function splitMarkdownBlocks(text: string, hasIndentedCode: boolean): readonly Block[] {
  const scanner = new BlockScanner(hasIndentedCode)
  let start = 0
  for (const line of text.split('\n')) {
    scanner.read(line.endsWith('\r') ? line.slice(0, -1) : line, start)
    start += line.length + 1
  }
  return scanner.blocks
}
