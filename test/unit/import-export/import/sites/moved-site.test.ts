/** What readers get at the URLs of a generated site after its import, and what the report says about the rest. */

import { beforeEach, describe, expect, test } from 'vitest'

import { renderPost } from '../../../../../src/content/markdown/markdown.ts'
import { isServed } from '../../../../../src/web/http/urls/local-links.ts'
import { formatNote } from '../../../../../src/import-export/import/import-report.ts'
import {
  openImport,
  type SourceOptions,
} from '../../../../../src/import-export/import/open-import.ts'
import { reuseStoredMedia } from '../../../../../src/import-export/import/run/stored-guesses.ts'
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

describe('a Hugo feed whose format the site does not define', () => {
  const site = {
    ...hugo,
    'hugo.toml':
      'baseURL = "https://hive.example/"\ntheme = "comb"\n[outputs]\nhome = ["html", "AtomFeed"]',
  }

  test('redirects if the theme defines it', async () => {
    const config = 'outputFormats:\n  AtomFeed: { mediaType: application/atom+xml, baseName: news }'
    await importSite({ ...site, 'themes/comb/config.yaml': config })
    expect(await follow('/news.xml')).toBe('200 /feed.atom')
  })

  test('is reported if the theme is missing', async () => {
    expect(await importSite(site)).toContain('the path of this feed is unknown')
  })
})

test.each([
  ['in a default', 'defaults:\n  - values:\n      toc: true\n      toc: false', 'published'],
  ['beside published: false', 'defaults:\n  - values: { a: 1, a: 2, published: false }', 'draft'],
  [
    'for published',
    'defaults:\n  - values:\n      published: true\n      published: false',
    'draft',
  ],
  ['beside an alias', 'a: 1\na: &shown { toc: true }\ndefaults:\n  - values: *shown', 'published'],
])('a key that a Jekyll configuration repeats %s has its last value', async (_, config, status) => {
  expect(await importSite({ ...jekyll, '_config.yml': config })).not.toContain('unreadable')
  expect((await anyPostAt(app.blog, 'log')).status).toBe(status)
})

test('a repeated import keeps the link to a page of a downloaded PDF', () => {
  const stored = '[Plan](/media/plan-0123456789ab.pdf#page=3)'
  expect(reuseStoredMedia(stored, '[Plan](https://mill.example/plan.pdf#page=3)')).toBe(stored)
})

test('a repeated import publishes a draft only if it was not edited in the blog', async () => {
  const toFiles = (fields: string) => ({
    'content/posts/log.md': dated('First', fields),
    'content/posts/wax.md': dated('Second', fields),
  })
  await importSite({ ...hugo, ...toFiles('draft: true') })
  const { id, revision } = await anyPostAt(app.blog, 'log')
  await app.blog.posts.save(
    id,
    { body: 'Not ready' },
    { ifMatch: [revision], mode: 'change', by: 'vilem' },
  )
  for (const fields of ['tags: [bees]', 'tags: [bees]', 'tags: [bees, wax]']) {
    expect(await importSite(toFiles(fields))).toContain('posts that stay unpublished')
    expect(await anyPostAt(app.blog, 'log')).toMatchObject({ status: 'draft', body: 'Not ready' })
  }
  expect((await anyPostAt(app.blog, 'log')).tags).toEqual(['bees', 'wax'])
  expect(await follow('/posts/wax')).toBe('Second')
})

describe('old URLs', () => {
  test('the report says that a skipped listing page may need a redirect', async () => {
    const report = await importSite({
      ...eleventy,
      'guides.md': '---\ntitle: Guides\npagination: {data: collections.guides, size: 5}\n---\n',
    })
    expect(report).toContain('guides.md: not imported: if its old URL gives 404')
  })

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
    ['_redirects', '/diary /posts/log 302', '/diary', '302 /posts/log'],
    ['_redirects', '/diary /now\n/now /posts/log#end 307', '/now', '302 /posts/log#end'],
    ['_redirects', '/diary/* /posts/:splat', '/diary/log', '301 /posts/log'],
    ['_redirects', '/diary/* /posts/log/', '/diary/any', '301 /posts/log'],
    ['_redirects', '/%C3%A9%20a/index.html / 302', '/%C3%A9%20a/index.html', '302 /'],
    ['_redirects', '/diary /categories/', '/diary', '301 /tags'],
    ['_redirects', '/a https://shop.example/posts/log', '/a', '301 https://shop.example/posts/log'],
    ['.htaccess', 'Redirect /diary /posts/log/', '/diary', '302 /posts/log'],
    ['.htaccess', 'Redirect 301 /a https://shop.example/b', '/a/c', '301 https://shop.example/b/c'],
    ['.htaccess', 'RedirectMatch ^/diary/(.*)$ /posts/$1', '/diary/log', '302 /posts/log'],
    [
      'vercel.json',
      '{"redirects": [{"source": "/a/:rest*", "destination": "/posts/:rest*", "permanent": false}]}',
      '/a/log',
      '302 /posts/log',
    ],
    [
      'firebase.json',
      '{"hosting": {"redirects": [{"source": "/a/**", "destination": "/", "type": 301}]}}',
      '/a/b',
      '301 /',
    ],
  ])('stores the rule of %s: %s', async (path, rules, from, answer) => {
    expect(await importSite({ ...hugo, [path]: rules })).not.toContain('redirect rules')
    const { status, headers } = await app.get(from)
    expect(`${status} ${headers.get('location')}`).toBe(answer)
  })

  test('rules of a site under a path work with and without it, and one from outside is reported', async () => {
    const report = await importSite({
      ...hugo,
      'hugo.toml': 'baseURL = "https://hive.example/blog/"',
      _redirects: '/blog/shop /shop\n/jobs https://jobs.example\n/diary /blog/posts/log/',
    })
    const shop = { to: 'https://hive.example/shop', status: 301 }
    expect(await app.blog.redirects.list()).toEqual([
      { from: '/blog/shop', ...shop },
      { from: '/shop', ...shop },
    ])
    expect(report).toContain("/jobs → https://jobs.example: it is outside the old blog's path")
    expect(await follow('/diary')).toBe('First')
  })

  test('a link that a rule redirects is not reported as broken', async () => {
    const report = await importSite({
      ...hugo,
      'content/posts/b.md': dated('B', '', 'See [the shop](/shop/).'),
      _redirects: '/shop https://shop.example',
    })
    expect(report).not.toContain('broken links')
  })

  test.each([
    ['_redirects', '/diary /posts/log 200'],
    ['_redirects', '/diary /posts/plan/'],
    ['_redirects', '/diary /older 302\n/older /posts/plan/'],
    ['_redirects', '/* https://shop.example/:splat'],
    ['_redirects', 'https://other.example/diary /posts/log'],
    ['_redirects', '/diary/* /posts/:splat.html'],
    ['_redirects', '/posts/log https://shop.example'],
    ['vercel.json', '{"rewrites": [{"source": "/diary", "destination": "/posts/log"}]}'],
    ['_redirects', '/diary /diary'],
    ['nginx.conf', 'rewrite ^/diary /posts/log permanent;'],
  ])('reports %s with the unsupported rule %s', async (path, rules) => {
    const draft = { 'content/posts/plan.md': dated('Plan', 'draft: true') }
    expect(await importSite({ ...hugo, ...draft, [path]: rules })).toContain(
      `redirect rules that were not imported: ${path}`,
    )
    expect(await follow('/diary')).toBe('404 /diary')
    expect(await app.blog.redirects.list()).toEqual([])
  })
})

const eleventy = { '.eleventy.js': '', 'posts/log.md': dated('First') }
const astro = {
  'astro.config.mjs': "export default { site: 'https://hive.example' }",
  'src/content/diary/log.md': dated('First'),
}
const atomTemplate = (fields: string, id = '{{ absolutePostUrl }}'): string =>
  `---\n${fields}\n---\n<feed xmlns="http://www.w3.org/2005/Atom"><entry><id>${id}</id></entry></feed>`

describe('index files', () => {
  test('a post keeps its slug when a later import derives the same one for another post', async () => {
    await importSite({
      'a.md': dated('First', 'slug: index'),
      'b.md': dated('Second', 'slug: swarm'),
    })
    for (const _run of [1, 2]) {
      await importSite({ 'a.md': dated('First', 'permalink: /swarm/index.html') })
      expect([await follow('/posts/index'), await follow('/posts/swarm')]).toEqual([
        'First',
        'Second',
      ])
      expect((await anyPostAt(app.blog, 'swarm-2')).title).toBe('First')
    }
  })

  test.each([
    ['notes/swarm/2015-05-06-index.md', ''],
    ['notes/swarm/index.en.md', ''],
    ['notes/swarm/+page.md', ''],
    ['notes/a.md', 'permalink: /2015/swarm/index.html'],
    ['notes/a.md', 'url: /swarm/index.php'],
  ])('%s with the fields %j gets the slug of its folder', async (path, fields) => {
    await importSite({ [path]: dated('Second', fields) })
    expect(await follow('/posts/swarm')).toBe('Second')
  })
})

describe('Eleventy URLs', () => {
  const title = 'Wax & Öl 2.0'
  test.each([
    ['/notes/2015-05-06-Log/', '{}'],
    ['/posts/My%20Log/', '{ permalink: "/posts/My {{ page.fileSlug }}/" }'],
    ['/5/Log/', `{ permalink: "{{ page.date | date: '%-m' }}/{{ page.fileSlug }}/" }`],
    [
      '/2015/Log/',
      '{ permalink: link }\nfunction link({ page }) { return `/${page.date.getFullYear()}/${page.fileSlug}/` }',
    ],
    [
      '/Log/',
      '{ permalink: (data) => (data.permalink || data.page.filePathStem.replace("/notes", "")) + "/" }',
    ],
    ['/n/Log/', '{ permalink: "n/{{ page.fileSlug }}/index.html" }'],
    ['/n/Log.html', `{ permalink: "{{ page.filePathStem | replace('notes', 'n') }}.html" }`],
    ['/wax-and-oel-2-0/', '{ permalink: "/{{ title | slugify }}/" }'],
    ['/wax-and-ol-2.0/', '{ permalink: "/{{ title | slug }}/" }'],
    ['/2015/05/Log/', '{ permalink: "/{{ page.date | month }}/{{ page.fileSlug }}/" }'],
    ['/diary/Log/', '{ permalink: "/{{ site.postPath }}/{{ page.fileSlug }}/" }'],
    [
      '/n/Log/',
      '{ eleventyComputed: { permalink: (data) => data.draft ? false : `/n/${data.slug || data.page.fileSlug}/` } }',
    ],
    [
      '/n/wax-and-oel-2-0/',
      '{ permalink({ title }) {\nconst name = this.slugify(title)\nreturn "/n/" + name + "/" } }',
    ],
    [
      '/notes/2015-05-06-Log/',
      '{ eleventyComputed: { permalink(data) { if (data.draft) return false; return data.permalink } } }',
    ],
  ])('%s redirects for the directory data %s', async (url, data) => {
    await importSite({
      '.eleventy.js': 'config.addFilter("month", (date) => toDateTime(date).toFormat("yyyy/LL"))',
      '_data/site.js': 'export default { postPath: "diary" }',
      'articles/log.md': dated('First'),
      'notes/notes.11tydata.js': `export default ${data}`,
      'notes/2015-05-06-Log.md': page(title),
    })
    expect(await follow(url)).toBe('Wax &amp; Öl 2.0')
  })

  test.each([
    '(data) => `/${lookUp(data.title)}/`',
    '(data) => data.old ? `/a/${data.title}/` : `/b/${data.title}/`',
    '"{% for n in (1..999999999) %}{% endfor %}"',
  ])('the permalink %s is reported as unknown', async (code) => {
    const data = `export default { permalink: ${code} }`
    expect(await importSite({ ...eleventy, 'posts/posts.11tydata.js': data })).toContain(
      'old URLs without a redirect: posts/log.md',
    )
  })
})

test.each([
  [
    'hours.md',
    '---js\nconst title = "Hours"\nconst menu = { order: 2 };\n---\nDaily',
    { status: 'published' },
  ],
  ['hours.md', '---js\n{ title: "Hours", draft: true }\n---\nDaily', { status: 'draft' }],
  ['hours.md', '---js\nconst draft = isLate()\n---\nDaily', { status: 'draft' }],
  ['hours.md', page('Hours', 'eleventyExcludeFromCollections: true'), { status: 'draft' }],
  ['info/hours.md', dated('Hours', 'eleventyNavigation: {key: Hours}'), { kind: 'page' }],
  ['posts/hours.md', dated('Hours', 'eleventyExcludeFromCollections: true'), { status: 'draft' }],
])('the Eleventy file %s with the text %j is imported as %j', async (path, text, fields) => {
  await importSite({ ...eleventy, [path]: text })
  expect(await anyPostAt(app.blog, 'hours')).toMatchObject(fields)
})

test('Eleventy permalinks and posts use global data with imported settings and defaults', async () => {
  await importSite({
    ...eleventy,
    'own.json': '{"keeper": "Vilem"}',
    '_data/hive.js':
      'const own = require("../own.json")\nexport default { keeper: own.keeper ?? "Nobody", path: own.path ?? "old", open: check() }',
    'posts/a.md': dated(
      'Second',
      'permalink: "{{ hive.path }}/{{ date }}-a/"',
      'By {{ hive.keeper }}. {% if hive.open %}Come in.{% endif %}',
    ),
  })
  expect(await follow('/old/2015-05-06-a/')).toBe('Second')
  expect((await anyPostAt(app.blog, 'a')).body).toMatch(/By Vilem\..*Come in/s)
})

test.each([
  ['blanks/search.md', dated('Blank')],
  ['search.md', page('Map', 'permalink: /map.xml', '{% map collections.all %}')],
  ['search.njk', page('Find', '', 'Look for any of my notes: <input name="{{ name }}">')],
  ['search.njk', page('Proof', 'eleventyExcludeFromCollections: true', 'proof: {{ key }}')],
])('the Eleventy file %s with the text %j is not published', async (path, text) => {
  await importSite({ ...eleventy, '.eleventyignore': 'BLANKS/', [path]: text })
  expect(await follow('/pages/search')).toBe('404 /pages/search')
})

describe('template folders', () => {
  test.each([
    [
      'web/shell',
      { '.eleventy.js': '// input: "old"\nreturn { dir: { input: "web", layouts: "shell" } }' },
    ],
    ['shell', { '.eleventy.js': 'const parts = "shell"\nconfig.setIncludesDirectory(parts)' }],
    [
      'shell',
      {
        '.eleventy.js': 'const dir = require("./dirs")\nreturn { dir }',
        'dirs.js': 'module.exports = { includes: "shell" }',
      },
    ],
    [
      'shell',
      {
        '.eleventy.js': 'return { dir: { layouts: find() } }',
        'shell/base.njk': '{{ content | safe }}',
      },
    ],
    ['web/_includes', { 'package.json': '{"scripts": {"build": "eleventy --input=web"}}' }],
    ['shell', { ...jekyll, '_config.yml': 'layouts_dir: shell' }],
    ['shell', { 'hugo.toml': 'contentDir = "."\narchetypeDir = "shell"' }],
    ['shell', { 'pelicanconf.py': 'THEME = "shell"' }],
    ['docs/shell', { 'mkdocs.yml': 'theme: {custom_dir: docs/shell}' }],
    ['src/shell', { 'bridgetown.config.yml': 'partials_dir: shell' }],
  ])('%s is skipped in the site %j', async (folder, site) => {
    const report = await importSite({ ...site, [`${folder}/footer.md`]: dated('Footer') })
    expect(report).toContain(`layouts and other templates: ${folder}/footer.md`)
    expect(await follow('/posts/footer')).toBe('404 /posts/footer')
  })

  test('a layout that an earlier import published is reported until it is unpublished', async () => {
    await importSite({ ...eleventy, 'shell/footer.md': page('Footer') })
    const config = { '.eleventy.js': 'config.setLayoutsDirectory("shell")' }
    expect(await importSite(config)).toContain('shell/footer.md: /pages/footer is still public')
    const { id, revision } = await anyPostAt(app.blog, 'footer')
    await app.blog.posts.save(
      id,
      { status: 'draft' },
      { ifMatch: [revision], mode: 'change', by: 'vilem' },
    )
    expect(await importSite(config)).not.toContain('still public')
  })
})

describe('old feeds', () => {
  const tagged = dated('Second', 'tags: [wax]')
  test.each([
    ['/posts/index.xml', '/feed.rss', hugo],
    ['/authors/index.xml', '/feed.rss', { ...hugo, 'hugo.toml': 'taxonomies.author = "authors"' }],
    [
      '/tags/wax/comb/index.xml',
      '/tags/wax%2Fcomb/feed.rss',
      { ...hugo, 'content/posts/a.md': dated('Second', 'tags: [wax/comb]') },
    ],
    ['/diary/index.xml', '/feed.rss', { ...hugo, 'content/diary/a.md': tagged }],
    [
      '/bees/posts/all.xml',
      '/feed.rss',
      {
        ...hugo,
        'hugo.toml': 'baseURL = "https://hive.example/bees/"\noutputFormats.RSS.baseName = "all"',
      },
    ],
    [
      '/on/wax/index.xml',
      '/tags/wax/feed.rss',
      { 'hugo.toml': 'permalinks.tags = "/on/:slug"', 'content/posts/a.md': tagged },
    ],
    [
      '/nb/dagbok/index.xml',
      '/tags/nb/feed.rss',
      { ...bilingualHugo, 'content/nb/dagbok/a.md': tagged },
    ],
    [
      '/diary/atom.xml',
      '/feed.atom',
      {
        'config.toml': 'base_url = "/"',
        'content/diary/_index.md': '+++\ngenerate_feeds = true\n+++',
        'content/diary/a.md': tagged,
      },
    ],
    ['/news.xml', '/feed.atom', { ...jekyll, '_config.yml': 'feed: {path: news.xml}' }],
    [
      '/feed/wax.xml',
      '/tags/wax/feed.atom',
      { '_config.yml': 'feed: {categories: [wax]}', '_posts/2015-05-06-a.md': tagged },
    ],
    [
      '/follow/all.xml',
      '/feed.atom',
      { ...jekyll, 'follow/all.xml': atomTemplate('layout: null') },
    ],
    [
      '/news.xml',
      '/feed.rss',
      { '_config.yml': 'feed: {type: rss2, path: news.xml}', 'source/_posts/a.md': tagged },
    ],
    [
      '/follow.xml',
      '/feed.atom',
      {
        ...eleventy,
        'follow.njk': atomTemplate('permalink: "{{ site.feed.path }}"'),
        '_data/site.json': '{"feed": {"path": "/follow.xml"}}',
      },
    ],
    [
      '/feed/all.json',
      '/feed.json',
      {
        ...eleventy,
        '.eleventy.js':
          'config.addPlugin(feedPlugin, { type: "json", outputPath: "/feed/all.json" })',
      },
    ],
    [
      '/tags/wax.xml',
      '/tags/wax/feed.atom',
      {
        ...eleventy,
        'posts/a.md': tagged,
        'by-tag.xml.njk': atomTemplate(
          'pagination: {alias: tag}\npermalink: /tags/{{ tag | slug }}.xml',
        ),
      },
    ],
    [
      '/diary/all.xml',
      '/feed.rss',
      { ...astro, 'src/pages/diary/all.xml.ts': "import rss from '@astrojs/rss'" },
    ],
    [
      '/rss/wax.xml',
      '/tags/wax/feed.rss',
      { 'pelicanconf.py': "TAG_FEED_RSS = 'rss/{slug}.xml'", 'content/a.md': tagged },
    ],
    [
      '/categories/cat_wax.xml',
      '/tags/wax/feed.rss',
      { 'conf.py': 'POSTS = (("diary/*.md", "d", "post.tmpl"),)', 'diary/a.md': tagged },
    ],
    [
      '/news/atom.xml',
      '/feed.atom',
      {
        'docusaurus.config.js': "export default { blog: { routeBasePath: 'news' } }",
        'blog/a.md': tagged,
      },
    ],
    [
      '/news.xml',
      '/feed.rss',
      {
        'gatsby-config.js':
          "exports.plugins = [{ resolve: 'gatsby-plugin-feed', options: { feeds: [{ output: '/news.xml' }] } }]",
        'blog/a.md': tagged,
      },
    ],
    [
      '/feed_rss_created.xml',
      '/feed.rss',
      { 'mkdocs.yml': 'plugins:\n  - rss', 'docs/blog/a.md': tagged },
    ],
    [
      '/news.xml',
      '/feed.rss',
      {
        '_quarto.yml': '',
        'news.qmd': page('News', 'listing: {feed: true}'),
        'posts/a.md': tagged,
      },
    ],
    [
      '/news.xml',
      '/feed.rss',
      {
        'package.json': '{}',
        'app/news.xml/route.ts': '`<rss version="2.0">`',
        'posts/a.md': tagged,
      },
    ],
    [
      '/diary.atom',
      '/feed.atom',
      {
        'pages/01.diary/blog.md': page('Diary', 'content: {items: children}'),
        'pages/01.diary/a/item.md': tagged,
      },
    ],
    [
      '/news.xml',
      '/feed.atom',
      {
        'configs/atom.ini': '[blog]\nurl_path = /news.xml',
        'content/blog/a/contents.lr': 'title: A\n---\nbody: Wax',
      },
    ],
  ])('%s redirects to %s (site %#)', async (path, target, site) => {
    expect(await importSite(site)).not.toContain('old feeds without')
    expect(await follow(path)).toBe(`200 ${target}`)
  })

  test('a feed with a computed path is reported, and is not imported as a page', async () => {
    const report = await importSite({
      ...eleventy,
      'follow.njk': atomTemplate('permalink: "{{ where }}"'),
    })
    expect(report).toContain('old feeds without a redirect: follow.njk')
    expect(await follow('/pages/follow')).toBe('404 /pages/follow')
  })

  test('a post that quotes a feed is imported', async () => {
    await importSite({ ...eleventy, 'posts/rss.md': dated('Second', '', '`<rss version="2.0">`') })
    expect(await follow('/posts/rss/')).toBe('Second')
  })

  test('feed redirects cover only the old sections, and are not listed as tag redirects', async () => {
    await importSite(hugo)
    expect(await follow('/other/index.xml')).toBe('404 /other/index.xml')
    expect(await app.blog.tagRedirects()).toEqual(new Map())
  })

  test.each([
    ['/diary/log/', astro, {}],
    [
      '/read/log/',
      {
        ...astro,
        'src/content.config.ts':
          "const entries = defineCollection({ loader: glob({ base: './src/content/diary' }) })",
        'src/pages/read/[...id].astro': "getCollection('entries')",
      },
      {},
    ],
    [
      '/posts/log/',
      {
        ...eleventy,
        '_data/meta.json': '{"url": "https://hive.example"}',
        'all.njk': atomTemplate('permalink: all.xml'),
      },
      {},
    ],
    ['/posts/log/', eleventy, { oldSite: 'hive.example' }],
    [
      '/2015/01/02/log.html',
      { ...jekyll, 'feed.xml': atomTemplate('', '{{ post.url | absolute_url }}') },
      {},
    ],
  ])('the feed ID is the old URL %s (site %#)', async (path, site, options) => {
    expect(await importSite(site, options)).not.toContain('feed IDs')
    expect(await (await app.get('/feed.atom')).text()).toContain(
      `<id>https://hive.example${path}</id>`,
    )
  })

  test.each([
    ["the site's URL is unknown", eleventy],
    ['the old ID is unknown for 1 post', { 'gatsby-config.js': '', 'blog/a.md': tagged }],
    [
      'this feed may have its own IDs',
      { ...hugo, 'layouts/rss.xml': atomTemplate('', 'urn:{{ .File.UniqueID }}') },
    ],
  ])('the report warns that feed IDs change if %s', async (cause, site) => {
    expect(await importSite(site)).toMatch(new RegExp(`feed IDs that change: \\S+ ${cause}`))
  })
})

describe('preview images', () => {
  test.each([
    ['image: comb.png', 'content/posts/a/comb.png'],
    ['images: [/img/comb.png]', 'static/img/comb.png'],
    ['ogImage: {url: img/comb.png}', 'static/img/comb.png'],
    ['extra: {social_image: comb.png}', 'content/posts/a/comb.png'],
    ['cover: gone.png\nthumbnail: comb.png', 'content/posts/a/comb.png'],
    ['', 'content/posts/a/comb-featured.png'],
  ])('the fields %j make %s the link preview', async (fields, path) => {
    await importSite({ ...hugo, 'content/posts/a/index.md': dated('A', fields), [path]: png })
    expect(await (await app.get('/posts/a')).text()).toMatch(
      /og:image" content="[^"]*\/media\/comb-/,
    )
  })

  test("a site's default preview image is not inserted into its posts", async () => {
    await importSite({
      ...jekyll,
      '_config.yml': 'defaults: [{values: {image: /logo.png}}]',
      'logo.png': png,
    })
    expect((await anyPostAt(app.blog, 'log')).body).not.toContain('logo')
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
[b](/bees/yield.ods) [c](/demo/) [d](/bees/posts/plan/) [e](/bees/nowhere/) ![](https://hive.example/bees/gone.png)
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
      '/bees/posts/plan/ is a draft',
      '/bees/nowhere/',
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
    ['index.njk', '', 'My notes about keeping bees. {% set all = collections.posts %}', eleventy],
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
      { 'docusaurus.config.js': "export default { locales: ['en'] }" },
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
