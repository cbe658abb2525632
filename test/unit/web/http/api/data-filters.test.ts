import { expect, test } from 'vitest'

import { limits } from '../../../../../src/common/limits.ts'
import { day, openQueryBlog } from '../../../../support/query-blog.ts'

const type = 'recipe'
const properties = {
  price: { type: 'number', title: 'Price' },
  added: { type: 'string', format: 'date', title: 'Added' },
  vegan: { type: 'boolean', title: 'Vegan' },
  served: { type: 'string', format: 'date-time', title: 'Served' },
  source: { type: 'string', format: 'uri', title: 'Source' },
} as const

const otherProperties = {
  cuisine: { type: 'string', title: 'Cuisine' },
  minutes: { type: 'number', title: 'Minutes' },
  code: { type: 'string', title: 'Code' },
  items: { type: 'array', title: 'Items', items: { type: 'string' } },
} as const

/** @param more - declares more of the fields that the posts have, which makes them public. */
async function openRecipes(more = {}) {
  const site = await openQueryBlog()
  const schema = {
    type: 'object',
    title: 'Recipe',
    properties: { ...properties, ...more },
  } as const
  await site.blog.changeSettings({ kinds: [{ name: type, schema }] }, 'ann')
  const data = { cuisine: 'Créole', minutes: 20, vegan: true, items: ['salt, fine', 'rice'] }
  const soup = await site.publish('soup', { type, data, tags: ['hot'] })
  await site.publish('pie', { type, data: { minutes: 0, served: day(1), code: '007' } })
  await site.publish('ham', { type, data: { vegan: false, source: 'https://example.com/ham' } })
  await site.publish('other', { type: 'book', data })
  await site.publish('draft', { type, data, status: 'draft' })
  await site.publish('unlisted', { type, data, unlisted: true })
  await site.publish('scheduled', { type, data, publishedAt: '2099-01-01T00:00:00Z' })
  return { ...site, soup }
}

test('custom field filters select the visible posts with an equal value', async () => {
  const { walk, request } = await openRecipes(otherProperties)
  const expected = {
    'data.cuisine=Créole': ['soup'],
    'data[cuisine]=Cre%CC%81ole': ['soup'],
    'data.cuisine=créole': [],
    'data.cuisine=false': [],
    'data.minutes=20.0': ['soup'],
    'data.minutes=0': ['pie'],
    'data.code=7': [],
    'data.vegan=true': ['soup'],
    'data.vegan=false': ['ham', 'pie'],
    'data.vegan=false&order=oldest': ['pie', 'ham'],
    'data.vegan=false&data.minutes=0': ['pie'],
    'data.items=salt, fine': ['soup'],
    'data.items=salt': [],
    'data.served=2020-01-01T01:00:00%2B01:00': ['pie'],
    'data.source=example.com/ham': ['ham'],
    'data.constructor=x': [],
    'data.minutes=20&slug=draft': [],
    'data.minutes=20&slug=pie': [],
    'data.minutes=20&status=draft': ['draft'],
  }
  for (const [query, slugs] of Object.entries(expected))
    expect(await walk(`type=recipe&limit=1&${query}`), query).toEqual(slugs)
  const tagged = await request('/api/tags/hot?type=recipe&data.minutes=0')
  expect(await tagged.json()).toMatchObject({ posts: [] })
})

test('a missing value counts as false even if the content type is not declared', async () => {
  const { publish, walk } = await openQueryBlog()
  await publish('read', { type: 'book', data: { signed: true } })
  await publish('bought', { type: 'book', data: { signed: false } })
  await publish('borrowed', { type: 'book' })
  expect(await walk('type=book&data.signed=false')).toEqual(['borrowed', 'bought'])
  expect(await walk('type=book&data.signed=true')).toEqual(['read'])
})

test('unusable filters and totals get 400', async () => {
  const { request } = await openRecipes()
  for (const [base, name, value] of [
    ['/api/posts?', 'data.minutes', '20'],
    ['/api/tags/hot?', 'data.minutes', '1'],
    ['/api/posts?type=recipe', 'data.minutes', ''],
    ['/api/posts?type=recipe', 'data.__proto__', '1'],
    ['/api/posts?type=recipe&data.minutes=0', 'data', '1'],
    ['/api/posts?type=recipe&data[minutes]=0', 'data.minutes', '20'],
    ['/api/posts?', 'total', '25'],
  ] as const) {
    const path = `${base}&${name}=${value}`
    const response = await request(path)
    expect([response.status, await response.text()], path).toEqual([
      400,
      expect.stringContaining(name),
    ])
  }
})

test('a custom field filter with an unsupported operator or a value of the wrong type gets 400 with advice', async () => {
  const { request } = await openRecipes()
  for (const [query, advice] of Object.entries({
    'data.price=abc': 'data.price: must be a number',
    'data.price=%20': 'must be a number',
    'data.price=Infinity': 'must be a number',
    'data.vegan=1': 'true or false',
    'data.added=2020-02-30': 'must be a date',
    'data.served=2020-01-01T01:00:00+01:00': '%2B',
    'data.source=no url': 'must be a URL',
    'data.vegan[gte]=5': 'data.vegan=VALUE',
    'data[minutes][gte]=5': 'data.minutes=VALUE',
    'data.price.gte=5': 'data.price[gte]=VALUE',
    'data.price>=5': 'data.price[gte]=VALUE',
  })) {
    for (const path of ['/api/posts', '/api/tags/hot']) {
      const response = await request(`${path}?type=recipe&${query}`)
      expect(response.status, query).toBe(400)
      expect(await response.json()).toMatchObject({
        code: 'BLOG_BAD_PARAMETER',
        detail: expect.stringContaining(advice),
      })
    }
  }
})

test('filters find values outside the current choices or range, and with a token those of removed fields', async () => {
  const { blog, walk, request, auth } = await openRecipes()
  const changed = {
    cuisine: { type: 'string', title: 'Cuisine', enum: ['Thai'] },
    minutes: { type: 'integer', title: 'Minutes', maximum: 10 },
  } as const
  const schema = { type: 'object', title: 'Recipe', properties: changed } as const
  await blog.changeSettings({ kinds: [{ name: type, schema }] }, 'ann')
  const query = 'type=recipe&data.cuisine=Créole&data.minutes=20'
  expect(await walk(query)).toEqual(['soup'])
  expect(await walk(`${query}&data.vegan=true`)).toEqual([])
  const withToken = await request(`/api/posts?${query}&data.vegan=true`, { headers: auth })
  expect(await withToken.json()).toMatchObject({ posts: [{ slug: 'soup' }] })
  expect(await walk('type=recipe&data.price=abc')).toEqual([])
})

test('too many custom field filters, or an empty one with status, get 400', async () => {
  const { request, auth } = await openQueryBlog()
  const many = Array.from({ length: limits.dataFiltersMax + 1 }, (_, n) => `data.f${n}=1`)
  for (const query of [many.join('&'), 'status=draft&data.minutes='])
    expect((await request(`/api/posts?type=recipe&${query}`, { headers: auth })).status).toBe(400)
})

test('the position of a moved post does not depend on its former custom fields', async () => {
  const { publish, edit, list, clock } = await openQueryBlog()
  const fields = (n: number, code: string) => ({ type, publishedAt: day(n), data: { code } })
  const same = await publish('same', fields(1, 'a'))
  const changed = await publish('changed', fields(2, 'secret'))
  await publish('first', fields(3, 'a'))
  const { next } = await list('type=recipe&limit=1')
  clock.advance(100)
  for (const { id } of [same, changed]) await edit(id, fields(4, 'a'))
  const { posts } = await list(`type=recipe&data.code=a&cursor=${next}`)
  expect(posts.map(({ slug }) => slug)).toEqual(['changed', 'same'])
})

test('cached lists vary by custom field filter, and follow an edit of the field', async () => {
  const { walk, edit, soup, clock, blog } = await openRecipes(otherProperties)
  clock.advance(limits.listingLagMs)
  await blog.changes.poll()
  expect(await walk('type=recipe&data.minutes=20')).toEqual(['soup'])
  expect(await walk('type=recipe&data[minutes]=0')).toEqual(['pie'])
  expect(await walk('type=recipe')).toHaveLength(3)
  await edit(soup.id, { data: { minutes: 0 } })
  expect(await walk('type=recipe&data.minutes=20')).toEqual([])
  expect(await walk('type=recipe&data[minutes]=0')).toEqual(['pie', 'soup'])
})
