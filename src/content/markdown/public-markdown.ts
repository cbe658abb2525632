/** The Markdown that the API serves without a token. */

import { removeHiddenParts } from '../syntax/hidden-parts.ts'
import type { Rendering } from '../syntax/render-result.ts'

const blockTag =
  / ?(<\/?(?:p|h[1-6r]|div|section|blockquote|[uod]l|li|d[dt]|figure|figcaption|details|summary|table|t[dhr]|thead|tbody|audio|video|br)(?: [^<>]*)?>) ?/g

/** Removes the whitespace and empty paragraphs that a browser would not show. */
function normaliseHtml(html: string): string {
  const parts = html.split(/(<pre[ >].*?<\/pre>)/s)
  return parts
    .map((part, at) =>
      at % 2 === 1
        ? part
        : part
            .replace(/[ \t\n]+/g, ' ')
            .replace(blockTag, '$1')
            .replace(/<p><\/p>|^ | $/g, ''),
    )
    .join('')
}

/**
 * @param render - returns undefined if it fails. The page then shows `removeHiddenParts(source)` as text.
 * @returns the source without its hidden parts, or its sanitised HTML if that Markdown would render differently or still
 *   hide something.
 */
export async function toPublicMarkdown(
  source: string,
  render: (markdown: string) => Promise<Rendering | undefined>,
): Promise<string> {
  const original = await render(source)
  if (original?.hasHiddenParts === false) return source
  const markdown = removeHiddenParts(source)
  if (original === undefined) return markdown
  const result = markdown === source ? original : await render(markdown)
  const isFaithful =
    result?.hasHiddenParts === false && normaliseHtml(result.html) === normaliseHtml(original.html)
  return isFaithful ? markdown : original.html
}
