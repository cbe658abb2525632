/** Imports keep the canonical URL of a post that was first published on a third site. */

import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

import { resolveCanonicalUrl } from '../../../../src/import-export/import/text/canonical-url.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../support/import-into.ts'

describe('on a blog at https://example.com/blog/', () => {
  const resolve = (value: string) => resolveCanonicalUrl(value, ['https://example.com/blog/'])

  test.each([
    'https://example.com/pricing',
    'https://example.com/blogroll',
    'https://example.com.au/blog/a',
  ])('%s is kept and reported', (url) => {
    expect(resolve(` ${url} `)).toMatchObject({
      url,
      note: { kind: 'canonical URLs on other sites' },
    })
  })

  test.each([
    'https://example.com/blog',
    'http://WWW.example.com/blog/a?b',
    '//example.com/blog/a',
    '/a',
    '',
  ])('"%s" is dropped without a note', (value) => {
    expect(resolve(value)).toEqual({ url: '' })
  })

  test.each([
    'boats.html',
    'javascript:alert(1)',
    '{{ site.url }}/a',
    `https://a.example/${'a'.repeat(2000)}`,
  ])('the invalid value %# is dropped and reported', (value) => {
    expect(resolve(value)).toMatchObject({ url: '', note: { kind: 'skipped: canonical URLs' } })
  })
})

test.each([
  ['https://old.example/2019/chai/', false],
  ['https://old.example/?p=1', false],
  ['/posts/tea', false],
  ['https://old.example/?p=2', true],
  ['/coffee/', true],
])('dropping %s is reported only if it is another page', (value, isReported) => {
  const post = { slug: 'tea', aliases: ['2019/chai', '?p=1'] }
  const { url, note } = resolveCanonicalUrl(value, ['https://old.example'], post)
  expect([url, note !== undefined]).toEqual(['', isReported])
})

describe.each(['wp.xml', 'wp.sql'])('a WordPress import of %s', (name) => {
  let folder: string
  let blog: Blog
  emptyForEach((...created) => ([folder, blog] = created))
  const site = 'https://old.example/news'
  const date = '2019-05-05 10:00:00'
  const original = 'https://first.example/a?b=1'

  function importWith(meta: Readonly<Record<string, string>>) {
    const pairs = Object.entries(meta)
    const xml = `<rss version="2.0" xmlns:wp="http://wordpress.org/export/1.2/"><channel>
<link>${site}</link><wp:wxr_version>1.2</wp:wxr_version><item><title>Tea</title><link>${site}/tea/</link>
<content:encoded>Text.</content:encoded><wp:post_id>1</wp:post_id><wp:post_date_gmt>${date}</wp:post_date_gmt>
<wp:post_name>tea</wp:post_name><wp:status>publish</wp:status><wp:post_type>post</wp:post_type>
${pairs.map(([key, value]) => `<wp:postmeta><wp:meta_key>${key}</wp:meta_key><wp:meta_value>${value}</wp:meta_value></wp:postmeta>`).join('')}
</item></channel></rss>`
    const sql = `-- MySQL dump 10.13
INSERT INTO wp_options (option_name, option_value) VALUES ('home', '${site}');
INSERT INTO wp_posts (ID, post_title, post_content, post_name, post_status, post_type, post_date_gmt)
VALUES (1, 'Tea', 'Text.', 'tea', 'publish', 'post', '${date}');
${pairs.map(([key, value]) => `INSERT INTO wp_postmeta (post_id, meta_key, meta_value) VALUES (1, '${key}', '${value}');`).join('\n')}`
    writeInto(folder, { [name]: name === 'wp.xml' ? xml : sql })
    return importInto(blog, join(folder, name))
  }

  test.each([
    [{ _yoast_wpseo_canonical: original }, original],
    [{ rank_math_canonical_url: original }, original],
    [{ rank_math_canonical_url: '', _yoast_wpseo_canonical: original }, original],
    [{ _yoast_wpseo_canonical: 'https://old.example/tea' }, 'https://old.example/tea'],
    [{ _yoast_wpseo_canonical: 'http://www.old.example/news/tea/' }, undefined],
  ])('reads %j', async (meta, expected) => {
    await importWith(meta)
    expect((await postAt(blog, 'tea')).canonicalUrl).toBe(expected)
  })

  test('adds the URL to a post that was imported without it, and keeps its date', async () => {
    await importWith({})
    const { updatedAt } = await postAt(blog, 'tea')
    await importWith({ _yoast_wpseo_canonical: original })
    const post = await postAt(blog, 'tea')
    expect(post).toMatchObject({ canonicalUrl: original, conflicts: [], updatedAt })
  })
})

describe('a Markdown import', () => {
  let folder: string
  let blog: Blog
  emptyForEach((...created) => ([folder, blog] = created))

  async function importWith(line: string, files = {}): Promise<string | undefined> {
    const text = `---\ntitle: Boats\ndate: 2020-01-02\n${line}\n---\nA body.`
    writeInto(folder, { '_posts/2020-01-02-boats.md': text, ...files })
    await importInto(blog, folder)
    return (await postAt(blog, 'boats')).canonicalUrl
  }

  test.each(['canonical_url', 'canonicalURL', 'canonical', 'extra:\n  canonical_url'])(
    'reads the front matter key %j',
    async (key) => {
      expect(await importWith(`${key}: https://first.example/a`)).toBe('https://first.example/a')
    },
  )

  test('drops a canonical URL on the site that its configuration names', async () => {
    const files = { '_config.yml': 'url: https://old.example\nbaseurl: /news\n' }
    expect(await importWith('canonical_url: https://old.example/a', files)).toBe(
      'https://old.example/a',
    )
    expect(await importWith('canonical_url: https://old.example/news/a', files)).toBeUndefined()
  })

  test('removes a canonical URL that the source no longer has', async () => {
    await importWith('canonical_url: https://first.example/a')
    expect(await importWith('')).toBeUndefined()
  })
})
