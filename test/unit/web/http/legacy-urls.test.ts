import * as fc from 'fast-check'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { mediaPath } from '../../../../buckets/media/urls.ts'
import { png } from '../../../support/files.ts'
import { rounds } from '../../../support/rounds.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

describe('legacy URLs', () => {
  /** Shared by the tests that only send requests. */
  let shared: TestApp
  let app: TestApp
  beforeAll(async () => {
    app = shared = openTestApp()
    await fillSampleBlog(app.blog)
    await app.blog.posts.create(
      {
        title: 'Moved',
        slug: 'moved-here',
        body: 'x',
        status: 'published',
        aliases: ['Posts/Old', 'blog/feed', '2016/01/02/short.html'],
      },
      { by: 'vilem' },
    )
    await app.blog.settle()
  })
  beforeEach(() => void (app = shared))
  const useOwnApp = (): void => void (app = openTestApp({ copyOf: shared.blog }))
  const getRedirect = async (path: string): Promise<string> => {
    const response = await app.get(path)
    return `${response.status} ${response.headers.get('location') ?? ''}`.trim()
  }
  const expectRedirects = async (expected: readonly (readonly [path: string, to: string])[]) => {
    for (const [path, to] of expected) expect.soft(await getRedirect(path), path).toBe(to)
  }

  test.each([
    ['/archive/', '301 /archive'],
    ['/tags/riak/?page=2', '301 /tags/riak?page=2'],
    ['/Archive', '301 /archive'],
    ['/ABOUT/', '301 /about'],
    ['/Posts/everything', '301 /posts/everything'],
    ['/posts/Everything', '301 /posts/everything'],
    ['/posts/EVERYTHING/comments.atom', '301 /posts/everything/comments.atom'],
    ['/Tags/Riak', '301 /tags/Riak'],
    ['/tags/Riak', '301 /tags/riak'],
    ['/tags/Riak/feed.json', '301 /tags/riak/feed.json'],
    ['/feed.ATOM', '301 /feed.atom'],
    // The redirect keeps the percent-encoding, so it is valid in a header.
    ['/tags/caf%C3%A9/', '301 /tags/caf%C3%A9'],
    ['/Tags/%D0%BC%D0%B8%D1%80?page=2', '301 /tags/%D0%BC%D0%B8%D1%80?page=2'],
    ['/posts/100%25/', '301 /posts/100%25'],
    ['/posts/a%2Fb/', '301 /posts/a%2Fb'],
    ['/posts/a%0D%0Ax:1/', '301 /posts/a%0D%0Ax:1'],
  ])('normalises trailing slashes and capitals: %s', async (path, to) => {
    expect(await getRedirect(path)).toBe(to)
  })

  test.each([
    ['/2017/12/everything/feed', '301 /posts/everything/comments.atom'],
    ['/2017/12/everything/feed/rss2', '301 /posts/everything/comments.atom'],
    ['/posts/everything/amp', '301 /posts/everything'],
    ['/2017/12/amp', '302 /posts/amp'],
    ['/2017/12/feed', '302 /posts/feed'],
  ])('distinguishes a sub-resource suffix from a post with that slug: %s', async (path, to) => {
    useOwnApp()
    for (const title of ['Feed', 'AMP', 'RSS2']) {
      await app.blog.posts.create({ title, status: 'published' }, { by: 'vilem' })
    }
    expect(await getRedirect(path)).toBe(to)
  })

  test.each([
    ['/posts/everything.', '301 /posts/everything'],
    ['/posts/everything)', '301 /posts/everything'],
    ['/posts/everything%22),', '301 /posts/everything'],
    ['/posts/everything%20', '301 /posts/everything'],
    ['/posts/everything%C2%A0', '301 /posts/everything'],
    ['/posts/everything%E2%80%8B', '301 /posts/everything'],
    ['/posts/...', '404'],
  ])('strips trailing punctuation and spaces: %s', async (path, to) => {
    expect(await getRedirect(path)).toBe(to)
  })

  test.each([
    ['/feed', '301 /feed.rss'],
    ['/feed/', '301 /feed.rss'],
    ['/rss.xml', '301 /feed.rss'],
    ['/index.xml', '301 /feed.rss'],
    ['/atom.xml', '301 /feed.atom'],
    ['/feed.xml', '301 /feed.atom'],
    ['/Feed/Atom/', '301 /feed.atom'],
    ['/index.html', '301 /'],
    ['/tag/Riak', '301 /tags/riak'],
    ['/category/riak/feed/', '301 /tags/riak/feed.rss'],
    ['/tags/riak/index.xml', '301 /tags/riak/feed.rss'],
    ['/category/news/riak/', '301 /tags/riak'],
    ['/category/news/riak/feed/atom/', '301 /tags/riak/feed.atom'],
    ['/category/riak/page/2/', '301 /tags/riak?page=2'],
    ['/page/3/', '301 /?page=3'],
    ['/?s=two+words', '301 /search?q=two%20words'],
    ['/?feed=rss2', '301 /feed.rss'],
    ['/?tag=Riak', '301 /tags/riak'],
    ['/?m=201603', '301 /archive/2016/03'],
    ['/2016/03/', '301 /archive/2016/03'],
    ['/2016/3/4', '301 /archive/2016/03'],
    ['/2016', '301 /archive/2016'],
    ['/sitemap_index.xml', '301 /sitemap.xml'],
    ['/search/label/Riak?m=1', '301 /tags/riak?m=1'],
    ['/feeds/posts/default/-/Riak', '301 /tags/riak/feed.atom'],
    ['/feeds/riak.atom.xml', '301 /tags/riak/feed.atom'],
    ['/tagged/riak', '301 /tags/riak'],
    ['/tag/riak.html', '301 /tags/riak'],
    ['/blog-feed.xml', '301 /feed.rss'],
    ['/index.php?p=42', '301 /?p=42'],
  ])('redirects another platform’s conventional URL: %s', async (path, to) => {
    expect(await getRedirect(path)).toBe(to)
  })

  test('keeps the tag or author and the format of an old feed URL', async () => {
    await expectRedirects([
      ['/?feed=rss2&tag=riak', '301 /tags/riak/feed.rss'],
      ['/?tag=Riak&feed=atom', '301 /tags/riak/feed.atom'],
      ['/?feed=json&category_name=news/riak', '301 /tags/riak/feed.json'],
      ['/?feed=rss2&tag=', '301 /feed.rss'],
      ['/?feed=atom&author_name=vilem', '301 /authors/vilem/feed.atom'],
      ['/blog?category=Riak&format=rss', '301 /tags/riak/feed.rss'],
      ['/feed/atom/?tag=riak', '301 /tags/riak/feed.atom'],
      ['/wp-rss2.php?category_name=riak', '301 /tags/riak/feed.rss'],
      ['/category/riak/?feed=atom', '301 /tags/riak/feed.atom'],
      ['/tag/riak/feed/rdf/', '301 /tags/riak/feed.rss'],
      ['/tag/riak/feed/json', '301 /tags/riak/feed.json'],
      ['/tag/riak/atom/', '301 /tags/riak/feed.atom'],
      ['/tags/riak/index.json', '301 /tags/riak/feed.json'],
      ['/tags/ci/cd/index.xml', '301 /tags/ci%2Fcd/feed.rss'],
      ['/authors/vilem/index.xml', '301 /authors/vilem/feed.rss'],
      ['/author/vilem/feed/atom/', '301 /authors/vilem/feed.atom'],
      ['/?feed=rss2&cat=7', '302 /feed.rss?cat=7'],
      ['/feed/?cat=7', '302 /feed.rss?cat=7'],
      ['/?feed=comments-atom', '302 /feed.atom'],
      ['/?feed=atom&tag=riak,erlang', '302 /feed.atom'],
      ['/?feed=rss2&category_name=uncategorized', '302 /feed.rss'],
      ['/?feed=rss2&author_name=admin', '302 /feed.rss'],
      ['/categories/index.xml', '404'],
      ['/authors/index.xml', '404'],
    ])
  })

  test('redirects the index.html of a listing to that listing', async () => {
    await expectRedirects([
      ['/tags/riak/index.html', '301 /tags/riak'],
      ['/categories/riak/index.htm', '301 /tags/riak'],
      ['/tags/riak/page/2/index.html', '301 /tags/riak?page=2'],
      ['/tags/index.html', '301 /tags'],
      ['/categories/index.html', '301 /tags'],
      ['/authors/vilem/index.html', '301 /authors/vilem'],
      ['/archive/index.html', '301 /archive'],
      ['/archive/2016/03/index.html', '301 /archive/2016/03'],
      ['/2016/index.html', '301 /archive/2016'],
      ['/page/2/index.html', '301 /?page=2'],
      ['/posts/index.html', '301 /'],
      ['/blog/feed/index.html', '301 /posts/moved-here'],
    ])
  })

  test('guesses a tag only from a simplified spelling, and only temporarily', async () => {
    useOwnApp()
    const tags = ['F#', 'net', 'sea fish', 'go', 'go!']
    await app.blog.posts.create({ title: 'Tags', tags, status: 'published' }, { by: 'vilem' })
    await app.blog.addTagRedirects(new Map([['fsharp', 'f#']]))
    await expectRedirects([
      ['/tags/f', '302 /tags/f%23'],
      ['/tags/f/feed.atom', '302 /tags/f%23/feed.atom'],
      ['/tags/sea_fish', '302 /tags/sea-fish'],
      ['/tags/sea--fish', '302 /tags/sea-fish'],
      ['/tags/f*/feed.rss', '404'],
      ['/tags/.net', '404'],
      ['/tags/go?page=9', '404'],
      ['/tags/fsharp/feed.rss', '301 /tags/f%23/feed.rss'],
    ])
  })

  test('guesses a tag from its accented, punctuated or nested spelling', async () => {
    useOwnApp()
    const tags = ['zurich', 'salt pepper', 'whats new', 'c++', 'c++ tips', 'rss', '🐟']
    await app.blog.posts.create({ title: 'Tags', tags, status: 'published' }, { by: 'vilem' })
    await app.blog.addTagRedirects(new Map([['turicum', 'zurich']]))
    await expectRedirects([
      ['/tags/z%C3%BCrich', '302 /tags/zurich'],
      ['/tags/z%C3%BCrich/feed.atom', '302 /tags/zurich/feed.atom'],
      ['/tags/%23zurich', '302 /tags/zurich'],
      ['/tags/salt-%26-pepper', '302 /tags/salt-pepper'],
      ['/tags/salt%2B%26%2Bpepper', '302 /tags/salt-pepper'],
      ['/tags/what%E2%80%99s-new%3F', '302 /tags/whats-new'],
      ['/tags/c%2B%2B_tips', '302 /tags/c%2B%2B-tips'],
      ['/tags/cities/zurich', '302 /tags/zurich'],
      ['/tags/cities/turicum', '302 /tags/zurich'],
      ['/tags/cities%2Fzurich', '302 /tags/zurich'],
      ['/tags/cities/zurich/feed.json', '302 /tags/zurich/feed.json'],
      ['/tags/zurich/rss', '301 /tags/zurich/feed.rss'],
      ['/tags/cities/bern', '404'],
      ['/tags/c%23', '404'],
      ['/tags/c%23-tips', '404'],
      ['/tags/%F0%9F%90%99', '404'],
    ])
  })

  test('prefers a post to the listing that its index.html could also mean', async () => {
    useOwnApp()
    for (const title of ['2001', '7', 'Home', 'Riak'])
      await app.blog.posts.create({ title, status: 'published' }, { by: 'vilem' })
    await app.blog.posts.create({ title: '2002' }, { by: 'vilem' })
    await expectRedirects([
      ['/2001/index.html', '302 /posts/2001'],
      ['/blog/2001/index.html', '302 /posts/2001'],
      ['/2016/03/7/index.html', '302 /posts/7'],
      ['/home/index.html', '301 /posts/home'],
      ['/2002/index.html', '301 /archive/2002'],
      ['/2016/7/index.html', '301 /archive/2016/07'],
      ['/archive/2001/index.html', '301 /archive/2001'],
      ['/page/7/index.html', '301 /?page=7'],
      ['/tag/riak/index.html', '301 /tags/riak'],
    ])
  })

  test('no redirect leads back to itself', async () => {
    useOwnApp()
    const tags = ['ci/cd', 'zurich', 'old', 'new', 'index.rss']
    await app.blog.posts.create({ title: 'Café', tags, status: 'published' }, { by: 'vilem' })
    await app.blog.addTagRedirects(new Map(Object.entries({ old: 'new', new: 'old' })))
    const sections = 'tags Tags tag categories authors author posts pages archive blog de 2016'
    const names = `riak old ci cd ci%2Fcd z%C3%BCrich caf%C3%A9 Vilem 2016 page 2 feed feed.atom
      index.html index.htm index.php index.json index.rss index.xml subscribe comments about`
    const pick = (words: string) => fc.constantFrom(...words.split(/\s+/))
    const paths = fc
      .tuple(
        pick(sections),
        fc.array(pick(names), { maxLength: 3 }),
        fc.constantFrom('', '/', '?page=9', '?feed=atom'),
      )
      .map(([section, rest, ending]) => ['', section, ...rest].join('/') + ending)
    const endsWithoutLoop = async (start: string): Promise<void> => {
      const visited: string[] = []
      for (let path: string | undefined = start; path !== undefined;) {
        expect(visited).not.toContain(path)
        expect(visited.push(path)).toBeLessThan(8)
        path = (await app.get(path)).headers.get('location')?.split('#')[0]
      }
    }
    await fc.assert(fc.property(paths, endsWithoutLoop), {
      numRuns: rounds(150, 500),
      examples: [['/tags/index.php'], ['/tags/old?page=9']],
    })
  })

  test.each([
    ['post', 'ทำอาหาร'],
    ['page', 'ຄຳນຳ'],
    ['post', 'Crème brûlée'],
    ['page', 'Cre\u0300me'],
    ['post', 'ＡＢＣ１２３'],
    ['post', 'ｶﾞｲﾄﾞ'],
    ['post', '気温35℃'],
    ['page', 'Who’s there?'],
  ] as const)('finds the %s “%s” by its title as typed', async (kind, title) => {
    useOwnApp()
    const path = `/${kind}s/${encodeURIComponent(title)}`
    const { post } = await app.blog.posts.create({ title, kind }, { by: 'vilem' })
    expect(await getRedirect(path)).toBe('404')
    const options = { ifMatch: '*', mode: 'change', by: 'vilem' } as const
    await app.blog.posts.save(post.id, { status: 'published' }, options)
    const target = `/${kind}s/${encodeURIComponent(post.slug)}`
    expect(await getRedirect(path)).toBe(`302 ${target}`)
    if (kind === 'post')
      expect(await getRedirect(`${path}/comments.atom`)).toBe(`302 ${target}/comments.atom`)
  })

  test('prefers a slug or alias to a typed title, even that of a draft', async () => {
    useOwnApp()
    for (const input of [
      { title: 'Resume', status: 'published' },
      { slug: 'résumé', status: 'published', aliases: ['posts/resumé'] },
      { slug: 'résume', aliases: ['posts/rèsume'] },
    ] as const)
      await app.blog.posts.create({ title: 'Other', ...input }, { by: 'vilem' })
    const exact = `301 /posts/${encodeURIComponent('résumé')}`
    await expectRedirects([
      ['/posts/résumé', '200'],
      ['/posts/résumé).', exact],
      ['/posts/resumé', exact],
      ['/posts/résume', '404'],
      ['/posts/rèsume', '404'],
    ])
  })

  test('redirects legacy queries while the home page is cached', async () => {
    useOwnApp()
    await app.get('/')
    expect(await getRedirect('/?feed=rss2')).toBe('301 /feed.rss')
    expect(await getRedirect('/blog')).toBe('301 /')
    expect(await getRedirect('/blog?format=rss')).toBe('301 /feed.rss')
    expect(await getRedirect('/?utm_source=a&s=riak')).toBe('301 /search?q=riak&utm_source=a')
    expect(await getRedirect('/?m=201600')).toBe('301 /archive')
    expect(await getRedirect('/?m=1')).toBe('200')
  })

  test.each([
    ['/everything', '301 /posts/everything'],
    ['/2017/12/everything/', '301 /posts/everything'],
    ['/blog/Everything.html', '301 /posts/everything'],
    ['/en/blog/release/node-v8', '301 /posts/node-v8'],
    ['/everything/index.html', '301 /posts/everything'],
    ['/imprint.php', '301 /pages/imprint'],
    ['/2017/12/everything/comment-page-2/', '301 /posts/everything'],
    ['/2017/12/everything/a-picture/', '302 /posts/everything'],
    ['/2017/12/everything/feed/', '301 /posts/everything/comments.atom'],
    ['/2016/01/02/short.html/amp/', '301 /posts/moved-here'],
  ])('finds a post by the slug in its old path: %s', async (path, to) => {
    expect(await getRedirect(path)).toBe(to)
  })

  test.each([
    ['/2014/06/swarm/', '301 /posts/swarm'],
    ['/2014/5/31/swarm.html', '301 /posts/swarm'],
    ['/2013/06/swarm/', '302 /posts/swarm'],
    ['/de/swarm/', '302 /posts/swarm'],
    ['/swarm/part-two/', '302 /posts/swarm'],
    ['/blog/log/', '302 /posts/log'],
  ])('redirects permanently only if a guess is unambiguous: %s', async (path, to) => {
    useOwnApp()
    const fields = { status: 'published', publishedAt: '2014-06-01T01:00:00Z' } as const
    for (const title of ['Swarm', 'Log', 'Log'])
      await app.blog.posts.create({ title, ...fields }, { by: 'vilem' })
    expect(await getRedirect(path)).toBe(to)
  })

  test.each([
    ['/2016/01/02/short.html?', '/posts/moved-here?'],
    ['/posts/Everything?', '/posts/everything?'],
    ['/page/3?page=9&', '/?page=3&'],
    ['/?feed=rss2&', '/feed.rss?'],
  ])('keeps each request’s own query in the redirect from %s', async (from, to) => {
    for (const query of ['utm_source=a%20b', 'ref=c&ref=d'])
      expect(await getRedirect(from + query)).toBe(`301 ${to}${query}`)
    expect(await getRedirect(from.slice(0, -1))).toBe(`301 ${to.slice(0, -1)}`)
  })

  test('redirects an imported file’s old path', async () => {
    useOwnApp()
    const { media } = app.blog
    const upload = { bytes: png, name: 'cat.png', contentType: 'image/png', by: 'import' }
    const { file } = await media.put(upload)
    await media.addRedirects(file.hash, [
      'wp-content/uploads/2020/Ä cat.png',
      'assets/a.png',
      'media/b/c.png',
    ])
    const old = '/wp-content/uploads/2020/%C3%84%20cat.png'
    for (const path of [old, '/assets/a.png', '/assets/a-300x200.png', '/media/b/c.png'])
      expect(await getRedirect(path)).toBe(`301 ${mediaPath(file)}`)
    expect(await getRedirect('/wp-content/uploads/2020/dog.png')).toBe('404')
  })

  test('prefers imported aliases to guesses', async () => {
    expect(await getRedirect('/Posts/Old')).toBe('301 /posts/Old')
    expect(await getRedirect('/blog/feed/')).toBe('301 /posts/moved-here')
    expect(await getRedirect('/2016/01/02/short.html')).toBe('301 /posts/moved-here')
    expect(await getRedirect('/2017/12/everything.html')).toBe('301 /posts/everything')
  })

  test.each([
    '/wp-login.php',
    '/.env',
    '/.well-known/everything',
    '/admin.php/everything.js',
    '/2016/13',
    '/nothing/at/all',
    '/api2/../%2e%2e/etc/passwd',
    '/%ff',
  ])('responds with 404 to %s', async (path) => {
    expect(await getRedirect(path)).toBe('404')
  })

  test.each([
    '//evil.example/everything',
    '//evil.example/archive/',
    '///evil.example/',
    '/\\evil.example/',
    '/%5cevil.example/everything',
    '/%2f%2fevil.example/archive/',
    '/tag/%2f%2fevil.example',
    '/tag/..%2f..%2fevil.example',
    '/https://evil.example/everything',
    '/archive//evil.example',
    '/posts/%0d%0aset-cookie:x/',
    '/tags/%0d%0aset-cookie:x/',
  ])('prevents open redirects and header injection: %s', async (path) => {
    const response = await app.get(`https://blog.example${path}`)
    const location = response.headers.get('location')
    if (location !== null) {
      expect(location).toMatch(/^\/(?![/\\])/)
      expect(new URL(location, 'https://blog.example').host).toBe('blog.example')
    }
    expect(response.headers.get('set-cookie')).toBeNull()
  })

  test('skips the alias lookup for POST requests and /api paths', async () => {
    useOwnApp()
    const types: string[] = []
    app.blog.riak.hooks.beforeGet = ({ type }) => void types.push(type)
    expect((await app.form('/everything', {})).status).toBe(404)
    expect((await app.get('/api/everything/')).status).toBe(404)
    expect(types).not.toContain('slugs')
  })
})
