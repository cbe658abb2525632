/** Reads code from the output of syntax highlighters, without its line numbers, buttons and language label. */

import {
  asElement,
  attribute,
  blockNames,
  containsElement,
  createElement,
  createText,
  flattenElements,
  hasContent,
  invisibleElements,
  isElement,
  isText,
  rawText,
  type HtmlElement,
  type HtmlNode,
} from './html-tree.ts'
import { hasBlockStyle, readDirection, readStyle } from './inline-style.ts'

const gutterClass = /\b(?:lnt?|line[-_]?(?:nos?|nums?|numbers?)|gutter|blob-num|crayon-nums)\b/i
const codeCellClass = /\b(?:blob|rouge|hljs-ln|crayon)-code\b/
const lineClass = /(?:^|\s)(?:(?:code|token|cm|ec|highlight)-)?line(?:\s|$)/

const hasOnlyDigits = (element: HtmlElement): boolean => /^[\d\s]*$/.test(rawText([element]))

function isLineNumber(element: HtmlElement): boolean {
  // Prism and highlight.js have similar classes on the code itself.
  if (!asElement(element, 'span', 'a', 'div') || !hasOnlyDigits(element)) return false
  if (/hljs-ln-line|code-line/.test(attribute(element, 'class'))) return false
  return (
    gutterClass.test(attribute(element, 'class')) || readStyle(element, 'user-select') === 'none'
  )
}

const isControl = (element: HtmlElement): boolean =>
  /^(?:button|svg)$/.test(element.name) || attribute(element, 'role') === 'button'

function readRows({ name, children }: HtmlElement): HtmlElement[][] {
  const elements = children.filter(isElement)
  return name === 'tr' ? [elements] : elements.flatMap(readRows)
}

/** @returns undefined unless the table only puts line numbers beside code. */
function findCodeCells(table: HtmlElement): HtmlElement[] | undefined {
  if (table.children.some((child) => asElement(child, 'caption'))) return undefined
  const rows = readRows(table)
  const hasPre = (cell: HtmlElement): boolean => containsElement([cell], 'pre')
  function isCodeRow(row: readonly HtmlElement[]): boolean {
    const gutters = row.slice(0, -1)
    const code = row.at(-1)
    if (code === undefined || !gutters.every(hasOnlyDigits)) return false
    const classes = attribute(code, 'class')
    if (codeCellClass.test(classes)) return true
    const [gutter] = gutters
    // Browsers do not copy a gutter that cannot be selected.
    if (gutter === undefined) return classes === 'code' && rows.length === 1
    if (gutterClass.test(attribute(gutter, 'class')))
      return /\bcode\b/.test(classes) || hasPre(code)
    if (rows.length > 1 || !hasPre(code)) return false
    const numbers = (readLines(gutter).match(/\d+/g) ?? []).map(Number)
    const isCounting = numbers.every((number, index) => number - index === numbers[0])
    return isCounting && (numbers.length > 1 || (hasPre(gutter) && (numbers[0] ?? 1) === 1))
  }
  return rows.length > 0 && rows.every(isCodeRow) ? rows.flatMap((row) => row.slice(-1)) : undefined
}

/** Highlighters end a line with a newline, an element of its own, or both. */
function readLines(root: HtmlElement, label?: HtmlElement): string {
  const parts: string[] = []
  let needsBreak = false
  const isInLine = (): boolean => parts.at(-1)?.endsWith('\n') === false
  function write(text: string): void {
    if (needsBreak && !/^\r?\n/.test(text)) parts.push('\n')
    needsBreak = false
    if (text !== '') parts.push(text)
  }
  function visit(element: HtmlElement, isLine: boolean): void {
    const isMarkedLine =
      lineClass.test(attribute(element, 'class')) ||
      /^(?:td|li)$/.test(element.name) ||
      'data-line' in element.attribs
    if ((isLine || isMarkedLine) && (needsBreak || isInLine())) write('\n')
    const start = parts.length
    visitChildren(element)
    if (isLine || isMarkedLine)
      needsBreak ||= isInLine() || (isMarkedLine && parts.length === start)
  }
  function visitChildren(parent: HtmlElement): void {
    const direction = readDirection(parent)
    const children = (parent.name === 'table' && findCodeCells(parent)) || parent.children
    const hasOnlyBlocks =
      children.some(isElement) &&
      children.every((child) => !hasContent(child) || asElement(child, 'div', 'pre', 'li'))
    for (const child of children) {
      if (isText(child) && !hasOnlyBlocks) write(child.data)
      if (!isElement(child) || child === label || invisibleElements.has(child.name)) continue
      if (isControl(child) || ((needsBreak || !isInLine()) && isLineNumber(child))) continue
      const isBlock = blockNames.has(child.name) || hasBlockStyle(child)
      if (child.name === 'br') write('\n')
      else if (!isUnmarkedLineNumber(child, parent))
        visit(child, direction === undefined ? isBlock : direction === 'column')
    }
  }
  visitChildren(root)
  return parts.join('')
}

/** As in `<div class="flex"><span>1</span><div>code</div></div>`. */
function isUnmarkedLineNumber(element: HtmlElement, row: HtmlElement): boolean {
  const [first, second] = row.children
  if (first !== element || row.children.length !== 2 || !/^\d+$/.test(rawText([element])))
    return false
  return (
    (row.name === 'div' && element.name === 'span' && asElement(second, 'div') !== undefined) ||
    readStyle(element, 'display') === 'table-cell'
  )
}

const languageName = /^[\w+#-]+$/

/** The language as set by WordPress, its plugins, Prism and highlight.js. */
function readLanguage(element: HtmlElement): string[] {
  const names = ['data-lang', 'data-language', 'data-enlighter-language', 'lang'].map((name) =>
    attribute(element, name),
  )
  const [, named = ''] =
    /(?:(?:language|lang)[-:]|brush:\s*)([\w+#-]+)/.exec(attribute(element, 'class')) ?? []
  return [...names, named].filter((name) => languageName.test(name))
}

/** Rouge, Sphinx, GitHub and Hexo name the language on an element around the code. */
function readWrapperLanguage({ parent }: HtmlElement): string | undefined {
  const classes = [parent, parent?.parent].map((node) =>
    node && isElement(node) ? attribute(node, 'class') : '',
  )
  return (
    /(?:^|\s)(?:language-|highlight-source-|highlight-(?=\S+ notranslate)(?!default))([\w+#]+)/.exec(
      classes.join(' '),
    )?.[1] ??
    (asElement(parent ?? undefined, 'figure') && /^highlight (\w+)$/.exec(classes[0] ?? '')?.[1])
  )
}

/** Chat applications put a header with the language inside `<pre>`, above the code. */
function findLanguageLabel(elements: readonly HtmlElement[]): HtmlElement | undefined {
  const codeAt = elements.findIndex(
    (each) => each.name === 'code' || /\bcm-content\b/.test(attribute(each, 'class')),
  )
  const code = elements[codeAt]
  if (code === undefined) return undefined
  const before = elements.slice(0, codeAt)
  const label = before.find(
    (each) =>
      each.name === 'div' &&
      !flattenElements([each]).includes(code) &&
      rawText([each]).trim() !== '',
  )
  const text = label ? readLines(label).trim() : ''
  const isHeader = before.some(isControl) || code.name !== 'code' || readLanguage(code).length > 0
  return isHeader && languageName.test(text) ? label : undefined
}

function isCodeBlock(element: HtmlElement): boolean {
  if (element.name === 'table') return findCodeCells(element) !== undefined
  if (element.name !== 'code') return element.name === 'pre'
  // A selection within a code block may be copied without its `<pre>`.
  return /^pre/.test(readStyle(element, 'white-space')) && readLines(element).trim().includes('\n')
}

/** @returns undefined unless the element is a code block. */
export function readCodeBlock(
  element: HtmlElement,
): { code: string; language: string; images: HtmlElement[] } | undefined {
  if (!isCodeBlock(element)) return undefined
  const elements = flattenElements([element])
  const label = element.name === 'pre' ? findLanguageLabel(elements) : undefined
  const [named] = elements.filter((each) => asElement(each, 'pre', 'code')).flatMap(readLanguage)
  const language = named ?? (label && readLines(label).trim()) ?? readWrapperLanguage(element) ?? ''
  const code = readLines(element, label)
    .replace(/^(?:[ \t]*\n)+/, '')
    .trimEnd()
  return {
    // Outside `<pre>`, highlighters indent with no-break spaces.
    code: element.name === 'table' ? code.replaceAll('\u00a0', ' ') : code,
    language: language.toLowerCase(),
    images: elements.filter(({ name }) => name === 'img'),
  }
}

/** Replaces each code block with a `<pre>` that has only its text. */
export function simplifyCodeBlocks(nodes: readonly HtmlNode[]): HtmlNode[] {
  return nodes.flatMap((node): HtmlNode[] => {
    if (!isElement(node)) return [node]
    const block = readCodeBlock(node)
    if (block)
      return [
        createElement('pre', createText(block.code), { lang: block.language }),
        ...block.images,
      ]
    const children = simplifyCodeBlocks(node.children)
    const hasCode = children.some((child) => asElement(child, 'pre'))
    const isCodeButton = (child: HtmlElement): boolean =>
      child.name === 'button' &&
      (hasCode ||
        /^copy(?: code)?$/i.test(rawText([child]).trim()) ||
        /copy|clipboard/i.test(attribute(child, 'class') + attribute(child, 'aria-label')))
    // A button within a sentence is one of its words.
    const isSentence = children.some((child) => isText(child) && hasContent(child))
    node.children = children.filter(
      (child) => isSentence || !isElement(child) || !isCodeButton(child),
    )
    return [node]
  })
}
