/**
 * Rewrites text whose meaning depends on a style that conversion drops:
 *
 *     <span style="vertical-align: super">3</span>   ──▶  <sup>3</sup>
 *     <code>2<sup>10</sup></code>                    ──▶  <code>2¹⁰</code>
 *     <font face="Symbol">m</font>                   ──▶  μ
 */

import {
  decodeSymbolFont,
  hasSymbolFont,
  readScriptStyle,
  writeScript,
  type Script,
} from '../../../content/syntax/styled-text.ts'
import {
  asElement,
  attribute,
  createElement,
  isElement,
  isText,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { hasBlockStyle, hasMonospaceFont } from './inline-style.ts'

interface Inherited {
  readonly isCode?: boolean
  readonly isInPre?: boolean
  readonly isDeletedCode?: boolean
  readonly isSymbol?: boolean | undefined
  readonly script?: Script | undefined
  /** Whether the superscript or subscript is inside code, which cannot have formatting. */
  readonly isPlain?: boolean
}

/** @param rewritten - receives the text nodes whose characters have changed. */
export function applyTextStyles(
  nodes: readonly HtmlNode[],
  rewritten: Set<HtmlNode> = new Set(),
  outer: Inherited = {},
): HtmlNode[] {
  function convert(element: HtmlElement): HtmlElement {
    const { name, attribs } = element
    const style = attribute(element, 'style')
    // Formulas and Word's list markers have their own rules.
    if (/katex|MathJax/.test(attribute(element, 'class')) || /mso-list:\s*Ignore/i.test(style))
      return element
    const isInline =
      asElement(element, 'span', 'font', 'small', 'b', 'strong', 'i', 'em') !== undefined
    const styled =
      isInline && !outer.script && /vertical-align|relative/i.test(style) && !hasBlockStyle(element)
        ? readScriptStyle(style, rawText([element]))
        : undefined
    const script = name === 'sup' || name === 'sub' ? name : styled
    element.children = applyTextStyles(element.children, rewritten, {
      ...outer,
      ...(script && { script, isPlain: outer.isCode === true }),
      ...(name === 'pre' && { isInPre: true }),
      ...(outer.isInPre && /^(?:del|s|strike)$/.test(name) && { isDeletedCode: true }),
      isCode:
        outer.isCode || /^(?:pre|code|tt)$/.test(name) || (isInline && hasMonospaceFont(element)),
      isSymbol:
        hasSymbolFont(attribs['face'] ? `font:${attribs['face']}` : style) ??
        (isInline || script ? outer.isSymbol : false),
    })
    if (script && outer.isCode) element.name = 'span'
    return styled && !outer.isCode ? createElement(styled, [element]) : element
  }
  return nodes.map((node) => {
    if (!isText(node)) return isElement(node) ? convert(node) : node
    const original = node.data
    if (outer.isSymbol) node.data = decodeSymbolFont(node.data)
    if (outer.isPlain && outer.script) node.data = writeScript(outer.script, node.data)
    if (outer.isDeletedCode) node.data = node.data.replace(/\S(?:.*\S)?/g, '~~$&~~')
    if (node.data !== original) rewritten.add(node)
    return node
  })
}
