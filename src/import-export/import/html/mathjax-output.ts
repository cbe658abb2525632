/** Rebuilds MathML from MathJax 3's HTML and SVG. They contain no text, and the MathML beside them is not selectable. */

import {
  attribute,
  createElement,
  createText,
  flattenElements,
  isElement,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'

const mathmlName =
  /^(?:math|texatom|m(?:[ions]|text|row|style|frac|sqrt|root|su[bp]|subsup|under|over|underover|table|t[rd]|labeledtr|phantom|padded|enclose))$/

const readName = (element: HtmlElement): string =>
  (attribute(element, 'data-mml-node') || element.name.replace(/^mjx-/, '')).toLowerCase()

function readCharacters(node: HtmlNode): string {
  if (!isElement(node)) return rawText([node]).trim()
  const code = /(?:^|\bmjx-c)([\dA-F]{2,5})\b/.exec(
    attribute(node, 'data-c') || attribute(node, 'class'),
  )?.[1]
  if (code === undefined) return node.children.map(readCharacters).join('')
  // TeX sets letters in italics by default.
  return String.fromCodePoint(Number.parseInt(code, 16)).replace(/[𝐴-𝑧ℎ𝛢-𝜔]/u, (char) =>
    char.normalize('NFKC'),
  )
}

/** SVG assembles a large bracket from pieces. The first identifies it. */
const joinPieces = (text: string): string =>
  '()[]{}⏞⏟'['⎛⎞⎡⎤⎧⎫\ue150\ue152'.indexOf(text[0] ?? ' ')] ?? text

/** The nearest descendants that stand for MathML elements. */
const findChildren = ({ children }: HtmlElement): HtmlElement[] =>
  children
    .filter(isElement)
    .flatMap((child) => (mathmlName.test(readName(child)) ? [child] : findChildren(child)))

const readHeight = (element: HtmlElement): number =>
  Number(/translate\([-\d.]+, ?([-\d.]+)/.exec(attribute(element, 'transform'))?.[1] ?? 0)

/** The output is in drawing order, and includes the radical sign. */
function orderChildren(element: HtmlElement): HtmlElement[] {
  const name = readName(element)
  const children = findChildren(element)
  const pick = (...order: number[]): HtmlElement[] =>
    order.flatMap((index) => children[index] ?? [])
  const isSvg = element.name === 'g'
  if (name === 'msqrt') return isSvg ? children.slice(0, -1) : children.slice(1)
  if (name === 'mroot') return isSvg ? pick(0, 1) : pick(2, 0)
  if (!/^m(?:subsup|over|underover)$/.test(name)) return children
  if (isSvg) return [...pick(0), ...pick(1, 2).sort((a, b) => readHeight(a) - readHeight(b))]
  // The base and the lower limit are in a box that has the name of `<munder>`.
  const box = name === 'munderover' && children.length === 2 ? children[1] : undefined
  if (box) return [...findChildren(box), ...pick(0)]
  return element.children.find(isElement)?.name === 'mjx-over' ? pick(1, 2, 0) : pick(0, 2, 1)
}

function hasFractionBar({ children }: HtmlElement): boolean {
  return children
    .filter(isElement)
    .some(
      (child) =>
        /^(?:rect|mjx-line)$/.test(child.name) ||
        (!mathmlName.test(readName(child)) && hasFractionBar(child)),
    )
}

function toMathml(element: HtmlElement): HtmlElement {
  const name = readName(element).replace('texatom', 'mrow')
  if (/^m(?:[ions]|text)$/.test(name))
    return createElement(name, createText(joinPieces(readCharacters(element))))
  return createElement(
    name,
    orderChildren(element).map(toMathml),
    name === 'mfrac' && !hasFractionBar(element) ? { linethickness: '0' } : {},
  )
}

export function rebuildMathml(container: HtmlElement): HtmlElement | undefined {
  const math = flattenElements([container]).find((each) => readName(each) === 'math')
  return math && toMathml(math)
}
