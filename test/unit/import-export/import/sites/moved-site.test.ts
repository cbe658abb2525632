/** What readers get at the URLs of a generated site after its import, and what the report says about the rest. */

import { beforeEach, describe, expect, test } from 'vitest'

import { renderPost } from '../../../../../src/content/markdown/markdown.ts'
import { isServed } from '../../../../../src/web/http/urls/local-links.ts'
import { formatNote } from '../../../../../src/import-export/import/import-report.ts'
import {
  openImport,
  type SourceOptions,
} from '../../../../../src/import-export/import/open-import.ts'
import { reuseStoredMedia } from '../../../../../src/import-export/import/run/import-target.ts'
import { png } from '../../../../support/files.ts'
import {
  anyPostAt,
  emptyForEach,
  recordingListener,
  writeInto,
} from '../../../../support/import-into.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

let app: TestApp
let root: string
emptyForEach((folder) => (root = folder))
beforeEach(() => {
  app = openTestApp()
})

/** @returns the notes, one on each line. */
async function importSite(
  files: Record<string, string | Uint8Array>,
  options: Partial<SourceOptions> = {},
): Promise<string> {
  writeInto(root, files)
  const opened = await openImport(root, {
    format: undefined,
    html: 'markdown',
    media: undefined,
    ...options,
  })
  const lines: string[] = []
  const { failed } = await opened.run({
    blog: app.blog,
    clock: app.clock,
    listener: {
      ...recordingListener(),
      noted: (origin, note) => lines.push(formatNote(origin, note)),
    },
    check: {
      render: (body) => Promise.resolve(renderPost(body, { math: false })),
      isServed: (path, isImported) => isServed(app.blog, path, isImported),
    },
  })
  await opened.close()
  await app.blog.settle()
  expect(failed).toBe(0)
  return lines.join('\n')
}

/** Follows permanent redirects. @returns the title of the post, or else the status and path. */
async function follow(path: string): Promise<string> {
  const response = await app.get(path)
  if (response.status === 301) return follow(response.headers.get('location') ?? '')
  return (
    /<h1 class="title p-name"[^>]*>([^<]*)/.exec(await response.text())?.[1] ??
    `${response.status} ${path}`
  )
}

const page = (title: string, fields = '', body = 'The bees flew early this year.'): string =>
  `---\ntitle: ${title}\n${fields}\n---\n${body}\n`
const dated = (title: string, fields = '', body?: string): string =>
  page(title, `date: 2015-05-06\n${fields}`, body)
const jekyll = {
  '_config.yml': 'url: https://hive.example',
  '_posts/2015-01-02-log.md': page('First'),
}
const hugo = {
  'hugo.toml': 'baseURL = "https://hive.example/"',
  'content/posts/log.md': dated('First'),
}

const bilingualHugo = {
  'hugo.toml':
    'contentDir = "content/en"\n[languages.en]\nweight = 1\n[languages.nb]\ncontentDir = "content/nb"',
  'content/en/posts/log/index.md': dated('First'),
}

test('imports an autolinked file, and keeps the page number of a PDF link', async () => {
  const notes = await importSite({
    'hugo.toml': 'baseURL = "https://mill.example/"',
    'static/map.png': png,
    'static/plan.pdf': '%PDF-1.4',
    'content/posts/a.md':
      '---\ntitle: A\ndate: 2001-01-01\n---\n<https://mill.example/map.png> [Plan](/plan.pdf#page=3)',
  })
  const html = await (await app.get('/posts/a')).text()
  expect(html).toMatch(/href="\/media\/map-\w+\.png">https:\/\/mill.example\/map.png</)
  expect(html).toMatch(/href="\/media\/plan-\w+\.pdf#page=3"/)
  expect(notes).not.toMatch(/missing|broken/)
})

test('a repeated import keeps the link to a page of a downloaded PDF', () => {
  const stored = '[Plan](/media/plan-0123456789ab.pdf#page=3)'
  expect(reuseStoredMedia(stored, '[Plan](https://mill.example/plan.pdf#page=3)')).toBe(stored)
})

describe('old URLs', () => {
  test('an alias that moves to another post redirects there after the next import', async () => {
    await importSite({ ...hugo, 'content/v1.md': page('Old rules', 'aliases: [/rules/]') })
    await importSite({
      'content/v1.md': page('Old rules'),
      'content/v2.md': page('New rules', 'aliases: [/rules/]'),
    })
    expect(await follow('/rules/')).toBe('New rules')
  })

  test.each([
    ['/hive%20checks/2015/05/06/log.html', 'category: Hive checks', ''],
    ['/hive/checks/2015/05/06/log', 'categories: Hive checks', ''],
    ['/c%23/a%20b/2015/05/06/log/index.html', 'categories: [C#, A b]', 'permalink: pretty'],
    ['/a-b/log', 'category: A & B', 'permalink: /:slugified_categories/:title'],
    ['/2015/05/06/Wax-&-Co.html', 'slug: Wax & Co', ''],
    ['/2015/05/07/log.html', 'date: 2015-05-06 23:00:00 -0400', 'timezone: Europe/Oslo'],
    ['/2015/W19/Wed/log.html', '', 'permalink: weekdate'],
    ['/bees/2015/05/06/log.html', '', 'baseurl: /bees'],
    ['/a/b/2015/05/06/log.html', 'categories: b', 'defaults: [{values: {categories: a}}]'],
    ['/log/', 'permalink: /log/', ''],
    ['/nb/2015/05/06/log.html', 'lang: nb', 'plugins: [jekyll-polyglot]\nlanguages: [en, nb]'],
  ])(
    'the Jekyll URL %s leads to the second of two posts with one name',
    async (url, fields, config) => {
      await importSite({
        ...jekyll,
        '_config.yml': config,
        '_posts/2015-05-06-log.md': page('Second', fields),
      })
      expect(await follow(url)).toBe('Second')
    },
  )

  test.each([
    ['/notes/2015/log/', '', {}],
    ['/notes/2015/c++-qa/', 'slug: C++ Q&A', {}],
    ['/notes/2015/before/', 'aliases: [before]', {}],
    [
      '/notes/15/log/',
      '',
      { 'config/production/permalinks.yaml': 'notes: /:sections/:06/:filename' },
    ],
  ])(
    'the Hugo URL %s leads to its post, and /posts/log/ to the other',
    async (url, fields, files) => {
      await importSite({ ...hugo, ...files, 'content/notes/2015/log.md': dated('Second', fields) })
      expect([await follow('/posts/log/'), await follow(url)]).toEqual(['First', 'Second'])
    },
  )

  test('a Pelican translation follows the URL pattern of publishconf.py', async () => {
    await importSite({
      'pelicanconf.py': "ARTICLE_LANG_URL = 'dev/{slug}'",
      'publishconf.py': "ARTICLE_LANG_URL = '{lang}/{slug}/'",
      'content/a.md': dated('First', 'slug: log'),
      'content/b.md': dated('Second', 'slug: log\nlang: nb'),
    })
    expect([await follow('/log.html'), await follow('/nb/log/')]).toEqual(['First', 'Second'])
  })

  test('an old URL leads to the imported post if the blog already uses its slug', async () => {
    await app.blog.posts.create({ title: 'Log', status: 'published' }, { by: 'vilem' })
    expect(await importSite(jekyll)).toContain('it is now at /posts/log-2')
    expect(await follow('/2015/01/02/log.html')).toBe('First')
  })

  test('the old URL of a draft does not lead to a post with the same name', async () => {
    await importSite({ ...hugo, 'content/notes/log.md': dated('Second', 'draft: true') })
    expect(await follow('/notes/log/')).toBe('404 /notes/log/')
  })

  test('adding a redirect to an imported post keeps its modification date', async () => {
    await importSite(jekyll)
    await importSite({ _redirects: '/start /2015/01/02/log' })
    expect(await follow('/start')).toBe('First')
    expect((await anyPostAt(app.blog, 'log')).revisedAt).toBe('2015-01-02T00:00:00.000Z')
  })

  test('an alias of two posts is reported and redirects to neither', async () => {
    const report = await importSite({
      ...hugo,
      'content/v1.md': page('Old rules', 'aliases: [/rules/]'),
      'content/v2.md': page('New rules', 'aliases: [/rules/]'),
    })
    expect(await follow('/rules/')).toBe('404 /rules/')
    expect(report).toContain('content/v1.md: /rules also belongs to content/v2.md')
  })

  test('a permalink of two posts redirects temporarily', async () => {
    const report = await importSite({
      ...jekyll,
      '_config.yml': 'permalink: /diary/:title/',
      '_posts/2015-05-06-log.md': page('Second'),
    })
    expect(await follow('/diary/log/')).toBe('302 /diary/log/')
    expect(report).toContain('/diary/log also belongs to _posts/2015-05-06-log.md')
  })

  test.each([
    ['a translation', { 'content/v2.nb.md': page('Regler', 'aliases: [/rules/]') }],
    ['a draft', { 'content/v1.md': page('Old rules', 'aliases: [/rules/]\ndraft: true') }],
    [
      'a page that a redirect rule overrides',
      {
        'content/v1.md': page('Old rules', 'aliases: [/rules/]'),
        'static/_redirects': '/rules /v2/ 301!',
      },
    ],
  ])('a page keeps an alias that it shares with %s', async (_, files) => {
    const report = await importSite({
      ...files,
      'hugo.toml': '[languages.en]\nweight = 1\n[languages.nb]\nweight = 2',
      'content/v2.md': page('New rules', 'aliases: [/rules/]'),
    })
    expect(await follow('/rules/')).toBe('New rules')
    expect(report).not.toContain('also belongs to')
  })

  test('reports old URLs that are shared, built in or unknown', async () => {
    const report = await importSite({
      ...jekyll,
      'a.md': page('A', 'redirect_from: /2015/01/02/log.html'),
      'b.md': page('B', 'permalink: /search/'),
      'c.md': page('C', 'permalink: /:plugin/'),
    })
    expect(await follow('/2015/01/02/log.html')).toBe('First')
    expect(report).toContain('a.md: /2015/01/02/log.html leads to _posts/2015-01-02-log.md')
    expect(report).toContain('b.md: /search is a built-in page')
    expect(report).toContain('old URLs without a redirect: c.md')
  })

  test.each([
    ['static/_redirects', '# Moved\n/diary /older\n/older https://hive.example/posts/log/ 301!'],
    ['static/.htaccess', 'Redirect 301 "/diary" /posts/log/'],
    ['netlify.toml', '[[redirects]]\nfrom = "/diary"\nto = "/posts/log/"'],
    ['vercel.json', '{"redirects": [{"source": "/diary", "destination": "/posts/log"}]}'],
  ])('imports a redirect from %s', async (path, rules) => {
    expect(await importSite({ ...hugo, [path]: rules })).not.toContain('redirect rules')
    expect(await follow('/diary')).toBe('First')
  })

  test.each([
    ['_redirects', '/diary /posts/log 302'],
    ['_redirects', '/diary/* /posts/:splat'],
    ['_redirects', '/diary https://shop.example/posts/log'],
    ['_redirects', '/diary /diary'],
    ['nginx.conf', 'rewrite ^/diary /posts/log permanent;'],
  ])('reports %s with the unsupported rule %s', async (path, rules) => {
    expect(await importSite({ ...hugo, [path]: rules })).toContain(
      `redirect rules that were not imported: ${path}`,
    )
    expect(await follow('/diary')).toBe('404 /diary')
  })
})

describe('linked files', () => {
  test.each(['img/comb.png', '/nb/posts/log/img/comb.png'])(
    'a translated Hugo bundle gets %s from the original bundle',
    async (target) => {
      const report = await importSite({
        ...bilingualHugo,
        'content/en/posts/log/img/comb.png': png,
        'content/nb/posts/log/index.md': dated('Første', '', `![Tavle](${target})`),
      })
      expect((await anyPostAt(app.blog, 'log-nb')).body).toContain('![Tavle](/media/')
      expect(report).not.toContain('missing images')
    },
  )

  test('imports the header-img of a Jekyll post as its first image', async () => {
    await importSite({
      ...jekyll,
      '_posts/2015-01-02-log.md': page('First', 'header-img: img/comb.png'),
      'img/comb.png': png,
    })
    expect((await anyPostAt(app.blog, 'log')).body).toMatch(/^!\[\]\(<?\/media\//)
  })

  test('imports files linked by the full URL, and gives the cause of each broken link', async () => {
    const body = `![](http://www.hive.example/bees/img/comb.png) [a](https://hive.example/bees/posts/log/#top)
[b](/bees/yield.ods) [c](/demo/) [d](/posts/plan/) [e](/nowhere/) ![](https://hive.example/bees/gone.png)
![](https://former.example/logo.png) ![](queen.png)`
    const report = await importSite({
      ...hugo,
      'hugo.toml': 'baseURL = "https://hive.example/bees/"\nstaticDir = ["static", "files"]',
      'content/posts/comb/index.md': dated('Comb', '', body),
      'content/posts/comb/queen.png': png,
      'content/posts/plan.md': dated('Plan', 'draft: true'),
      'files/img/comb.png': png,
      'static/logo.png': png,
      'static/yield.ods': 'kg',
      'static/demo/index.html': '----- Demo -----',
    })
    expect((await anyPostAt(app.blog, 'comb')).body).toMatch(
      /^!\[\]\(<?\/media\/comb-.*\(\/posts\/log#top\)/,
    )
    for (const path of ['/bees/img/comb.png', '/bees/posts/comb/queen.png'])
      expect(await follow(path)).toContain('200 /media/')
    expect(report.match(/(?<=type is unsupported: \S+ )\S+/g)).toEqual([
      '/bees/yield.ods',
      '/demo/',
    ])
    expect(report.match(/(?<=broken links: \S+ ).*/g)).toEqual([
      '/posts/plan/ is a draft',
      '/nowhere/',
    ])
    expect(report).toContain('gone.png is not in the folder')
    expect(report).toContain('--old-site former.example')
    expect(report).not.toContain('missing URLs')
  })

  test('--fetch-media downloads the old site’s missing files once', async () => {
    const requested: string[] = []
    const get = (url: string): Promise<Uint8Array> => {
      requested.push(url)
      return Promise.resolve(Buffer.concat([png, Buffer.from(url)]))
    }
    const body =
      '![](/a.png) ![](b.png) ![](https://hive.example/c.png) ![](https://other.example/d.png)'
    for (const _run of [1, 2]) {
      const report = await importSite(
        { ...hugo, 'content/posts/comb.md': dated('Comb', '', body) },
        { fetchMedia: { get } },
      )
      expect(report).not.toContain('missing images')
      expect((await anyPostAt(app.blog, 'comb')).body.match(/\/media\//g)).toHaveLength(3)
    }
    expect(requested).toEqual(
      ['a.png', 'posts/comb/b.png', 'c.png'].map((path) => `https://hive.example/${path}`),
    )
  })

  test('--fetch-media asks for --old-site if a folder does not name its site', async () => {
    const files = { 'comb.md': dated('Comb', '', '![](/a.png)') }
    expect(await importSite(files, { fetchMedia: 'list-only' })).toContain('--old-site')
    await importSite(files, {
      fetchMedia: { get: () => Promise.resolve(png) },
      oldSite: 'hive.example',
    })
    expect(await follow('/a.png')).toContain('200 /media/')
  })
})

describe('content that was not published', () => {
  test('reports the folder of an unconfigured Hugo language separately from theme files', async () => {
    const report = await importSite({ ...bilingualHugo, 'content/de/wachs.md': page('Wachs') })
    expect(report).toContain('not in the contentDir of any language: content/de/wachs.md')
    expect(await follow('/de/wachs/')).toBe('404 /de/wachs/')
  })

  test('a split Hugo configuration decides which languages are public', async () => {
    const report = await importSite({
      'hugo.yaml': 'defaultContentLanguage: sv',
      'config/_default/languages.yaml':
        'sv: {contentDir: content/swedish}\nfi: {contentDir: content/fi}',
      'config/_default/languages.da.json': '{"contentDir": "content/danish"}',
      'config/production/config.toml': 'disableLanguages = ["fi"]',
      ...Object.fromEntries(
        ['swedish', 'danish', 'fi', 'stubs'].map((name) => [
          `content/${name}/posts/wax.md`,
          dated(name),
        ]),
      ),
    })
    expect([await follow('/posts/wax/'), await follow('/da/posts/wax/')]).toEqual([
      'swedish',
      'danish',
    ])
    expect(await anyPostAt(app.blog, 'wax-da')).toMatchObject({
      language: 'da',
      relations: [{ to: 'post:wax' }],
    })
    expect((await (await app.get('/feed.atom')).text()).match(/<entry/g)).toHaveLength(2)
    expect(report).toContain(
      'content/stubs/posts/wax.md: it is not in the contentDir of any language',
    )
  })

  test('an empty translation stub becomes a draft, and its URL redirects temporarily', async () => {
    await importSite({
      ...hugo,
      'hugo.toml': '[languages.en]\nweight = 1\n[languages.da]\nweight = 2',
      'content/posts/log.da.md': '---\nslug: log\n---\n',
    })
    expect((await anyPostAt(app.blog, 'log-da')).status).toBe('draft')
    expect(await follow('/da/posts/log/')).toBe('302 /da/posts/log/')
  })

  const loop =
    'Welcome to my notes about keeping bees.\n{% for p in paginator.posts %}{{ p.title }}{% endfor %}'

  test.each([
    ['blog/index.html', '', loop, jekyll],
    ['index.html', 'layout: home', undefined, { ...jekyll, '_config.yml': 'paginate: 3' }],
    ['all.md', 'pagination: {enabled: true}', undefined, jekyll],
    ['all.md', 'pagination: {data: collections.posts}', undefined, { '.eleventy.js': '' }],
    ['content/posts/_index.md', '', undefined, hugo],
    [
      'content/wax/a.md',
      '',
      undefined,
      { ...hugo, 'content/wax/_index.md': page('Wax', 'draft: true') },
    ],
    ['waxen.md', '', undefined, { ...jekyll, '_config.yml': 'exclude: [wax]' }],
    ['_old/_posts/2015-01-03-a.md', '', undefined, jekyll],
    ['_i18n/fi/_posts/2015-01-03-a.md', '', undefined, { '_config.yml': 'languages: [en]' }],
    [
      'wax.md',
      '',
      undefined,
      { ...jekyll, '_config_prod.yml': 'defaults: [{values: {published: false}}]' },
    ],
    [
      'i18n/fi/docusaurus-plugin-content-blog/a.md',
      '',
      undefined,
      { 'docusaurus.config.js': "locales: ['en']" },
    ],
  ])('%s with the fields %j becomes a draft', async (path, fields, body, site) => {
    const report = await importSite({
      ...site,
      [path]: page('Intro', `slug: intro\n${fields}`, body),
    })
    expect((await anyPostAt(app.blog, 'intro')).status).toBe('draft')
    expect(report).toContain(`drafts: ${path}`)
    expect(await follow('/blog/')).toBe('200 /')
  })

  test.each([
    ['404.md', true, page('Flown away'), {}],
    ['404.md', false, dated('Day 404'), {}],
    ['content/404.md', true, dated('Flown away'), { 'hugo.toml': 'title = "Hive"' }],
    ['pages/404.md', true, page('Flown away', 'permalink: /lost/'), jekyll],
    ['misc/404.md', true, page('Page not found'), jekyll],
  ])('%s is skipped as an error page: %s', async (path, isSkipped, text, site) => {
    expect((await importSite({ ...site, [path]: text })).includes('skipped: error pages')).toBe(
      isSkipped,
    )
  })
})

test("an author key is resolved through the authors in Jekyll's configuration", async () => {
  await importSite({
    '_config.yml': 'authors:\n  desk:\n    name: The News Desk\n',
    '_posts/2020-01-01-flour.md': page('Flour', 'author: desk'),
  })
  expect(await (await app.get('/posts/flour')).text()).toContain('The News Desk')
})
