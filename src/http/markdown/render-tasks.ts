/** The conversions that a render worker can run. The HTML converters are loaded on first use. */

import { renderPostMarkdown } from './markdown.ts'

export type HtmlTask = 'htmlToMarkdown' | 'pastedToMarkdown'
export type RenderTask = 'markdownToHtml' | 'mathMarkdownToHtml' | HtmlTask

/** @returns for `pastedToMarkdown`, an empty string if the plain text should be used. */
export async function runTask(task: RenderTask, source: string): Promise<string> {
  if (task === 'markdownToHtml') return renderPostMarkdown(source)
  if (task === 'mathMarkdownToHtml') return renderPostMarkdown(source, { math: true })
  const { htmlToMarkdown, pastedToMarkdown } = await import('../../import/html/pasted.ts')
  if (task === 'pastedToMarkdown') return pastedToMarkdown(source) ?? ''
  const markdown = htmlToMarkdown(source)
  if (markdown === undefined) throw new Error('it is nested too deeply')
  return markdown
}
