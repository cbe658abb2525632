/** The cursors and snippets of search results, for the API and the library. */

import { limits } from '../common/limits.ts'
import { escapeHtml } from '../common/encoding/text.ts'
import type { SearchOptions, SearchResult } from './search.ts'

/** An offset into the results. New posts may shift them between two pages. */
const cursorPattern = /^found-(\d{1,4})$/

/** @returns undefined if the cursor is invalid. */
export function parseOffset(cursor = 'found-0'): number | undefined {
  const offset = Number(cursorPattern.exec(cursor)?.[1] ?? NaN)
  return offset <= limits.searchResultsMax ? offset : undefined
}

export function formatNextCursor({ offset, limit }: SearchOptions, total: number): string | null {
  const next = offset + limit
  return next < Math.min(total, limits.searchResultsMax) ? `found-${String(next)}` : null
}

/** Escaped HTML with the matches in `<mark>`. */
export function renderSnippet(result: SearchResult): string {
  return result.text
    .map(({ text, isMatch }) => (isMatch ? `<mark>${escapeHtml(text)}</mark>` : escapeHtml(text)))
    .join('')
}
