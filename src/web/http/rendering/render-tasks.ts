/** The conversions that a render worker can run. The HTML converters are loaded on first use. */

import type { Rendering } from '../../../content/syntax/render-result.ts'
import { renderPost } from '../../../content/markdown/markdown.ts'

export type HtmlTask = 'htmlToMarkdown' | 'pastedToMarkdown' | 'pastedToPattern'
export type RenderTask = 'markdownToHtml' | 'mathMarkdownToHtml' | HtmlTask

export async function runTask(task: RenderTask, source: string): Promise<Rendering | string> {
  if (task === 'markdownToHtml') return renderPost(source)
  if (task === 'mathMarkdownToHtml') return renderPost(source, { math: true })
  return convertHtml(source, task)
}

/**
 * @param html - for `pastedToPattern`, a JSON array of the clipboard's HTML and plain text.
 * @returns for `pastedToMarkdown`, an empty string if the plain text should be used.
 */
export async function convertHtml(html: string, task: HtmlTask): Promise<string> {
  const { createPastedPattern, htmlToMarkdown, pastedToMarkdown } =
    await import('../../../import-export/import/html/pasted.ts')
  if (task === 'pastedToPattern')
    return createPastedPattern(...(JSON.parse(html) as [string, string]))
  if (task === 'pastedToMarkdown') return pastedToMarkdown(html) ?? ''
  const markdown = htmlToMarkdown(html)
  if (markdown === undefined) throw new Error('it is nested too deeply')
  return markdown
}
