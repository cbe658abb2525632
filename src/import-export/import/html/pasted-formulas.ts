/** Converts MathML and the formulas of KaTeX, MathJax, Wikipedia and WordPress.com to TeX that can be edited. */

import { applyEdits } from '../../../content/syntax/fences.ts'
import { containsTex, findFormulas } from '../../../content/syntax/tex.ts'
import {
  attribute,
  createElement,
  createText,
  flattenElements,
  isElement,
  parseHtml,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { rebuildMathml } from './mathjax-output.ts'
import { mathmlToTex } from './mathml-to-tex.ts'

const formulaClass =
  /(?:^|\s)(?:katex(?:-display)?|MathJax(?:_\w+)?|mwe-math-(?:element|fallback-image-\w+))(?:\s|$)/
const displayClass =
  /katex-display|MathJax_(?:SVG_)?Display|mwe-math-[\w-]{1,20}-display|math-block/

function isFormula(element: HtmlElement): boolean {
  const classes = attribute(element, 'class')
  if (element.name === 'img' && classes === 'latex') return true
  if ('data-math' in element.attribs && /\bmath-(?:inline|block)\b/.test(classes)) return true
  return /^(?:math|mjx-container)$/.test(element.name) || formulaClass.test(classes)
}

function readSource(element: HtmlElement): string {
  const { name, attribs } = element
  if (name === 'annotation')
    return /tex$/i.test(attribute(element, 'encoding')) ? rawText([element]) : ''
  if (name === 'img') return isFormula(element) ? attribute(element, 'alt') : ''
  return attribs['data-math'] ?? attribs['data-latex'] ?? ''
}

function readTex(formula: HtmlElement): string {
  const elements = flattenElements([formula]).flatMap((each) => {
    const mathml = each.attribs['data-mathml']
    return mathml === undefined ? [each] : flattenElements(parseHtml(mathml) ?? [])
  })
  const source = elements.map(readSource).find((tex) => tex.trim() !== '')
  // On one line, a comment would hide the rest. Wikipedia wraps each formula in a style.
  if (source !== undefined)
    return source.replace(/(\\.)|%.*/g, '$1').replace(/^\{\\(?:display|text)style (.*)\}$/s, '$1')
  const math =
    elements.find((each) => each.name === 'math' && rawText([each]).trim() !== '') ??
    rebuildMathml(formula)
  return math === undefined ? '' : mathmlToTex(math)
}

/** Replaces each formula with noncharacters around its index in `formulas`, because conversion would escape TeX. */
export function markFormulas(nodes: readonly HtmlNode[], formulas: string[]): HtmlNode[] {
  return nodes.flatMap((node) => {
    if (!isElement(node)) return [node]
    const tex = isFormula(node)
      ? readTex(node).replace(/\s+/g, ' ').replace(/\\ $/, '\\ {}').trim()
      : ''
    if (tex === '') {
      // Without MathML, KaTeX's HTML is the only copy.
      if (attribute(node, 'class') === 'katex-html') return createText(rawText([node]))
      node.children = markFormulas(node.children, formulas)
      return [node]
    }
    const placeholder = createText(`\ufdd4${formulas.push(tex) - 1}\ufdd5`)
    const isDisplay = flattenElements([node]).some(
      (each) =>
        /block|true/.test(attribute(each, 'display')) ||
        displayClass.test(attribute(each, 'class')),
    )
    return isDisplay ? [createElement('section', placeholder)] : placeholder
  })
}

export function hasFormula(element: HtmlElement): boolean {
  const text = rawText([element])
  return text.includes('\ufdd4') || containsTex(text)
}

/** A page may have TeX as text. The editor would show the escapes that conversion has added to it. */
function unescapeTypedFormulas(markdown: string): string {
  const formulas = findFormulas(markdown, containsTex(markdown))
  const edits = formulas.flatMap(({ start, end }) => {
    const source = markdown.slice(start, end)
    const tex = source
      .replace(/\\(?:\n[ >]*|([!-/:-@[-`{-~]))/g, (_, char?: string) => char ?? ' ')
      .replaceAll('&#91;', '[')
      .replaceAll('&nbsp;', ' ')
    // On one line, a comment would hide the rest.
    return source.includes('\n') && /(?<!\\)%/.test(tex) ? [] : [[start, end, tex] as const]
  })
  return applyEdits(markdown, edits)
}

/** Two dollar signs delimit a formula whatever the post's `math` setting is. */
export function restoreFormulas(markdown: string, formulas: readonly string[]): string {
  return unescapeTypedFormulas(markdown)
    .replace(/(?<=[$\ufdd5])(?=\ufdd4)|(?<=\ufdd5)(?=\$)/g, ' ')
    .replace(/\ufdd4(\d+)\ufdd5/g, (_, index: string, at: number, text: string) => {
      const tex = (formulas[Number(index)] ?? '').replace(/\$$/, '$&{}')
      // Without a command, `$$+$$` or a formula that touches a word would be read as text.
      const isRecognized =
        findFormulas(`a ${text.charAt(at - 1).trim()}$$${tex}$$`, false).length > 0
      return `$$${isRecognized ? '' : '\\textstyle '}${tex}$$`
    })
}
