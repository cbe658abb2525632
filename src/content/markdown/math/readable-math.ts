/**
 * MathML as plain HTML: `<mfrac>` becomes `a/b`, `<msup>` a superscript. Browsers parse the inside of MathML by rules of
 * its own, which attacks on sanitizers use; so an author's own MathML never gets into a page.
 *
 *     <math><msup><mi>x</mi><mn>2</mn></msup>…<annotation>x^2</annotation></math>   ──▶   x<sup>2</sup>…
 */

import { DomHandler, Parser } from 'htmlparser2'

import { escapeHtml } from '../../../common/encoding/text.ts'
import { toScriptCharacters } from '../../syntax/superscripts.ts'

type Node = DomHandler['root']['children'][number]

const formula = /<math[\s>][\s\S]*?<\/math\s*>/gi
/** Matching an unclosed formula too avoids searching the rest of the text again for each start tag. */
const typedFormula = /<math[\s>][^]*?(<\/math\s*>|$)/gi
const depthMax = 60

export function withReadableMath(html: string): string {
  if (!/<math[\s>]/i.test(html)) return html
  return html.replace(typedFormula, (source, endTag: string) => {
    if (endTag === '') return source
    const handler = new DomHandler()
    new Parser(handler, { decodeEntities: true }).end(source)
    return `<span>${renderMathNodes(handler.root.children, 0).trim()}</span>`
  })
}

/** The name of the element, or of the only one that it wraps. */
function unwrapName(node: Node | undefined): string {
  let inner = node
  while (inner !== undefined && 'attribs' in inner) {
    if (!/^m(?:row|style)$/.test(inner.name) || inner.children.length !== 1) return inner.name
    inner = inner.children[0]
  }
  return ''
}

/** The combining character for each accent. */
const accents: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '^': '\u0302',
    ˆ: '\u0302',
    '~': '\u0303',
    '˜': '\u0303',
    '‾': '\u0305',
    '¯': '\u0305',
    '˙': '\u0307',
    '¨': '\u0308',
    ˇ: '\u030c',
    '→': '\u20d7',
  }),
)
/** Braces and underlines only mark a part of a formula. */
const decoration = /^[⏞⏟⎴⎵‾_]$/

function renderMathNodes(nodes: readonly Node[], depth: number): string {
  const parts = nodes
    .map((node) => renderMathNode(node, depth + 1))
    .map((part, at, all) => {
      // `1/2x` would put x into the denominator.
      const isAmbiguous =
        (!part.endsWith(')') && /^[\p{L}\p{N}([|√∛∑∏∫!/]/u.test(all[at + 1] ?? '')) ||
        all[at - 1] === '/'
      return isAmbiguous && unwrapName(nodes[at]) === 'mfrac' ? `(${part})` : part
    })
  // A space keeps 2½ from becoming `21/2`, and ends a root.
  const isJoined = (at: number): boolean =>
    /[\p{L}\p{N}]/u.test(parts[at - 1]?.at(-1) ?? '') &&
    /^[\p{L}\p{N}]/u.test(parts[at] ?? '') &&
    (/[/√∛]/.test(parts[at - 1] ?? '') || /^[^<]*\//.test(parts[at] ?? ''))
  return parts.map((part, at) => (isJoined(at) ? ` ${part}` : part)).join('')
}

function renderMathNode(node: Node, depth: number): string {
  if (node.nodeType === 3) return 'data' in node ? escapeHtml(node.data.replace(/\s+/g, ' ')) : ''
  if (!('attribs' in node) || depth > depthMax) return ''
  const parts = node.children.filter((child) => 'attribs' in child)
  const part = (at: number): string => renderMathNodes(parts.slice(at, at + 1), depth)
  const renderChildren = (): string =>
    renderMathNodes(parts.length > 0 ? parts : node.children, depth)
  const base = (): string =>
    /^m(?:frac|sqrt|root|sup|subsup)$/.test(unwrapName(parts[0])) ? `(${part(0)})` : part(0)
  switch (node.name) {
    case 'mfrac':
      return isColumn(node) ? `${part(0)}; ${part(1)}` : `${grouped(part(0))}/${grouped(part(1))}`
    case 'msqrt':
      return `√${grouped(renderChildren().trim())}`
    case 'mroot':
      return renderRoot(grouped(part(0).trim()), part(1))
    case 'msup':
      return `${base()}<sup>${part(1)}</sup>`
    case 'msub':
      return `${base()}<sub>${part(1)}</sub>`
    case 'mover': {
      const script = part(1)
      const accent = accents.get(script.trim())
      const text = part(0)
      // An extensible arrow has a space above it, which sets its length.
      if (script.trim() === '') return text.trim()
      if (accent !== undefined)
        return /^\p{L}$/u.test(text) ? text + accent : `(${text})${script.trim()}`
      return decoration.test(script) ? grouped(text) : `${text}<sup>${script}</sup>`
    }
    case 'munder': {
      const script = part(1)
      return decoration.test(script) ? grouped(part(0)) : `${part(0)}<sub>${script}</sub>`
    }
    case 'msubsup':
    case 'munderover':
      return `${base()}<sub>${part(1)}</sub><sup>${part(2)}</sup>`
    case 'mfenced':
      return `(${parts.map((each) => renderMathNode(each, depth)).join(', ')})`
    case 'mo':
      return padOperator(renderMathNodes(node.children, depth).trim())
    case 'mtable':
      return parts
        .map((row) => renderMathNode(row, depth))
        .filter(Boolean)
        .join('; ')
    case 'mtr':
      return renderRow(parts, depth)
    case 'mspace':
      // Temml puts an empty one after each upright letter.
      return Object.keys(node.attribs).length === 0 ? '' : ' '
    case 'mtext':
      return renderMathNodes(node.children, depth)
    case 'semantics':
      return part(0)
    case 'mphantom':
    case 'annotation':
    case 'annotation-xml':
    case 'script':
    case 'style':
      return ''
    case 'mrow': {
      const text = renderChildren()
      const isBinomial = parts.length === 3 && isColumn(parts[1]) && text.startsWith('(')
      return isBinomial ? `C${text.replace(/(?<!&\w{2,4}); /, ', ')}` : text
    }
    default:
      return parts.length > 0 ? renderChildren() : renderMathNodes(node.children, depth).trim()
  }
}

/** A raised index would look like the exponent of the preceding factor. */
const renderRoot = (radicand: string, index: string): string =>
  index === '3' ? `∛${radicand}` : `(${radicand}<sup>1/${grouped(index)}</sup>)`

/** Whether the node is a fraction without a line, as in a binomial coefficient. */
const isColumn = (node: Node | undefined): boolean =>
  node !== undefined &&
  'attribs' in node &&
  Number.parseFloat(node.attribs['linethickness'] ?? '') === 0

const hasClass = (node: Node | undefined, name: string): boolean =>
  node !== undefined && 'attribs' in node && (node.attribs['class'] ?? '').split(' ').includes(name)

/** Omits the equation number, and joins the two halves of an aligned equation. */
function renderRow(cells: readonly Node[], depth: number): string {
  let row = ''
  for (const [at, cell] of cells.entries()) {
    const text = hasClass(cell, 'tml-number') ? '' : renderMathNode(cell, depth).trim()
    if (text === '') continue
    const isAligned = hasClass(cells[at - 1], 'tml-right') && hasClass(cell, 'tml-left')
    if (row !== '') row += isAligned || row.endsWith(',') ? ' ' : ', '
    row += text
  }
  return row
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
 * Matches rendered MathML that plain HTML can only approximate: any element other than tokens, scripts and square
 * roots, a style that only CSS shows, or a script on a script or root.
 */
const complexLayout =
  /<(?!\/|(?:math|semantics|annotation|mrow|mstyle|mi|mn|mo|mtext|mspace|msub|msup|msubsup|msqrt)[ >])|tml-(?:bold|fbox|mirrored)|<msu\w+[^>]*><m(?:su|sqrt)/
/** Text cannot show that a term is cancelled, or scripts on both sides of one. */
const unreadableLayout = /<mmultiscripts|<[^<>]*(?:strike|tml-cancelto)/
/** Invalid TeX, and a formula at the end of truncated HTML. */
const unrendered = /<code class="tex"[^>]*>[^<]*<\/code>|<math[\s>][^]*/g

/** The escaped TeX of a rendered formula. */
const extractTex = (math: string): string => /<annotation [^>]*>([^<]*)/.exec(math)?.[1] ?? ''

/** As `withReadableMath`, but writes chemical formulas and units in their usual form: `H₂O`, `mol⁻¹`. */
function withChemicalScripts(math: string): string {
  const html = withReadableMath(math)
  if (!/\\(?:ce|pu)\b/.test(extractTex(math))) return html
  return html.replace(
    /<(su[pb])>([^<]*)<\/\1>/g,
    (script, name: string, text: string) =>
      toScriptCharacters(name, text.replaceAll(' ', '')) ?? script,
  )
}

/** Converts rendered formulas to text such as `x^2 + y`, or else to an ellipsis, for excerpts and the table of contents. */
export function withPlainTextMath(html: string): string {
  const converted = html.replace(formula, (math, at: number) => {
    if (unreadableLayout.test(math)) return '…'
    const separator = (neighbour: number): string =>
      math.includes('<mfrac') && /[\p{L}\p{N}]/u.test(html.charAt(neighbour)) ? ' ' : ''
    return (separator(at - 1) + withChemicalScripts(math) + separator(at + math.length))
      .replace(/<\/su[pb]>(?=[\p{L}\p{N}])/gu, '$& ')
      .replace(/<su([pb])>([^<]*)<\/su\1>/g, (_match, kind: string, text: string) =>
        /^[′″‴]+$/.test(text) ? text : (kind === 'p' ? '^' : '_') + grouped(text),
      )
      .replace(/<su([pb])>/g, (_match, kind: string) => (kind === 'p' ? '^(' : '_('))
      .replace(/<\/su[pb]>/g, ')')
  })
  return converted.replace(unrendered, '…')
}

/** Gmail and Outlook drop MathML, so emails show simple formulas as plain HTML and others as TeX. */
export function withEmailMath(html: string): string {
  return html.replace(formula, (math) =>
    complexLayout.test(math)
      ? `<code>${extractTex(math).replaceAll('\n', '<br>')}</code>`
      : withReadableMath(math),
  )
}
