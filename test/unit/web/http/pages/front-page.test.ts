import { expect, test } from 'vitest'

import { openTestApp, type TestApp } from '../../../../support/test-app.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'

async function openBlog(home: string, posts: number): Promise<TestApp> {
  const app = openTestApp({ sendsMail: true })
  await app.blog.newsletter.setEnabled(true, 'ann')
  await app.blog.changeSettings({ look: { home } }, 'ann')
  for (let n = 1; n <= posts; n++) {
    const body = `Excerpt ${n}.\n\n![](/cover-${n}.png)`
    const publishedAt = new Date(Date.UTC(2020, 0, n)).toISOString()
    await app.blog.posts.create(
      { title: `Post ${n}`, body, publishedAt, status: 'published' },
      { by: 'ann' },
    )
  }
  return app
}

async function readHeadings(app: TestApp, path: string): Promise<string[]> {
  const html = await (await app.get(path)).text()
  expect(await findHtmlErrors(html)).toEqual([])
  const main = /<main.*<\/main>/s.exec(html)?.[0] ?? ''
  return Array.from(main.matchAll(/<h2[^>]*>(?:<a[^>]*>)?([^<]*)/g), ([, text = '']) => text)
}

const signup = 'Get new posts by email'

test('the front page shows the signup form below the lead story, and later pages show it last', async () => {
  const app = await openBlog('front', 9)
  const others = [8, 7, 6, 5, 4, 3].map((n) => `Post ${n}`)
  expect(await readHeadings(app, '/')).toEqual(['Post 9', signup, ...others])
  expect(await readHeadings(app, '/?page=2')).toEqual(['Post 2', 'Post 1', signup])
})

test('the front page loads only the lead story’s cover eagerly', async () => {
  const html = await (await (await openBlog('front', 3)).get('/')).text()
  const covers = html.match(/<img [^>]*cover-[^>]*>/g) ?? []
  expect(covers.map((tag) => tag.includes('loading="lazy"'))).toEqual([false, true, true])
})

test('an empty front page still offers the signup form', async () => {
  expect(await readHeadings(await openBlog('front', 0), '/')).toEqual(['Nothing here yet', signup])
})

test.each(['front', 'list'])(
  'the sitemap lists only pages that exist in the %s layout',
  async (home) => {
    const app = await openBlog(home, 6)
    const index = await (await app.get('/sitemap.xml')).text()
    const parts = Array.from(index.matchAll(/<sitemap><loc>([^<]*)/g), ([, url = '']) => url)
    const texts = await Promise.all(parts.map(async (url) => (await app.get(url)).text()))
    const all = [index, ...texts].join()
    expect(all).toContain('/archive<')
    expect(all).not.toContain('/?page=2')
  },
)
