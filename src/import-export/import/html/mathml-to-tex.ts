/** Converts presentation MathML to TeX. Chromium does not copy the annotation that holds a formula's own TeX. */

import { attribute, invisibleElements, isElement, rawText, type HtmlElement } from './html-tree.ts'

/** Parses pairs such as `α alpha`. */
const parseCommands = (pairs: string): ReadonlyMap<string, string> =>
  new Map(Array.from(pairs.matchAll(/(\S+) (\S+)/g), ([, key = '', name]) => [key, `\\${name}`]))

/** The renderer accepts other symbols as Unicode characters. */
const symbols =
  parseCommands(`α alpha β beta γ gamma δ delta ϵ epsilon ε varepsilon ζ zeta η eta θ theta κ kappa
  λ lambda μ mu ν nu ξ xi π pi ρ rho σ sigma τ tau ϕ phi φ varphi χ chi ψ psi ω omega Γ Gamma Δ Delta Θ Theta
  Λ Lambda Π Pi Σ Sigma Φ Phi Ψ Psi Ω Omega ∑ sum ∏ prod ∫ int ∞ infty ∂ partial ∇ nabla ± pm × times ⋅ cdot ≤ le
  ≥ ge ≠ ne ≈ approx ∈ in → to … ldots ⋯ cdots ′ prime ⟨ langle ⟩ rangle ‖ Vert ∥ Vert √ surd \\ backslash ~ sim
  ^ wedge { { } } % % # # & & _ _ $ $`)
const accentsAbove =
  parseCommands(`^ hat ˆ hat \u0302 hat ~ tilde ˜ tilde \u0303 tilde ‾ overline ― overline ¯ bar
  – overline ˉ bar ˙ dot ¨ ddot ˇ check ˘ breve ´ acute ˊ acute \` grave ˋ grave → vec \u20d7 vec ⏞ overbrace`)
const accentsBelow = parseCommands('‾ underline _ underline ― underline – underline ⏟ underbrace')
const fonts =
  parseCommands(`bold mathbf bold-italic boldsymbol double-struck mathbb script mathcal fraktur mathfrak
  sans-serif mathsf monospace mathtt`)
const enclosures = parseCommands(`top overline bottom underline box boxed updiagonalstrike cancel
  downdiagonalstrike bcancel horizontalstrike sout radical sqrt`)
const textSymbols = parseCommands('\\ textbackslash{} ^ textasciicircum{} ~ textasciitilde{}')
const functionName =
  /^(?:(?:arc)?(?:sin|cos|tan)|sinh|cosh|tanh|cot|sec|csc|log|ln|exp|lim|min|max|sup|inf|det|gcd|arg|dim)$/
const hasLimits = /^(?:\\(?:sum|prod|lim|min|max|sup|inf|(?:over|under)brace\{.*)|[⋀-⋃⨀-⨆∐])$/

/** Keeps a command apart from a letter after it. */
const join = (parts: readonly string[]): string =>
  parts
    .filter((part) => part !== '')
    .map((part, index, all) =>
      /^[\p{L}\p{N}]/u.test(part) && /\\[a-z]+$/i.test(all[index - 1] ?? '') ? ` ${part}` : part,
    )
    .join('')

const group = (tex: string): string => (/^(?:.|\\[a-zA-Z]+)$/u.test(tex) ? tex : `{${tex}}`)

const convertSymbols = (text: string): string =>
  join(
    Array.from(text.replaceAll('−', '-').replaceAll('∣', '|'), (char) => symbols.get(char) ?? char),
  )

function convertToken(token: HtmlElement): string {
  const content = rawText([token]).replace(/\p{Cf}/gu, '')
  const text = content.trim()
  if (text === '') return content === '' ? '' : '\\;'
  if (token.name === 'mtext' || token.name === 'ms')
    return `\\text{${content.replace(/[\\^~{}%#&_$]/g, (char) => textSymbols.get(char) ?? `\\${char}`)}}`
  if (functionName.test(text)) return `\\${text}`
  const variant = attribute(token, 'mathvariant')
  const isUpright = variant === 'normal' && /^[a-z]$/i.test(text)
  const font =
    fonts.get(variant) ?? (/^[a-z]{2}/i.test(text) ? '\\operatorname' : isUpright && '\\mathrm')
  return font ? `${font}{${convertSymbols(text)}}` : convertSymbols(text)
}

const listChildren = ({ children }: HtmlElement): HtmlElement[] =>
  children.filter(isElement).filter(({ name }) => !invisibleElements.has(name))

/** Brackets around fractions and tables grow with them. */
function convertRow(children: readonly HtmlElement[], parts: readonly string[]): string {
  const open = parts[0] ?? ''
  const close = parts.at(-1) ?? ''
  if (
    !/^(?:[([|]|\\\{|\\Vert|\\langle)$/.test(open) ||
    children[0]?.attribs['stretchy'] === 'false'
  )
    return join(parts)
  const isClosed = parts.length > 2 && /^(?:[)\]|]|\\\}|\\Vert|\\rangle)$/.test(close)
  const inner = join(parts.slice(1, isClosed ? -1 : undefined))
  if (open + close === '()' && parts.length === 3 && inner.startsWith(barlessFraction))
    return `\\binom${inner.slice(barlessFraction.length)}`
  if (!/\\(?:frac|genfrac|begin|sum)/.test(inner)) return join(parts)
  return join(['\\left', open, inner, '\\right', isClosed ? close : '.'])
}

const barlessFraction = '\\genfrac{}{}{0pt}{}'

function convertStack(base: string, script: string, mark: string, isAbove: boolean): string {
  const accent = (isAbove ? accentsAbove : accentsBelow).get(mark.trim())
  if (accent !== undefined) return `${accent}{${base}}`
  if (hasLimits.test(base)) return `${base}${isAbove ? '^' : '_'}{${script}}`
  return `\\${isAbove ? 'over' : 'under'}set{${script}}{${base}}`
}

function convertMultiscripts(children: readonly HtmlElement[], parts: readonly string[]): string {
  const found = children.findIndex(({ name }) => name === 'mprescripts')
  const split = found < 0 ? parts.length : found
  const write = (scripts: readonly string[]): string =>
    scripts.map((script, index) => `${index % 2 === 0 ? '{}_' : '^'}{${script}}`).join('')
  return write(parts.slice(split + 1)) + (parts[0] ?? '') + write(parts.slice(1, split))
}

function convertFenced({ attribs }: HtmlElement, parts: readonly string[]): string {
  const { open = '(', close = ')', separators = ',' } = attribs
  const marks = separators.replace(/\s/g, '')
  const inner = parts.flatMap((part, index) =>
    index === 0 ? [part] : [convertSymbols(marks[index - 1] ?? marks.slice(-1)), part],
  )
  return convertRow([], [convertSymbols(open), ...inner, convertSymbols(close)])
}

export function mathmlToTex(element: HtmlElement): string {
  const { name } = element
  const children = listChildren(element)
  // Tokens can contain other tokens, and browsers wrap copied spaces in `<span>`.
  const isLeaf = children.every((child) => child.name === 'span')
  if (isLeaf && /^m(?:[ions]|text|ath)$/.test(name)) return convertToken(element)
  const parts = children.map(mathmlToTex)
  const [first = '', second = '', third = ''] = parts
  switch (name) {
    case 'mfrac':
      return `${Number.parseFloat(attribute(element, 'linethickness')) === 0 ? barlessFraction : '\\frac'}{${first}}{${second}}`
    case 'msqrt':
      return `\\sqrt{${join(parts)}}`
    case 'mroot':
      return `\\sqrt[${group(second)}]{${first}}`
    case 'msub':
    case 'msup':
      return `${group(first)}${name === 'msub' ? '_' : '^'}{${second}}`
    case 'msubsup':
    case 'munderover':
      return name === 'msubsup' || hasLimits.test(first)
        ? `${group(first)}_{${second}}^{${third}}`
        : `\\overset{${third}}{\\underset{${second}}{${first}}}`
    case 'mover':
    case 'munder':
      return convertStack(first, second, rawText(children.slice(1)), name === 'mover')
    case 'mmultiscripts':
      return convertMultiscripts(children, parts)
    case 'mfenced':
      return convertFenced(element, parts)
    case 'menclose':
      return attribute(element, 'notation')
        .split(' ', 3)
        .reduce((tex, notation) => `${enclosures.get(notation) ?? ''}{${tex}}`, join(parts))
    case 'mtable':
      if (children.flatMap(listChildren).length === 1) return first
      return `\\begin{matrix} ${parts.join(' \\\\ ')} \\end{matrix}`
    case 'mtr':
      return parts.join(' & ')
    case 'mlabeledtr':
      return [...parts.slice(1), first].join(' & ')
    case 'mspace': {
      const width = Number.parseFloat(attribute(element, 'width'))
      if (attribute(element, 'linebreak') === 'newline') return ' \\\\ '
      return width >= 1 ? '\\quad' : width > 0 ? '\\,' : ''
    }
    case 'mphantom':
      return `\\phantom{${join(parts)}}`
    case 'maction':
      return first
    default:
      return convertRow(children, parts)
  }
}
