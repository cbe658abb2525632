import { beforeEach, expect, test, vi } from 'vitest'

import { limits } from '../../../../../src/common/limits.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { unsettled } from '../../../../../src/store/objects/cluster-state.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createPost } from '../../../../support/save-post.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import { createBlogServer, plainText, writerAt, type Writer } from '../../../../support/writers.ts'

const renamePath = '/admin/tags?tag=rye'
let blog: Blog
let ann: Writer

const read = async (path: string): Promise<string> => (await ann.get(path)).text()
const follow = (response: Response): Promise<string> => read(response.headers.get('location') ?? '')
const listTags = async () =>
  (await blog.listings.tags()).map(({ name, count }) => `${name} ${count}`)
const undo = (html: string) =>
  ann.post('/admin/tags', { undo: /name="undo" value="([^"]+)"/.exec(html)?.[1] ?? '' })

beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  ann = await writerAt(createBlogServer(blog), blog, 'ann')
  await createPost(blog, { title: 'One', tags: ['Bread', 'Rye'] })
  await createPost(blog, { title: 'Two', tags: ['Rye'] })
})

test('the tags page lists counts and links, with names as text', async () => {
  await createPost(blog, { title: 'Three', tags: ['<i>&c#'] })
  const html = await read('/admin/tags')
  expect(plainText(html)).toContain(
    '<i>&c# 1 post Edit Rename Bread 1 post Edit Rename Rye 2 posts',
  )
  expect(html).toContain('href="/admin/posts?tag=%3Ci%3E%26c%23"')
})

test('the tags page paginates and searches thousands of tags', async () => {
  const names = Array.from({ length: 3_050 }, (_, at) => `t${at}`)
  vi.spyOn(blog.listings, 'tags').mockResolvedValue(
    names.map((name) => ({ tag: name, name, count: 1 })),
  )
  const list = async (query: string) =>
    (await read(`/admin/tags?${query}`)).match(/t\d+(?=<\/a><\/bdi>)/g)
  expect(await list('page=2')).toEqual(names.slice(100, 200))
  expect(await list('page=99')).toEqual(names.slice(3_000))
  expect(await list('find=T2999&page=x')).toEqual(['t2999'])
})

test.each(['Spelt', 'RYE'])('renaming a tag to "%s" needs no confirmation', async (rename) => {
  const html = await follow(await ann.post(renamePath, { rename }))
  expect(plainText(html)).toContain('Tag renamed in 2 posts.')
  expect(plainText(html)).toContain(`${rename} 2 posts`)
})

test('merging tags needs a confirmation, keeps the spelling of the target, and can be undone', async () => {
  const step = await (await ann.post(renamePath, { rename: 'bread' })).text()
  expect(plainText(step)).toContain('“Bread” already exists. It will replace “Rye”')
  expect(await listTags()).toEqual(['Bread 1', 'Rye 2'])
  const result = await follow(await ann.post(renamePath, sentForm(step, 'id="rename-tag"')))
  expect(await listTags()).toEqual(['Bread 2'])
  expect(plainText(result)).toContain('Tags merged. 2 posts updated.')
  await undo(result)
  expect(await listTags()).toEqual(['Bread 1', 'Rye 2'])
})

test('a partly failed rename is reported, continues without a confirmation, and is undone as a whole', async () => {
  vi.spyOn(blog.posts, 'save').mockRejectedValueOnce(unsettled('the post'))
  const partial = await follow(await ann.post(renamePath, { rename: 'Spelt' }))
  expect(plainText(partial)).toContain('1 post could not be updated')
  const result = await follow(await ann.post(renamePath, sentForm(partial, 'id="rename-tag"')))
  expect(await listTags()).toEqual(['Bread 1', 'Spelt 2'])
  expect(plainText(result)).toContain('Tag renamed')
  await undo(result)
  expect(await listTags()).toEqual(['Bread 1', 'Rye 2'])
})

test('a blank or overlong tag name is rejected', async () => {
  for (const rename of [' ', '\u200B', 'x'.repeat(limits.tagCharsMax + 1)])
    expect((await ann.post(renamePath, { rename })).status).toBe(422)
  expect(await listTags()).toEqual(['Bread 1', 'Rye 2'])
})

test('an author can neither open the tags page nor rename a tag', async () => {
  const ben = await writerAt(createBlogServer(blog), blog, 'ben', 'author')
  expect((await ben.get('/admin/tags')).status).toBe(403)
  expect((await ben.post(renamePath, { rename: 'Spelt' })).status).toBe(403)
})
