/** Compares two bodies as the admin does, without a server. */

import { renderPost } from '../../src/content/markdown/markdown.ts'
import { compareBodies, type ComparisonRow } from '../../src/web/http/admin/diff/compare-bodies.ts'
import { english } from '../../src/web/http/i18n/messages.ts'

export function compareMarkdown(
  before: string,
  after: string,
  onRender?: (body: string) => void,
): Promise<readonly ComparisonRow[]> {
  const render = ({ body }: { body: string }) => {
    onRender?.(body)
    return Promise.resolve(renderPost(body, { math: true }))
  }
  const context = { web: { rendered: { render } }, locale: english }
  return compareBodies(context, { body: before, math: true }, { body: after, math: true })
}
