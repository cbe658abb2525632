/**
 * Splits Markdown into code, HTML and text blocks, at any depth of containers. Runs in linear time. marked cannot do
 * this: it reports no offsets, can take quadratic time, and does not know the containers of other dialects.
 *
 * `markdown-code.test.ts` compares the result with marked's.
 */

import {
  containersMax,
  continueContainers,
  expandTabs,
  isBlank,
  openContainers,
  ruleOrHeading,
  type Container,
} from './markdown-containers.ts'

/**
 * - `post` and `comment` are read as Ringpost renders them. A comment has no HTML or tables.
 * - `imported` was written for another renderer. It has more containers, and Markdown inside HTML.
 * - `template` is like `imported`, but indentation is only layout, as in MDX.
 */
export type MarkdownDialect = 'post' | 'comment' | 'imported' | 'template'

export interface Block {
  /** A code span cannot cross the end of a `text` block or of a cell in a `table`. */
  readonly kind: 'fenced' | 'indented' | 'html' | 'table' | 'text'
  /** For code, the offset after the first line's container markers and indentation. */
  readonly start: number
  end: number
  /** Set if fenced code has its closing fence. */
  isClosed?: boolean
}

/** A line that begins a footnote. */
interface NoteStart {
  readonly lineStart: number
  /** The containers around the footnote. */
  readonly parents: readonly Container[]
}

interface Fence {
  readonly block: Block
  readonly marker: string
  /** A closing fence may be indented by three more spaces. */
  readonly indent: number
}

export const htmlTagSource: string = String.raw`</?[a-z][a-z\d-]*(?:\s+[a-z_:][\w.:-]*(?:\s*=\s*(?:"[^"<]*"|'[^'<]*'|[^\s"'=<>\x60]+))?)*\s*/?>`

const tagLine = new RegExp(`^ {0,3}${htmlTagSource}\\s*$`, 'i')
/** The tag of an MDX component, or an attribute list. */
const droppedLine = /^ {0,3}(?:<(?!PRE\b)\/?[A-Z][\w.]*(?:\s[^<>]*)?\/?>|\{[:.#][^{}]*\})\s*$/
const underline = /^ {0,3}(?:=+|-+)\s*$/
const delimiterRow = /^(?=.*[|:]) {0,3}(?:\| *)?:?-+:? *(?:\| *:?-+:? *)*(?:\| *)?$/
/** An empty list item, or a number other than 1, cannot interrupt a paragraph. */
const weakListMarker = /^ {0,3}(?:(?!1[.)])\d+[.)]|(?:[-*+]|1[.)]) *$)/
const containerTag =
  /<(\/?)(?:table|div|[uod]l|details|figure|section|article|aside|center|blockquote|video|audio|picture)(?=[\s>]|$)/gi
const fenceLine = /^ *(`{3,}(?=[^`]*$)|~{3,})(.*)$/s
/** The start of an HTML block that can interrupt a paragraph. A group is set if a blank line does not end it. */
const htmlBlockStart = new RegExp(
  '^ {0,3}<(?:(script|pre|style|textarea)(?:[\\s>]|$)|(!--)|/?(?:address|article|aside|blockquote|body|caption|' +
    'center|col|colgroup|d[dlt]|details|dialog|div|fieldset|figcaption|figure|footer|form|h[1-6r]|head|header|html|' +
    'iframe|legend|li|link|main|menu|meta|nav|[ou]l|option|p|param|section|summary|table|tbody|t[dhr]|tfoot|thead|' +
    'title|track)(?:\\s|/?>|$))',
  'i',
)

/** A fence inside one of these ends with it. */
const rawSections = [
  { start: /^ {0,3}<!--/, end: /-->/ },
  { start: /^ {0,3}<pre[\s>]/i, end: /<\/pre>/i },
  {
    start: /^ {0,3}\{(?:\{[<%]|%-?) *(?:highlight|codeblock)\b/,
    end: /\{(?:\{[<%] *\/ *|%-? *end)(?:highlight|codeblock)\b/,
  },
]

const measureIndent = (line: string): number => line.search(/[^ ]|$/)

export const countCells = (row: string): number =>
  row
    .trim()
    .replace(/\\.|^\||\|$/g, '')
    .split('|').length

class BlockScanner {
  readonly blocks: Block[] = []
  readonly noteStarts: NoteStart[] = []
  readonly #dialect: MarkdownDialect
  readonly #isImported: boolean
  readonly #containers: Container[] = []
  #fence: Fence | undefined
  /** The block that the next line may continue, unless it is fenced code. */
  #open: Block | undefined
  /** The last line of text, which may turn out to be the header of a table. */
  #lastText = { line: '', start: 0 }
  /** The text that ends the open HTML block, if a blank line does not. */
  #htmlEnd: string | undefined
  #isInPre = false
  /** A `<pre>` after this offset is never closed. */
  readonly #lastPreEnd: number
  /** The number of open HTML elements in imported text. */
  #htmlDepth = 0
  /** The end of the open raw section in imported text. */
  #rawEnd: RegExp | undefined

  constructor(text: string, dialect: MarkdownDialect) {
    this.#lastPreEnd = [...text.matchAll(/<\/pre/gi)].at(-1)?.index ?? -1
    this.#dialect = dialect
    this.#isImported = dialect === 'imported' || dialect === 'template'
  }

  read(line: string, start: number): void {
    const end = start + line.length
    const containers = this.#containers
    const [depth, inner] = continueContainers(expandTabs(line), containers)
    if (this.#isImported) this.#trackRawSection(inner)
    if (this.#continueFence(inner, depth, end)) return
    const isContinued = depth === containers.length
    if (isContinued && (this.#continueHtml(inner, end) || this.#convertParagraph(inner, end)))
      return
    const isText =
      isContinued &&
      !this.#isImported &&
      this.#isInText() &&
      (weakListMarker.test(inner) || (this.#open?.kind === 'table' && /^ *\[/.test(inner)))
    const [opened, rest] = isText ? [[], inner] : openContainers(inner, this.#isImported)
    const note = opened.findIndex(({ isFootnote }) => isFootnote)
    if (note !== -1) {
      const parents = [...containers.slice(0, depth), ...opened.slice(0, note)]
      this.noteStarts.push({ lineStart: start, parents })
    }
    const marker =
      this.#isImported || measureIndent(rest) < 4 ? fenceLine.exec(rest)?.[1] : undefined
    if (opened.length > 0 || (!isContinued && (marker !== undefined || !this.#isLazyLine(rest)))) {
      containers.splice(depth, containersMax, ...opened.slice(0, containersMax - depth))
      this.#open = undefined
    }
    if (isBlank(rest)) {
      // A callout's opening line has a title.
      if (opened.length > 0) this.blocks.push({ kind: 'text', start, end })
      if (this.#open?.kind !== 'indented') this.#open = undefined
    } else if (this.#isIndentedCode(rest)) {
      this.#extend('indented', start + findSuffix(line, rest.replace(/\s/g, '').length), end)
    } else if (marker !== undefined) {
      const block = this.#extend('fenced', start + line.indexOf(marker), end)
      this.#fence = { block, marker, indent: this.#isImported ? measureIndent(rest) : 0 }
      this.#open = undefined
    } else if (!this.#openHtml(rest, start, end)) this.#readText(rest, start, end)
  }

  #trackRawSection(line: string): void {
    if (this.#fence === undefined)
      this.#rawEnd ??= rawSections.find(({ start }) => start.test(line))?.end
    if (this.#rawEnd?.test(line) !== true) return
    this.#rawEnd = undefined
    this.#fence = undefined
  }

  #isInParagraph(): boolean {
    return this.#open?.kind === 'text'
  }

  #isInText(): boolean {
    return this.#isInParagraph() || this.#open?.kind === 'table'
  }

  /** Whether a line continues the open paragraph although it lacks the markers of its containers. */
  #isLazyLine(line: string): boolean {
    if (!this.#isInParagraph() || isBlank(line) || ruleOrHeading.test(line)) return false
    return this.#dialect !== 'post' || !htmlBlockStart.test(line)
  }

  #extend(kind: Block['kind'], start: number, end: number): Block {
    if (this.#open?.kind === kind) this.#open.end = end
    else this.blocks.push((this.#open = { kind, start, end }))
    return this.#open
  }

  #continueFence(line: string, depth: number, end: number): boolean {
    const fence = this.#fence
    if (fence === undefined) return false
    const [, marker = '', info = ''] = fenceLine.exec(line) ?? []
    const isClosing =
      marker.startsWith(fence.marker) && isBlank(info) && measureIndent(line) < fence.indent + 4
    // In kramdown, code in a list item need not be indented like its fence.
    const isOutside = this.#isImported
      ? this.#containers.some(({ kind }, at) => at >= depth && kind === 'quote') ||
        (fence.indent >= 4 && !isClosing && /^\S/.test(line))
      : depth < this.#containers.length
    if (isOutside || isClosing) this.#fence = undefined
    if (isOutside) return false
    fence.block.end = end
    fence.block.isClosed = isClosing
    return true
  }

  #isIndentedCode(line: string): boolean {
    if (!line.startsWith('    ') || this.#dialect === 'template' || this.#isInParagraph())
      return false
    if (this.#open !== undefined || this.#htmlDepth === 0) return true
    // Indentation within an HTML element is usually only layout.
    return /^[^\s<]/.test(this.#lastText.line) && !/^ *</.test(line)
  }

  #openHtml(line: string, start: number, end: number): boolean {
    if (this.#dialect !== 'post' || !/^ *</.test(line) || droppedLine.test(line)) return false
    const [opening, element, comment] = htmlBlockStart.exec(line) ?? []
    if (opening === undefined && (this.#isInText() || !tagLine.test(line))) return false
    this.#htmlEnd = element === undefined ? comment && '-->' : `</${element.toLowerCase()}>`
    this.#isInPre = false
    this.#extend('html', start, end)
    return this.#continueHtml(line, end)
  }

  #continueHtml(line: string, end: number): boolean {
    if (this.#open?.kind !== 'html') return false
    if (this.#htmlEnd === undefined && !this.#isInPre && isBlank(line)) return false
    this.#open.end = end
    // See `nestedPre` in `post-syntax.ts`.
    for (const [, slash] of line.matchAll(/<(\/?)pre(?=[\s>]|$)/gi))
      this.#isInPre = slash === '' && end < this.#lastPreEnd
    if (this.#htmlEnd !== undefined && line.toLowerCase().includes(this.#htmlEnd))
      this.#open = undefined
    return true
  }

  /** Reads a line that turns the text above it into a heading or the header of a table. */
  #convertParagraph(line: string, end: number): boolean {
    const paragraph = this.#open
    if (paragraph?.kind !== 'text' || this.#dialect === 'comment') return false
    if (underline.test(line)) {
      this.#open = undefined
      return true
    }
    const header = this.#lastText
    if (this.#isImported || !delimiterRow.test(line)) return false
    if (countCells(line) !== countCells(header.line)) return false
    paragraph.end = header.start
    this.#extend('table', header.start, end)
    return true
  }

  #readText(line: string, start: number, end: number): void {
    const isSingleLine =
      ruleOrHeading.test(line) || (this.#dialect === 'post' && droppedLine.test(line))
    if (isSingleLine || (this.#isImported && /^ *\|.*\| *$/.test(line))) this.#open = undefined
    this.#extend(this.#open?.kind === 'table' ? 'table' : 'text', start, end)
    if (isSingleLine) this.#open = undefined
    this.#lastText = { line, start }
    if (!this.#isImported || (this.#htmlDepth === 0 && !/^ *</.test(line))) return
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

function scan(text: string, dialect: MarkdownDialect): BlockScanner {
  const scanner = new BlockScanner(text, dialect)
  let start = 0
  for (const line of text.split('\n')) {
    scanner.read(line.endsWith('\r') ? line.slice(0, -1) : line, start)
    start += line.length + 1
  }
  return scanner
}

/** @returns the blocks in order. Fenced code without a closing fence ends with its container. */
export function splitMarkdownBlocks(text: string, dialect: MarkdownDialect): readonly Block[] {
  return scan(text, dialect).blocks
}

export const findNoteStarts = (text: string): readonly NoteStart[] => scan(text, 'post').noteStarts
