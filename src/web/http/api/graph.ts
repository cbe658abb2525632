/** `/api/graph`: traverses the relations of published posts. */

import { z } from 'zod'

import { typeKey } from '../../../../buckets/posts/fields/relations.ts'
import { limits } from '../../../common/limits.ts'
import { walkGraph } from '../queries/graph-walk.ts'
import { requireFound } from '../request/problem.ts'
import { endpoint, integerParam, type Endpoint } from './endpoint.ts'
import { defineResponse } from './schema-names.ts'

/** The limits of one traversal. */
const graphDepthMax = 5
const graphNodesMax = 1_000

const graphSchema = defineResponse('Graph', 'A graph of posts and related items.', {
  nodes: z.array(
    z.object({
      id: z.string().describe('`post:ID`, or the target as it is written in relations.'),
      kind: z.enum(['post', 'tag', 'person', 'media', 'site', 'kind', 'web']),
      title: z.string(),
      path: z
        .string()
        .nullable()
        .describe('The location of the node’s page, or null if it has none.'),
      depth: z.int().min(0).describe('The distance from the start node.'),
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
    .describe(
      'Nodes whose relations were not fully read, because `limit` or the time limit was reached.',
    ),
})

const fromError = 'from must be a node, such as post:ID or tag:riak.'

export const graphEndpoints: readonly Endpoint[] = [
  endpoint({
    id: 'walkGraph',
    at: 'GET /api/graph',
    summary: 'Traverse the relations of published posts.',
    details:
      'The traversal is breadth-first. If the result is partial, `unfinished` lists the nodes to continue from.',
    scope: 'none',
    query: z.object({
      from: z
        .string({ error: fromError })
        .min(1, { error: fromError })
        .max(limits.urlCharsMax, { error: `from: at most ${limits.urlCharsMax} characters.` })
        .describe('The start node: `post:ID`, `post:SLUG`, `tag:KEY` or a URL.'),
      follow: z
        .string()
        .max(limits.urlCharsMax, { error: `follow: at most ${limits.urlCharsMax} characters.` })
        .describe(
          'Comma-separated relation types, such as `cites,part-of`. Defaults to all except `tagged` and `written-by`.',
        )
        .default(''),
      direction: z
        .enum(['in', 'out', 'both'], { error: 'direction must be in, out or both.' })
        .describe('`out` follows a post’s own relations; `in` follows relations that point to it.')
        .default('both'),
      depth: integerParam('depth', graphDepthMax)
        .default(1)
        .describe('The maximum distance from the start node.'),
      limit: integerParam('limit', graphNodesMax)
        .default(200)
        .describe('The maximum number of nodes.'),
    }),
    response: graphSchema,
    statuses: { 200: 'Nodes and relations, the nearest first.' },
    errorCodes: ['BLOG_NOT_FOUND'],
    async run({ web, query }) {
      const follow = query.follow.split(',').map(typeKey)
      const graph = await walkGraph(web, { ...query, follow: follow.filter((type) => type !== '') })
      return { value: requireFound(graph) }
    },
  }),
]
