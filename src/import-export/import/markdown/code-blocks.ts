/**
 * Python-Markdown declares the language of indented code in a hidden first line. Such code becomes a fenced block.
 *
 *         :::python              ```python
 *         print(1)       ──▶     print(1)
 *                                ```
 *
 * The same applies to `#!python` without a path.
 */

import { isInside } from '../../../content/syntax/markdown-code.ts'
import { literalRanges } from '../text/literals.ts'

const languageLine = /^((?: {4}|\t)+)(?::::+|#!)([\w+#.-]+)([ \t]+hl_lines=\S[^\n]*)?[ \t]*$/

export function withCodeLanguages(text: string): string {
  if (!/^[ \t]+(?::::|#!)\w/m.test(text)) return text
  const lines = text.split('\n')
  const literals = literalRanges(text)
  const lineEnds = Array.from(text.matchAll(/\n/g), ({ index }) => index)
  const output: string[] = []
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? ''
    const [, indent = '', language = '', highlighted = ''] = languageLine.exec(line) ?? []
    const isFirst =
      indent !== '' &&
      (lines[at - 1] ?? '').trim() === '' &&
      !isInside(literals, lineEnds[at - 1] ?? -1)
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
    output.push(...[fence + language + highlighted, ...code, fence].map((item) => outer + item))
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
