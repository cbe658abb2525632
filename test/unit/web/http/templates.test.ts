/** The operator's templates. `security/template-scripts.test.ts` covers who runs their scripts. */

import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'

import { previewLink } from '../../../../src/web/http/pages/preview-link.ts'
import { contentHash } from '../../../../src/web/http/request/security.ts'
import {
  exampleTemplates,
  loadTestTemplates as load,
  openTemplatedBlog as openBlog,
  printJson,
  writeTemplates,
  type TemplateFiles,
} from '../../../support/template-folder.ts'
import { addAccount, startSession, testSecret } from '../../../support/test-app.ts'

test.each(['/', '/posts/tea', '/subscribe'])(
  'the built-in script of %s is allowed beside templates',
  async (path) => {
    const { get, read } = await openBlog({ 'footer.liquid': 'Acme' }, { body: '```\ntea\n```' })
    const response = await get(path)
    const [, src = '', integrity] = /<script src="(.*?)" integrity="(.*?)"/.exec(
      await response.text(),
    )!
    const hash = contentHash(await read(src))
    expect(integrity).toContain(hash.slice(1, -1))
    expect(response.headers.get('content-security-policy')).toContain(hash)
  },
)

test('a template gets no field of a deleted content type', async () => {
  const data = { phone: '555-0142' }
  const { app, readJson } = await openBlog(printJson('post.data'), { type: 'shop', data })
  expect(await readJson()).toEqual(data)
  for (const schema of [{ type: 'object', title: 'Shop', properties: {} } as const, null])
    await app.blog.changeSettings({ kinds: [{ name: 'shop', schema }] }, 'ann')
  expect(await readJson()).toEqual({})
})

test('site.menu has the order and visibility of Appearance, also after a page is renamed', async () => {
  const { app, post, readJson } = await openBlog(printJson('site.menu'), { kind: 'page' })
  const [tea, shop, jobs] = ['/pages/tea', '/shop', '/jobs'].map((url) => ({ name: url, url }))
  const look = { menu: [{ url: '/jobs' }, { url: '/pages/tea', isHidden: true }, { url: '/shop' }] }
  await app.blog.changeSettings({ menu: [tea!, shop!, jobs!], look }, 'ann')
  expect(await readJson('/archive')).toEqual([jobs, shop])
  await app.blog.posts.save(post.id, { slug: 'chai' }, { ifMatch: '*', mode: 'change', by: 'ann' })
  expect(await readJson('/tags')).toEqual([jobs, shop])
})

test.each<[TemplateFiles | string, string | undefined]>([
  [{ 'footer.liquid': 'Acme', 'header.liquid': '<p>Acme</p>{{ default }}' }, undefined],
  [{ 'header.liquid': `{{ site.title | default: 'Acme' }}` }, 'Menu and Logo'],
  [
    { 'header.liquid': `{% render 'nav' %}`, 'nav.liquid': '{{ site.menu | json }}' },
    'Menu (except the links that you added) and Logo',
  ],
  [{ 'header.liquid': `{% render 'header' %}{% render page.kind %}` }, 'Menu and Logo'],
  [{ 'theme.json': '{}', 'layout.liquid': '{{ content }}' }, 'Menu, Widgets and Logo'],
  [
    exampleTemplates,
    'Theme, Accent colour, Fonts, Home page and Menu (except the links that you added)',
  ],
])('Appearance names the controls that %j overrides', async (files, controls) => {
  const { app } = await openBlog(files)
  await addAccount(app.blog, 'ann', 'admin')
  const response = await app.get(
    '/admin/appearance?done=saved',
    await startSession(app.blog, 'ann'),
  )
  const html = await response.text()
  expect(/override these controls: (.*?)\./.exec(html)?.[1]).toBe(controls)
  expect(html.includes('Readers will see the changes')).toBe(controls === undefined)
})

describe('template output', () => {
  test('extends the head, and replaces or wraps the header, footer and post', async () => {
    const { read } = await openBlog({
      'head.liquid': '<meta name="company">',
      'header.liquid': '<div id="top">{{ default }}</div>',
      'footer.liquid': '<footer>Acme</footer>',
      'post.liquid': '<h1>{{ post.title }}!</h1>{{ post.html | raw }}',
    })
    const html = await read()
    expect(html).toMatch(/<title>Tea.*<\/style>.*<meta name="company">.*<\/head>/s)
    expect(html).toContain('<!--visitor--><div id="top"><header class="masthead">')
    expect(html).toContain('<h1>Tea!</h1><p>Hot.</p>')
    expect(html).toContain('<footer>Acme</footer>')
    expect(html).toContain('id="respond"')
    expect(html).not.toMatch(/class="foot"|h-entry|<!--\/?part/)
    expect(await read('/nothing')).toContain('<footer>Acme</footer>')
  })

  test('is escaped exactly once, except for the built-in part and the body', async () => {
    const source = `[{{ post.title }}|{{ post.title | escape }}|{% echo post.title %}|{{ post.html }}|{{ nothing }}]`
    const { read } = await openBlog({ 'post.liquid': source }, { title: '<b>&' })
    const title = '&lt;b&gt;&amp;'
    expect(await read()).toContain(`[${title}|${title}|${title}|<p>Hot.</p>\n|]`)
  })

  test('of the json filter cannot close a script element', async () => {
    const source = '<script type="application/json">{{ post.title | json | raw }}</script>'
    const { read } = await openBlog({ 'head.liquid': source }, { title: '</script>' })
    expect(await read()).toContain('json">"\\u003c/script\\u003e"</script>')
  })

  test('keeps its SVG and punctuation, while the body gets typographic punctuation', async () => {
    const own = `<nav id="a">"Acme" -- $& <svg><path d="M0 0"/></svg></nav>`
    const files = { 'post.liquid': `${own}{{ post.html }}` }
    const { read } = await openBlog(files, { body: '"Tee"', language: 'de' })
    expect(await read()).toContain(`${own}<p>„Tee“</p>`)
  })

  test('has typographic punctuation in a title only after smartify, and if the site wants it', async () => {
    const files = { 'post.liquid': '[{{ post.title | smartify: post.language }}|{{ post.title }}]' }
    const { app, read } = await openBlog(files, { title: '"<b>" & co', language: 'de' })
    expect(await read()).toContain('[„&lt;b&gt;“ &amp; co|&#34;&lt;b&gt;&#34; &amp; co]')
    await app.blog.changeSettings({ look: { punctuation: 'typed' } }, 'ann')
    expect(await read()).toContain('[&#34;&lt;b&gt;&#34; &amp; co|')
  })

  test('has dates in the site’s time zone and language', async () => {
    const files = { 'post.liquid': `[{{ post.publishedAt | date: '%-d %B %H:%M' }}]` }
    const { app, read } = await openBlog(files, { publishedAt: '2020-02-29T20:00:00Z' })
    await app.blog.changeSettings({ timeZone: 'Asia/Tokyo', language: 'de' }, 'ann')
    expect(await read()).toContain('[1 März 05:00]')
  })

  test.each(['/', '/posts/tea', '/tags/hot'])('of %s follows the current time', async (path) => {
    const { app, read } = await openBlog(
      { 'footer.liquid': `[{{ 'now' | date: '%Y' }}]` },
      { tags: ['hot'] },
    )
    const now = vi.spyOn(Date, 'now').mockImplementation(() => app.clock.nowMs())
    onTestFinished(() => now.mockRestore())
    expect(await read(path)).toContain('[2026]')
    app.clock.advance(60 * 86_400_000)
    expect(await read(path)).toContain('[2027]')
  })

  test('appears in a preview', async () => {
    const files = { 'post.liquid': '[{{ post.title }} {{ post.url }}]' }
    const { app, post, read } = await openBlog(files, { status: 'draft' })
    const issuer = await app.blog.authors.add({ name: 'ed', role: 'editor' }, 'ann')
    const { path } = previewLink(post, issuer, app.clock.nowMs(), testSecret)
    expect(await read(path)).toContain('[Tea https://blog.example/posts/tea]')
  })
})

describe('template values', () => {
  test('of the post and the site equal those of the API', async () => {
    const fields = { body: '![A cup](/media/cup.png)', tags: ['CI/CD'], summary: 'Short.' }
    const posts = await openBlog(printJson('post'), fields)
    const { htmlWithoutImage, minutes, ...post } = await posts.readJson()
    expect([htmlWithoutImage, minutes]).toEqual(['', 1])
    expect(Object.keys(post).sort().join(' ')).toBe(
      'author authors canonicalUrl cover data excerpt featuredImage html id kind language metaDescription metaTitle pinned publishedAt section slug socialImage summary tagNames tags title type updatedAt url',
    )
    const authors = [{ name: 'ann', slug: 'ann', url: 'https://blog.example/authors/ann' }]
    expect(post).toMatchObject({ authors: [{ ...authors[0], profile: null }], section: null })
    const response = await posts.get(`/api/posts/${posts.post.id}`)
    expect(await response.json()).toMatchObject({ ...post, authors, section: '' })

    const sites = await openBlog(printJson('site'))
    await sites.app.blog.changeSettings({ menu: [{ name: 'Shop', url: '/shop' }] }, 'ann')
    const site = await sites.readJson()
    expect(Object.keys(site).sort().join(' ')).toBe('language look menu tagline timeZone title')
    expect(await (await sites.get('/api/settings')).json()).toMatchObject(site)
  })

  test('describe the page', async () => {
    const { readJson } = await openBlog(printJson('page'))
    const home = { isHome: true, basePath: '', path: '/', url: 'https://blog.example/' }
    expect(await readJson('/')).toEqual({ ...home, kind: 'home', profile: null, status: 200 })
    expect(await readJson()).toMatchObject({ title: 'Tea', isHome: false, path: '/posts/tea' })
    expect(await readJson('/nothing')).not.toHaveProperty('url')
  })
})

describe('under a sub-path', () => {
  test('links and CSS that a template’s author wrote are not rewritten', async () => {
    const own =
      '<a href="/">Acme</a><a href="/about">Us</a><style>a{background:url(/assets/a.png)}</style>'
    const files = Object.fromEntries(
      ['head', 'header', 'post', 'footer'].map((name) => [`${name}.liquid`, `${own}{{ default }}`]),
    )
    const html = await (await openBlog(files, { tags: ['hot'] }, '/blog')).read()
    expect(html.split(own)).toHaveLength(5)
    expect(html).toContain('<p class="site-title"><a href="/blog/">')
    expect(html).toContain('<a href="/blog/tags/hot" rel="tag">')
    expect(html).not.toContain('/blog/blog')
  })

  test('the values have the prefix once', async () => {
    const footer = `<output>[{{ site | json | raw }},{{ page | json | raw }},{{ post | json | raw }}]</output>`
    const body = '[Old](/posts/old) [Plans](/pricing) ![A cup](/media/cup.png)'
    const { app, readJson } = await openBlog({ 'footer.liquid': footer }, { body }, '/blog')
    const menu = ['/archive/2020', '/pricing'].map((url) => ({ name: url, url }))
    await app.blog.changeSettings({ menu, look: { logo: '/media/logo.png' } }, 'ann')
    const url = 'https://blog.example/blog/posts/tea'
    expect(await readJson()).toMatchObject([
      {
        menu: [{ url: '/blog/archive/2020' }, { url: '/pricing' }],
        look: { logo: '/blog/media/logo.png' },
      },
      { basePath: '/blog', path: '/blog/posts/tea', url },
      {
        url,
        cover: 'https://blog.example/blog/media/cup.png',
        html: expect.stringMatching(/"\/blog\/posts\/old".*"\/pricing".*"\/blog\/media\/cup.png"/),
      },
    ])
  })
})

describe('loading templates', () => {
  test.each<[string, TemplateFiles, RegExp]>([
    ['an unclosed tag', { 'header.liquid': '\n{% if a %}' }, /file:header\.liquid, line:2/],
    ['an unknown filter', { 'parts/a.liquid': '\n\n{{ a | b }}' }, /file:parts\/a\.liquid, line:3/],
    ['a missing partial', { 'post.liquid': "\n{% render 'nothing' %}" }, /post\.liquid, line 2/],
    [
      'a missing asset',
      { 'head.liquid': "\n{{ 'a.css' | asset_url }}" },
      /head\.liquid, line 2: assets\/a\.css/,
    ],
    [
      'an image width',
      { 'post.liquid': '{% assign url = post.cover | image_url: 600 %}' },
      /line 1: .* 480, 800/,
    ],
    ['an unknown option', { 'theme.json': '{ "perPage": 3 }' }, /theme\.json .*"perPage"/],
    ['invalid JSON', { 'theme.json': '{ "postsPerPage": 3, }' }, /theme\.json .*position 21/],
    ['an unclosed output', { 'head.liquid': '\n{{ a' }, /file:head\.liquid, line:2/],
    [
      'Liquid in a script',
      { 'head.liquid': '\n<script>{{ a }}</script>' },
      /head\.liquid, line 2: .*data-/,
    ],
    ['an origin with a path', { 'origins.txt': '\nhttps://a.test/a.js' }, /origins\.txt, line 2/],
    ['a CSP keyword as an origin', { 'origins.txt': "https://a.test 'unsafe-inline'" }, /line 1/],
    ['UTF-16', { 'head.liquid': Buffer.from('\ufeff<p>', 'utf16le') }, /head\.liquid is not UTF-8/],
  ])('rejects %s, and says where', (_name, files, message) => {
    expect(() => load(files)).toThrow(message)
  })

  test('ignores a BOM, CRLF, trailing spaces, comments and hidden files', () => {
    const clean = load({
      'head.liquid': '<script>\na()\n</script>',
      'origins.txt': 'https://a.test',
    })
    const saved = load({
      'head.liquid': '\ufeff<script>\r\na()\r\n</script>',
      'origins.txt': '\ufeff# Statistics\r\n\r\nhttps://a.test/ \r\n',
      '._head.liquid': '{% broken',
    })
    expect([saved.tag, saved.readerScripts]).toEqual([clean.tag, clean.readerScripts])
  })

  test.each([
    ['<script data-a="{% if a > 1 %}b.json{% endif %}" data-b="1>0">', '</script>', 'a()'],
    ['<!-- Put the <script> here. --><SCRIPT type="module">', '</SCRIPT >', 'a()'],
    ['{% raw %}<script>', '</script>{% endraw %}', 'if (a) {{ b() }}'],
  ])('hashes the inline script after %s', (before, after, code) => {
    const { readerScripts } = load({ 'head.liquid': before + code + after })
    expect(readerScripts.split("'self' ")[1]).toBe(contentHash(code))
  })
})

describe('a failing template', () => {
  test.each([
    ['a missing partial', '{% render page.kind %}', 'ENOENT'],
    ['a missing asset', '{{ page.kind | asset_url }}', 'assets/home is missing'],
    ['an object as a URL', '{{ site | image_url: 800 }}', 'image_url needs text'],
    ['endless recursion', "{% render 'footer' %}", ''],
    ['a huge range', '{% for n in (1..1000000000) %}{% endfor %}', 'memory alloc limit'],
    ['too much output', `{% for n in (1..200) %}${'x'.repeat(10_000)}{% endfor %}`, 'output limit'],
  ])('shows the built-in part after %s, and is logged once', async (_name, source, cause) => {
    const { read, errors } = await openBlog({ 'footer.liquid': source, 'header.liquid': 'Acme' })
    for (const path of ['/', '/posts/tea']) expect(await read(path)).toMatch(/Acme.*class="foot"/s)
    expect(errors).toEqual([expect.stringMatching(`^footer.liquid .*${cause}`)])
  })

  test('is stopped at the time limit', async () => {
    const { read, errors } = await openBlog({
      'footer.liquid': '{% for n in (1..99) %}.{% endfor %}',
    })
    let nowMs = performance.now()
    const now = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 10))
    onTestFinished(() => now.mockRestore())
    expect(await read()).toContain('class="foot"')
    expect(errors).toEqual([expect.stringContaining('render limit exceeded')])
  })

  test.each(['render', 'include', 'layout'])('cannot %s a file outside its folder', async (tag) => {
    const outside = writeTemplates({ 'secret.liquid': 'Classified' })
    const { read, errors } = await openBlog({
      'header.liquid': `{% assign name = '${join(outside, 'secret')}' %}{% ${tag} name %}`,
      'footer.liquid': `{% assign name = '${exampleTemplates}/error' %}{% ${tag} name %}`,
    })
    expect(await read()).not.toContain('Classified')
    expect(errors).toHaveLength(2)
  })
})

test('the ETag is equal for equal templates, and changes with any file', async () => {
  const readEtag = async (files: TemplateFiles) =>
    (await (await openBlog(files)).get('/archive')).headers.get('etag')
  const files = { 'footer.liquid': 'Acme' }
  const etag = await readEtag(files)
  expect(await readEtag(files)).toBe(etag)
  expect(await readEtag({ 'footer.liquid': 'Acme Ltd' })).not.toBe(etag)
  expect(await readEtag({ ...files, 'origins.txt': 'https://a.test' })).not.toBe(etag)
})

test.each([
  [{ type: 'boolean' }, 'no'],
  [{ type: 'boolean' }, 0],
  [{ type: 'number' }, 'many'],
  [{ type: 'string', format: 'date-time' }, '2027-05-08'],
  [{ type: 'string', format: 'date-time' }, 5],
  [{ type: 'string', format: 'date' }, '2027-05-08T02:00:00.000Z'],
  [{ type: 'string', format: 'date' }, 'Room 5'],
  [{ type: 'string', format: 'uri' }, 'sold.out'],
] as const)(
  'a field of type %j shows the older value %j as stored, but not to templates or in structured data',
  async (old, value) => {
    const fields = { type: 'event', data: { old: value, town: 'Ely' } }
    const { app, read, readJson } = await openBlog(printJson('post.data'), fields)
    const properties = { old, town: { type: 'string' } } as const
    const schema = { type: 'object', title: 'Event', 'x-schema-org': 'Event', properties } as const
    const kinds = [{ name: 'event', schema }]
    await app.blog.changeSettings({ kinds, timeZone: 'America/Los_Angeles' }, 'ann')
    const page = await read()
    expect(page).toContain(`<dd dir="auto">${value}</dd>`)
    expect(await read('/feed.json')).toContain(`>${value}</dd>`)
    expect(page).not.toContain('"old":')
    expect(await readJson()).toEqual({ town: 'Ely' })
  },
)
