/** `/api/search`: what `/search` finds, for programs. */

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

const foundSchema = answers('Found', 'Posts that were found, the best first.', {
  posts: z.array(
    z.object({
      ...entryFields,
      snippet: z.string().describe('HTML: a part of the text, what was found in `<mark>`.'),
    }),
  ),
  next: nextSchema,
  total: z.int().min(0),
  isLoose: z.boolean().describe('No post has all of the words: these have some.'),
  meant: z.string().nullable().describe('What was looked for instead, where a word is unknown.'),
  isWhole: z
    .boolean()
    .describe('False while posts are still being read: more may be found in a moment.'),
})

const allowed = `q holds 1 to ${limits.searchQueryCharsMax} characters to search for.`

function offsetOfCursor(cursor: string): number {
  const offset = Number(cursorForm.exec(cursor)?.[1] ?? NaN)
  if (offset <= limits.searchResultsMax) return offset
  throw new WebError('BLOG_BAD_PARAMETER', 'cursor is the next of the page before.')
}

/** The snippet is HTML: text, escaped, with what was found in `<mark>`. */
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
        .describe('Words, forgiving typing errors; `"in quotes"` as they stand.'),
    }),
    answer: foundSchema,
    statuses: { 200: 'A page of them.' },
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
