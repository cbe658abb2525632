/** Finds shortcodes and Liquid blocks that hide or encrypt their content. When in doubt, a tag is not an example. */

import { findCode, isInside, toRange } from '../../../content/syntax/markdown-code.ts'

/** The first group is set in a closing tag, such as `{{% /encrypt %}}`, and the last in a Zola block, whose closing tag has no name. */
const protectingTag =
  /(?:\{\{[<%]|\{%-?)\s*(\/\s*|end)?([\w-]{0,20}?(?:private|secret|encrypt|protect|password|members?[-_]?only|paywall)[\w-]{0,20})(\()?/gi
/** Liquid does not process its content. Hugo's escaped shortcodes do not match `protectingTag`. */
const rawBlock = /\{%-?\s*raw\s*-?%\}(?:(?!\{%-?\s*raw\b)[^])*?\{%-?\s*endraw\b/g

/** Tests for closed fences and one-line code spans on which the dialects agree. Indentation may be only layout. */
function findCertainCode(body: string): (offset: number) => boolean {
  const readings = (['post', 'imported', 'template'] as const).map((dialect) =>
    findCode(body, dialect)
      .filter(({ kind, start, end, isClosed }) =>
        kind === 'span' ? !body.slice(start, end).includes('\n') : isClosed,
      )
      .map(toRange),
  )
  return (offset) => readings.every((ranges) => isInside(ranges, offset))
}

/**
 * @param runsTagsInCode - whether the generator processes tags before Markdown, so that code can be protected too.
 * @returns the name of the section's tag.
 */
export function findProtectedSection(body: string, runsTagsInCode: boolean): string | undefined {
  const tags = [...body.matchAll(protectingTag)]
  const closed = new Set(
    tags.flatMap(([, closing, name, call]) => ((closing ?? call) === undefined ? [] : [name])),
  )
  if (closed.size === 0) return undefined
  const isCode = findCertainCode(body)
  const raw = Array.from(
    body.matchAll(rawBlock),
    ({ 0: block, index }) => [index, index + block.length] as const,
  )
  const isExample = (at: number): boolean => isCode(at) && (!runsTagsInCode || isInside(raw, at))
  return tags.find(({ 2: name, index }) => closed.has(name) && !isExample(index))?.[2]
}
