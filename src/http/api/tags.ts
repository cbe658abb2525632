/** `/api/tags` and `/api/tags/TAG`. */

import { z } from 'zod'

import { parseTagSegment } from '../urls/links.ts'
import { endpoint, type Endpoint } from './endpoint.ts'
import { someOfPosts, unreadSchema } from './post-schemas.ts'
import { listingQuery, listPosts } from './posts.ts'
import { answers, nextSchema } from './schema-names.ts'

const tagsSchema = answers('Tags', 'Every tag, with how many posts have it.', {
  tags: z.array(
    z.object({
      tag: z.string().describe('Its key.'),
      name: z.string().describe('As it is written.'),
      count: z.int().min(0),
    }),
  ),
})

const tagSchema = answers('TaggedPosts', 'A page of posts with one tag.', {
  tag: z.string().nullable().describe('As it is stored; null: no tag can be spelled so.'),
  posts: someOfPosts,
  next: nextSchema,
  unread: unreadSchema,
})

export const tagEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'listTags',
    at: 'GET /api/tags',
    summary: 'Every tag of a published post.',
    scope: 'none',
    answer: tagsSchema,
    statuses: { 200: 'All of them.' },
    run: async ({ web }) => ({ value: { tags: await web.blog.listings.tags() } }),
  }),
  endpoint({
    id: 'listPostsOfTag',
    at: 'GET /api/tags/{tag}',
    summary: 'Published posts with a tag, newest first.',
    details: 'By any spelling: `Eventual Consistency` is `eventual-consistency`.',
    scope: 'none',
    query: z.object(listingQuery),
    answer: tagSchema,
    statuses: { 200: 'A page of them; of an unknown tag an empty one.' },
    async run({ web, query, param }) {
      const tag = parseTagSegment(param('tag'))
      if (tag === undefined) return { value: { tag: null, posts: [], next: null } }
      return { value: { tag, ...(await listPosts(web, { kind: 'tag', tag }, query)) } }
    },
  }),
]
