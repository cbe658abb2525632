/** Old tag URLs redirect even if the old slug cannot be derived from the tag's name. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'

import { importInto } from '../../../support/import-into.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let root: string
beforeEach(() => {
  app = openTestApp()
  root = mkdtempSync(join(tmpdir(), 'ringpost-tags-'))
})
afterEach(() => {
  rmSync(root, { recursive: true, force: true })
})

const getRedirect = async (path: string): Promise<string | undefined> => {
  const response = await app.get(path)
  return response.status === 301 ? decodeURI(response.headers.get('location') ?? '') : undefined
}
const runImport = (name: string, text: string): Promise<string> => {
  writeFileSync(join(root, name), text)
  return importInto(app.blog, join(root, name))
}

test('redirects WordPress tag and category URLs, including feeds, pagination and nested categories', async () => {
  const term = (domain: string, slug: string, name: string): string =>
    `<category domain="${domain}" nicename="${slug}"><![CDATA[${name}]]></category>`
  const xml = `<rss xmlns:wp="w" xmlns:content="c"><channel><wp:wxr_version>1.2</wp:wxr_version><item><title>A</title>
<guid>https://t.example/?p=1</guid><content:encoded>A</content:encoded><wp:post_date_gmt>2016-07-08 09:10:11</wp:post_date_gmt>
<wp:status>publish</wp:status><wp:post_type>post</wp:post_type>${term('category', 'grushi', 'Груши')}
${term('post_tag', 'aepfel-2', 'Äpfel')}${term('post_tag', '%d1%81%d0%b0%d0%b4', 'Сад')}</item></channel></rss>`
  await runImport('blog.xml', xml)
  expect(await getRedirect('/category/grushi/')).toBe('/tags/груши')
  expect(await getRedirect('/category/fruit/grushi')).toBe('/tags/груши')
  expect(await getRedirect('/category/grushi/feed/')).toBe('/tags/груши/feed.rss')
  expect(await getRedirect('/tag/aepfel-2/page/2/')).toBe('/tags/äpfel?page=2')
  expect(await getRedirect('/?tag=aepfel-2')).toBe('/tags/äpfel')
  expect(await getRedirect('/tag/%D1%81%D0%B0%D0%B4')).toBe('/tags/сад')
  expect([...(await app.blog.tagRedirects())]).toEqual([
    ['aepfel-2', 'äpfel'],
    ['grushi', 'груши'],
  ])
})

test('redirects Ghost tag URLs', async () => {
  const posts = [
    {
      id: 'a1',
      title: 'A',
      slug: 'a',
      html: 'A',
      status: 'published',
      published_at: '2018-02-03T04:05:06Z',
    },
  ]
  const tags = [{ id: 't1', name: 'C & D', slug: 'c-d' }]
  const posts_tags = [{ post_id: 'a1', tag_id: 't1' }]
  await runImport(
    'ghost.json',
    JSON.stringify({ db: [{ meta: { version: '5.0.0' }, data: { posts, tags, posts_tags } }] }),
  )
  expect(await getRedirect('/tag/c-d/')).toBe('/tags/c-%26-d')
})
