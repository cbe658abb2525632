/** Adds to the clipboard's plain text the meaning that only its HTML has: `10³`, `~~5~~6`, `東(とう)` and list numbers. */

import { unescapeHtml } from '../../../../common/encoding/text.ts'
import {
  decodeSymbolFont,
  hasSymbolFont,
  readScriptStyle,
  writeScript,
} from '../../../../content/syntax/styled-text.ts'

interface OpenElement {
  readonly name: string
  readonly attributes: string
  /** The number of a list's next item, or NaN if it is unknown or not decimal. */
  number: number
}

/** These keep the cost linear. The first limits what only the plain text has, such as list markers and URLs. */
const skippedCharsMax = 200
const ancestorsMax = 20

const tokens =
  /<!--[^]*?(?:-->|$)|<(style|script|title|annotation)\b[^]*?(?:<\/\1>|$)|<(\/?)([!\w:-]+)\b(?![\w:-])([^<>]*)>|<![^<>]*>|([^<]+)/gi

function annotateRun(run: string, ancestors: readonly OpenElement[]): string {
  const fonts = ancestors.map(({ attributes }) =>
    hasSymbolFont(attributes.replace('face=', 'font:')),
  )
  let text = fonts.findLast((font) => font !== undefined) ? decodeSymbolFont(run) : run
  // Code editors strike through deprecated names with a style.
  const isInPre = ancestors.some(({ name }) => name === 'pre')
  let isDeleted = false
  for (const { name, attributes } of ancestors) {
    const isScript = name === 'sup' || name === 'sub'
    const script = isScript
      ? name
      : /^(?:span|small)$/.test(name) && readScriptStyle(attributes, run)
    if (script) text = writeScript(script, text)
    if (name === 'rt') text = `(${text})`
    isDeleted ||=
      /^(?:del|s|strike)$/.test(name) ||
      (!isInPre && /text-decoration[\w-]*:[^;]{0,30}line-through/.test(attributes))
  }
  return isDeleted ? `~~${text}~~` : text
}

/** Yields the text between tags, with the list marker that precedes it. */
function* readRuns(html: string): Generator<[string, OpenElement[], string]> {
  const open: OpenElement[] = []
  let marker = ''
  for (const [, , slash, tag = '', source = '', content = ''] of html.matchAll(tokens)) {
    const name = tag.toLowerCase()
    const ancestors = open.slice(-ancestorsMax)
    const run = unescapeHtml(content).replace(/\s/g, '')
    if (run !== '') {
      yield [run, ancestors, marker]
      marker = ''
    } else if (slash) {
      open.length -= ancestors.reverse().findIndex((each) => each.name === name) + 1
      if (/^(?:li|ol)$/.test(name)) marker = ''
    } else if (!/^(?:|br|hr|img|input|meta|wbr|p)$/.test(name)) {
      const attributes = unescapeHtml(source)
      const given = /\s(?:start|value)=["']?(-?\d+)/.exec(attributes)?.[1]
      const isDecimal = !/\sreversed|\stype=["']?[ai]|list-style(?:-type)?:(?![^;]*decimal)/i.test(
        attributes,
      )
      const list = name === 'li' && ancestors.findLast((each) => /^[ou]l$/.test(each.name))
      if (list && !Number.isNaN(list.number)) {
        list.number = Number(given ?? list.number) + 1
        marker = isDecimal ? `${list.number - 1}. ` : ''
      }
      // An item needs no end tag.
      if (name === 'li' && open.at(-1)?.name === name) open.pop()
      open.push({ name, attributes, number: name === 'ol' && isDecimal ? Number(given ?? 1) : NaN })
    }
  }
}

/** @param isCode - omits list numbers, because highlighters write lines of code as list items. */
export function annotateText(text: string, html: string, isCode = false): string {
  const compact = text.replace(/\s/g, '')
  const offsets = Array.from(text.matchAll(/\S/g), ({ index }) => index)
  const isPhrase = !text.trim().includes('\n')
  let output = ''
  let written = 0
  let position = 0
  for (const [run, ancestors, marker] of readRuns(html)) {
    const skipped = compact.slice(position, position + run.length + skippedCharsMax).indexOf(run)
    if (skipped < 0) continue
    const start = offsets[position + skipped] ?? 0
    position += skipped + run.length
    // The plain text has notation of its own here.
    if (skipped > 0) continue
    const hasMarker =
      text.slice(start, start + marker.length).replace(/\s/, ' ') === marker &&
      !run.startsWith(marker.trim())
    output += text.slice(written, start) + (hasMarker || isPhrase || isCode ? '' : marker)
    written = (offsets[position - 1] ?? 0) + 1
    output += annotateRun(text.slice(start, written), ancestors)
  }
  return output + text.slice(written)
}
