/** What `{% query %}` accepts and shows. `query-caching.test.ts` covers when its pages change. */

import { describe, expect, test } from 'vitest'

import {
  loadTestTemplates,
  openTemplatedBlog,
  printJson,
} from '../../../../support/template-folder.ts'

const block = (query: string, body = `{{ found.posts | map: 'title' | join: ',' }}`) => ({
  'footer.liquid': `\n[{% query found = ${query} %}(${body}){% endquery %}]`,
})

test.each([
  [`'tga=news'`, /tga .*tag/],
  [`'limit=0'`, /limit/],
  [`'tag=a&tag=b'`, /tag is repeated/],
  [`'tag=a', limit: 'many'`, /limit/],
  [`'tag=a', tags: post.tags`, /tags/],
  [`'status=draft'`, /status needs a token/],
  [`'pr=2'`, /r, pr or cursor/],
  [`'data.city=Ely'`, /requires type/],
  [`'type=event&data.price[ne]=1'`, /operators/],
  [`'slug=tea&page=2'`, /page needs/],
  [`'tag={{ post.tags }}'`, /pass a value after the string/],
  [`'tag=a' limit 3`, /write a query as/],
])('the query %s stops startup, with its file and line', (query, message) => {
  const load = () => loadTestTemplates(block(query))
  expect(load).toThrow(message)
  expect(load).toThrow(/footer\.liquid, line:2/)
})

test('a missing partial in a block stops startup', () => {
  expect(() => loadTestTemplates(block(`''`, "{% render 'nothing' %}"))).toThrow(
    /footer\.liquid, line 2/,
  )
})

test('a query sees what an anonymous request sees', async () => {
  const body = 'Open.\n\n<!-- Classified -->'
  const files = block(
    `'limit=10'`,
    '<output>{{ found.posts | json | raw }}</output>{{ found.posts.first.html }}',
  )
  const { app, publish, read, readJson } = await openTemplatedBlog(files, {
    body,
    type: 'shop',
    data: { phone: 'Classified' },
  })
  const schema = { type: 'object', title: 'Shop', properties: {} } as const
  await app.blog.changeSettings({ kinds: [{ name: 'shop', schema }] }, 'ann')
  const hidden = [
    { status: 'draft' },
    { unlisted: true },
    { publishedAt: '2040-01-01T00:00:00Z' },
  ] as const
  for (const fields of hidden) await publish({ title: 'Classified', ...fields })
  const { posts } = JSON.parse(await read('/api/posts')) as { posts: object[] }
  const authors = [{ name: 'ann', slug: 'ann', url: expect.any(String), profile: null }]
  const added = { htmlWithoutImage: '<p>Open.</p>\n', section: null, authors }
  expect(await readJson('/')).toEqual(posts.map((post) => ({ ...post, ...added })))
  expect(await read('/subscribe')).toContain('</output><p>Open.</p>')
  expect(await read('/subscribe')).not.toContain('Classified')
})

describe('a queried post', () => {
  const body = `![Quay](quay.png "The quay's end")\n\n## Times\n\n> [!NOTE]\n> It's [late](tides).[^1]\n\n[^1]: At noon.`
  const tags = ['Vent', 'Économie']

  async function openBlog(query: string, value = 'found.posts.first') {
    const output = `<output>{"listed":{{ posts.first | json | raw }},"queried":{{ ${value} | json | raw }}}</output>`
    const files = { 'theme.json': '{}', 'list.liquid': '', ...block(`'${query}'`, output) }
    const blog = await openTemplatedBlog(files, { body, tags, author: 'Ann and Ben' }, '/blog')
    await blog.app.blog.changeSettings({ language: 'fr' }, 'ann')
    const readPosts = async () =>
      (await blog.readJson('/')) as Record<'listed' | 'queried', Record<string, unknown>>
    return { ...blog, readPosts }
  }

  test('has every value of a post in a list, also after the language changes', async () => {
    const { app, publish, readPosts } = await openBlog('include=commentCount')
    const { listed, queried } = await readPosts()
    expect(queried).toMatchObject(listed)
    expect(queried['html']).toMatch(/Remarque.*It’s <a href="\/blog\/posts\/tides".*tea#fn-1/s)
    expect(queried['html']).not.toContain(' id=')

    app.clock.advance(1_000)
    await publish({ title: 'Clip', body: 'https://www.youtube.com/watch?v=dQw4w9WgXcQ' })
    await app.blog.changeSettings({ language: 'de' }, 'ann')
    const clip = await readPosts()
    expect(clip.queried).toMatchObject({ ...clip.listed, excerpt: 'Video auf YouTube' })
  })

  test.each([
    ['title', 'id title type'],
    ['tagNames,excerpt', 'excerpt id tagNames type'],
    ['html', 'html htmlWithoutImage id minutes type'],
  ])('with fields=%s has only %s', async (fields, names) => {
    const { listed, queried } = await (await openBlog(`fields=${fields}`)).readPosts()
    expect(Object.keys(queried).sort().join(' ')).toBe(names)
    expect(listed).toMatchObject(queried)
  })

  test('follows urls=absolute and featuredImage=separate', async () => {
    const { queried } = await (await openBlog('urls=absolute&featuredImage=separate')).readPosts()
    expect(queried['html']).toContain('href="https://blog.example/blog/posts/tides"')
    expect(queried['html']).not.toContain('<img')
  })

  test('links to posts whose tags are sorted', async () => {
    const links = 'found.posts.first.related | push: found.posts.first.next | map: "tagNames"'
    const { publish, readPosts } = await openBlog('slug=milk&include=next,related', links)
    await publish({ title: 'Milk', tags, publishedAt: '2020-01-01T00:00:00Z' })
    expect((await readPosts()).queried).toEqual([tags.toReversed(), tags.toReversed()])
  })
})

test.each([
  ['en', 'Ärger,Vent,Zoo'],
  ['de', 'Ärger,Vent,Zoo'],
  ['sv', 'Vent,Zoo,Ärger'],
  // Estonian has no translation.
  ['et', 'Zoo,Vent,Ärger'],
])('in %s, templates and the built-in page sort tags as %s', async (language, sorted) => {
  const tags = ['Zoo', 'Ärger', 'Vent']
  const { app, read, readJson } = await openTemplatedBlog(printJson('post'), { tags })
  await app.blog.changeSettings({ language }, 'ann')
  const tagNames = sorted.split(',')
  expect(await readJson()).toMatchObject({ tagNames, tags: sorted.toLowerCase().split(',') })
  expect((await read()).match(/(?<=rel="tag">)[^<]+/g)).toEqual(tagNames)
})

describe('a list of tags', () => {
  const files = block(`'order=oldest&tag=other', tag: post.tags`)

  test.each([
    [['Bergen, Norway', 'Boats'], 'Rain,Oars'],
    [['Boats', 'Oslo, Norway'], 'Oars'],
    [['Bergen, Hordaland'], ''],
    [['Art', 'Ships'], 'Oars'],
    [[...Array.from({ length: 12 }, (_, at) => `${at}`.padEnd(48, 'a')), 'Boats'], 'Oars'],
  ])('%j is not split at commas, and follows renames', async (tags, titles) => {
    const { app, publish, read } = await openTemplatedBlog(files, { tags, unlisted: true })
    const posts = { Rain: 'Bergen, Norway', Oars: 'Boats', Fish: 'Bergen', Salt: 'Other' }
    for (const [title, tag] of Object.entries(posts)) {
      app.clock.advance(1_000)
      await publish({ title, tags: [tag] })
    }
    await app.blog.addTagRedirects(new Map([['ships', 'boats']]), { replace: true })
    await app.blog.settle()
    expect(await read()).toContain(`[(${titles})]`)
  })

  test('in a string is split', async () => {
    const blog = await openTemplatedBlog(block(`'', tag: 'hot,cold'`), { tags: ['hot'] })
    expect(await blog.read()).toContain('[(Tea)]')
  })
})

test('a computed status shows nothing', async () => {
  const files = {
    'footer.liquid': `{% assign text = 'status=draft' %}${block('text')['footer.liquid']}`,
  }
  const { read } = await openTemplatedBlog(files, { status: 'draft' })
  expect(await read('/')).toContain('[]')
})

test('a template query encodes its parameters, and an empty one matches no post', async () => {
  const { publish, read } = await openTemplatedBlog(block(`'order=oldest', tag: post.tags`), {
    tags: ['a&limit=1'],
  })
  await publish({ title: 'Milk', tags: ['a&limit=1', 'cold'] })
  await publish({ title: 'Salt' })
  expect(await read()).toContain('[(Tea,Milk)]')
  expect(await read('/posts/salt')).toContain('[()]')
})

test('a query can use the result of another, also on a 404 page', async () => {
  const inner = `{% query same = 'total=true', type: 'shop', 'data.town': found.posts.first.data.town %}{{ same.total }}{% endquery %}`
  const shop = { type: 'shop', data: { town: 'Ely' } }
  const { publish, read } = await openTemplatedBlog(block(`'slug=tea'`, inner), shop)
  await publish({ title: 'Milk', ...shop })
  expect(await read('/nothing')).toContain('[(2)]')
})

test('a query that does not fit the settings is omitted until they change, and logged once', async () => {
  const fields = { type: 'shop', data: { floor: 2 } }
  const { app, read } = await openTemplatedBlog(block(`'type=shop&data.floor[gt]=1'`), fields)
  for (const path of ['/', '/posts/tea']) {
    expect(await read(path)).toContain('[]')
    app.clock.advance(10_000)
  }
  expect(app.logged).toEqual([expect.stringMatching(/query was rejected.*data\.floor/)])
  const schema = {
    type: 'object',
    title: 'Shop',
    properties: { floor: { type: 'number' } },
  } as const
  await app.blog.changeSettings({ kinds: [{ name: 'shop', schema }] }, 'ann')
  expect(await read()).toContain('[(Tea)]')
})

test('a template with too many queries fails', async () => {
  const footer = `{% for limit in (1..21) %}{% query found = '', limit: limit %}{% endquery %}{% endfor %}`
  const { read, errors } = await openTemplatedBlog({ 'footer.liquid': footer })
  expect(await read()).toContain('class="foot"')
  expect(errors).toEqual([expect.stringContaining('at most 20')])
})
