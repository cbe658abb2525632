/** Numbers a post's equations and resolves references to them. Temml leaves both to a script in the browser. */

import { escapeHtml } from '../../../common/encoding/text.ts'
import {
  aliasBuiltIn,
  listChildren,
  readArgument,
  textContent,
  type Expander,
  type Macro,
  type MathNode,
} from './temml.ts'

/** A reference is a private-use character until all labels are known. Its offset identifies the label. */
const referenceStart = 0x10_0000
const reference = /[\u{100000}-\u{10fffd}]/gu
/** Limits the output of many references to a long tag. */
const referenceCharsMax = 100

/** Temml adds such a cell at both ends of a row that may have a number. The last one contains the number. */
const isMargin = (cell: MathNode | undefined): boolean => cell?.style?.['width'] === '50%'

const isAutomatic = (node: MathNode): boolean =>
  node.classes?.includes('tml-eqn') === true || listChildren(node).some(isAutomatic)

export class Equations {
  #count = 0
  /** Temml removes punctuation and non-Latin letters from labels, so it is given numeric ids instead. */
  readonly #ids = new Map<string, number>()
  readonly #numbers = new Map<number, string>()

  readonly macros: Readonly<Record<string, Macro>> = {
    ...aliasBuiltIn('label'),
    '\\label': (expander) => {
      // In a group, because Temml rejects a second label in a row.
      const label = `\\mathopen{\\@label{${this.#readId(expander)}}}`
      return expander.mode === 'text' ? `$${label}$` : label
    },
    '\\ref': (expander) => `\\text{\\char${referenceStart + this.#readId(expander)}}`,
    '\\eqref': '\\text{(\\ref{#1})}',
  }

  #readId(expander: Expander): number {
    const label = readArgument(expander)
    const id = this.#ids.get(label) ?? this.#ids.size
    this.#ids.set(label, id)
    return id
  }

  /** Fills in the numbers of a formula's rows, and records their labels. Call it in document order. */
  number(formula: MathNode): void {
    let firstNumber: string | undefined
    const labels = new Map<number, string | undefined>()
    const visit = (node: MathNode, rowNumber: string | undefined): void => {
      const rows = node.type === 'mtable' ? listChildren(node) : []
      const columns = Math.max(0, ...rows.map((row) => listChildren(row).length))
      if (node.label) labels.set(Number(node.label), rowNumber)
      for (const child of listChildren(node)) {
        const number = this.#numberRow(child, columns)
        firstNumber ??= number
        visit(child, number ?? rowNumber)
      }
    }
    visit(formula, undefined)
    for (const [id, number = firstNumber] of labels)
      if (number !== undefined) this.#numbers.set(id, number.slice(0, referenceCharsMax))
  }

  /**
   * Replaces the margins with one cell in the last column.
   * @returns the number, without parentheses.
   */
  #numberRow(row: MathNode, columns: number): string | undefined {
    const cells = listChildren(row)
    if (!isMargin(cells[0])) return undefined
    const tag = cells.at(-1) ?? {}
    const children = isAutomatic(tag)
      ? [{ type: 'mtext', children: [{ text: `(${++this.#count})` }] }]
      : (tag.children ?? [])
    row.children = [
      ...cells.slice(1, -1),
      ...Array.from({ length: columns - cells.length }, () => ({ type: 'mtd' })),
      { type: 'mtd', classes: ['tml-number'], children },
    ]
    return textContent({ children }).replace(/^\((.*)\)$/s, '$1') || undefined
  }

  /** Replaces the references in serialised MathML. Throws if no equation has the label. */
  resolve(mathml: string): string {
    return mathml.replace(reference, (character) => {
      const id = (character.codePointAt(0) ?? 0) - referenceStart
      const number = this.#numbers.get(id)
      if (number !== undefined) return escapeHtml(number)
      throw new Error(`No numbered equation has the label ${[...this.#ids.keys()][id] ?? ''}`)
    })
  }
}
