import { expect, test } from 'vitest'
import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { openTestApp } from '../../../../support/test-app.ts'

/** Text of a page without tags. */
const stripTags = (html: string): string => html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')

test('a post page shows its backlinks, series and translations', async () => {
  const { blog, get } = openTestApp()
  const write = async (title: string, input: PostInput = {}): Promise<void> => {
    await blog.posts.create({ title, status: 'published', ...input }, { by: 'ann' })
  }
  const part = (place: number): PostInput => ({
    relations: [{ type: 'part of', to: 'series', properties: { place } }],
  })
  await write('Series')
  await write('One', part(1))
  await write('Two', { ...part(2), body: 'After [one](/posts/one).' })
  await write('Three', part(3))
  await write('Zwei', {
    relations: [{ type: 'translation of', to: 'two', properties: { language: 'de' } }],
  })
  await write('Reply <b>', { relations: [{ type: 'answers', to: 'two' }] })
  await blog.settle()
  const read = async (path: string): Promise<string> => (await get(path)).text()

  const two = await read('/posts/two')
  expect(stripTags(two)).toContain('Part 2 of Series')
  expect(stripTags(two)).toContain('Previous part: One Next part: Three')
  expect(stripTags(two)).toContain('Also in Deutsch')
  expect(stripTags(two)).toMatch(/Mentioned in \S+ \d+, \d+ Reply &lt;b&gt; replies to this/)
  for (const [language, path] of [
    ['en', 'two'],
    ['de', 'zwei'],
  ]) {
    const link = `hreflang="${language}" href="https://blog.example/posts/${path}"`
    expect(two).toContain(link)
    expect(await read('/posts/zwei')).toContain(link)
  }
  expect(await read('/posts/zwei')).toContain('<article class="post h-entry" lang="de">')
  expect(stripTags(await read('/posts/series'))).toContain('In this series One Two Three')
  expect(stripTags(await read('/posts/one'))).toContain('Mentioned in')
  expect(await read('/posts/three')).not.toContain('Mentioned in')
})

test('a new backlink invalidates the cached page', async () => {
  const { blog, get } = openTestApp()
  const by = { by: 'ann' }
  await blog.posts.create({ title: 'Target', status: 'published' }, by)
  await blog.settle()
  expect(await (await get('/posts/target')).text()).not.toContain('Mentioned in')
  const body = 'https://blog.example/posts/target'
  await blog.posts.create({ title: 'Source', body, status: 'published' }, by)
  await blog.settle()
  expect(await (await get('/posts/target')).text()).toContain('Mentioned in')
})
