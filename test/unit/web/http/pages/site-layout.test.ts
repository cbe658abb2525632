/** The masthead, the sidebar and the suggestions on error pages. */
import { beforeEach, describe, expect, test, vi } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { limits } from '../../../../../src/common/limits.ts'
import type { SettingsChange } from '../../../../../src/store/blog/blog.ts'
import { fillSampleBlog } from '../../../../support/sample-blog.ts'
import { countSpam, scriptedCheck } from '../../../../support/spam-checks.ts'
import { withSearch } from '../../../../support/open-search.ts'
import { openTestApp, type TestApp } from '../../../../support/test-app.ts'

let app: TestApp
beforeEach(async () => {
  app = openTestApp(withSearch)
  await fillSampleBlog(app.blog)
})
const read = async (path: string): Promise<string> => (await app.get(path)).text()
const change = (settings: SettingsChange) => app.blog.changeSettings(settings, 'ann')
const outage = new OperationError('BLOG_UNAVAILABLE', 'gone')

describe('the masthead', () => {
  test.each([
    ['/archive', '<a href="/archive" aria-current="page">'],
    ['/archive/2016', '<a href="/archive" aria-current="true">'],
    ['/tags/riak', '<a href="/tags" aria-current="true">'],
    ['/about', '<a href="/about" aria-current="page">'],
  ])('marks the current section on %s', async (path, link) => {
    const page = await read(path)
    expect(page).toContain(link)
    expect(page.match(/aria-current=/g)).toHaveLength(1)
  })

  test('puts custom entries between the built-in sections and Subscribe', async () => {
    const menu = [{ name: 'Imprint & co', url: '/pages/imprint' }]
    await change({ menu })
    const links = (await read('/')).match(/<nav aria-label="Site">.*?<\/nav>/s)![0]
    expect([...links.matchAll(/<a href="([^"]*)"/g)].map(([, path]) => path)).toEqual([
      '/archive',
      '/tags',
      '/about',
      '/pages/imprint',
      '/subscribe',
      '/search',
    ])
    expect(links).toContain('>Imprint &amp; co</a>')
  })

  test.each([
    ['About', '/pages/about'],
    ['Who we are', '/pages/about'],
    ['about', '/pages/about-us'],
    ['About this site', '/about'],
  ])('replaces “About” with the custom entry %s for %s', async (name, url) => {
    await change({ menu: [{ name, url }] })
    const [menu = ''] = /<nav aria-label="Site">.*?<\/nav>/s.exec(await read('/')) ?? []
    const names = [...menu.matchAll(/<a [^>]*>([^<]*)</g)].map(([, text]) => text)
    expect(names).toEqual(['Archive', 'Tags', name, 'Subscribe', 'Search'])
  })

  test('links to /tags once a post has a tag', async () => {
    const { blog, get } = openTestApp()
    const hasTags = async (): Promise<boolean> =>
      (await (await get('/')).text()).includes('<a href="/tags">')
    await blog.posts.create({ title: 'Plain', status: 'published' }, { by: 'ann' })
    expect(await hasTags()).toBe(false)
    await blog.posts.create(
      { title: 'Of Riak', tags: ['Riak'], status: 'published' },
      { by: 'ann' },
    )
    expect(await hasTags()).toBe(true)
  })

  test('links to /about only while there is an about text', async () => {
    const { blog, get } = openTestApp()
    const hasAbout = async (): Promise<boolean> =>
      (await (await get('/')).text()).includes('<a href="/about">')
    await blog.changeSettings({ about: '' }, 'ann')
    expect(await hasAbout()).toBe(false)
    await blog.changeSettings({ about: 'I bake.' }, 'ann')
    expect(await hasAbout()).toBe(true)
  })

  test('does not look up the about page again when another post changes', async () => {
    const { blog, get } = openTestApp()
    await blog.changeSettings({ about: '' }, 'ann')
    await get('/')
    const bySlug = vi.spyOn(blog.posts, 'bySlug')
    await blog.posts.create({ title: 'Plain', status: 'published' }, { by: 'ann' })
    expect(await (await get('/')).text()).toContain('Plain')
    expect(bySlug).not.toHaveBeenCalled()
  })

  test('marks no section on posts or the home page, and always links to search', async () => {
    for (const path of ['/', '/posts/short', '/posts/nothing']) {
      const page = await read(path)
      expect(page).not.toContain('aria-current=')
      expect(page).toContain('<a href="/search">Search</a>')
    }
  })

  test('pages have the lang and dir of the site language', async () => {
    await change({ language: 'ar' })
    expect(await read('/')).toContain('<html lang="ar" dir="rtl">')
    await change({ language: 'pt-BR' })
    expect(await read('/archive')).toContain('<html lang="pt-BR">')
    expect(await read('/archive')).toContain('<meta property="og:locale" content="pt_BR">')
  })
})

describe('the sidebar', () => {
  test('has the default block order, sorted links and a sized portrait', async () => {
    await change({ aboutPicture: '/media/me.png?a=1&b', spamSince: 2004, spamBefore: 1_200_000 })
    await countSpam(app.blog.riak, 34_567)
    const page = await read('/')
    const titles = [...page.matchAll(/<h2 id="side-\w+">([^<]*)</g)].map((match) => match[1])
    expect(titles).toEqual(['About me', 'Pile o’Tags', 'Stuff I use', 'Spam report', 'Colophon'])
    expect(page).toContain('At least 1,234,000 comment spams killed since 2004.')
    expect(page).toContain(
      '<img class="portrait" src="/media/me.png?a=1&amp;b" alt="" width="96" height="96"',
    )
    expect(page.indexOf('>Riak</a>')).toBeLessThan(page.indexOf('>vim</a>'))
  })

  test.each([
    [7, 0, '7'],
    [99, 0, '99'],
    [109, 0, '100'],
    [1_999, 0, '1,900'],
    [345, 1_234, '1,574'],
  ])('rounds %d spam comments down before adding %d', async (killed, spamBefore, shown) => {
    await change({ spamSince: 2004, spamBefore })
    await countSpam(app.blog.riak, killed)
    expect(await read('/')).toContain(`At least ${shown} comment spams`)
  })

  const ticked = { look: { blocks: [{ id: 'spam' }] } }

  test('hides the spam report unless it is enabled or configured', async () => {
    await countSpam(app.blog.riak, 5_000)
    expect(await read('/')).not.toContain('Spam report')
    await countSpam(app.blog.riak, 100)
    await change({ spamSince: 2026 })
    expect(await read('/')).toContain('At least 5,100 comment spams killed since 2026.')
  })

  test('credits Akismet only if it is configured', async () => {
    const checked = openTestApp({ spam: { check: scriptedCheck(), mode: 'act' } })
    await checked.blog.changeSettings(ticked, 'ann')
    await countSpam(checked.blog.riak, 700)
    const named = '700 comment spams killed, mostly via <a href="https://akismet.com/">Akismet</a>.'
    expect(await (await checked.get('/tags')).text()).toContain(named)
    expect(await read('/')).not.toContain('akismet.com')
  })

  test('hides an unknown spam count and keeps the last known one', async () => {
    const { riak } = app.blog
    await change(ticked)
    await countSpam(riak, 700)
    riak.faults.fail({ call: 'fetchCounter' }, outage)
    expect(await read('/')).not.toContain('Spam report')
    riak.faults.clear()
    await change({ tagline: 'known' })
    expect(await read('/')).toContain('At least 700 comment spams killed.')
    for (const [tagline, fetchCounter] of [
      ['fails', () => Promise.reject(outage)],
      ['missing', () => undefined],
      ['less', () => 2],
    ] as const) {
      riak.hooks = { fetchCounter }
      await change({ tagline })
      expect(await read('/'), tagline).toContain('At least 700 comment spams killed')
    }
  })

  test('is loaded once for many pages, and its read errors do not fail them', async () => {
    for (const path of ['/', '/archive', '/tags', '/posts/short']) await read(path)
    expect(app.blog.riak.counts()).toMatchObject({ fetchCounter: 1 })
    for (const match of [{ type: 'sites' }, { key: 'catalog/tags' }, { type: 'counters' }])
      app.blog.riak.faults.fail(match, outage)
    app.clock.advance(limits.pageFreshMs)
    expect((await app.get('/posts/node-v8')).status).toBe(200)
  })
})

describe('error pages', () => {
  test('offer search and recent posts without reading listings', async () => {
    await read('/')
    const types: string[] = []
    app.blog.riak.hooks.beforeGet = ({ type }) => void types.push(type)
    const answer = await app.get('/posts/nothing')
    const page = await answer.text()
    expect(answer.status).toBe(404)
    expect(page.match(/role="search"/g)).toHaveLength(1)
    expect(page).toMatch(/Recent posts.*<a href="\/posts\/everything">/s)
    expect(types).not.toContain('indexes')
  })

  test('do not suggest a post that was just deleted', async () => {
    await read('/')
    const answer = await app.blog.posts.bySlug('short')
    const id = answer.kind === 'post' ? answer.post.id : ''
    await app.blog.posts.save(id, { status: 'deleted' }, { ifMatch: '*', mode: 'change', by: 'x' })
    app.blog.riak.faults.fail({ type: 'indexes', key: 'all' }, outage)
    const gone = await app.get('/posts/short')
    expect(gone.status).toBe(410)
    expect(await gone.text()).not.toContain('A short note')
  })

  test('report an internal error and link to the home page', async () => {
    app.blog.riak.hooks.get = (next, { key }) =>
      key === 'catalog/months' ? Promise.reject(new Error('a bug')) : next()
    const answer = await app.get('/archive')
    expect(answer.status).toBe(500)
    expect(await answer.text()).toMatch(/A server error occurred.*<a href="\/">home page<\/a>/s)
  })
})

describe('ids', () => {
  test.each(['/posts/everything', '/posts/short'])(
    'ids in a post never collide with the layout’s ids (%s)',
    async (path) => {
      const idsOf = (html: string): readonly string[] =>
        [...html.matchAll(/ id="([^"]+)"/g)].map((match) => match[1] ?? '')
      const around = idsOf(
        (await read(path)).replace(/<div class="prose[^"]*" dir="auto">[\s\S]*?<\/article>/, ''),
      )
      const slug = path.slice('/posts/'.length)
      const answer = await app.blog.posts.bySlug(slug)
      const id = answer.kind === 'post' ? answer.post.id : ''
      const body = around.map((each) => `## ${each}\n\n<p id="${each}">x</p>\n`).join('\n')
      await app.blog.posts.save(id, { body }, { ifMatch: '*', mode: 'change', by: 'x' })
      const ids = idsOf(await read(path))
      expect(ids.length).toBeGreaterThan(2 * around.length)
      expect(ids.filter((each, at) => ids.indexOf(each) !== at)).toEqual([])
    },
  )
})

describe('JSON-LD', () => {
  const parseJsonLd = (html: string): Record<string, unknown> => {
    const text = /<script type="application\/ld\+json">(.*?)<\/script>/.exec(html)?.[1] ?? 'null'
    return JSON.parse(text) as Record<string, unknown>
  }

  test('describes the site and its search on the home page, and the blog on a post', async () => {
    expect(parseJsonLd(await read('/'))).toMatchObject({
      '@type': 'WebSite',
      name: 'Ring of Keys',
      url: 'https://blog.example/',
      potentialAction: {
        target: { urlTemplate: 'https://blog.example/search?q={search_term_string}' },
      },
    })
    expect(parseJsonLd(await read('/posts/everything'))).toMatchObject({
      '@type': 'BlogPosting',
      inLanguage: 'en',
      isPartOf: { '@type': 'Blog', name: 'Ring of Keys' },
    })
  })
})
