/** With two servers on one store, a write on one reaches the other's pages within about a second. */

import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'

import { createApp, type BlogApp } from '../../../../src/web/http/app.tsx'
import { OperationError } from '../../../../src/common/errors.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { onChange } from '../../../support/on-change.ts'
import { interceptRiak } from '../../../support/intercept-riak.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { runTestRestore, runTestExport, exportsFolder } from '../../../support/round-trip.ts'
import { severalSites, addFromLibrary } from '../../../support/several-sites.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'shared by both' }

let clock: FakeClock
let areQueriesFailing: boolean
let queries: number
let typesRead: string[]
/** Puts of a bucket type wait for this. */
let putsHeld: Record<string, Promise<void>>
let here: { readonly blog: Blog; readonly app: BlogApp }
let there: Blog

beforeEach(async () => {
  clock = fakeClock()
  areQueriesFailing = false
  queries = 0
  typesRead = []
  putsHeld = {}
  const riak = interceptRiak(memoryRiak(clock), {
    beforeGet: ({ type }) => void typesRead.push(type),
    beforePut: ({ type }) => putsHeld[type],
    beforeQuery: () => {
      queries += 1
      if (areQueriesFailing) throw new OperationError('BLOG_TIMEOUT', 'a node does not answer')
    },
  })
  const log = recordingLog()
  const blog = await blogOn(riak, { clock, log })
  here = { blog, app: createApp({ blog, clock, log, config }) }
  there = await blogOn(riak, { clock, log })
})

const read = async (path: string): Promise<string> => (await here.app.request(path)).text()

async function advance(ms: number): Promise<void> {
  clock.advance(ms)
  // The in-memory store needs event loop turns, regardless of the virtual clock.
  for (let turn = 0; turn < 30; turn++) await new Promise((resolve) => setImmediate(resolve))
}

/** Advances the clock until the work completes. */
async function withTime<T>(work: Promise<T>): Promise<T> {
  const state = { isOver: false }
  const watched = work.finally(() => (state.isOver = true))
  while (!state.isOver) await advance(5)
  return watched
}

/** Advances the clock while requesting the page repeatedly. */
async function readFor(ms: number, path: string): Promise<string> {
  let page = ''
  for (let elapsedMs = 0; elapsedMs < ms; elapsedMs += 250) {
    await advance(250)
    page = await read(path)
  }
  return page
}

async function write(title: string, tags: readonly string[] = []): Promise<string> {
  const { post } = await there.posts.create({ title, tags, status: 'published' }, { by: 'ann' })
  await there.settle()
  return post.id
}

describe('within 1.5 s of a write on another server, a frequently requested page shows', () => {
  test('a new post, also on the page of its tag', async () => {
    await write('First', ['sea'])
    await readFor(12_000, '/')
    await read('/tags/sea')
    await write('Second', ['sea'])
    expect(await readFor(1_500, '/')).toContain('Second')
    expect(await read('/tags/sea')).toContain('Second')
  })

  test('a changed post title', async () => {
    const id = await write('First')
    await readFor(12_000, '/posts/first')
    await there.posts.save(id, { title: 'Changed' }, { ifMatch: '*', mode: 'change', by: 'ann' })
    await there.settle()
    expect(await readFor(1_500, '/posts/first')).toContain('Changed')
  })

  test('a comment', async () => {
    const id = await write('First')
    await readFor(12_000, '/posts/first')
    await there.comments.add(id, { author: 'Ada', body: 'Well said.' }, { verdict: 'approved' })
    await there.settle()
    expect(await readFor(1_500, '/posts/first')).toContain('Well said.')
  })

  test('the new comment count, also when bypassing the cache', async () => {
    const id = await write('First')
    await readFor(12_000, '/')
    const own = async (): Promise<string> =>
      (await here.app.request('/', { headers: { cookie: 'ringpost_test=1' } })).text()
    await own()
    await there.comments.add(id, { author: 'Ada', body: 'Well said.' }, { verdict: 'approved' })
    await there.settle()
    expect(await readFor(1_500, '/')).toContain('1 comment')
    expect(await own()).toContain('1 comment')
  })

  test('a changed title in neighbour links and changed tags in the sidebar', async () => {
    const id = await write('First', ['sea'])
    await withTime(write('Second', ['sea']))
    await readFor(12_000, '/posts/second')
    await read('/about')
    const change = { title: 'Changed', tags: ['land'] }
    await withTime(there.posts.save(id, change, { ifMatch: '*', mode: 'change', by: 'ann' }))
    await withTime(there.settle())
    expect.soft(await readFor(1_500, '/posts/second')).toContain('Changed')
    expect.soft(await read('/about')).toContain('/tags/land')
  })

  test('a menu without the unpublished page', async () => {
    const page = { title: 'Plans', kind: 'page', status: 'published' } as const
    const { post } = await there.posts.create(page, { by: 'ann' })
    await there.changeSettings({ menu: [{ name: 'Plans', url: '/pages/plans' }] }, 'ann')
    expect(await readFor(12_000, '/about')).toContain('/pages/plans')
    await there.posts.save(
      post.id,
      { status: 'draft' },
      { ifMatch: '*', mode: 'change', by: 'ann' },
    )
    await there.settle()
    expect(await readFor(1_500, '/about')).not.toContain('/pages/plans')
  })

  test('a menu that offers About while the about page is public', async () => {
    const link = '<a href="/about">'
    await write('First')
    expect(await readFor(12_000, '/posts/first')).not.toContain(link)
    const page = { title: 'About', kind: 'page', status: 'published' } as const
    const { post } = await withTime(there.posts.create(page, { by: 'ann' }))
    await withTime(there.settle())
    expect(await readFor(1_500, '/posts/first')).toContain(link)
    const options = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await withTime(there.posts.save(post.id, { status: 'draft' }, options))
    await withTime(there.settle())
    expect(await readFor(1_500, '/posts/first')).not.toContain(link)
  })

  test('changes that the local sweeper saw first', async () => {
    const [retitled, answered] = [await write('First'), await write('Second')]
    await readFor(12_000, '/posts/first')
    await read('/posts/second')
    const save = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    await there.posts.save(retitled, { title: 'Changed' }, save)
    await there.comments.add(
      answered,
      { author: 'Ada', body: 'Well said.' },
      { verdict: 'approved' },
    )
    await there.settle()
    await withTime(here.blog.sweeper.sweepOnce(0))
    expect.soft(await readFor(1_500, '/posts/first')).toContain('Changed')
    expect.soft(await read('/posts/second')).toContain('Well said.')
  })

  test('a comment that was submitted to both servers', async () => {
    const id = await write('First')
    await readFor(12_000, '/posts/first')
    for (const blog of [there, here.blog]) {
      await blog.comments.add(id, { author: 'Ada', body: 'Well said.' }, { verdict: 'approved' })
      await blog.settle()
    }
    expect(await readFor(1_500, '/posts/first')).toContain('Well said.')
  })

  test('a comment for which this server has already sent a notification', async () => {
    const id = await write('First')
    await readFor(12_000, '/posts/first')
    const input = { author: 'Ada', body: 'Well said.' }
    const added = await there.comments.add(id, input, { verdict: 'approved' })
    await there.settle()
    await here.blog.replyNotifications.markSent(`${id}/${added?.comment.id}`)
    expect(await readFor(1_500, '/posts/first')).toContain('Well said.')
  })

  test('changed settings', async () => {
    await readFor(12_000, '/')
    await there.changeSettings({ tagline: 'seen from a boat' }, 'ann')
    expect(await readFor(1_500, '/')).toContain('seen from a boat')
  })

  test('posts restored from an old export, also in the sitemap', async () => {
    const folder = exportsFolder()
    onTestFinished(() => folder.remove())
    const old = await blogOn(memoryRiak(clock), { clock })
    for (const kind of ['post', 'page'] as const) {
      await withTime(
        old.posts.create({ title: `Old ${kind}`, kind, status: 'published' }, { by: 'ann' }),
      )
    }
    await runTestExport(old, folder.at('old'))
    await advance(86_400_000)
    await write('First')
    await readFor(12_000, '/')
    await withTime(read('/sitemap-site.xml'))
    await withTime(runTestRestore(there, folder.at('old')))
    expect.soft(await readFor(1_500, '/')).toContain('Old post')
    expect.soft(await withTime(read('/sitemap-site.xml'))).toContain('/pages/old-page')
  })

  test('posts from a bulk write', async () => {
    await readFor(12_000, '/archive')
    for (let n = 0; n < 60; n++) await write(`Post ${n}`)
    expect(await readFor(1_500, '/')).toMatch(/Post \d/)
  })
})

test('a listing that is updated after its post still reaches the other server', async () => {
  await readFor(12_000, '/')
  await there.posts.create({ title: 'Late', status: 'published' }, { by: 'ann' })
  expect(await readFor(8_000, '/')).toContain('Late')
})

test('pages are refreshed every five seconds while the change feed fails', async () => {
  await write('First')
  await readFor(12_000, '/')
  areQueriesFailing = true
  await readFor(4_000, '/')
  await write('Second')
  expect(await readFor(6_000, '/')).toContain('Second')
})

describe('a form comment with two servers', () => {
  let id: string
  let ticket: string
  const send = async (body: string): Promise<number> => {
    const form = new URLSearchParams({ ticket, author: 'Ada', body })
    return (await here.app.request('/posts/boats/comments', { method: 'POST', body: form })).status
  }
  const close = (commentsClosed: boolean): Promise<unknown> =>
    withTime(there.posts.save(id, { commentsClosed }, { ifMatch: '*', mode: 'change', by: 'ann' }))

  beforeEach(async () => {
    id = await write('Boats')
    const page = await readFor(10_000, '/posts/boats')
    ticket = /name="ticket" value="([^"]*)"/.exec(page)?.[1] ?? ''
  })

  test('does not re-read an unchanged post', async () => {
    await send('First')
    typesRead = []
    expect(await send('Second')).toBe(303)
    expect(typesRead).toContain('comments')
    expect(typesRead).not.toContain('posts')
  })

  test('is rejected a second after the other server closes comments', async () => {
    expect(await send('In time')).toBe(303)
    await close(true)
    await readFor(1_000, '/about')
    expect(await send('Too late')).toBe(403)
  })

  test('is accepted as soon as the other server reopens comments', async () => {
    await close(true)
    await readFor(10_000, '/posts/boats')
    expect(await send('Too early')).toBe(403)
    await close(false)
    expect(await send('In time')).toBe(303)
  })
})

test('a local pending comment in flight is not reported as a remote change', async () => {
  const id = await write('First')
  await readFor(12_000, '/')
  const events: unknown[] = []
  onChange(here.blog, (change) => events.push(change))
  let release = (): void => undefined
  putsHeld['threads'] = new Promise((resolve) => (release = resolve))
  const added = here.blog.comments.add(id, { author: 'Ada', body: 'Hm.' }, { verdict: 'pending' })
  await readFor(2_000, '/')
  release()
  await added
  expect(events).toEqual([])
})

test('a slow remote save that lands after a local one reaches pages and search', async () => {
  const id = await write('First')
  await readFor(12_000, '/posts/first')
  const indexed: string[] = []
  here.blog.events.on('seen', ({ update: { post } }) => indexed.push(`${post.title}: ${post.body}`))
  const save = { ifMatch: '*', mode: 'change', by: 'ann' } as const
  let release = (): void => undefined
  putsHeld['posts'] = new Promise((resolve) => (release = resolve))
  const slow = there.posts.save(id, { body: 'From there.' }, save)
  await advance(10)
  putsHeld = {}
  await withTime(here.blog.posts.save(id, { title: 'From here' }, save))
  await readFor(3_000, '/posts/first')
  release()
  await withTime(slow)
  expect.soft(await readFor(4_000, '/posts/first')).toContain('From there.')
  expect.soft(indexed.at(-1)).toBe('From here: From there.')
})

test('a crosspost disappears when its original is unpublished, even if that site has no readers', async () => {
  const riak = memoryRiak(clock)
  const sites = await severalSites(riak, ['garden'], { clock })
  onTestFinished(() => sites.close())
  there = await blogOn(riak, { clock })
  const id = await write('Roses')
  await withTime(addFromLibrary(sites, 'garden', { site: 'blog', post: id }))
  here = sites.site('garden')
  await readFor(12_000, '/posts/roses')
  expect((await here.app.request('/posts/roses')).status).toBe(200)
  const save = { ifMatch: '*', mode: 'change', by: 'ann' } as const
  await withTime(there.posts.save(id, { status: 'draft' }, save))
  await readFor(7_000, '/posts/roses')
  expect((await here.app.request('/posts/roses')).status).toBe(404)
})

test('a blog without readers sends no index queries', async () => {
  await read('/')
  await advance(70_000)
  queries = 0
  await advance(600_000)
  expect(queries).toBe(0)
})

test('saving home page snapshots sends no index queries', async () => {
  await write('First')
  let saved = 0
  const file = {
    read: () => Promise.resolve(undefined),
    replace: () => Promise.resolve(void (saved += 1)),
  }
  const pageSnapshots = { file, version: '1' }
  const app = createApp({ blog: here.blog, clock, log: recordingLog(), config, pageSnapshots })
  await app.start()
  queries = 0
  await advance(10_000)
  await expect.poll(() => saved, { timeout: 10_000 }).toBe(1)
  for (let minute = 0; minute < 3; minute++) await advance(60_000)
  expect(queries).toBe(0)
  await app.close()
})
