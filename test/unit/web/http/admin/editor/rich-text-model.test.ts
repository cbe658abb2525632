/** Applies random edits to the editor and to a simple rich-text model, and compares the published HTML with the model. */

import fc from 'fast-check'
import { expect, test } from 'vitest'

import { readLink, setLink } from '../../../../../../src/web/browser/markdown/links.ts'
import { renderPostMarkdown } from '../../../../../../src/content/markdown/markdown.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'

/** A character with its formats, a line break (`↵`), or the start of a block (`¶`) with the block's type. */
interface Cell {
  text: string
  formats: string[]
}

/** The editor never writes these as syntax, so the nth in the model is the nth in the source. */
const visible = /[A-Z,?!é字😀]/gu
const isVisible = (cell?: Cell): boolean => cell?.text.match(visible) != null
const isBoundary = (cell?: Cell): boolean => cell === undefined || '¶↵'.includes(cell.text)
const isEmphasis = (format: string): boolean => format === 'strong' || format === 'em'
const toCells = (text: string, formats: string[]): Cell[] =>
  Array.from(text, (each) => ({ text: each, formats }))
const toggle = (formats: string[], format: string, isOn = !formats.includes(format)): string[] => [
  ...formats.filter((each) => each !== format),
  ...(isOn ? [format] : []),
]

/** Ignores what a reader cannot see: repeated spaces, and the formats of spaces. */
function print(cells: readonly Cell[]): string {
  return cells
    .map(({ text, formats }) =>
      ' ↵'.includes(text) ? text : `${text}(${formats.toSorted().join()})`,
    )
    .join('')
    .replace(/ +/g, ' ')
    .replace(/ ?(¶\(\w+\)|↵|$) ?/g, '$1')
}

function parseHtml(html: string): Cell[] {
  const containers: Record<string, string> = { ul: 'list', ol: 'numbers', blockquote: 'quote' }
  const cells: Cell[] = []
  const open: string[] = []
  const formats: string[] = []
  for (const [text, slash, tag, rest = ''] of html
    .replace(/<li>\s*<p>/g, '<li>')
    .matchAll(/<(\/?)(\w+)([^>]*)>|[^]/gu)) {
    const stack = tag && tag in containers ? open : formats
    if (tag === undefined)
      cells.push({
        text: text.trim() || ' ',
        formats: formats.filter((each) => each !== 'a' && each !== 'span'),
      })
    else if (tag === 'br') cells.push({ text: '↵', formats: [] })
    else if (/^(?:p|li|h\d)$/.test(tag)) {
      if (!slash)
        cells.push({ text: '¶', formats: [open.join('_') || (tag === 'p' ? 'p' : 'heading')] })
    } else if (slash) stack.pop()
    else stack.push(containers[tag] ?? /href="(\/\w+)"/.exec(rest)?.[1] ?? tag)
  }
  return cells
}

class Session {
  readonly editor = new HeadlessEditor('AB CD, EF\n\nGH IJ')
  readonly cells = toCells('¶AB CD, EF¶GH IJ', []).map((cell) =>
    cell.text === '¶' ? { ...cell, formats: ['p'] } : cell,
  )
  #from = 0
  #to = 0

  /** Selects `length` visible characters, or puts the caret after one. `slides` moves it past hidden delimiters. */
  select(start: number, length: number, slides: boolean): void {
    const { text } = this.editor
    const indexes = this.cells.flatMap((cell, at) => (isVisible(cell) ? [at] : []))
    const matches = [...text.matchAll(new RegExp(`\\\\?${visible.source}`, 'gu'))]
    const first = start % indexes.length
    const last = Math.min(first + Math.max(0, length - 1), indexes.length - 1)
    let head = matches[last]!.index + matches[last]![0].length
    if (slides) head += /^(?:[*`]|<\/\w+>|\]\(\/\w+\))*/.exec(text.slice(head))![0].length
    this.#to = indexes[last]! + 1
    this.#from = length === 0 ? this.#to : indexes[first]!
    this.editor.apply({ selection: { anchor: 0 } })
    this.editor.apply({
      selection: { anchor: length === 0 ? head : matches[first]!.index, head },
      userEvent: 'select',
    })
  }

  #block(at = this.#from): string {
    return this.cells.slice(0, at).findLast(({ text }) => text === '¶')!.formats[0]!
  }

  #selected(): Cell[] {
    return this.cells.slice(this.#from, this.#to).filter(isVisible)
  }

  #replace(cells: Cell[]): void {
    this.cells.splice(this.#from, this.#to - this.#from, ...cells)
    this.#to = this.#from += cells.length
    // A heading has one line.
    for (const [at, cell] of this.cells.entries())
      if (cell.text === '↵' && this.#block(at) === 'heading') cell.text = ' '
  }

  /** Whether a link or code is involved. The model does not say if text that is typed at its edge belongs to it. */
  #isAtEdge(): boolean {
    const isCaret = this.#from === this.#to
    const around = this.cells.slice(this.#from - Number(isCaret), this.#to + Number(isCaret))
    return (
      !around[0]!.formats.every(isEmphasis) &&
      around.some(({ text }) => text === ' ' || isBoundary({ text, formats: [] }))
    )
  }

  type(keys: readonly string[]): void {
    if (this.#isAtEdge()) return
    const { from, to } = this.editor.state.selection.main
    if (to - from === this.editor.text.length) return
    const around =
      this.#from < this.#to
        ? this.#selected()
        : [this.cells[this.#from - 1], this.cells[this.#from]]
    let formats = around[0]!.formats.filter(
      (format) => isEmphasis(format) || around.every((cell) => cell?.formats.includes(format)),
    )
    for (const key of keys) {
      const isCommand = /^[a-z]+$/.test(key)
      this.editor.type(isCommand ? `⟨${key}⟩` : key)
      if (isCommand) formats = toggle(formats, key)
      else this.#replace(toCells(key, formats))
    }
  }

  format(format: string): void {
    const selected = this.#selected()
    const isOn = !selected.every(({ formats }) => formats.includes(format))
    for (const cell of selected) cell.formats = toggle(cell.formats, format, isOn)
    this.editor.type(`⟨${format}⟩`)
  }

  link(url: string): void {
    const { state } = this.editor
    const link = readLink(state, state.selection.main)
    if (link.url !== '' || this.#from === this.#to) return
    for (const cell of this.#selected())
      cell.formats = [...cell.formats.filter((each) => !each.startsWith('/')), url]
    this.editor.apply(setLink(state, link, url))
  }

  /** The nearest cell that is not a space. */
  #skipSpaces(at: number, step: number): Cell | undefined {
    return this.cells[at]?.text === ' ' ? this.#skipSpaces(at + step, step) : this.cells[at]
  }

  delete(key: string): void {
    if (this.#from === this.#to) {
      if (key === 'Backspace') this.#from--
      // The model does not count spaces.
      else if (this.cells[this.#to]?.text === ' ') return
      else this.#to++
    }
    const emptiesLine =
      isBoundary(this.#skipSpaces(this.#from - 1, -1)) && isBoundary(this.#skipSpaces(this.#to, 1))
    if (
      emptiesLine ||
      (isBoundary(this.cells[this.#from - 1]) && this.cells[this.#to]?.text === ' ')
    )
      return
    this.#replace([])
    this.editor.type(`⟨${key}⟩`)
  }

  enter(key: string): void {
    if (this.#from < this.#to) return
    const [block, next] = [this.#block(), this.#skipSpaces(this.#to, 1)]
    const isBreak = key === 'ShiftEnter' && block !== 'heading'
    while (this.cells[this.#to]?.text === ' ') this.#to++
    this.#replace(isBreak ? toCells('↵', []) : toCells('¶', [block === 'heading' ? 'p' : block]))
    this.editor.type(`⟨${key}⟩`)
    if (!isBoundary(next)) return
    this.#replace(toCells('N', []))
    this.editor.type('N')
  }

  formatBlocks(format: string): void {
    const starts = this.cells.flatMap((cell, at) => (isBoundary(cell) ? [at] : []))
    const first = starts.findLast((at) => at < this.#from)!
    const lines = starts.filter((at) => at >= first && at < this.#to)
    const next = starts.find((at) => at >= this.#to)
    const type = lines.every((at) => this.#block(at + 1) === format) ? 'p' : format
    if (next !== undefined) this.cells[next] = { text: '¶', formats: [this.#block(next + 1)] }
    for (const at of lines) {
      const keepsBreak = at > first && this.cells[at]!.text === '↵' && ['p', 'quote'].includes(type)
      if (!keepsBreak) this.cells[at] = { text: '¶', formats: [type] }
    }
    // The first press on a heading only changes its level.
    this.editor.type(`⟨${format}⟩`.repeat(format === 'heading' && type === 'p' ? 2 : 1))
  }
}

const word = fc.constantFrom('X', 'YZ', 'Q ', 'K L', ',', '? ', '!', 'é', '字', '😀')
const inlineFormat = fc.constantFrom('strong', 'em', 'strong', 'em', 'code')
const step = fc.record({
  start: fc.nat(60),
  length: fc.oneof(fc.constant(0), fc.nat(7)),
  slides: fc.boolean(),
  action: fc.oneof(
    fc.record({ first: word, keys: fc.array(fc.oneof(word, inlineFormat), { maxLength: 4 }) }),
    fc.record({ formats: fc.array(inlineFormat, { minLength: 1, maxLength: 2 }) }),
    fc.record({ link: fc.constantFrom('/a', '/b') }),
    fc.record({ delete: fc.constantFrom('Backspace', 'Delete') }),
    fc.record({ enter: fc.constantFrom('Enter', 'ShiftEnter') }),
    fc.record({ block: fc.constantFrom('heading', 'list', 'numbers', 'quote') }),
  ),
})

test(
  'random typing, selections and commands publish what a rich-text model predicts',
  { timeout: 60_000 },
  () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 20, size: 'max' }), (steps) => {
        const session = new Session()
        for (const { start, length, slides, action } of steps) {
          session.select(start, length, slides)
          const { text, state } = session.editor
          if ('keys' in action) session.type([action.first, ...action.keys])
          else if ('formats' in action) action.formats.forEach((each) => session.format(each))
          else if ('link' in action) session.link(action.link)
          else if ('delete' in action) session.delete(action.delete)
          else if ('enter' in action) session.enter(action.enter)
          else session.formatBlocks(action.block)
          const page = parseHtml(renderPostMarkdown(session.editor.text))
          const trace = JSON.stringify([text, state.selection.main, action, session.editor.text])
          expect(print(page), trace).toBe(print(session.cells))
        }
      }),
      { seed: 84, numRuns: 150 },
    )
  },
)
