/** Commands that posts written for MathJax or KaTeX use, and that Temml lacks or defines more strictly. */

import { aliasBuiltIn, readArgument, type Expander, type Macro } from './temml.ts'

/** Consumes the next token other than a space if it is `text`. */
function skip(expander: Expander, text: string): boolean {
  expander.consumeSpaces()
  const isNext = expander.future().text === text
  if (isNext) expander.popToken()
  return isNext
}

/** Unlike in LaTeX, the command may or may not exist: Temml predefines names such as `\R` that authors define too. */
const defineCommand =
  (replaces: boolean): Macro =>
  (expander) => {
    skip(expander, '*')
    const name = readArgument(expander)
    const count = skip(expander, '[') ? readArgument(expander, [']']) : '0'
    if (!/^\\(?:[a-zA-Z@]+|.)$/.test(name) || !/^\d$/.test(count) || skip(expander, '['))
      throw new Error(String.raw`Define ${name} as \newcommand{\name}[number of arguments]{…}.`)
    const { tokens } = expander.consumeArg()
    if (replaces || expander.macros.get(name) === undefined)
      expander.macros.set(name, { tokens, numArgs: Number(count) })
    return ''
  }

/** KaTeX has commands such as `\red` and its shades `\redA`, `\redB` and so on. */
const colors = 'blue gold gray green maroon orange pink purple red teal'
  .split(' ')
  .flatMap((color) =>
    ['', ...'ABCDEFGHI'.split('')].map((shade) => [
      `\\${color}${shade}`,
      `\\textcolor{${color}}{#1}`,
    ]),
  )

/** These would add a link or an attribute. Only their content is shown. */
const htmlCommands = ['href', 'htmlClass', 'htmlData', 'htmlId', 'htmlStyle'].map((name) => [
  `\\${name}`,
  '\\@secondoftwo{#1}{#2}',
])

/** The braces allow `F_\vec v`. */
const accents = ['bar', 'dot', 'hat', 'overline', 'tilde', 'vec'].flatMap((name) => [
  ...Object.entries(aliasBuiltIn(name)),
  [`\\${name}`, `{\\@${name}{#1}}`],
])

export const defaultMacros: Readonly<Record<string, Macro>> = {
  ...(Object.fromEntries([...colors, ...htmlCommands, ...accents]) as Record<string, Macro>),
  '\\newcommand': defineCommand(true),
  '\\renewcommand': defineCommand(true),
  '\\providecommand': defineCommand(false),
  '\\DeclareMathOperator': '\\@ifstar{\\@operator*}{\\@operator{}}',
  '\\@operator': '\\newcommand{#2}{\\operatorname#1{#3}}',
  // Brackets that were escaped for Markdown.
  '\\[': '[',
  '\\]': ']',
  '\\mbox': '\\text{#1}',
  '\\hbox': '\\text{#1}',
  '\\dotsc': '\\ldots',
  '\\dotso': '\\ldots',
  ...aliasBuiltIn('boxed'),
  '\\boxed': ({ mode }) => (mode === 'text' ? '$\\@boxed{#1}$' : '\\@boxed'),
  '\\message': '',
  '\\errmessage': '',
  '\\show': '',
  '\\kaBlue': '\\blue',
  '\\kaGreen': '\\green',
  '\\mintA': '\\teal',
  '\\mintB': '\\teal',
  '\\mintC': '\\teal',
  '\\KaTeX': '\\text{KaTeX}',
  '\\copyright': '\\text{©}',
  '\\textcopyright': '\\text{©}',
  '\\textregistered': '\\text{®}',
  '\\mathreflectbox': '\\reflectbox{$#1$}',
  '\\minuso': '\\mathbin{⦵}',
  '\\simcolon': '\\mathrel{\\sim:}',
  '\\simcoloncolon': '\\mathrel{\\sim::}',
  '\\approxcolon': '\\mathrel{\\approx:}',
  '\\approxcoloncolon': '\\mathrel{\\approx::}',
  '\\overlinesegment': '\\overline',
  '\\underlinesegment': '\\underline',
  '\\xrightleftarrows': '\\xtofrom',
  '\\xrightequilibrium': '\\equilibriumRight',
  '\\xleftequilibrium': '\\equilibriumLeft',
}

/** Shows `\url` as text, and removes the opacity from colours, which Temml rejects. Macros cannot read `%` or `#`. */
export function replaceRawArguments(tex: string): string {
  return tex
    .replace(/\\url\s*\{([^{}]*)\}/g, (_, url: string) => {
      const text = url.replace(/\\?([#$%&_])/g, '\\$1').replace(/\\?~/g, '\\textasciitilde ')
      return `\\texttt{${text}}`
    })
    .replace(
      /(\\(?:textcolor|color|colorbox)\s*\{)(#[\da-f]{6})([\da-f]{2})(?=\})/gi,
      (_, command: string, color: string, opacity: string) =>
        command + (opacity === '00' ? 'transparent' : color),
    )
}

/** Temml lacks `eqnarray` and `displaymath`, and numbers every line of `multline`. */
export function replaceEnvironments(tex: string): string {
  return (tex.includes('{eqnarray') ? tex.replace(/&\s*([=<>]|\\[a-z]+)\s*&/g, '&$1 ') : tex)
    .replace(/(\\(?:begin|end)\{)eqnarray/g, '$1align')
    .replace(/(\\(?:begin|end)\{)displaymath/g, '$1equation*')
    .replace(/\\begin\{multline(\*?)\}/g, '\\begin{equation$1}\\begin{gathered}')
    .replace(/\\end\{multline(\*?)\}/g, '\\end{gathered}\\end{equation$1}')
}
