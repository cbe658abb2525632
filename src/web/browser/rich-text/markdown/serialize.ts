/** Writes blocks as Markdown, with the span of each unit. */

import type { Node } from 'prosemirror-model'

import { isTextParagraph } from '../content/media.ts'
import { getAttributes, nodes, type ListSpelling } from '../schema.ts'
import { chooseFence, styles, type Style } from './escapes.ts'
import type { ItemSpellings } from './list-items.ts'
import { codeIndentation, emptyParagraph } from './read-blocks.ts'
import { MappedTextBuilder, type MappedText } from './units.ts'
import { writeFigures } from './write-figures.ts'
import { writeInline } from './write-inline.ts'

interface Options {
  readonly style: Style
  /** Whether the blocks end the post, where an empty paragraph needs no placeholder. */
  readonly isEnd: boolean
  /** The source of top-level blocks that are copied instead of written. */
  readonly copies?: ReadonlyMap<Node, MappedText> | undefined
  /** The list items that are already in the source. */
  readonly spellings?: ItemSpellings
}

const delimiterCells = { left: ':--', center: ':-:', right: '--:' }
const otherMarkers: Partial<Record<string, string>> = { '.': ')', ')': '.', '-': '*' }

/** A list is spelled like the first item that is already in the source. */
function findSpelling(list: Node, spellings: Options['spellings']): ListSpelling | null {
  const item = list.children.find((each) => spellings?.has(each))
  return (item && spellings?.get(item)) ?? getAttributes(list).listSpelling
}

/**
 * Adjacent lists stay apart only if their markers differ.
 * @param taken - the previous list's marker.
 */
function chooseMarker(
  list: Node,
  taken: string | undefined,
  { style, spellings }: Options,
): string {
  const { start } = getAttributes(list)
  let marker = findSpelling(list, spellings)?.marker ?? ''
  if (marker === '' || /\d/.test(marker) === (start === null))
    marker = start === null ? '- ' : '1. '
  if (style > styles.plain) marker = `${marker.trim()} `
  const symbol = taken?.trim().at(-1)
  return symbol === undefined ? marker : marker.replace(symbol, otherMarkers[symbol] ?? '-')
}

function readNumber(marker = ''): number | undefined {
  const digits = /\d+/.exec(marker)?.[0]
  return digits === undefined ? undefined : Number(digits)
}

/** Keeps leading zeros. */
const setNumber = (marker: string, number: number): string =>
  marker.replace(/\d+/, (old) => String(number).padStart(old.startsWith('0') ? old.length : 0, '0'))

/** A tab extends to the next multiple of four columns. */
const toIndentation = (marker: string): string =>
  ' '.repeat(marker.endsWith('\t') ? 4 * Math.ceil(marker.length / 4) : marker.length)

/** Only some lists can start directly below a paragraph. */
const canInterrupt = (block: Node): boolean =>
  block.type === nodes.list && (getAttributes(block).start ?? 1) === 1

/** A line with only `<br>` is an HTML block, which extends to the next blank line. */
const isLoneBreak = (block: Node | undefined): boolean =>
  block?.childCount === 1 && block.child(0).type === nodes.lineBreak

class BlockWriter {
  readonly output = new MappedTextBuilder()
  readonly #options: Options

  constructor(options: Options) {
    this.#options = options
  }

  /** @param mayEndBlank - whether an empty last paragraph can be written as nothing. */
  writeBlocks(
    blocks: readonly Node[],
    prefix: string,
    { isTight = false, mayEndBlank = false },
  ): void {
    let marker: string | undefined
    for (const [index, block] of blocks.entries()) {
      if (index > 0)
        this.#startLine(prefix, !isTight || !canInterrupt(block) || isLoneBreak(blocks[index - 1]))
      const copy = prefix === '' ? this.#options.copies?.get(block) : undefined
      if (block.type !== nodes.list) marker = undefined
      else marker = copy ? /\S+/.exec(copy.text)?.[0] : chooseMarker(block, marker, this.#options)
      if (copy) this.output.addCopy(copy)
      else if (marker !== undefined) this.#writeList(block, prefix, marker)
      else if (block.type !== nodes.paragraph) this.#writeOther(block, prefix)
      else
        this.#writeText(
          block,
          prefix,
          mayEndBlank && index === blocks.length - 1 ? '' : emptyParagraph,
        )
    }
  }

  #startLine(prefix: string, isAfterBlank = false): void {
    if (isAfterBlank) this.output.addSyntax(`\n${prefix.trimEnd()}`)
    this.output.addSyntax(`\n${prefix}`)
  }

  #writeText(block: Node, prefix: string, placeholder = ''): void {
    const { output } = this
    output.addUnit()
    if (block.childCount === 0) output.addSyntax(placeholder)
    else if (!block.type.spec.code) writeInline(output, block, prefix, this.#options.style)
    else
      for (const each of block.textContent.split(''))
        output.addUnit(each === '\n' ? `\n${prefix}` : each)
    output.addUnit()
  }

  #writeOther(block: Node, prefix: string): void {
    const { output } = this
    const { level, label } = getAttributes(block)
    switch (block.type) {
      case nodes.heading:
        output.addSyntax(`${'#'.repeat(level)} `)
        this.#writeText(block, prefix)
        break
      case nodes.quote:
        this.#writeQuote(block, prefix)
        break
      case nodes.footnote:
        output.addSyntax(`[^${label}]: `)
        this.writeBlocks(block.children, '    ', {})
        break
      case nodes.divider:
        output.addSyntax('---')
        break
      case nodes.codeBlock:
        this.#writeCode(block, prefix)
        break
      case nodes.gallery:
        writeFigures(output, block, prefix, this.#options.style)
        break
      case nodes.table:
        this.#writeTable(block, prefix)
        break
      default:
        this.#writeText(block, prefix)
    }
  }

  #writeQuote(quote: Node, prefix: string): void {
    const { callout } = getAttributes(quote)
    this.output.addSyntax('> ')
    if (callout) {
      this.output.addSyntax(`[!${callout.toUpperCase()}]`)
      const sharesParagraph =
        isTextParagraph(quote.child(0)) && this.#options.style === styles.plain
      this.#startLine(`${prefix}> `, !sharesParagraph)
    }
    this.writeBlocks(quote.children, `${prefix}> `, {
      mayEndBlank: prefix === '' && quote.childCount === 1,
    })
  }

  #writeCode(block: Node, prefix: string): void {
    const { info, spelling } = getAttributes(block)
    const code = block.textContent
    const canIndent =
      info === '' && this.#options.style === styles.plain && !/^\s*(?:\n|$)|\n[ \t]*$/.test(code)
    if (spelling === codeIndentation && canIndent) {
      this.output.addSyntax(codeIndentation)
      this.#writeText(block, prefix + codeIndentation)
      return
    }
    const fence = chooseFence(code, info.includes('`') ? '~~~' : spelling?.trim() || '```')
    this.output.addSyntax(fence + info.replaceAll('\\', '\\\\'))
    this.#startLine(prefix)
    this.#writeText(block, prefix)
    this.#startLine(prefix)
    this.output.addSyntax(fence)
  }

  #writeList(list: Node, prefix: string, marker: string): void {
    const { style, spellings } = this.#options
    let isLoose = findSpelling(list, spellings)?.isLoose === true
    let number = getAttributes(list).start ?? 1
    for (const [index, item] of list.children.entries()) {
      const own = spellings?.get(item)
      isLoose = own?.isLoose ?? isLoose
      if (index > 0) {
        this.#startLine(prefix, isLoose)
        number = readNumber(own?.marker) ?? number + 1
      }
      const fits = style === styles.plain && own?.marker.trim().at(-1) === marker.trim().at(-1)
      const numbered = setNumber(own && fits ? own.marker : marker, number)
      const { checked } = getAttributes(item)
      this.output.addSyntax(checked === null ? numbered : `${numbered}[${checked ? 'x' : ' '}] `)
      // A bare `-` below text would underline it as a heading, and a bare `[ ]` is text.
      const mayEndBlank =
        index > 0 && checked === null && item.childCount === 1 && style === styles.plain
      this.writeBlocks(item.children, prefix + toIndentation(numbered), {
        isTight: !isLoose,
        mayEndBlank,
      })
    }
  }

  #writeTable(table: Node, prefix: string): void {
    const { output } = this
    for (const [index, row] of table.children.entries()) {
      if (index > 0) this.#startLine(prefix)
      for (const cell of row.children) {
        output.addSyntax('| ')
        this.#writeText(cell, prefix)
        output.addSyntax(' ')
      }
      output.addSyntax('|')
      if (index > 0) continue
      this.#startLine(prefix)
      for (const { align } of row.children.map(getAttributes))
        output.addSyntax(`| ${align === null ? '---' : delimiterCells[align]} `)
      output.addSyntax('|')
    }
  }
}

export function serializeBlocks(blocks: readonly Node[], options: Options): MappedText {
  const writer = new BlockWriter(options)
  writer.writeBlocks(blocks, '', { mayEndBlank: options.isEnd })
  return writer.output
}

export function serializeMarkdown(blocks: readonly Node[]): string {
  return serializeBlocks(blocks, { style: styles.plain, isEnd: true }).text
}
