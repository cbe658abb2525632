/** Places the Markdown block that replaces a template tag, so that it stays in the tag's list item or quotation. */

import type { Range } from '../../../content/syntax/markdown-code.ts'

const lookbehindChars = 4_000
const containerMarkers = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)])(?=[ \t]))*/

/**
 * @param range - from the opening tag to the end of the closing tag.
 * @param render - receives a function that removes the container's markers from the lines of the tag's content.
 * @returns the offset at which the replacement starts, and the replacement.
 */
export function placeBlock(
  text: string,
  [start, end]: Range,
  render: (dedent: (content: string) => string) => string,
): readonly [start: number, block: string] {
  const above = text.slice(Math.max(0, start - lookbehindChars), start).split('\n')
  const before = above.pop() ?? ''
  const [markers = ''] = containerMarkers.exec(before) ?? []
  const prefix = markers.replace(/[^\t>]/g, ' ')
  const block = render((content) => {
    const lines = content.split('\n')
    const isIndented = lines.every((line) => line.startsWith(prefix) || prefix.startsWith(line))
    return isIndented
      ? lines
          .map((line) => line.slice(prefix.length))
          .join('\n')
          .replace(/\n$/, '')
      : content
  })
  if (!block.includes('\n')) return [start, block]
  const closed = /^[ \t]*\S/.test(text.slice(end, end + 100)) ? `${block}\n` : block
  const parent = above.findLast((line) => line.trim() !== '' && !line.startsWith(prefix)) ?? ''
  // Outside a list, an indented fence would itself be shown as code.
  if (before.trim() === '' && !/^\s*(?:[-*+]|\d+[.)]|:)\s/.test(parent))
    return [start - before.length, closed]
  return [start, `${before === markers ? '' : '\n'}${closed}`.replaceAll('\n', `\n${prefix}`)]
}
