/** `/api/search`: the JSON equivalent of `/search`. */

import { z } from 'zod'

import { limits } from '../../kernel/limits.ts'
import type { Piece } from '../../search/query/excerpt.ts'
import type { SearchResult } from '../../search/search.ts'
import { escapeHtml } from '../../kernel/text.ts'
import { requireSearch } from '../pages/search.tsx'
import { WebError } from '../request/problem.ts'
import { normaliseSearchTerms } from '../cache/page-key.ts'
import { endpoint, paging, type Endpoint } from './endpoint.ts'
import { entryFields, entryShape, type EntryShape } from './post-schemas.ts'
import { answers, nextSchema } from './schema-names.ts'

/** An offset into the results. New posts may shift them between two pages. */
const cursorForm = /^found-(\d{1,4})$/

const foundSchema = answers('Found', 'Search results, best match first.', {
  posts: z.array(
    z.object({
      ...entryFields,
      snippet: z.string().describe('An HTML excerpt with the matches in `<mark>`.'),
    }),
  ),
  next: nextSchema,
  total: z.int().min(0),
  isLoose: z
    .boolean()
    .describe('True if no post matches every term, so the results match only some.'),
  meant: z.string().nullable().describe('The corrected query, if a term was unknown.'),
  isWhole: z
    .boolean()
    .describe('False while the index is still being built, when results may be incomplete.'),
})

const allowed = `q must have 1 to ${limits.searchQueryCharsMax} characters.`

function offsetOfCursor(cursor: string): number {
  const offset = Number(cursorForm.exec(cursor)?.[1] ?? NaN)
  if (offset <= limits.searchResultsMax) return offset
  throw new WebError('BLOG_BAD_PARAMETER', 'cursor must be the next value of the previous page.')
}

/** The snippet is escaped HTML with the matches in `<mark>`. */
function foundShape({ post, text }: SearchResult): EntryShape & { readonly snippet: string } {
  const publishedAt = post.publishedAt ?? post.updatedAt
  return { ...entryShape({ ...post, publishedAt }), snippet: text.map(pieceHtml).join('') }
}

function pieceHtml({ text, isMatch }: Piece): string {
  return isMatch ? `<mark>${escapeHtml(text)}</mark>` : escapeHtml(text)
}

export const searchEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'search',
    at: 'GET /api/search',
    summary: 'Search published posts.',
    scope: 'none',
    query: z.object({
      ...paging(limits.apiLimitMax),
      q: z
        .string({ error: allowed })
        .overwrite(normaliseSearchTerms)
        .min(1, { error: allowed })
        .max(limits.searchQueryCharsMax, { error: allowed })
        .describe('Search terms. Typos are tolerated, and `"quoted phrases"` match exactly.'),
    }),
    answer: foundSchema,
    statuses: { 200: 'A page of results.' },
    async run({ web, c, query }) {
      const { q, limit, cursor } = query
      const offset = cursor === undefined ? 0 : offsetOfCursor(cursor)
      const at = { offset, limit }
      const found = await requireSearch(web).find(q, at, c.req.raw.signal)
      const { results, total, isLoose, meant = null, state } = found
      const reached = offset + limit
      const next =
        reached < Math.min(total, limits.searchResultsMax) ? `found-${String(reached)}` : null
      const posts = results.map(foundShape)
      return { value: { posts, next, total, isLoose, meant, isWhole: state.isWhole } }
    },
  }),
]
