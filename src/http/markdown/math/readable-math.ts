/**
 * MathML as plain HTML: `<mfrac>` becomes `a/b`, `<msup>` a superscript. Browsers parse the inside of MathML by rules of
 * its own, which attacks on sanitizers use; so an author's own MathML never gets into a page.
 *
 *     <math><msup><mi>x</mi><mn>2</mn></msup>…<annotation>x^2</annotation></math>   ──▶   x<sup>2</sup>…
 */

import { DomHandler, Parser } from 'htmlparser2'

import { escapeHtml } from '../../../kernel/text.ts'

type Node = DomHandler['root']['children'][number]

const formula = /<math[\s>][\s\S]*?<\/math\s*>/gi
const depthMax = 60

export function withReadableMath(html: string): string {
  if (!/<math[\s>]/i.test(html)) return html
  return html.replace(formula, (source) => {
    const handler = new DomHandler()
    new Parser(handler, { decodeEntities: true }).end(source)
    return `<span>${renderMathNodes(handler.root.children, 0).trim()}</span>`
  })
}

function renderMathNodes(nodes: readonly Node[], depth: number): string {
  const parts = nodes.map((node) => renderMathNode(node, depth + 1))
  // A space keeps 2½ from becoming `21/2`, and ½x from becoming `1/2x`.
  const isJoined = (at: number): boolean =>
    /[\p{L}\p{N}]/u.test(parts[at - 1]?.at(-1) ?? '') &&
    /^[\p{L}\p{N}]/u.test(parts[at] ?? '') &&
    (/[/√]/.test(parts[at - 1] ?? '') || /^[^<]*\//.test(parts[at] ?? ''))
  return parts.map((part, at) => (isJoined(at) ? ` ${part}` : part)).join('')
}

function renderMathNode(node: Node, depth: number): string {
  if (node.nodeType === 3) return 'data' in node ? escapeHtml(node.data.replace(/\s+/g, ' ')) : ''
  if (!('attribs' in node) || depth > depthMax) return ''
  const parts = node.children.filter((child) => 'attribs' in child)
  const part = (at: number): string => renderMathNodes(parts.slice(at, at + 1), depth)
  const renderChildren = (): string =>
    renderMathNodes(parts.length > 0 ? parts : node.children, depth)
  switch (node.name) {
    case 'mfrac':
      // Without a line, it is a column like that of a binomial coefficient.
      return Number.parseFloat(node.attribs['linethickness'] ?? '') === 0
        ? `${part(0)}; ${part(1)}`
        : `${grouped(part(0))}/${grouped(part(1))}`
    case 'msqrt':
      return `√${grouped(renderChildren())}`
    case 'mroot':
      return `<sup>${part(1)}</sup>√${grouped(part(0))}`
    case 'msup':
    case 'mover':
      return `${part(0)}<sup>${part(1)}</sup>`
    case 'msub':
    case 'munder':
      return `${part(0)}<sub>${part(1)}</sub>`
    case 'msubsup':
    case 'munderover':
      return `${part(0)}<sub>${part(1)}</sub><sup>${part(2)}</sup>`
    case 'mfenced':
      return `(${parts.map((each) => renderMathNode(each, depth)).join(', ')})`
    case 'mo':
      return padOperator(renderMathNodes(node.children, depth).trim())
    case 'mtable':
      return parts.map((row) => renderMathNode(row, depth)).join('; ')
    case 'mtr':
      return parts.map((cell) => renderMathNode(cell, depth)).join(', ')
    case 'mspace':
      return ' '
    case 'mtext':
      return renderMathNodes(node.children, depth)
    case 'semantics':
      return part(0)
    case 'annotation':
    case 'annotation-xml':
    case 'script':
    case 'style':
      return ''
    default:
      return parts.length > 0 ? renderChildren() : renderMathNodes(node.children, depth).trim()
  }
}

/** Adds parentheses, except around a single letter or a number. */
const grouped = (html: string): string => (/^(?:\p{L}|[\p{N}.]*)$/u.test(html) ? html : `(${html})`)

const padOperator = (operator: string): string =>
  operator === '\u2061'
    ? '\u2009'
    : /^(?:[=+−≤≥≠≈→←⇒⇔∈±×·-]|&lt;|&gt;|[a-z]{2,})$/.test(operator)
      ? ` ${operator} `
      : operator

/**
 * Matches rendered MathML whose meaning a line of text would lose: any element other than tokens, scripts and square
 * roots, a style that only CSS shows, or a script on a script or root.
 */
const complexLayout =
  /<(?!\/|(?:math|semantics|annotation|mrow|mstyle|mi|mn|mo|mtext|mspace|msub|msup|msubsup|msqrt)[ >])|tml-(?:bold|fbox|mirrored)|<msu\w+[^>]*><m(?:su|sqrt)/
/** A formula that is one fraction, which no neighbour can make ambiguous. */
const outerFraction = /(?<=<semantics>(?:<mrow>)+)<mfrac>(?=.*<\/mfrac>(?:<\/mrow>)+<annotation)/s

/** The escaped TeX of a rendered formula. */
const extractTex = (math: string): string => /<annotation [^>]*>([^<]*)/.exec(math)?.[1] ?? ''

/** Converts rendered formulas to text such as `x^2 + y`, or else to their TeX, for excerpts and the table of contents. */
export function withPlainTextMath(html: string): string {
  return html.replace(formula, (math, at: number) => {
    const isInWord = /[\p{L}\p{N}]/u.test(html.charAt(at - 1) + html.charAt(at + math.length))
    if (complexLayout.test(isInWord ? math : math.replace(outerFraction, '')))
      return extractTex(math)
    return withReadableMath(math)
      .replace(/<\/su[pb]>(?=[\p{L}\p{N}])/gu, '$& ')
      .replace(/<su([pb])>([^<]*)<\/su\1>/g, (_match, kind: string, text: string) =>
        /^[′″‴]+$/.test(text) ? text : (kind === 'p' ? '^' : '_') + grouped(text),
      )
      .replace(/<su([pb])>/g, (_match, kind: string) => (kind === 'p' ? '^(' : '_('))
      .replace(/<\/su[pb]>/g, ')')
  })
}

/** Gmail and Outlook drop MathML, so emails show simple formulas as plain HTML and others as TeX. */
export function withEmailMath(html: string): string {
  return html.replace(formula, (math) =>
    complexLayout.test(math)
      ? `<code>${extractTex(math).replaceAll('\n', '<br>')}</code>`
      : withReadableMath(math),
  )
}
