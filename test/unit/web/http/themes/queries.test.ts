/** What `{% query %}` accepts and shows. `query-caching.test.ts` covers when its pages change. */

import { expect, test } from 'vitest'

import { loadTestTemplates, openTemplatedBlog } from '../../../../support/template-folder.ts'

const block = (query: string, body = `{{ found.posts | map: 'title' | join: ',' }}`) => ({
  'footer.liquid': `\n[{% query found = ${query} %}(${body}){% endquery %}]`,
})

test.each([
  [`'tga=news'`, /tga .*tag/],
  [`'limit=0'`, /limit/],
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
  expect({ posts: await readJson('/'), next: null }).toEqual(JSON.parse(await read('/api/posts')))
  expect(await read('/subscribe')).toContain('</output><p>Open.</p>')
  expect(await read('/subscribe')).not.toContain('Classified')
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
