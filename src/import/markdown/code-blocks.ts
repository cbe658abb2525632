/**
 * Converts code block titles and languages. A title in the info string becomes a caption above the block.
 *
 *     ```js:src/a.js              Qiita, Zenn, Gatsby         *src/a.js*
 *     ```js title="src/a.js"      Docusaurus, MkDocs    ──▶
 *     ```js [src/a.js]            VitePress                   ```js
 */

import { escapeMarkdown } from '../html/escape-markdown.ts'
import { fencedRanges, applyEdits, type Edit } from '../text/fences.ts'

const opening = /^([ \t]*)([`~]{3,})([^\n]*)/
/** Excludes VuePress options such as `js:no-line-numbers`. */
const colonTitle =
  /^((?:diff +)?[\w+#.-]*):(?!(?:no-)?line-numbers|v-pre|(?:no-)?collapsed-lines)(?:title=)?("[^"]+"|[^\s{][^{]*)/
const titleAttribute = /(?:^|[\s{,])(?:title|filename)=(?:"([^"]+)"|'([^']+)'|([^\s"'{},]+))/
const bracketTitle = /[ \t]\[([^[\]]*\p{L}[^[\]]*)\]/u

export function withCodeTitles(text: string): string {
  const edits = fencedRanges(text, 'indented').map(([start]): Edit => {
    const [line = '', indent = '', fence = '', info = ''] = opening.exec(text.slice(start)) ?? []
    const { title, rest } = extractTitle(info.trim())
    if (title === '') return [start, start, undefined]
    const gap = text.slice(text.lastIndexOf('\n', start - 2) + 1, start).trim() === '' ? '' : '\n'
    return [
      start,
      start + line.length,
      `${gap}${indent}*${escapeMarkdown(title)}*\n\n${indent}${fence}${rest}`,
    ]
  })
  return applyEdits(text, edits)
}

function extractTitle(info: string): { readonly title: string; readonly rest: string } {
  const colon = colonTitle.exec(info)
  if (colon !== null) {
    const [fullMatch, language = '', title = ''] = colon
    return {
      title: title.replace(/^"|"$/g, '').trim(),
      rest: language + info.slice(fullMatch.length),
    }
  }
  const [fullMatch = '', double, single, plain] =
    titleAttribute.exec(info) ?? bracketTitle.exec(info) ?? []
  const title = double ?? single ?? plain ?? ''
  return { title: title.trim(), rest: info.replace(fullMatch, '').trim() }
}

/*
 * Python-Markdown declares the language of indented code in a hidden first line. Such code becomes a fenced block.
 *
 *         :::python              ```python
 *         print(1)       ──▶     print(1)
 *                                ```
 *
 * The same applies to `#!python` without a path.
 */

const languageLine = /^((?: {4}|\t)+)(?::::+|#!)([\w+#.-]+)(?:[ \t]+hl_lines=\S[^\n]*)?[ \t]*$/

export function withCodeLanguages(text: string): string {
  if (!/^[ \t]+(?::::|#!)\w/m.test(text)) return text
  const lines = text.split('\n')
  const output: string[] = []
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? ''
    const [, indent = '', language = ''] = languageLine.exec(line) ?? []
    const isFirst = indent !== '' && (lines[at - 1] ?? '').trim() === ''
    const end = isFirst ? findBlockEnd(lines, at + 1, indent) : at
    const code = lines.slice(at + 1, end).map((item) => item.slice(indent.length))
    // A closing `:::` means that this is a callout inside a list, not code.
    if (code.length === 0 || code.some((item) => /^:{3,}\s*$/.test(item))) {
      const next = Math.max(end, at + 1)
      output.push(...lines.slice(at, next))
      at = next - 1
      continue
    }
    const outer = indent.replace(/(?: {4}|\t)$/, '')
    const fence = code.some((item) => item.includes('```')) ? '~~~~' : '```'
    output.push(...[fence + language, ...code, fence].map((item) => outer + item))
    at = end - 1
  }
  return output.join('\n')
}

/** Returns the index after the last line with this indentation. */
function findBlockEnd(lines: readonly string[], from: number, indent: string): number {
  let end = from
  for (let at = from; at < lines.length; at += 1) {
    const line = lines[at] ?? ''
    if (line.startsWith(indent)) end = at + 1
    else if (line.trim() !== '') break
  }
  return end
}
