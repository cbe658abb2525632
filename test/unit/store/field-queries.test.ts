import { expect, test } from 'vitest'

import type { Blog, PostQuery } from '../../../src/store/blog/blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { createPost, savePost } from '../../support/save-post.ts'

async function list(blog: Blog, query: Partial<PostQuery> = {}) {
  const defaults = { type: 'event', order: 'data.price', total: true, limit: 2 } as const
  const { posts, total } = await blog.listings.query({ ...defaults, ...query })
  return { titles: posts.map(({ title }) => title).join(''), total }
}

async function openEvents() {
  const blogs = await partitionedBlogs()
  const properties = { price: { type: 'number' }, town: { type: 'string' } } as const
  const schema = { type: 'object', title: 'Event', properties } as const
  await blogs.a.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ana')
  const posts = []
  for (const [price, title] of ['A', 'B', 'C', 'D'].entries())
    posts.push(await createPost(blogs.a, { title, type: 'event', data: { price, town: 'Old' } }))
  await blogs.heal()
  const makeSiblings = () =>
    blogs.b.store.replicateTo(blogs.a.store, ({ type }) => type === 'posts')
  return { ...blogs, makeSiblings, first: posts[0]! }
}

test('a field query omits an item that was unpublished during a concurrent edit', async () => {
  const { a, b, heal, makeSiblings, first } = await openEvents()
  await savePost(a, first, { status: 'draft' })
  await savePost(b, first, { data: { price: -1, town: 'New' } })
  await makeSiblings()
  expect(await list(a)).toMatchObject({ titles: 'BC' })
  await heal()
  for (const blog of [a, b]) expect(await list(blog)).toEqual({ titles: 'BC', total: 3 })
})

test('siblings match a field query by their merged fields', async () => {
  const { a, b, makeSiblings, first } = await openEvents()
  await savePost(a, first, { data: { price: 9, town: 'Old' } })
  await savePost(b, first, { data: { price: 0, town: 'New' } })
  await makeSiblings()
  const data = { 'price[gt]': '5', town: 'New' }
  expect(await list(a, { data })).toEqual({ titles: 'A', total: 1 })
})

test('an item with a conflict is sorted by the value that readers see', async () => {
  const { a, b, heal, first } = await openEvents()
  await savePost(a, first, { data: { price: 9, town: 'Old' } })
  await savePost(b, first, { data: { price: -9, town: 'Old' } })
  await heal()
  const { data, conflicts } = (await a.posts.read(first.id))!
  expect(conflicts).toHaveLength(1)
  const titles = data?.['price'] === 9 ? 'BCDA' : 'ABCD'
  expect(await list(a, { limit: 4 })).toEqual({ titles, total: 4 })
})

test('an item whose siblings differ in kind is listed once', async () => {
  const { a, b, makeSiblings, first } = await openEvents()
  await savePost(a, first, { kind: 'page' })
  await savePost(b, first, { data: { price: -1, town: 'New' } })
  await makeSiblings()
  expect(await list(a)).toEqual({ titles: 'AB', total: 4 })
  const { titles } = await list(a, { order: 'oldest', total: false, limit: 9 })
  expect(Array.from(titles).sort().join('')).toBe('ABCD')
})
