/** Adapts KaTeX's MathML 3 to MathML Core, the subset that Chromium implements. `math.css` covers the rest. */

import { escapeHtml } from '../../../kernel/text.ts'

const alphabets = [
  'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz',
  '0123456789',
  'ΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡϴΣΤΥΦΧΨΩ∇αβγδεζηθικλμνξοπρςστυφχψω∂ϵϑϰϕϱϖ',
]

/** Where each of `alphabets` starts in Unicode's Mathematical Alphanumeric Symbols block. */
const variantStarts: Readonly<Record<string, readonly number[]>> = {
  bold: [0x1d400, 0x1d7ce, 0x1d6a8],
  italic: [0x1d434],
  'bold-italic': [0x1d468, 0x1d7ce, 0x1d71c],
  script: [0x1d49c],
  fraktur: [0x1d504],
  'double-struck': [0x1d538, 0x1d7d8],
  'sans-serif': [0x1d5a0, 0x1d7e2],
  monospace: [0x1d670, 0x1d7f6],
}

/** These letters are in the older Letterlike Symbols block instead. */
const letterlike: Readonly<Record<string, string>> = {
  italic: 'ℎ',
  script: 'ℬℰℱℋℐℒℳℛℯℊℴ',
  fraktur: 'ℭℌℑℜℨ',
  'double-struck': 'ℂℍℕℙℚℝℤ',
}

function toVariant(character: string, variant: string): string {
  const exceptions = letterlike[variant] ?? ''
  const exception = exceptions[exceptions.normalize('NFKC').indexOf(character)]
  if (exception !== undefined) return exception
  for (const [at, start] of (variantStarts[variant] ?? []).entries()) {
    const offset = alphabets[at]?.indexOf(character) ?? -1
    if (offset >= 0) return String.fromCodePoint(start + offset)
  }
  return character
}

/** Chromium ignores `mathvariant`, so `\mathbb{R}` would look like `R`. */
function applyVariants(mathml: string): string {
  return mathml.replace(
    /( mathvariant="([\w-]+)"[^>]*>)([^<]+)/g,
    (_match, tag: string, variant: string, text: string) =>
      tag + text.replace(/&[#\w]+;|./gu, (character) => toVariant(character, variant)),
  )
}

/** Copies each table's column alignment and rules to its cells, where CSS can select them. */
function applyTableAttributes(mathml: string): string {
  const tables: {
    align: string[]
    columnLines: string[]
    rowLines: string[]
    row: number
    column: number
  }[] = []
  return mathml.replace(/<mtable[^>]*>|<\/mtable>|<mt[rd]>/g, (tag) => {
    const table = tables.at(-1)
    if (tag.startsWith('<mtable')) {
      const list = (name: string): string[] =>
        new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1]?.split(' ') ?? []
      tables.push({
        align: list('columnalign'),
        columnLines: list('columnlines'),
        rowLines: list('rowlines'),
        row: 0,
        column: 0,
      })
    } else if (tag === '</mtable>') tables.pop()
    else if (table !== undefined && tag === '<mtr>') {
      table.column = 0
      return (table.rowLines[table.row++] ?? 'none') === 'none' ? tag : '<mtr class="rule">'
    } else if (table !== undefined) {
      const align = table.align[table.column] ?? 'center'
      const hasRule = (table.columnLines[table.column++] ?? 'none') !== 'none'
      return `<mtd${align === 'center' ? '' : ` columnalign="${align}"`}${hasRule ? ' class="rule"' : ''}>`
    }
    return tag
  })
}

/** @param rowNumbers - see `numberEquations`. */
export function toMathmlCore(mathml: string, rowNumbers: readonly string[]): string {
  const numbers = rowNumbers.map(escapeHtml)
  return (
    applyTableAttributes(applyVariants(mathml))
      // Pages drop the slash of self-closing tags, and an unclosed `<mspace>` would hide the rest of the formula.
      .replace(/<(\w+)([^<>]*)\/>/g, '<$1$2></$1>')
      // KaTeX lays out `\tag` as a table, which would shrink large operators.
      .replace('<mtable width="100%">', '<mtable displaystyle="true">')
      // Few fonts can stretch this character, so CSS draws overlines and underlines.
      .replaceAll('<mo stretchy="true">‾', '<mo class="rule">‾')
      // The content security policy blocks inline styles.
      .replace(/ style="[^"]*"|<mtd class ="mtr-glue"><\/mtd>/g, '')
      .replace(
        /<mtd class ="mml-eqn-num">/g,
        () => `<mtd class="number"><mtext>(${numbers.shift() ?? ''})</mtext>`,
      )
      .replace(/<mtd width="50%"><\/mtd><mtd>(?=<mtext>\()/, '<mtd class="number">')
      // `\sin x` needs a thin space after the invisible function application operator.
      .replace(/<mo>\u2061<\/mo>(?=<m[in][ >])/g, '<mo rspace="0.1667em">\u2061</mo>')
  )
}
