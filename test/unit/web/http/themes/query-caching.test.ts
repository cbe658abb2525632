/** Cached pages keep their guarantees when a template's query puts other posts on them. */

import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'

import type { Blog, PostInput } from '../../../../../src/store/blog/blog.ts'
import { fakeClock, type FakeClock } from '../../../../support/fake-clock.ts'
import type { MemoryRiakKv } from '../../../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { publishAndSettle, saveAndSettle } from '../../../../support/save-post.ts'
import { runServerJobs, startBlogServer } from '../../../../support/server-jobs.ts'
import { loadTestTemplates, type TemplateFiles } from '../../../../support/template-folder.ts'

let clock: FakeClock
let riak: MemoryRiakKv
let writer: Blog
let secretId: string

const openBlog = () => blogOn(riak, { clock, isSingleNode: false })

const titles = (query: string): string =>
  `[{% query found = '${query}' %}({{ found.posts | map: 'title' | join: ',' }}){% endquery %}]`

const publish = (input: PostInput) => publishAndSettle(clock, writer, input)

/** Starts a server on which no write is recent. */
async function start(files: TemplateFiles, blog?: Blog) {
  const templates = loadTestTemplates(files)
  const render = vi.spyOn(templates, 'render')
  const server = await startBlogServer(clock, blog ?? (await openBlog()), { templates })
  const get = (path = '/posts/boats') => clock.drive(server.app.request(path))
  const read = async (path?: string) => (await get(path)).text()
  for (const _round of [1, 2]) {
    await read('/tags')
    await clock.elapse(3_000, 1_000)
  }
  return { ...server, get, read, render }
}

let fixture: { readonly riak: MemoryRiakKv; readonly nowMs: number }

beforeAll(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  writer = await openBlog()
  const properties = {
    starts: { type: 'string', format: 'date-time' },
    day: { type: 'string', format: 'date' },
  } as const
  const kinds = [{ name: 'event', schema: { type: 'object', title: 'Event', properties } }] as const
  await clock.drive(writer.changeSettings({ kinds, timeZone: 'Asia/Tokyo' }, 'ann'))
  // Neither is a neighbour of the other.
  for (const [at, title] of ['Ships', 'Boats', 'Rafts', 'Secret', 'Last'].entries()) {
    const tags = [title === 'Secret' ? 'news' : 'sea']
    const id = await publish({ title, tags, publishedAt: `2020-0${at + 1}-01T00:00:00Z` })
    if (title === 'Secret') secretId = id
  }
  await clock.drive(writer.stop())
  fixture = { riak, nowMs: clock.nowMs() }
})

beforeEach(async () => {
  clock = fakeClock(fixture.nowMs)
  riak = memoryRiak(clock)
  riak.copyFrom(fixture.riak)
  writer = await openBlog()
  await clock.drive(writer.settings())
  await clock.elapse(400_000, 400_000)
})

describe('an unpublished post leaves a query’s pages', () => {
  const files = { 'footer.liquid': titles('tag=news&view=summary') }

  test('immediately on the same server', async () => {
    const { read } = await start(files, writer)
    for (const path of ['/posts/boats', '/nothing'])
      expect(await read(path)).toContain('[(Secret)]')
    await saveAndSettle(clock, writer, secretId, { status: 'draft' })
    for (const path of ['/posts/boats', '/nothing']) expect(await read(path)).toContain('[()]')
  })

  test('on another server when it leaves its own', async () => {
    const { get, read } = await start(files)
    expect(await read()).toContain('[(Secret)]')
    await get('/posts/secret')
    await saveAndSettle(clock, writer, secretId, { status: 'draft' })
    let waitedMs = 0
    for (; (await get('/posts/secret')).status === 200; waitedMs += 250) await clock.elapse(250)
    expect(await read()).toContain('[()]')
    expect(waitedMs).toBeLessThan(2_000)
  })
})

test('a publication renders only the pages whose content it changes', async () => {
  const files = {
    'theme.json': '{}',
    'list.liquid': '{{ default }}',
    'footer.liquid': titles('tag=news'),
  }
  const { read, render } = await start(files, writer)
  const readAll = async () => [await read(), await read('/archive/2020/01')].join()
  await readAll()
  render.mockClear()
  await publish({ title: 'Sails', tags: ['sea'] })
  await readAll()
  expect(render).not.toHaveBeenCalled()
  await clock.elapse(3_000, 1_000)
  await readAll()
  await publish({ title: 'Fresh', tags: ['news'] })
  expect((await readAll()).split('[(Fresh,Secret)]')).toHaveLength(3)
})

// The clock starts at 21:00 in Tokyo.
const [soon, midnight] = ['2026-11-23T12:30:00.000Z', '2026-11-23T15:00:00.000Z']
const page = { kind: 'page', type: 'event' } as const

test.each<[string, PostInput, string, 'appears' | 'leaves']>([
  ['tag=fair', { tags: ['fair'], publishedAt: soon }, soon, 'appears'],
  ['slug=fair', { kind: 'page', publishedAt: soon }, soon, 'appears'],
  ['kind=page', { kind: 'page', publishedAt: soon }, soon, 'appears'],
  ['type=event', { ...page, publishedAt: soon }, soon, 'appears'],
  ['type=event&data.starts[gt]=now', { ...page, data: { starts: soon } }, soon, 'leaves'],
  ['type=event&data[starts][lte]=now', { ...page, data: { starts: soon } }, soon, 'appears'],
  ['type=event&data.day[gte]=today', { ...page, data: { day: '2026-11-23' } }, midnight, 'leaves'],
])('a page with %s is cached until it changes', async (query, input, time, change) => {
  await publish({ title: 'Fair', ...input })
  const { get, read, render } = await start({ 'footer.liquid': titles(query) })
  const [before, after] = change === 'appears' ? ['[()]', '[(Fair)]'] : ['[(Fair)]', '[()]']
  clock.jump(Date.parse(time) - clock.nowMs() - 4_000)
  expect(await read()).toContain(before)
  render.mockClear()
  // Virtual time passes while the first page is rendered.
  clock.jump(Date.parse(time) - clock.nowMs() - 1_000)
  const cached = await get()
  expect(await cached.text()).toContain(before)
  expect(cached.headers.get('cache-control')).toContain('stale-while-revalidate=0')
  expect(render).not.toHaveBeenCalled()
  clock.jump(Date.parse(time) - clock.nowMs())
  expect(await read()).toContain(after)
})

describe('in an outage', () => {
  async function readAfterEdit(files: TemplateFiles): Promise<Response> {
    const { get, read } = await start(files, writer)
    expect(await read()).toContain('Secret')
    await saveAndSettle(clock, writer, secretId, { status: 'draft' })
    riak.faults.makeUnavailable('get', 'queryIndex')
    return get()
  }

  test('a cached page lacks only the blocks whose posts have changed', async () => {
    const nested = `{% query all = 'limit=1' %}<{{ all.posts.first.title }}${titles('slug=secret')}>{% endquery %}`
    const response = await readAfterEdit({
      'theme.json': '{}',
      'head.liquid': `<meta name="é" content="${titles('tag=news')}">`,
      'layout.liquid': '{{ content }}{{ footer }}',
      'footer.liquid': `${nested}{% query news = 'tag=news' %}{% assign item = news.posts.first %}{{ item.title }}{% endquery %}{% assign item = '!' %}{{ item }}`,
    })
    const html = await response.text()
    expect([response.status, response.headers.get('ringpost-stale')]).toEqual([200, '1'])
    expect(html).toMatch(/content="\[\]">.*notice away.*<Last\[\]>!/s)
    expect(html).not.toMatch(/Secret|<!--\/?query/)
  })

  test.each<[string, TemplateFiles]>([
    [
      'assign',
      {
        'footer.liquid': `{% query news = 'tag=news' %}{% assign item = news.posts.first %}{% endquery %}{{ item.title }}`,
      },
    ],
    [
      'capture',
      {
        'footer.liquid': `{% capture news %}${titles('tag=news')}{% endcapture %}{{ news }}{{ news | upcase }}`,
      },
    ],
    [
      'a filter in the layout',
      {
        'theme.json': '{}',
        'footer.liquid': titles('tag=news'),
        'layout.liquid': '{{ default }}{{ footer | strip_html }}',
      },
    ],
  ])('a page is not served if %s took a changed post out of its block', async (_name, files) => {
    const response = await readAfterEdit(files)
    expect([response.status, await response.text()]).toEqual([
      503,
      expect.not.stringMatching(/secret/i),
    ])
  })

  test('a block is omitted even if its post changes after the first stale response', async () => {
    const { blog, read } = await start({ 'footer.liquid': titles('tag=news') })
    await read()
    riak.faults.makeUnavailable('get', 'queryIndex')
    await clock.elapse(130_000, 10_000)
    expect(await read()).toMatch(/notice away.*\[\(Secret\)\]/s)
    blog.events.emit({
      kind: 'crosspost',
      change: { kind: 'post', id: secretId, slugs: [], listings: [] },
    })
    expect(await read()).toMatch(/notice away.*\[\]/s)
  })

  test('pages remain even if one round of revalidation cannot render them all', async () => {
    const tags = Array.from({ length: 105 }, (_, at) => `tag${at}`)
    for (let at = 0; at < tags.length; at += 15)
      await publish({ title: 'Old', tags: tags.slice(at, at + 15) })
    const { app } = await start({ 'footer.liquid': titles('tag=news') }, writer)
    const readAll = async () => {
      const statuses = new Set<number>()
      for (const tag of tags) statuses.add((await app.request(`/tags/${tag}`)).status)
      return [...statuses]
    }
    await readAll()
    await saveAndSettle(clock, writer, secretId, { title: 'Renamed' })
    await runServerJobs(clock, writer, 15_000)
    riak.faults.makeUnavailable('get', 'queryIndex')
    expect(await clock.drive(readAll())).toEqual([200])
  })

  test('a profile that another server has cleared is on no page, without a reader', async () => {
    await clock.drive(writer.profiles.change([['tag/news', { description: 'Salt' }]], { by: 'a' }))
    const { blog, read } = await start({
      'footer.liquid': `{% query q = 'list=tags' %}[{{ q.tags.first.profile.text }}]{% endquery %}`,
    })
    for (const path of ['/posts/boats', '/tags/news']) expect(await read(path)).toContain('[Salt]')
    await clock.drive(writer.profiles.change([['tag/news', { description: '' }]], { by: 'a' }))
    await runServerJobs(clock, blog, 30_000)
    riak.faults.makeUnavailable('get', 'queryIndex')
    await clock.elapse(130_000, 10_000)
    for (const path of ['/posts/boats', '/tags/news'])
      expect(await read(path)).not.toContain('Salt')
  })

  test('an author without a public post is on no page, without a reader', async () => {
    await saveAndSettle(clock, writer, secretId, { author: 'Hidden' })
    const { blog, read } = await start({
      'footer.liquid': `{% query q = 'list=authors' %}[{{ q.authors | map: 'name' | join: ',' }}]{% endquery %}`,
    })
    await runServerJobs(clock, blog, 30_000)
    expect(await read('/posts/ships')).toContain('Hidden')
    await saveAndSettle(clock, writer, secretId, { status: 'draft' })
    await runServerJobs(clock, blog, 30_000)
    riak.faults.makeUnavailable('get', 'queryIndex')
    await clock.elapse(130_000, 10_000)
    expect(await read('/posts/ships')).toContain('notice away')
    expect(await read('/posts/ships')).not.toContain('Hidden')
  })

  test('a page that reads nothing else keeps its blocks', async () => {
    const { blog, read } = await start({ 'footer.liquid': titles('tag=news') })
    await read('/subscribe')
    riak.faults.makeUnavailable('get', 'queryIndex')
    vi.spyOn(blog, 'health').mockResolvedValue({ isResponding: false, isSettled: false })
    await clock.elapse(130_000, 10_000)
    expect(await read('/subscribe')).toMatch(/notice away.*\[\(Secret\)\]/s)
  })
})

test('a failed query omits its block, and the page lives one second', async () => {
  await publish({ title: 'Fair', kind: 'page' })
  const { get, read } = await start({ 'footer.liquid': titles('kind=page') + titles('tag=news') })
  riak.faults.makeUnavailable('queryIndex')
  const response = await get()
  expect(await response.text()).toContain('[][(Secret)]')
  expect(response.headers.get('cache-control')).toContain('max-age=1,')
  riak.faults.clear()
  await clock.elapse(1_000)
  expect(await read()).toContain('[(Fair)][(Secret)]')
})
