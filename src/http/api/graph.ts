/** `/api/graph`: a walk along the relations of published posts. */

import { z } from 'zod'

import { typeKey } from '../../../buckets/relations.ts'
import { limits } from '../../kernel/limits.ts'
import { walkGraph } from '../queries/graph-walk.ts'
import { requireFound } from '../request/problem.ts'
import { endpoint, wholeNumber, type Endpoint } from './endpoint.ts'
import { answers } from './schema-names.ts'

/** One walk along relations: how far, and how many nodes. */
const graphDepthMax = 5
const graphNodesMax = 1_000

const graphSchema = answers('Graph', 'Posts and what they are related to.', {
  nodes: z.array(
    z.object({
      id: z.string().describe('`post:ID`, or the target as relations name it.'),
      kind: z.enum(['post', 'tag', 'person', 'media', 'site', 'kind', 'web']),
      title: z.string(),
      path: z.string().nullable().describe('Where it is; null: it has no page.'),
      depth: z.int().min(0).describe('Steps from the start.'),
    }),
  ),
  relations: z.array(
    z.object({
      from: z.string(),
      to: z.string(),
      type: z.string(),
      properties: z.record(z.string(), z.union([z.string(), z.number()])).exactOptional(),
    }),
  ),
  unfinished: z
    .array(z.string())
    .describe('Nodes with relations that were not read: `limit` or the time was reached.'),
})

export const graphEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'walkGraph',
    at: 'GET /api/graph',
    summary: 'Follow the relations of published posts from one of them.',
    details:
      'Breadth first. An answer may be a part: `unfinished` names the nodes from which more leads on.',
    scope: 'none',
    query: z.object({
      from: z
        .string({ error: 'from is a node, such as post:ID or tag:riak.' })
        .min(1, { error: 'from is a node, such as post:ID or tag:riak.' })
        .max(limits.urlCharsMax, { error: `from: at most ${limits.urlCharsMax} characters.` })
        .describe('`post:ID`, `post:ADDRESS`, `tag:KEY`, or an address on the web.'),
      follow: z
        .string()
        .max(limits.urlCharsMax, { error: `follow: at most ${limits.urlCharsMax} characters.` })
        .describe(
          'Types, with commas between them, such as `cites,part-of`. Absent: all but `tagged` and `written-by`.',
        )
        .default(''),
      direction: z
        .enum(['in', 'out', 'both'], { error: 'direction is in, out or both.' })
        .describe('`out`: what a post says of others; `in`: what others say of it.')
        .default('both'),
      depth: wholeNumber('depth', graphDepthMax).default(1).describe('Steps from the start.'),
      limit: wholeNumber('limit', graphNodesMax).default(200).describe('Nodes at most.'),
    }),
    answer: graphSchema,
    statuses: { 200: 'Nodes and relations, the nearest first.' },
    fails: ['BLOG_NOT_FOUND'],
    async run({ web, query }) {
      const follow = query.follow.split(',').map(typeKey)
      const graph = await walkGraph(web, { ...query, follow: follow.filter((type) => type !== '') })
      return { value: requireFound(graph) }
    },
  }),
]
