import { expect, test } from 'vitest'
import { OperationError } from '../../../../src/kernel/errors.ts'
import type { Graph } from '../../../../src/http/queries/graph-walk.ts'
import type { PostInput } from '../../../../src/store/blog/blog.ts'
import { openTestApp } from '../../../support/test-app.ts'

async function chain() {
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
  const ask = async (query: string): Promise<Graph & { readonly ways: readonly string[] }> => {
    const answer = await app.get(`/api/graph?${query}`)
    expect(answer.status).toBe(200)
    const graph = (await answer.json()) as Graph
    const title = new Map(graph.nodes.map((node) => [node.id, node.title]))
    const ways = graph.relations.map(
      ({ from, type, to }) => `${title.get(from)} ${type} ${title.get(to)}`,
    )
    return { ...graph, ways: ways.toSorted() }
  }
  return { ...app, ids, ask }
}

test('a walk follows the asked relations in the asked direction, as deep as asked', async () => {
  const { ids, ask } = await chain()
  const from = `from=post:${ids.get('a')}`
  expect((await ask(`${from}&direction=in&follow=cites`)).ways).toEqual(['b cites a'])
  const deep = await ask(`${from}&direction=in&follow=cites,mentions&depth=3`)
  expect(deep.ways).toEqual(['b cites a', 'c cites b', 'c mentions a'])
  expect(deep.nodes.map(({ title, depth }) => [title, depth]).toSorted()).toEqual([
    ['a', 0],
    ['b', 1],
    ['c', 1],
  ])
  expect(deep.unfinished).toEqual([])
  expect((await ask('from=post:b&direction=out')).ways).toEqual([
    'b cites a',
    'b cites https://example.org/',
  ])
  expect((await ask('from=tag:riak&follow=tagged')).ways).toEqual([
    'a tagged riak',
    'd tagged riak',
  ])
})

test('it says what it did not reach, and shows nothing that readers cannot see', async () => {
  const { ids, ask, get, blog } = await chain()
  const few = await ask(`from=post:${ids.get('a')}&depth=3&limit=2`)
  expect(few.nodes).toHaveLength(2)
  expect(few.unfinished).not.toEqual([])
  const own = await ask('from=post:d&direction=out')
  expect(own.ways).toEqual(['d cites not yet'])
  expect((await get(`/api/graph?from=post:${ids.get('secret')}`)).status).toBe(404)
  expect((await get('/api/graph?from=post:nowhere')).status).toBe(404)
  expect((await get('/api/graph?from=post:a&depth=9')).status).toBe(400)
  blog.failing.set('relations.page', new OperationError('BLOG_UNSETTLED', 'nodes are away'))
  expect((await ask('from=post:a&direction=in')).unfinished).toEqual([`post:${ids.get('a')}`])
})
