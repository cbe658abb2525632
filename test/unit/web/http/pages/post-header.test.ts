import { describe, expect, test } from 'vitest'

import type { PostInput } from '../../../../../src/store/blog/blog.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

async function publish(app: TestApp, input: PostInput): Promise<void> {
  await app.blog.posts.create({ title: 'Tides', status: 'published', ...input }, { by: 'ann' })
}

async function articleAt(app: TestApp, slug: string): Promise<string> {
  const html = await (await app.get(`/posts/${slug}`)).text()
  return /<article class="post .*?<\/article>/s.exec(html)?.[0] ?? ''
}

async function renderArticle(input: PostInput): Promise<string> {
  const app = openTestApp()
  await publish(app, { slug: 'tides', ...input })
  return articleAt(app, 'tides')
}

describe('a post’s header and footer', () => {
  test('show the summary unless the body begins with it', async () => {
    const body = 'The sea *comes* twice a day, and goes as often.'
    expect(await renderArticle({ body, summary: 'On <b>water</b>' })).toContain(
      '<p class="standfirst p-summary" dir="auto">On &lt;b&gt;water&lt;/b&gt;</p>',
    )
    for (const summary of ['', 'The sea comes twice a day …', 'Tides']) {
      expect(await renderArticle({ body, summary })).not.toContain('standfirst')
    }
  })

  test('show the reading time of longer posts, including CJK text', async () => {
    expect(await renderArticle({ body: 'ebb and flow '.repeat(310) })).toContain('· 4 min read<')
    expect(await renderArticle({ body: '潮起潮落'.repeat(350) })).toContain('· 3 min read<')
    expect(await renderArticle({ body: 'Ebb and flow.' })).not.toContain('min read')
  })

  test('use a plain mailto link for sharing', async () => {
    expect(await renderArticle({ title: 'Ebb & flow+' })).toContain(
      'href="mailto:?subject=Ebb%20%26%20flow%2B&amp;body=https%3A%2F%2Fblog.example%2Fposts%2Ftides"',
    )
  })

  test('have microformats for the author, date and reply target', async () => {
    const body = '↩ [a](<https://a.example/>)\n\nSo it is.\n\n★ [b](https://b.example/)'
    const article = await renderArticle({ body, author: 'Ann' })
    const properties = article.match(/(?<=class="[^"]*)\b(?:h|p|u|e|dt)-[a-z-]+/g) ?? []
    expect(properties.join(' ')).toBe(
      'h-entry p-name dt-published p-author h-card u-url e-content u-in-reply-to',
    )
    expect(article).toContain('<a class="u-in-reply-to" href="https://a.example/">')
  })

  test('show the portrait only on a single-author blog', async () => {
    const app = openTestApp()
    await app.blog.changeSettings({ aboutPicture: '/ann.png' }, 'ann')
    await publish(app, { slug: 'own', author: 'Ann' })
    expect(await articleAt(app, 'own')).toContain('src="/ann.png"')
    await publish(app, { slug: 'guest', author: 'Bob' })
    expect(await articleAt(app, 'guest')).not.toContain('ann.png')
  })
})
