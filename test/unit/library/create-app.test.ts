import { expect, onTestFinished, test } from 'vitest'

import { createApp, type AppOptions, type SiteStore } from '../../../src/index.ts'
import { createStore } from '../../../src/library/create-store.ts'
import { blogOn, memoryRiak, recordingLog } from '../../support/open-blog.ts'
import { searchOn } from '../../support/open-search.ts'
import { realClock } from '../../support/real-clock.ts'

const valid = { publicUrl: 'https://blog.example', secret: 's'.repeat(32) }

async function openMemoryStore(log = recordingLog()): Promise<SiteStore> {
  const blog = await blogOn(memoryRiak())
  const store = createStore(blog, {
    clock: realClock(),
    log,
    startSearch: () => Promise.resolve(searchOn(blog)),
    disconnect: () => blog.stop(),
  })
  onTestFinished(() => store.close())
  return store
}

async function startApp(store: SiteStore, options: Partial<AppOptions> = {}) {
  const app = await createApp(store, { ...valid, ...options })
  onTestFinished(() => app.close())
  return async (path: string) => app.fetch(new Request(valid.publicUrl + path))
}

test('an app serves the pages, feeds and admin of its store, and shows its writes immediately', async () => {
  const store = await openMemoryStore()
  const post = await store.posts.create({ title: 'Hello', tags: ['Code'], status: 'published' })
  const get = await startApp(store)
  for (const path of ['/', '/tags/code', '/feed.atom', '/api/posts'])
    expect(await (await get(path)).text(), path).toContain('/posts/hello')
  expect((await get('/admin')).headers.get('location')).toContain('/admin/')
  expect((await get('/posts/hello')).status).toBe(200)
  await store.posts.update(post, { status: 'draft' })
  expect((await get('/posts/hello')).status).toBe(404)
})

test('an app serves the blog under the path of publicUrl, which may end in a slash', async () => {
  const get = await startApp(await openMemoryStore(), { publicUrl: 'https://blog.example/news/' })
  expect(await (await get('/news/robots.txt')).text()).toContain(
    'https://blog.example/news/sitemap.xml',
  )
})

test.each([[{ blog: {}, config: valid }], [Promise.resolve()], [undefined]])(
  'createApp throws an error with the upgrade step if it gets %j instead of a store',
  (argument) => {
    expect(() => createApp(argument as never, valid)).toThrow(
      /await openStore.*await createApp\(store, config\)/,
    )
  },
)

test.each([
  ['publicUrl', undefined],
  ['publicUrl', 'localhost:3000'],
  ['publicUrl', 'https://example.com/posts'],
  ['publicUrl', 'https://example.com/?blog'],
  ['secret', undefined],
  ['secret', ''],
  ['secret', Buffer.alloc(0)],
  ['trustProxy', -1],
  ['trustProxy', 'loopback'],
  ['trustproxy', 1],
  ['sendsMail', 'false'],
  ['sharedCacheSeconds', 'five'],
  ['setup', {}],
])('createApp rejects the option %s: %j', async (name, value) => {
  await expect(startApp(await openMemoryStore(), { [name]: value })).rejects.toMatchObject({
    code: 'BLOG_INVALID_INPUT',
    message: expect.stringContaining(name),
  })
})

test('createApp rejects a closed store', async () => {
  const store = await openMemoryStore()
  await store.close()
  await expect(startApp(store)).rejects.toThrow('the store is closed')
})

test('createApp accepts a short secret with a warning', async () => {
  const log = recordingLog()
  const get = await startApp(await openMemoryStore(log), { secret: 'short' })
  expect((await get('/')).status).toBe(200)
  expect(log.lines[0]).toMatchObject({ level: 'warn', event: expect.stringContaining('guessed') })
})

test('a binary secret signs the comment form with its exact bytes', async () => {
  const store = await openMemoryStore()
  await store.posts.create({ title: 'Hello', status: 'published' })
  async function readHiddenFields(secret: Uint8Array) {
    const get = await startApp(store, { secret })
    return (await (await get('/posts/hello')).text()).match(/<input type="hidden"[^>]*>/g)
  }
  const signed = await readHiddenFields(Buffer.alloc(32, 0xfe))
  expect(await readHiddenFields(new Uint8Array(32).fill(0xfe))).toEqual(signed)
  // As UTF-8 text, both secrets would be the same.
  expect(await readHiddenFields(Buffer.alloc(32, 0xff))).not.toEqual(signed)
})
