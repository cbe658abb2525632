import { beforeAll, expect, test } from 'vitest'

import { limits } from '../../../../../src/common/limits.ts'
import { unescapeHtml } from '../../../../../src/common/encoding/text.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { createBlogServer, writerAt, type Writer } from '../../../../support/writers.ts'

/** Newest first, which is also the order of saving. Cy owns two, and Ben more than a page. */
const titles = Array.from({ length: limits.adminPagePosts + 4 }, (_, at) => `Year ${2020 - at}`)
const byDate = '/admin/posts?shelf=published&sort=date'
let ann: Writer
let ben: Writer
let cy: Writer

async function listTitles(writer: Writer, path: string): Promise<string[]> {
  const html = await (await writer.get(path)).text()
  const next = /href="([^"]+)" rel="next"/.exec(html)?.[1]
  const later = next === undefined ? [] : await listTitles(writer, unescapeHtml(next))
  return [...(html.match(/(?<="Select: )[^"]+/g) ?? []), ...later]
}

beforeAll(async () => {
  const blog = await blogOn(memoryRiak())
  const server = createBlogServer(blog)
  ann = await writerAt(server, blog, 'ann')
  ben = await writerAt(server, blog, 'ben', 'author')
  cy = await writerAt(server, blog, 'cy', 'author')
  for (const [at, title] of titles.entries()) {
    const publishedAt = `${2020 - at}-01-01T00:00:00Z`
    await blog.posts.create(
      { title, publishedAt, status: 'published' },
      { by: at < 2 ? 'cy' : 'ben' },
    )
  }
  await blog.posts.create({ title: 'Draft', status: 'draft' }, { by: 'cy' })
  await blog.posts.create({ title: 'Page', kind: 'page', status: 'published' }, { by: 'cy' })
})

test('the default post list is by last save, and links to the order by publication date', async () => {
  const html = await (await ann.get('/admin/posts?shelf=published')).text()
  expect(html).not.toContain(titles[0])
  expect(unescapeHtml(html)).toContain(`<a href="${byDate}">Publication date</a>`)
})

test('the Published tab opens the date order, and the All tab leaves it', async () => {
  const read = async (path: string) => unescapeHtml(await (await ann.get(path)).text())
  expect(await read('/admin/posts')).toContain(`href="${byDate}"`)
  expect(await read(byDate)).toContain('href="/admin/posts?shelf=all"')
})

test('only the All tab says that drafts are listed first', async () => {
  const hint = 'Drafts and scheduled posts are listed first.'
  expect(await (await ann.get('/admin/posts')).text()).toContain(hint)
  expect(await (await ann.get(byDate)).text()).not.toContain(hint)
})

test('sorting by date pages through every published post, after the drafts', async () => {
  expect(await listTitles(ann, byDate)).toEqual(titles)
  expect(await listTitles(ann, '/admin/posts?sort=date')).toEqual(['Draft', ...titles])
})

test('sorting by date shows authors only their own posts', async () => {
  expect(await listTitles(ben, byDate)).toEqual(titles.slice(2))
  expect(await listTitles(cy, `${byDate}&owner=ben`)).toEqual(titles.slice(0, 2))
})

test('sorting by date does not hide pages from a search or the type filter', async () => {
  for (const filter of ['kind=page', 'find=page'])
    expect(await listTitles(ann, `${byDate}&${filter}`)).toEqual(['Page'])
})
