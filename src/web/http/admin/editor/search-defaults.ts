/** What search engines and link previews get while the fields under “Search and sharing” are empty. */

import { oneLine, unescapeHtml } from '../../../../common/encoding/text.ts'
import {
  descriptionCharsMax,
  excerpt,
  leadText,
} from '../../../../content/markdown/html-fragments.ts'
import { isHeavyPost, renderPost } from '../../../../content/markdown/markdown.ts'
import type { PostFormValues } from './post-form.ts'

/** Opening the editor renders only this much of the body. */
const startCharsMax = 4_000

function renderStart(body: string): string {
  const start = body.slice(0, startCharsMax)
  return isHeavyPost(start) ? '' : renderPost(start, { highlightsSyntax: false }).html
}

/** @param html - the rendered body. */
export function readSearchDefaults(
  { title, summary, body }: Pick<PostFormValues, 'title' | 'summary' | 'body'>,
  html: string = renderStart(body),
): Record<'metaTitle' | 'metaDescription' | 'socialImage', string> {
  return {
    metaTitle: oneLine(title),
    metaDescription: excerpt(oneLine(summary) || leadText(html), descriptionCharsMax),
    socialImage: unescapeHtml(/<img (?:[^>]*? )?src="(?!data:)([^"]+)"/.exec(html)?.[1] ?? ''),
  }
}
