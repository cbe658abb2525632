/** Imports keep the canonical URL of a post that was first published on a third site. */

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
