/** Serialises Temml's tree without inline styles, which the content security policy blocks. See `math.css`. */

import { escapeHtml } from '../../../common/encoding/text.ts'
import { listChildren, type MathNode } from './temml.ts'

/** The class that replaces each declaration. Others only fine-tune spacing, and are dropped. */
const styleClasses: readonly (readonly [RegExp, string])[] = [
  [/^paddingLeft:0(?:em)?$/, 'tml-flush-left'],
  [/^paddingRight:0(?:em)?$/, 'tml-flush-right'],
  [/^paddingLeft:1em/, 'tml-gap'],
  [/^marginLeft:-/, 'tml-tight'],
  [/^textAlign:left/, 'tml-left'],
  [/^justifyContent:center/, 'tml-clap'],
  [/^position:relative/, 'tml-llap'],
  [/^border:/, 'tml-fbox'],
  [/^borderTop:/, 'tml-rule-top'],
  [/^borderRight:/, 'tml-rule-right'],
  [/^borderBottom:/, 'tml-rule-bottom'],
  [/^borderLeft:/, 'tml-rule-left'],
  [/^border.*dashed/, 'tml-dashed'],
  [/font-?weight:bold/i, 'tml-bold'],
  [/^font-style:italic/, 'tml-italic'],
  [/^transform:scaleX/, 'tml-mirrored'],
]

/** These declarations have equivalent attributes. */
const styleAttributes: Readonly<Record<string, string>> = {
  color: 'mathcolor',
  mathDepth: 'scriptlevel',
  'math-depth': 'scriptlevel',
}

function serializeAttributes({ attributes = {}, classes = [], style = {} }: MathNode): string {
  const output = new Map<string, string>()
  const names = classes.filter(Boolean)
  for (const [name, value] of [...Object.entries(style), ...Object.entries(attributes)]) {
    if (value === undefined || value === null || name === 'id') continue
    if (name in attributes && name !== 'style') output.set(name, String(value))
    else if (name in styleAttributes) output.set(styleAttributes[name] ?? name, String(value))
    else if (typeof value === 'string' && value !== '') {
      const declaration = `${name}:${value}`
      for (const [pattern, replacement] of styleClasses)
        if (pattern.test(declaration)) names.push(replacement)
    }
  }
  if (names.length > 0) output.set('class', names.join(' '))
  let html = ''
  for (const [name, value] of output) html += ` ${name}="${escapeHtml(value)}"`
  return html
}

/** Chromium has no `<menclose>`. With these elements, the line also shows in feed readers, which lack our CSS. */
const lineElements: Readonly<Record<string, string>> = { top: 'mover', bottom: 'munder' }

/** @param isInRow - whether the parent is an `<mrow>`, where a fragment needs no element of its own. */
export function serializeMathml(node: MathNode, isInRow = false): string {
  if (node.text !== undefined) return escapeHtml(node.text)
  const { type = 'mrow' } = node
  const content = listChildren(node)
    .map((child) => serializeMathml(child, type === 'mrow'))
    .join('')
  const attributes = serializeAttributes(node)
  if (node.type === undefined && attributes === '' && isInRow) return content
  const line = lineElements[String(node.attributes?.['notation'])]
  return line === undefined
    ? `<${type}${attributes}>${content}</${type}>`
    : `<${line}${attributes}><mrow>${content}</mrow><mo>‾</mo></${line}>`
}
