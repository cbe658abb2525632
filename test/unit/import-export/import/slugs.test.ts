/** A title gives the same slug in every importer and in the editor. Previously imported posts keep theirs. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { normaliseFields } from '../../../../buckets/posts/fields/post-fields.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { importInto, emptyForEach } from '../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

function runImport(name: string, content: string): Promise<string> {
  writeFileSync(join(root, name), content)
  return importInto(blog, join(root, name))
}

const slugs = async (): Promise<readonly string[]> => {
  const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 20 })
  return entries.map(({ slug }) => slug).sort()
}

/** @param stated - the WordPress slug, which is empty for a draft that never had one. */
const item = (id: number, title: string, stated: string, content = 'Text'): string =>
  `<item><title>${title}</title><guid>https://old.example/?p=${id}</guid><wp:post_id>${id}</wp:post_id>` +
  `<wp:post_name>${stated}</wp:post_name><wp:post_date_gmt>2020-01-02 03:04:05</wp:post_date_gmt>` +
  `<wp:status>publish</wp:status><content:encoded><![CDATA[${content}]]></content:encoded></item>`
const wordpress = (...items: readonly string[]): string =>
  `<?xml version="1.0"?><rss xmlns:wp="http://wordpress.org/export/1.2/"><channel>` +
  `<link>https://old.example</link>${items.join('')}</channel></rss>`

describe('an imported post without a slug', () => {
  const title = 'Über uns: v1.2 und snake_case'

  test.each([
    ['WordPress', 'export.xml', wordpress(item(1, title, ''))],
    ['Markdown', '!!!.md', `---\ntitle: "${title}"\ndate: 2020-01-02\n---\nText`],
    [
      'Ghost',
      'a.ghost.json',
      JSON.stringify({
        data: { posts: [{ id: '1', title, html: '<p>Text</p>', published_at: '2020-01-02' }] },
      }),
    ],
  ])('gets the slug that the editor would derive from its title (%s)', async (_, name, content) => {
    expect(await runImport(name, content)).toContain('created 1,')
    expect(await slugs()).toEqual([normaliseFields({ title }).slug])
  })

  test('keeps its previously imported slug, so that links to it are unchanged', async () => {
    const other = item(2, 'Other', 'other', '<a href="https://old.example/?p=1">there</a>')
    const stated = 'über-uns-v1.2-und-snake_case'
    await runImport('export.xml', wordpress(item(1, title, stated), other))
    expect(await runImport('export.xml', wordpress(item(1, title, ''), other))).toBe(
      'created 0, updated 0, unchanged 2, failed 0',
    )
    expect(await slugs()).toEqual(['other', stated])
  })
})
