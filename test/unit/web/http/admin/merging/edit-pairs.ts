/** The table of edit pairs: Ann and Ben each make one edit, at or beside the second line of a document. */

import type { Patch } from '../../../../../../buckets/text/patches.ts'

export const authors = ['ann', 'ben'] as const
export type Author = (typeof authors)[number]

/** Two phrases. No phrase is part of another, so each can be counted in any merged text. */
type Line = readonly [string, string]

const lines = [
  ['Doors open at noon', 'Bring your own apron'],
  ['A loaf costs 100 euros', 'Call Jo on 555 0199'],
  ['We bake with rye flour', 'The oven is very hot'],
  ['Children are welcome', 'Dogs must wait outside'],
  ['Parking is free', 'The bus stops nearby'],
] as const satisfies readonly Line[]
const [first, target, next, fourth, last] = lines

const newLines: Record<Author, Line> = {
  ann: ['Coffee comes afterwards', 'Cups are provided'],
  ben: ['Photos need permission', 'Please avoid flash'],
}
/** Joined character by character, these give a price that nobody wrote. */
const newPrices = { ann: 'A loaf costs 150 euros', ben: 'A loaf costs 200 euros' }
const correction = 'We bake with spelt flour'

export const phrases: readonly string[] = [
  ...lines.flat(),
  ...authors.flatMap((author) => [...newLines[author], newPrices[author]]),
  correction,
]

interface Format {
  /** The text before the first line and after the last. */
  readonly frame: readonly [string, string]
  /** The text before, between and after the phrases of a line. `#` stands for its number. */
  readonly line: readonly [string, string, string]
  /** Whether authors correct the numbers after an edit, as they may in the Markdown source. */
  readonly renumbers?: true
}

const list: Format = { frame: ['', '\n'], line: ['#. ', '. ', '.\n'] }
const formats: Record<string, Format> = {
  prose: { frame: ['', ''], line: ['', '. ', '.\n\n'] },
  'a numbered list': list,
  'a renumbered list': { ...list, renumbers: true },
  'a table': { frame: ['| Fact | Note |\n| --- | --- |\n', '\n'], line: ['| ', ' | ', ' |\n'] },
  code: { frame: ['```js\n', '```\n\n'], line: ['print("', '. ', '")\n'] },
}

/** A text, and the keystrokes that have produced it from the base. */
export class Draft {
  text: string
  /** Each applies to the result of the previous one. */
  readonly keystrokes: Patch[] = []
  readonly #format: Format

  constructor(format: Format) {
    this.#format = format
    const [head, tail] = format.frame
    this.text = `Baking day\n\n${head}${lines.map((line) => this.format(line)).join('')}${tail}See you there.`
  }

  /** A new line is numbered as the third. */
  format(line: Line): string {
    const [start, middle, end] = this.#format.line
    const number = lines.findIndex((each) => each === line) + 1 || 3
    return start.replace('#', String(number)) + line.join(middle) + end
  }

  /** The text between two phrases: within a line, and from the second line to the third. */
  get separators(): readonly [string, string] {
    const [start, middle, end] = this.#format.line
    return [middle, end + start.replace('#', '3')]
  }

  /** Replaces `old` where it follows `prefix`. */
  replace(prefix: string, old: string, text: string): this {
    const at = this.text.indexOf(prefix + old)
    if (at < 0) throw new Error(`${JSON.stringify(this.text)} does not contain "${prefix}${old}"`)
    const [from, to] = [at + prefix.length, at + prefix.length + old.length]
    this.keystrokes.push([from, to, text])
    this.text = this.text.slice(0, from) + text + this.text.slice(to)
    return this
  }

  renumber(): this {
    if (!this.#format.renumbers) return this
    for (const [at, { 0: number, index }] of [...this.text.matchAll(/^\d/gm)].entries())
      if (Number(number) !== at + 1) this.replace(this.text.slice(0, index), number, String(at + 1))
    return this
  }
}

const edits: Record<string, (draft: Draft, author: Author) => Draft> = {
  inserts: (draft, author) =>
    draft.replace(draft.format(target), '', draft.format(newLines[author])),
  deletes: (draft) => draft.replace('', draft.format(target), ''),
  'deletes the next line': (draft) => draft.replace('', draft.format(next), ''),
  rewords: (draft, author) =>
    author === 'ann' ? draft.replace('costs 1', '0', '5') : draft.replace('costs ', '1', '2'),
  // As when pasting from a spelling checker: every character is new, but only one word of the next line differs.
  retypes(draft) {
    const old = [first, target, next].map((line) => draft.format(line)).join('')
    return draft.replace('', old, old.replace(next[0], correction))
  },
  moves: (draft, author) =>
    draft
      .replace('', draft.format(target), '')
      .replace(draft.format(author === 'ann' ? last : fourth), '', draft.format(target)),
  splits: (draft) => draft.replace(target[0], ...draft.separators),
  joins: (draft) => draft.replace(target[1], draft.separators[1], draft.separators[0]),
}

export interface EditPair extends Record<Author, Draft> {
  readonly name: string
  readonly base: string
  readonly hasMove: boolean
}

const combinations = Object.entries(edits).flatMap((one, at, all) =>
  all.slice(at).map((other) => [one, other] as const),
)

/** Every combination of two edits in every format. Who makes which edit alternates. */
export const editPairs: readonly EditPair[] = combinations.flatMap(([one, other], row) =>
  Object.entries(formats).map(([formatName, format], column) => {
    const [[hers, editAsAnn], [his, editAsBen]] =
      (row + column) % 2 === 0 ? [one, other] : [other, one]
    return {
      name: `in ${formatName}, Ann ${hers} and Ben ${his}`,
      base: new Draft(format).text,
      ann: editAsAnn(new Draft(format), 'ann').renumber(),
      ben: editAsBen(new Draft(format), 'ben').renumber(),
      hasMove: [hers, his].includes('moves'),
    }
  }),
)
