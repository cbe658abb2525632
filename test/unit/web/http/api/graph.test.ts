import { expect, test } from 'vitest'
import { OperationError } from '../../../../../src/common/errors.ts'
import type { Graph } from '../../../../../src/web/http/queries/graph-walk.ts'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { openTestApp } from '../../../../support/test-app.ts'

async function createLinkedPosts() {
  const app = openTestApp()
  const ids = new Map<string, string>()
  const write = async (title: string, input: PostInput = {}): Promise<void> => {
    const all = { title, status: 'published', ...input } as const
    ids.set(title, (await app.blog.posts.create(all, { by: 'ann' })).post.id)
  }
  const cites = (to: string) => ({ type: 'cites', to })
  await write('a', { tags: ['Riak'] })
  await write('b', { relations: [cites('a'), cites('https://example.org/')] })
  await write('c', { relations: [cites('b')], body: '[a](/posts/a)' })
  await write('secret', { relations: [cites('a')], status: 'draft' })
  await write('d', { relations: [cites('secret'), cites('not-yet')], tags: ['Riak'] })
  await app.blog.settle()
  const traverse = async (
    query: string,
  ): Promise<Graph & { readonly edges: readonly string[] }> => {
    const response = await app.get(`/api/graph?${query}`)
    expect(response.status).toBe(200)
    const graph = (await response.json()) as Graph
    const title = new Map(graph.nodes.map((node) => [node.id, node.title]))
    const edges = graph.relations.map(
      ({ from, type, to }) => `${title.get(from)} ${type} ${title.get(to)}`,
    )
    return { ...graph, edges: edges.toSorted() }
  }
  return { ...app, ids, traverse }
}

test('a graph traversal honours the relation types, direction and depth', async () => {
  const { ids, traverse } = await createLinkedPosts()
  const from = `from=post:${ids.get('a')}`
  expect((await traverse(`${from}&direction=in&follow=cites`)).edges).toEqual(['b cites a'])
  const deep = await traverse(`${from}&direction=in&follow=cites,mentions&depth=3`)
  expect(deep.edges).toEqual(['b cites a', 'c cites b', 'c mentions a'])
  expect(deep.nodes.map(({ title, depth }) => [title, depth]).toSorted()).toEqual([
    ['a', 0],
    ['b', 1],
    ['c', 1],
  ])
  expect(deep.unfinished).toEqual([])
  expect((await traverse('from=post:b&direction=out')).edges).toEqual([
    'b cites a',
    'b cites https://example.org/',
  ])
  expect((await traverse('from=tag:riak&follow=tagged')).edges).toEqual([
    'a tagged riak',
    'd tagged riak',
  ])
})

test('a graph traversal reports unfinished nodes and hides unpublished posts', async () => {
  const { ids, traverse, get, blog } = await createLinkedPosts()
  const few = await traverse(`from=post:${ids.get('a')}&depth=3&limit=2`)
  expect(few.nodes).toHaveLength(2)
  expect(few.unfinished).not.toEqual([])
  const outgoing = await traverse('from=post:d&direction=out')
  expect(outgoing.edges).toEqual(['d cites not yet'])
  expect((await get(`/api/graph?from=post:${ids.get('secret')}`)).status).toBe(404)
  expect((await get('/api/graph?from=post:nowhere')).status).toBe(404)
  expect((await get('/api/graph?from=post:a&depth=9')).status).toBe(400)
  blog.riak.faults.fail(
    { type: 'indexes', key: (key) => key.startsWith('in/') },
    new OperationError('BLOG_UNSETTLED', 'nodes are away'),
  )
  expect((await traverse('from=post:a&direction=in')).unfinished).toEqual([`post:${ids.get('a')}`])
})
