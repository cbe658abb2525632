/**
 * Adds the paragraphs and line breaks of WordPress's classic editor, which stores them as blank lines and newlines.
 * Disqus does the same.
 *
 * Runs in linear time. Unlike in WordPress, newlines within a written `<p>` are spaces, as in all HTML:
 * such content comes from other editors.
 *
 * Implemented here because `@wordpress/autop` is under the GPL.
 *
 * Source: wordpress-develop src/wp-includes/formatting.php, `wpautop`.
 */

import { trimmedParts } from '../../../common/encoding/text.ts'

const blockNames =
  'table thead tfoot caption col colgroup tbody tr td th div dl dd dt ul ol li pre form map area blockquote address ' +
  'style p h[1-6] hr fieldset legend section article aside hgroup header footer nav figure figcaption details menu ' +
  'summary iframe script object video audio'
const blockTag = new RegExp(`<(/?)(${blockNames.replaceAll(' ', '|')})(?=[\\s/>])[^<>]*>`, 'gi')
/** The content of these elements is left unchanged. */
const untouched = new Set('pre script style p table iframe object video audio'.split(' '))

const oneLineElement = /^(?:li|t[dh]|d[dt]|h[1-6]|figcaption|caption|legend|summary)$/

export function autop(source: string): string {
  // Newlines inside a tag are plain whitespace.
  const text = source.replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/\n/g, ' '))
  const parts: string[] = []
  let at = 0
  let isInLine = false
  /** The currently open `untouched` element and its nesting depth. */
  let openElement: { readonly name: string; depth: number; readonly start: number } | undefined
  for (const tag of text.matchAll(blockTag)) {
    const [fullMatch, slash = '', rawName = ''] = tag
    const name = rawName.toLowerCase()
    if (openElement !== undefined) {
      if (name !== openElement.name) continue
      // A paragraph ends where the next one begins.
      if (slash === '' && name !== 'p') openElement.depth += 1
      else if (slash !== '') openElement.depth -= 1
      if (openElement.depth > 0) continue
      parts.push(text.slice(openElement.start, tag.index + fullMatch.length))
      at = tag.index + fullMatch.length
      openElement = undefined
      continue
    }
    parts.push(wrapParagraphs(text.slice(at, tag.index), isInLine))
    isInLine = slash === '' && oneLineElement.test(name)
    if (slash === '' && untouched.has(name) && !fullMatch.endsWith('/>')) {
      openElement = { name, depth: 1, start: tag.index }
    } else parts.push(fullMatch)
    at = tag.index + fullMatch.length
  }
  // An unclosed element extends to the end of the input.
  parts.push(
    openElement === undefined
      ? wrapParagraphs(text.slice(at), false)
      : text.slice(openElement.start),
  )
  return parts.join('')
}

/** @param isInLine - true inside a list item, cell or heading, where a single paragraph needs no `<p>`. */
function wrapParagraphs(text: string, isInLine: boolean): string {
  if (text.trim() === '') return text === '' ? '' : '\n'
  // A single run of text directly inside a block element is not wrapped in a paragraph.
  const hasSeveral = /\n[ \t]*\n/.test(text.trim())
  const parts = trimmedParts(text, /\n[ \t]*(?:\n[ \t]*)+/)
  const wrapped = parts.map((item) => `<p>${withBreaks(item)}</p>`)
  if (hasSeveral) return wrapped.join('\n')
  if (isInLine) return withBreaks(text.trim())
  return /^\s*\n|\n[^\S\n]*$/.test(text) ? wrapped.join('\n') : withBreaks(text)
}

function withBreaks(text: string): string {
  return text.replace(
    /(<br\s*\/?>)?(?:(?<![ \t])[ \t]+)?\n[ \t]*/gi,
    (_line, tag?: string) => tag ?? '<br />',
  )
}
