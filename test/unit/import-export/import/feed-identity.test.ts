/** After a migration, feed readers must not see old posts as new, or unchanged posts as updated. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'

import { toUrn } from '../../../../src/web/http/feeds/feed-source.ts'
import { openImport } from '../../../../src/import-export/import/open-import.ts'
import { systemActors } from '../../../../src/common/blog/reserved-names.ts'
import { recordingListener, importInto, postAt, writeInto } from '../../../support/import-into.ts'
import { realClock } from '../../../support/real-clock.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

let app: TestApp
let root: string

beforeEach(() => {
  app = openTestApp()
  root = mkdtempSync(join(tmpdir(), 'ringpost-feeds-'))
})
afterEach(() => {
  rmSync(root, { recursive: true, force: true })
})

const runImport = (name: string, text: string): Promise<string> => {
  writeFileSync(join(root, name), text)
  return importInto(app.blog, join(root, name))
}
const fetchText = async (path: string): Promise<string> => (await app.get(path)).text()

const wordpress = ({ text = 'Pears and plums.', changed = '2019-08-09 10:11:12' } = {}): string =>
  `<?xml version="1.0"?><rss version="2.0" xmlns:wp="w" xmlns:content="c" xmlns:dc="d"><channel>
<link>https://orchard.example</link><wp:wxr_version>1.2</wp:wxr_version>
<item><title>Harvest</title><link>https://orchard.example/harvest/</link>
<guid isPermaLink="false">https://orchard.example/?post_type=fruit&amp;#038;p=77</guid>
<content:encoded><![CDATA[${text}]]></content:encoded><wp:post_id>77</wp:post_id>
<wp:post_date>2019-08-01 08:00:00</wp:post_date><wp:post_date_gmt>2019-08-01 08:00:00</wp:post_date_gmt>
<wp:post_modified_gmt>${changed}</wp:post_modified_gmt><wp:post_name>harvest</wp:post_name>
<wp:status>publish</wp:status><wp:post_type>post</wp:post_type></item></channel></rss>`

const guid = 'https://orchard.example/?post_type=fruit&amp;p=77'

async function readModifiedDates(): Promise<Record<string, string | undefined>> {
  const json = JSON.parse(await fetchText('/feed.json')) as { items: { date_modified: string }[] }
  return {
    atom: /<entry>.*?<updated>([^<]*)/s.exec(await fetchText('/feed.atom'))?.[1],
    json: json.items[0]?.date_modified,
    page: /article:modified_time" content="([^"]*)/.exec(await fetchText('/posts/harvest'))?.[1],
    sitemap: /<lastmod>([^<]*)/.exec(await fetchText('/sitemap-2019.xml'))?.[1],
  }
}

const everywhere = (date: string): Record<string, string> => ({
  atom: date,
  json: date,
  page: date,
  sitemap: date,
})

test('an imported post keeps its feed id and modification date', async () => {
  await runImport('blog.xml', wordpress())
  expect(await fetchText('/feed.rss')).toContain(`<guid isPermaLink="false">${guid}</guid>`)
  expect(await fetchText('/feed.atom')).toContain(`<id>${guid}</id>`)
  expect(await fetchText('/feed.json')).toContain(
    '"id":"https://orchard.example/?post_type=fruit&p=77"',
  )
  const rendered = await readModifiedDates()
  expect(
    Object.fromEntries(Object.entries(rendered).map(([at, day]) => [at, day?.slice(0, 19)])),
  ).toEqual(everywhere('2019-08-09T10:11:12'))
})

test('the modification date defaults to the publication date', async () => {
  await runImport('blog.xml', wordpress({ changed: '0000-00-00 00:00:00' }))
  expect((await readModifiedDates())['atom']).toBe('2019-08-01T08:00:00Z')
})

test('editing an imported post updates its modification date but keeps its feed id', async () => {
  await runImport('blog.xml', wordpress())
  const { id, revision } = await postAt(app.blog, 'harvest')
  const options = { ifMatch: [revision], mode: 'replace', by: 'ann' } as const
  await app.blog.posts.save(
    id,
    { title: 'Harvest', body: 'Quinces.', slug: 'harvest', status: 'published' },
    options,
  )
  const now = await postAt(app.blog, 'harvest')
  expect([now.updatedAt, now.feedId?.slice(-4)]).toEqual([now.savedAt, 'p=77'])
})

test('importing the same file again does not change an edited post', async () => {
  await runImport('blog.xml', wordpress())
  const { id, revision } = await postAt(app.blog, 'harvest')
  await app.blog.posts.save(
    id,
    { body: 'Quinces.' },
    { ifMatch: [revision], mode: 'change', by: 'ann' },
  )
  const before = await postAt(app.blog, 'harvest')
  expect(await runImport('blog.xml', wordpress())).toBe(
    'created 0, updated 0, unchanged 1, failed 0',
  )
  expect(await postAt(app.blog, 'harvest')).toEqual(before)
})

test("a post that changed in the source gets the source's modification date", async () => {
  await runImport('blog.xml', wordpress())
  await runImport('blog.xml', wordpress({ text: 'Pears alone.', changed: '2020-01-02 03:04:05' }))
  expect((await postAt(app.blog, 'harvest')).updatedAt).toBe('2020-01-02T03:04:05.000Z')
})

test('a post first imported without a feed id keeps its generated id', async () => {
  await runImport('blog.xml', wordpress())
  const imported = await postAt(app.blog, 'harvest')
  const older = openTestApp()
  const { feedId: _id, revisedAt: _day, title, body, slug, publishedAt, status } = imported
  const fields = { title, body, slug, publishedAt, status }
  await older.blog.posts.create(fields, { id: imported.id, by: systemActors.importer })
  writeFileSync(join(root, 'blog.xml'), wordpress({ text: 'Pears alone.' }))
  await importInto(older.blog, join(root, 'blog.xml'))
  const feed = await (await older.get('/feed.rss')).text()
  expect(feed).toContain('Pears alone.')
  expect(feed).toContain(`>${toUrn(imported.id)}</guid>`)
})

describe('feed id and modification date', () => {
  const ghost = JSON.stringify({
    db: [
      {
        meta: { version: '5.2.0' },
        data: {
          posts: [
            {
              id: '6512bd43d9caa6e02c990b0a',
              uuid: 'u',
              title: 'Fig',
              slug: 'fig',
              html: '<p>Fig</p>',
              status: 'published',
              published_at: '2018-02-03T04:05:06.000Z',
              updated_at: '2018-03-04T05:06:07.000Z',
            },
          ],
        },
      },
    ],
  })
  const atom = `<?xml version="1.0"?><feed xmlns="http://www.w3.org/2005/Atom"><entry><id>urn:x-pear:9</id>
<title>Fig</title><link href="https://f.example/fig"/><published>2018-02-03T04:05:06Z</published>
<updated>2018-03-04T05:06:07Z</updated><content type="html">Fig</content></entry></feed>`
  const markdown = `---\ntitle: Fig\nguid: urn:x-pear:9\ndate: 2018-02-03\nlast_modified_at: 2018-03-04T05:06:07Z\n---\nFig\n`
  const drupal = `INSERT INTO \`node\` (\`nid\`, \`type\`, \`title\`, \`uid\`, \`status\`, \`created\`, \`changed\`) VALUES
(9,'article','Fig',1,1,1517630706,1520139967);
INSERT INTO \`field_data_body\` (\`entity_type\`, \`entity_id\`, \`body_value\`, \`body_summary\`, \`body_format\`) VALUES
('node',9,'<p>Fig</p>','','full_html');`

  test.each([
    ['ghost.json', ghost, '6512bd43d9caa6e02c990b0a'],
    ['feed.xml', atom, 'urn:x-pear:9'],
    ['fig.md', markdown, 'urn:x-pear:9'],
    // Drupal's feed ids contain the site's URL, which is not in the dump.
    ['drupal.sql', drupal, undefined],
  ])('are read from %s', async (name, text, id) => {
    await runImport(name, text)
    const [entry] = (await app.blog.listings.page({ kind: 'all' }, { limit: 1 })).entries
    const post = await app.blog.posts.read(entry?.id ?? '')
    expect([post?.feedId, post?.updatedAt]).toEqual([id, '2018-03-04T05:06:07.000Z'])
  })
})

describe('feed ids of static sites', () => {
  const post = '---\ntitle: Fig\ndate: 2018-02-03\n---\nFig\n'
  const named = '---\ntitle: Fig\ndate: 2018-02-03\nurl: /fruit/fig/\n---\nFig\n'
  test.each([
    [
      'Hugo',
      'hugo.toml',
      'baseURL = "https://f.example/"',
      'content/posts/fig.md',
      post,
      'https://f.example/posts/fig/',
    ],
    [
      'Hugo with an explicit URL',
      'hugo.toml',
      'baseURL = "https://f.example"',
      'content/posts/fig.md',
      named,
      'https://f.example/fruit/fig/',
    ],
    [
      'Jekyll',
      '_config.yml',
      'url: https://f.example\nbaseurl: /b',
      '_posts/2018-02-03-fig.md',
      post,
      'https://f.example/b/2018/02/03/fig',
    ],
    [
      'Zola',
      'config.toml',
      'base_url = "https://f.example"',
      'content/blog/fig.md',
      post,
      'https://f.example/blog/fig/',
    ],
    [
      'Pelican',
      'pelicanconf.py',
      "SITEURL = 'https://f.example/b'",
      'content/fig.md',
      post,
      'tag:f.example,2018-02-03:/b/fig.html',
    ],
    [
      'Nikola',
      'conf.py',
      'BLOG_TITLE = "F"\nSITE_URL = "https://f.example/"',
      'posts/fig.md',
      post,
      'https://f.example/posts/fig/',
    ],
    [
      'Nikola without pretty URLs',
      'conf.py',
      'BLOG_TITLE = "F"\nSITE_URL = "https://f.example/"\nPRETTY_URLS = False',
      'posts/fig.md',
      post,
      'https://f.example/posts/fig.html',
    ],
    [
      'Hugo with the placeholder baseURL',
      'hugo.toml',
      'baseURL = "https://example.org/"',
      'content/posts/fig.md',
      post,
      undefined,
    ],
  ])('match those of %s', async (_name, config, settings, file, text, id) => {
    writeInto(root, { [config]: `${settings}\n`, [file]: text })
    await importInto(app.blog, root)
    expect((await postAt(app.blog, 'fig')).feedId).toBe(id)
  })

  test("use the site URL in Pelican's publishconf.py", async () => {
    const settings = {
      'pelicanconf.py': "SITEURL = ''",
      'publishconf.py': "SITEURL = 'https://f.example'",
    }
    writeInto(root, { ...settings, 'content/fig.md': post })
    await importInto(app.blog, root)
    expect((await postAt(app.blog, 'fig')).feedId).toBe('tag:f.example,2018-02-03:/fig.html')
  })
})

test('export and restore preserve the feed id and modification date', async () => {
  await runImport('blog.xml', wordpress())
  const other = openTestApp()
  for await (const step of app.blog.backups.walk({ addresses: true })) {
    if (step.kind === 'copy' && step.copy.type === 'posts')
      await other.blog.backups.restore(step.copy)
  }
  const { feedId, updatedAt } = await postAt(app.blog, 'harvest')
  expect(await postAt(other.blog, 'harvest')).toMatchObject({ feedId, updatedAt })
})

test('--old-site supplies the site URL for the feed ids of a database dump', async () => {
  const nodes = `INSERT INTO \`node\` (\`nid\`, \`type\`, \`title\`, \`uid\`, \`status\`, \`created\`, \`changed\`) VALUES
(9,'article','Fig',1,1,1517630706,1520139967);
INSERT INTO \`field_data_body\` (\`entity_type\`, \`entity_id\`, \`body_value\`, \`body_summary\`, \`body_format\`) VALUES
('node',9,'<p>Fig</p>','','full_html');`
  writeFileSync(join(root, 'site.sql'), nodes)
  const options = { format: undefined, html: 'markdown', media: undefined } as const
  const opened = await openImport(join(root, 'site.sql'), { ...options, oldSite: 'f.example' })
  await opened.run({ blog: app.blog, clock: realClock(), listener: recordingListener() })
  await opened.close()
  await app.blog.settle()
  expect(await fetchText('/feed.rss')).toContain(
    '<guid isPermaLink="false">9 at https://f.example</guid>',
  )
  // An Atom id must be a URI.
  expect(await fetchText('/feed.atom')).not.toContain('9 at https')
})
