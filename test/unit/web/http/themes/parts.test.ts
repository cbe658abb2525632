/** The parts and options that `theme.json` enables. */

import { describe, expect, onTestFinished, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import type { Search } from '../../../../../src/search/search.ts'
import { searchOn, withSearch } from '../../../../support/open-search.ts'
import {
  exampleTemplates,
  openTemplatedBlog,
  printJson,
  type TemplateFiles,
} from '../../../../support/template-folder.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'

const theme = (files: TemplateFiles, options = {}): TemplateFiles => ({
  ...files,
  'theme.json': JSON.stringify(options),
})

/** Publishes `Post 1` to `Post 3` before `Tea`, all with the tag `hot`. */
async function openBlog(files: TemplateFiles | string, basePath = '', options = withSearch) {
  const blog = await openTemplatedBlog(files, { tags: ['hot'], author: 'Ann' }, basePath, options)
  for (const day of [1, 2, 3]) {
    const body = `Tea of day ${day}.[^1]\n\n[^1]: A note.`
    const publishedAt = `2020-05-0${day}T12:00:00Z`
    await blog.publish({ title: `Post ${day}`, body, tags: ['hot'], author: 'Ann', publishedAt })
  }
  await blog.app.blog.settle()
  return blog
}

const paths = [
  '/',
  '/tags/hot',
  '/authors/ann',
  '/archive/2020/05',
  '/archive',
  '/tags',
  '/posts/post-2',
  '/search?q=tea',
  '/nothing',
]
const partNames = ['layout', 'list', 'related', 'error']
const withoutTag = (html: string): string => html.replace(/<!--templates .*?-->/, '')

test('without theme.json, the four parts are only partials', async () => {
  const files = Object.fromEntries(partNames.map((name) => [`${name}.liquid`, `[${name}]`]))
  const { read } = await openBlog({
    ...files,
    'footer.liquid': "{% render 'list' %}",
    'unused.liquid': "{% render 'nothing' %}",
  })
  for (const path of paths)
    expect((await read(path)).match(/\[(?:layout|list|related|error)\]/g)).toEqual(['[list]'])
})

test.each([
  ['without theme.json', {}, 'posts previous next pagination signup'],
  ['without their parts or a newsletter', theme({}), 'posts previous next signup'],
])('the values of a theme are nil %s', async (_name, files, names) => {
  const footer = names.replace(/\w+/g, '{% if $& %}$&{% endif %}').replaceAll('} {', '}{')
  const { read } = await openBlog({ ...files, 'footer.liquid': `[${footer}]` })
  for (const path of paths) expect(await read(path), path).toContain('</template>[]')
})

test('a theme’s signup value prints the newsletter form with the base path', async () => {
  const files = theme({ 'footer.liquid': '[{{ signup }}]' })
  const { app, read } = await openTemplatedBlog(files, {}, '/blog', { sendsMail: true })
  await app.blog.newsletter.setEnabled(true, 'ann')
  expect(await read()).toMatch(/\[<form [^>]*action="\/blog\/subscribe"/)
})

test('parts that print their default change no page', async () => {
  const files = Object.fromEntries(partNames.map((name) => [`${name}.liquid`, '{{ default }}']))
  const [themed, plain] = [await openBlog(theme(files)), await openBlog({})]
  for (const path of paths)
    expect(withoutTag(await themed.read(path))).toBe(withoutTag(await plain.read(path)))
  expect(themed.errors).toEqual([])
})

describe('layout.liquid', () => {
  test('arranges every page', async () => {
    const layout = '<div id="{{ page.kind }}">{{ footer }}{{ content }}{{ sidebar }}</div>'
    const { read } = await openBlog(theme({ 'layout.liquid': layout, 'footer.liquid': 'Acme' }))
    const pattern = /<div id="(\w+)">Acme<!--notice--><main id="main".*<\/main><aside /s
    const kinds = await Promise.all(paths.map(async (path) => pattern.exec(await read(path))?.[1]))
    expect(kinds.join(' ')).toBe('home tag author month archive tags post search error')
  })

  test('fails if it omits the content', async () => {
    const { read, errors } = await openBlog(theme({ 'layout.liquid': '{{ header }}' }))
    expect(await read()).toContain('id="respond"')
    expect(errors).toEqual([expect.stringContaining('must print {{ content }}')])
  })
})

describe('list.liquid', () => {
  const list = `[{{ page.name }}:{% for item in posts %}{{ item.title }},{% endfor %}{{ pagination.next }}]`

  test('gets pages of the theme’s size, which the sitemap lists', async () => {
    const { read } = await openBlog(theme({ 'list.liquid': list }, { postsPerPage: 2 }), '/blog')
    expect(await read('/')).toContain('[:Tea,Post 3,/blog/?page=2]')
    expect(await read('/tags/hot?page=2')).toContain('[hot:Post 2,Post 1,]')
    expect(await read('/authors/ann')).toContain('[Ann:Tea,Post 3,/blog/authors/ann?page=2]')
    expect(await read('/archive/2020/05?page=2')).toContain('[May 2020:Post 1,]')
    const sitemap = await read('/sitemap-site.xml')
    for (const path of ['/', '/tags/hot', '/archive/2020/05'])
      expect(sitemap).toContain(`/blog${path}?page=2<`)
  })

  test('links to the nearby pages, the first and the last', async () => {
    const blog = await openBlog(theme(printJson('pagination.links', 'list'), { postsPerPage: 1 }))
    for (const title of ['A', 'B']) await blog.publish({ title })
    const link = (number: number) => ({ number, url: `/?page=${number}`, isCurrent: false })
    const first = { number: 1, url: '/', isCurrent: true }
    expect(await blog.readJson('/')).toEqual([first, link(2), link(3), {}, link(6)])
  })

  test('gets bodies whose links lead to the post’s page', async () => {
    const { read } = await openBlog(theme({ 'list.liquid': '{{ posts.last.html }}' }), '/blog')
    expect(await read('/tags/hot')).toMatch(/Tea of day 1.*href="\/blog\/posts\/post-1#/)
  })

  test('shows an edit of a listed body', async () => {
    const { app, post, read } = await openBlog(
      theme({ 'list.liquid': '{{ posts.first.excerpt }}' }),
    )
    expect(await read('/tags/hot')).toContain('Hot.')
    await app.blog.posts.save(
      post.id,
      { body: 'Cold.' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    expect(await read('/tags/hot')).toContain('Cold.')
  })

  test('gets search results with their snippets', async () => {
    const files = theme({
      'list.liquid': '[{{ page.name }} {{ pagination.total }} {{ posts.first.snippet }}]',
    })
    let search: Search | undefined
    const { read } = await openBlog(files, '', {
      search: ({ blog, clock }) => (search = searchOn(blog, { clock })),
    })
    search?.start()
    onTestFinished(() => search?.stop())
    await expect
      .poll(() => read('/search?q=day'), { timeout: 30_000 })
      .toMatch(/\[day 3 Tea of <mark>day<\/mark>/)
  })
})

test('related.liquid gets the neighbours and the related posts, with their excerpts', async () => {
  const related = '[{{ previous.excerpt }}|{{ next.title }}|{{ posts | map: "title" | join }}]'
  const { read } = await openBlog(theme({ 'related.liquid': related }))
  expect(await read('/posts/post-2')).toMatch(/\[Tea of day 1\.\|Post 3\|.*Tea.*\].*id="respond"/s)
})

test('error.liquid replaces a message, but never a visitor’s text', async () => {
  const { app, get, read } = await openBlog(theme({ 'error.liquid': '[{{ page.status }}]' }))
  const missing = await get('/nothing')
  expect([missing.status, await missing.text()]).toEqual([404, expect.stringContaining('[404]')])
  const comment = await app.form('/posts/nothing/comments', { author: 'Bo', body: 'My long text' })
  expect(await comment.text()).toContain('My long text')
  app.blog.riak.faults.fail({}, new OperationError('BLOG_UNAVAILABLE', 'no node'))
  expect(await read('/tags/hot')).toContain('[503]')
})

test('without the built-in styles, the honeypot stays hidden and formulas keep their layout', async () => {
  const { app, read } = await openBlog(theme({}, { builtInStyles: false }))
  await app.blog.changeSettings({ look: { preset: 'magazine', css: '.mine{color:red}' } }, 'ann')
  const html = await read()
  expect(html).toMatch(/<style>.*\.tml-.*\.hp,.*\.mine\{color:red\}<\/style>/s)
  expect(html).not.toMatch(/--paper:|name="color-scheme"|rel="preload"/)
})

test('image_url resizes only uploaded photos', async () => {
  const photo = 'boat-7v3m9g2qf8t4.jpg'
  const urls = [
    `/media/${photo}`,
    `https://blog.example/blog/media/1200/${photo}?format=jpeg`,
    '/media/logo-7v3m9g2qf8t4.svg',
    'https://a.test/media/boat.jpg',
  ]
  const footer = urls.map((url) => `{{ '${url}' | image_url: 480 }}`).join(' ')
  const { read } = await openBlog(
    { 'footer.liquid': `[${footer}{{ nothing | image_url: 480 }} {{ 'c++' | tag_url }}]` },
    '/blog',
  )
  expect(await read()).toContain(
    `[/blog/media/480/${photo} https://blog.example/blog/media/480/${photo} /blog${urls[2]} ${urls[3]} /blog/tags/c%2B%2B]`,
  )
})

test('the example renders valid pages, with upcoming events', async () => {
  const { app, publish, read, errors } = await openBlog(exampleTemplates, '/blog')
  for (const path of paths) expect(await findHtmlErrors(await read(path)), path).toEqual([])
  const properties = {
    startDate: { type: 'string', format: 'date-time' },
    location: { type: 'string' },
  } as const
  const schema = { type: 'object', title: 'Event', properties } as const
  await app.blog.changeSettings({ kinds: [{ name: 'event', schema }] }, 'ann')
  const data = { startDate: '2030-05-14T18:30:00Z', location: 'Hall <1>' }
  await publish({ title: 'Launch', kind: 'page', type: 'event', data })
  app.clock.advance(60_000)
  for (const path of ['/', '/pages/launch']) {
    const html = await read(path)
    expect(await findHtmlErrors(html), path).toEqual([])
    expect(html).toContain('Hall &lt;1&gt;')
  }
  expect([errors, app.logged]).toEqual([[], []])
})
