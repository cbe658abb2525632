import { createHash } from 'node:crypto'

import { beforeAll, describe, expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { loadAssets } from '../../../../../src/web/http/files/assets.ts'
import type { SetupOffer } from '../../../../../src/web/http/context/app-context.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { fillSampleBlog } from '../../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

let app: TestApp
let ids: ReadonlyMap<string, string>

beforeAll(async () => {
  app = openTestApp()
  ids = await fillSampleBlog(app.blog)
})

const read = async (path: string): Promise<string> => (await app.get(path)).text()

const pages = [
  ['/', 200],
  ['/?page=2', 200],
  ['/posts/everything', 200],
  ['/posts/everything?comment=held', 200],
  ['/posts/node-v8', 200],
  ['/posts/note-1', 200],
  ['/pages/imprint', 200],
  ['/about', 200],
  ['/tags', 200],
  ['/tags/riak', 200],
  ['/archive', 200],
  ['/archive/2016', 200],
  ['/archive/2016/03', 200],
  ['/posts/nothing', 404],
  ['/no/such/place', 404],
  ['/tags/nothing', 404],
  ['/archive/1999', 404],
  ['/archive/2016/13', 404],
  ['/?page=0', 404],
  ['/?page=99', 404],
] as const

describe('every page', () => {
  test.each(pages)(
    '%s (%i) is valid HTML with one h1, landmarks and a skip link',
    async (path, status) => {
      const response = await app.get(path)
      const html = await response.text()
      expect(response.status).toBe(status)
      expect(await findHtmlErrors(html)).toEqual([])
      expect(html.match(/<h1[ >]/g)).toHaveLength(1)
      expect(html).toMatch(/<body class="is-[^"]+"><a class="skip" href="#main">/)
      for (const part of ['<header', '<nav', '<main', '<aside', '<footer', '<html lang="en">']) {
        expect(html).toContain(part)
      }
      const levels = [...html.matchAll(/<h([1-6])/g)].map((match) => Number(match[1]))
      const jumps = levels.filter((level, index) => level > (levels[index - 1] ?? 0) + 1)
      expect(jumps).toEqual([])
    },
  )

  test.each(pages)('%s has a strict CSP and at most one local script', async (path) => {
    const response = await app.get(path)
    const html = await response.text()
    const policy = response.headers.get('content-security-policy') ?? ''
    expect(policy).not.toContain('unsafe')
    expect(policy).toContain("frame-ancestors 'none'")
    const scripts = [...html.matchAll(/<script(?! type="application\/ld\+json")[^>]*>/g)]
    const isPost = path.startsWith('/posts/') && response.status === 200
    const name = isPost ? 'comments' : html.includes('<pre') ? 'code' : undefined
    expect(
      scripts.map(
        ([script]) => /^<script src="\/assets\/(\w+)\.[\w-]+\.js" defer>$/.exec(script)?.[1],
      ),
    ).toEqual(name === undefined ? [] : [name])
    expect(policy).toMatch(name === undefined ? /script-src (?!'self')/ : /script-src 'self'/)
    expect(html).not.toMatch(/<[^>]* style=/)
    expect(html).toMatch(/<link rel="icon" href="\/assets\//)
    expect(response.headers.get('x-content-type-options')).toBe('nosniff')
    expect(response.headers.get('referrer-policy')).toBeTruthy()
  })

  test.each(pages)('%s inlines one stylesheet and allows only its hash', async (path) => {
    const response = await app.get(path)
    const styles = [...(await response.text()).matchAll(/<style>(.*?)<\/style>/gs)]
    expect(styles).toHaveLength(1)
    const hash = createHash('sha256')
      .update(styles[0]?.[1] ?? '')
      .digest('base64')
    const policy = response.headers.get('content-security-policy') ?? ''
    expect(policy.split('; ')).toContain(`style-src 'sha256-${hash}'`)
  })

  test('the stylesheet is also served as an immutable file', async () => {
    const { path } = loadAssets().stylesheet
    const file = await app.get(path)
    expect(file.headers.get('cache-control')).toContain('immutable')
    expect(await read('/')).toContain(`<style>${await file.text()}</style>`)
  })

  test('serves the math font that the stylesheet declares', async () => {
    const [, path = ''] = /font-family:Temml;src:url\(([^)]+)\)/.exec(await read('/')) ?? []
    const font = await app.get(path)
    expect(font.headers.get('content-type')).toBe('font/woff2')
    expect(await font.text()).toMatch(/^wOF2/)
  })

  test('theme-color matches the page background', async () => {
    const css = loadAssets().stylesheet.bytes.toString()
    const papers = [...css.matchAll(/--paper: (#[0-9a-f]+)/g)].map((match) => match[1])
    const named = [...(await read('/')).matchAll(/name="theme-color"[^>]*content="([^"]*)"/g)]
    expect(named.map((match) => match[1])).toEqual(papers.slice(0, 2))
  })

  test('the site and tag subscribe pages show a feed URL to copy', async () => {
    const html = await read('/subscribe')
    expect(html).toContain('value="https://blog.example/feed.atom"')
    expect(await findHtmlErrors(html)).toEqual([])
    const ofTag = await read('/tags/riak/subscribe')
    expect(ofTag).toContain('value="https://blog.example/tags/riak/feed.atom"')
    expect(await findHtmlErrors(ofTag)).toEqual([])
    expect((await app.get('/tags/nothing/subscribe')).status).toBe(404)
  })

  test.each([
    ['## A|### B|### C', ['A', 'B', 'C']],
    ['## A|### B|## C|## D', ['A', 'C', 'D']],
  ])(
    'the table of contents includes h3 only if there are few h2 headings: %s',
    async (outline, listed) => {
      const fresh = openTestApp()
      const body = outline.replaceAll('|', `\n\n${'word '.repeat(500)}\n\n`)
      await fresh.blog.posts.create({ title: 'Long', body, status: 'published' }, { by: 'ann' })
      const [, contents = ''] = (await (await fresh.get('/posts/long')).text()).split('class="toc"')
      expect(contents.match(/(?<=dir="auto">)\w(?=<\/a>)/g)).toEqual(listed)
    },
  )

  test('only long posts have a table of contents', async () => {
    const fresh = openTestApp()
    const body = ['One', 'Two <b>', 'Three'].map((words) => `## ${words}\n\n${'word '.repeat(500)}`)
    const long = {
      title: 'Long',
      slug: 'long',
      body: body.join('\n\n'),
      status: 'published',
    } as const
    await fresh.blog.posts.create(long, { by: 'ann' })
    await fresh.blog.posts.create(
      { ...long, slug: 'brief', body: '## One\n\n## Two\n\n## Three' },
      { by: 'ann' },
    )
    const html = await (await fresh.get('/posts/long')).text()
    expect(html).toMatch(/<nav class="toc".*<a href="#one" dir="auto">One<\/a>/s)
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await (await fresh.get('/posts/brief')).text()).not.toContain('class="toc"')
  })

  test('an empty blog links to the editor and the import', async () => {
    const html = await (await openTestApp().get('/')).text()
    expect(html).toContain('href="/admin/posts/new"')
    expect(html).toContain('href="/admin/import"')
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('an archive with a single year lists its posts', async () => {
    const fresh = openTestApp()
    const post = { title: 'Hello', slug: 'hello', body: 'x', status: 'published' } as const
    await fresh.blog.posts.create(post, { by: 'ann' })
    const html = await (await fresh.get('/archive')).text()
    expect(html).toContain('<a href="/posts/hello">Hello</a>')
    expect(html).not.toContain('All years')
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('a blog without an account points to the setup link', async () => {
    const setup: SetupOffer = {
      isOpen: () => true,
      stateOf: () => 'open',
      use: () => Promise.resolve('used'),
    }
    const html = await (await openTestApp({ setup }).get('/')).text()
    expect(html).toContain('open the <b>Set up</b> link')
    expect(html).not.toContain('/admin/posts/new')
    expect(await findHtmlErrors(html)).toEqual([])
  })
})

describe('the home page', () => {
  test('shows the five newest posts with dates, tags and comment counts', async () => {
    const html = await read('/')
    expect(html.match(/<article class="entry">/g)).toHaveLength(5)
    expect(html).toContain(
      '<time datetime="2017-12-26T14:05:00Z">Tuesday, December 26th, 2017</time>',
    )
    expect(html).toContain('>riak</a> + <a')
    expect(html).toContain('<a class="count" href="/posts/everything#comments">4 comments</a>')
    expect(html.match(/class="count"/g)).toHaveLength(1)
  })

  test('truncates a long post with a labelled link and stays under 25 kB', async () => {
    const response = await app.get('/', { 'accept-encoding': 'gzip' })
    // A front page may weigh 30 kB, with five posts and its stylesheet.
    expect((await response.arrayBuffer()).byteLength).toBeLessThan(25_000)
    const html = await read('/')
    const cut = /aria-label="Continue reading ([^"]*)">\s*Continue reading/g
    expect([...html.matchAll(cut)].map(([, title]) => title)).toContain('Node v8.0.0 (Current)')
    expect(html).not.toContain('Continue reading A short note')
  })

  test('has prev, next and canonical links', async () => {
    const html = await read('/?page=2')
    expect(html).toContain('<link rel="prev" href="/">')
    expect(html).toContain('<link rel="next" href="/?page=3">')
    expect(html).toContain('<link rel="canonical" href="https://blog.example/?page=2">')
    expect(await read('/?page=3')).not.toContain('rel="next"')
  })

  test('removes ids from post bodies to avoid duplicates', async () => {
    const html = await read('/')
    expect(html).toContain('/posts/everything#fn-1')
    expect(html).not.toContain('id="fn-1"')
  })
})

describe('a post page', () => {
  test('has a title, canonical URL, feeds, Open Graph tags and theme colours', async () => {
    const html = await read('/posts/everything')
    for (const part of [
      '<title>Everything at once &amp; more : Ring of Keys</title>',
      '<link rel="canonical" href="https://blog.example/posts/everything">',
      'type="application/atom+xml" title="Ring of Keys" href="/feed.atom"',
      'type="application/rss+xml" title="Ring of Keys (RSS)" href="/feed.rss"',
      'href="/posts/everything/comments.atom"',
      '<meta property="og:type" content="article">',
      '<meta name="twitter:card"',
      '<meta name="description"',
      'media="(prefers-color-scheme: dark)"',
    ]) {
      expect(html).toContain(part)
    }
  })

  test('includes JSON-LD that the CSP allows by hash', async () => {
    const response = await app.get('/posts/everything')
    const html = await response.text()
    const json = /<script type="application\/ld\+json">([\s\S]*?)<\/script>/.exec(html)?.[1] ?? ''
    expect(JSON.parse(json)).toMatchObject({
      '@type': 'BlogPosting',
      headline: 'Everything at once & more',
      url: 'https://blog.example/posts/everything',
    })
    const { createHash } = await import('node:crypto')
    const hash = createHash('sha256').update(json).digest('base64')
    expect(response.headers.get('content-security-policy')).toContain(`'sha256-${hash}'`)
  })

  test('shows only approved comments, as nested lists', async () => {
    const html = await read('/posts/everything')
    expect(html).toContain('>4 comments</h2>')
    expect(html.match(/<article id="comment-/g)).toHaveLength(4)
    expect(html.match(/<ol class="comments">/g)).toHaveLength(3)
    expect(html).not.toContain('held text')
    expect(html).toContain('rel="nofollow ugc noopener"')
    expect(html).not.toContain('me@example.org')
  })

  test('shows a notice if comments cannot be loaded', async () => {
    const broken = openTestApp()
    await fillSampleBlog(broken.blog)
    broken.blog.riak.faults.fail({ type: 'threads' }, new OperationError('BLOG_TIMEOUT', 'late'))
    const response = await broken.get('/posts/everything')
    const html = await response.text()
    expect(response.status).toBe(200)
    expect(html).toContain('Comments could not be loaded')
    expect(await findHtmlErrors(html)).toEqual([])
  })

  test('is under 14 kB gzipped, including the stylesheet', async () => {
    const response = await app.get('/posts/everything', { 'accept-encoding': 'gzip' })
    expect((await response.arrayBuffer()).byteLength).toBeLessThan(14_000)
  })

  test('links the posts before and after it', async () => {
    const html = await read('/posts/short')
    expect(html).toMatch(/<a href="\/posts\/node-v8" rel="prev">/)
    expect(html).toMatch(/<a href="\/posts\/everything" rel="next">/)
  })

  test('does not let browsers reuse a redirect, because the slug can be changed back', async () => {
    const moved = openTestApp()
    const { posts } = moved.blog
    const { post } = await posts.create({ title: 'One', status: 'published' }, { by: 'x' })
    await posts.save(post.id, { slug: 'two' }, { ifMatch: '*', mode: 'change', by: 'x' })
    const { status, headers } = await moved.get('/posts/one')
    expect([status, headers.get('cache-control')]).toEqual([301, 'public, max-age=0'])
  })

  test('redirects permanently from an old slug or alias, even if a draft requests it', async () => {
    const moved = openTestApp()
    const fresh = await fillSampleBlog(moved.blog)
    await moved.blog.posts.save(
      fresh.get('short') ?? '',
      { slug: 'brief', aliases: ['posts/tiny'] },
      { ifMatch: '*', mode: 'change', by: 'x' },
    )
    for (const title of ['Short', 'Tiny']) await moved.blog.posts.create({ title }, { by: 'x' })
    for (const [from, to] of [
      ['/posts/tiny', '/posts/brief'],
      ['/posts/short', '/posts/brief'],
      ['/2017/12/everything.html', '/posts/everything'],
      ['/2017/12/everything.html/', '/posts/everything'],
      ['/posts/brief/', '/posts/brief'],
      ['/posts/imprint', '/pages/imprint'],
      ['/tags/Riak', '/tags/riak'],
      ['/posts/short/comments.atom', '/posts/brief/comments.atom'],
    ]) {
      const response = await moved.get(from ?? '')
      expect([from, response.status, response.headers.get('location')]).toEqual([from, 301, to])
    }
  })

  test('is a 410 if deleted and a 404 if draft or scheduled', async () => {
    const fresh = openTestApp()
    const { blog, clock } = fresh
    const add = async (slug: string, more: object): Promise<string> =>
      (await blog.posts.create({ title: slug, body: 'secret text', slug, ...more }, { by: 'x' }))
        .post.id
    const id = await add('gone', { status: 'published' })
    await blog.posts.save(id, { status: 'deleted' }, { ifMatch: '*', mode: 'change', by: 'x' })
    await add('draft', { status: 'draft' })
    const soon = new Date(clock.nowMs() + 60_000).toISOString()
    await add('future', { status: 'published', publishedAt: soon })
    for (const [slug, status] of [
      ['gone', 410],
      ['draft', 404],
      ['future', 404],
    ] as const) {
      const response = await fresh.get(`/posts/${slug}`)
      const html = await response.text()
      expect([slug, response.status]).toEqual([slug, status])
      expect(html).not.toContain('secret text')
      expect(await findHtmlErrors(html)).toEqual([])
    }
    clock.advance(60_000)
    expect((await fresh.get('/posts/future')).status).toBe(200)
  })

  test.each(['..%2f..%2fetc%2fpasswd', '%2e%2e%2f', 'a%00b', 'a%5cb', '%E0%A4%A', 'x'.repeat(500)])(
    'is a 404 without a store lookup for an invalid slug: %s',
    async (slug) => {
      const fresh = openTestApp()
      const types: string[] = []
      fresh.blog.riak.hooks.beforeGet = ({ type }) => void types.push(type)
      const response = await fresh.get(`/posts/${slug}`)
      expect(response.status).toBe(404)
      expect(types).not.toContain('slugs')
    },
  )
})

test('the sample blog fixture returns its post ids', () => {
  expect(ids.size).toBeGreaterThan(10)
})
