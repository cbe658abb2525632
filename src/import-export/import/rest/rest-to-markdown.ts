/**
 * Converts the reStructuredText of Pelican and Nikola to Markdown with front matter.
 *
 *     To Porto                       Title: To Porto
 *     ########                       date: 2019-03-05
 *     :date: 2019-03-05      ──▶
 *                                    By `train`, [slowly](https://a.example/).
 *     By ``train``, slowly_.
 *
 *     .. _slowly: https://a.example/
 *
 * A document that is nested too deeply is left unchanged.
 */

import { imageHtml } from '../html/escape-html.ts'
import { removeHiddenElements } from '../html/hidden-elements.ts'
import { htmlToMarkdown } from '../html/html-to-markdown.ts'
import type { Note } from '../text/notes.ts'
import { blocksHtml, alertStart, alertEnd } from './rest-blocks.ts'
import { inlineHtml, footnoteStart, footnoteEnd, type References } from './rest-inline.ts'

/** Detects directives and links, because Nikola stores reStructuredText in `.txt` files. */
const restSyntax =
  /^\.\. (?:[\w:-]+::|_[^:\n]{1,200}:)(?: |$)|^__ \S|(?<!`)`[^`\n]{1,500}`__?(?![\w`])/m

/** Whether the file is reStructuredText (reST). */
export const isRest = (path: string, text: string): boolean =>
  /\.re?st$/i.test(path) || (/\.txt$/i.test(path) && restSyntax.test(text))

/** Also consumes the blank line after the marker, so that the alert's text follows directly. */
const alertMarker = new RegExp(`${alertStart}(\\w+)${alertEnd}(?:\\n[ >]*>[ \\t]*(?=\\n))?`, 'g')

/**
 * @param source - has LF line endings.
 * @param notes - receives unsupported directives.
 */
export function restToMarkdown(source: string, notes: Note[] = []): string {
  const { head, title, rest } = extractMetadata(source.replace(/\t/g, '        '))
  const text = {
    ...collectReferences(rest),
    notes,
    levels: [],
    firstLevel: title === '' ? 1 : 2,
    depth: 0,
    definitions: { notes: 0 },
  }
  const body = htmlToMarkdown(
    removeHiddenElements(blocksHtml(rest.split('\n'), text), 'html', notes),
  )
  const rendered = (body ?? rest)
    .replace(alertMarker, '[!$1]')
    .replaceAll(footnoteStart, '[^')
    .replaceAll(footnoteEnd, ']')
  return head.length === 0 ? rendered : `${head.join('\n')}\n\n${rendered}`
}

/** Nikola stores metadata in comments, and Pelican in a field list below the title. */
function extractMetadata(text: string): { head: readonly string[]; title: string; rest: string } {
  const [comments = ''] = /^\s*(?:\.\. [\w-]+:(?: [^\n]*)?\n)+/.exec(text) ?? []
  const isNikola = /^[^\S\n]*\.\. (?:title|slug|date):/m.test(comments)
  if (isNikola) {
    const [, title = ''] = /^[^\S\n]*\.\. title: *(.*)$/m.exec(comments) ?? []
    return { head: comments.trim().split('\n'), title, rest: text.slice(comments.length) }
  }
  const found =
    /^\s*(?!\s)(?:([^\w\s])\1*[ ]*\n)?[ ]*(?! )([^\n]+)\n([^\w\s])\3*[ ]*\n\s*((?::[\w-]+:[^\n]*\n(?: [^\n]+\n)*)+)/.exec(
      text,
    )
  if (found === null) return { head: [], title: '', rest: text }
  const [fullMatch, , title = '', , fields = ''] = found
  const lines = fields
    .replace(/\n[ ]+/g, ' ')
    .trim()
    .split('\n')
    .map((line) => line.replace(/^:([\w-]+):/, '$1:'))
  const plain = title.trim().replace(/``([^`]*)``/g, '$1')
  const head = /^:title:/im.test(fields) ? lines : [`Title: ${plain}`, ...lines]
  return { head, title, rest: text.slice(fullMatch.length) }
}

function collectReferences(text: string): References {
  const links = new Map<string, string>()
  const anonymous: string[] = []
  for (const [, name = '', value = ''] of text.matchAll(
    /^ *\.\. _(`[^`\n]+`|(?:[^:\n\\]|\\.|:(?! ))+):(?: +|\n +)(\S.*)$/gm,
  )) {
    const plain = name.replace(/[`\\]/g, '').toLowerCase()
    const url = value.trim().replace(/\\(.)/g, '$1')
    if (plain === '_') anonymous.push(url)
    else links.set(plain, url)
  }
  for (const [, url = ''] of text.matchAll(/^ *__ (\S+)$/gm)) anonymous.push(url)
  const counter = { notes: 0 }
  const substitutions = new Map<string, string>()
  const known = { links, anonymous: [], substitutions, counter }
  for (const [, name = '', kind, value = ''] of text.matchAll(
    /^ *\.\. \|([^|\n]+)\| (replace|image):: *(.*)$/gm,
  )) {
    substitutions.set(
      name,
      kind === 'image' ? imageHtml(value.trim(), name) : inlineHtml(value, known),
    )
  }
  return { links, anonymous, substitutions, counter }
}
