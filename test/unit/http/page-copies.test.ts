/** Disk snapshots of pages, served after a restart during a store outage. */

import { beforeEach, describe, expect, test } from 'vitest'

import { pageRetryMs, pageStaleMs } from '../../../src/http/cache/page-cache.ts'
import {
  pageSnapshotIntervalMs,
  pageSnapshotAgeMsMax,
} from '../../../src/http/cache/page-snapshots.ts'
import { pagePromotionMs } from '../../../src/http/cache/segmented-lru.ts'
import { OperationError } from '../../../src/kernel/errors.ts'
import { limits } from '../../../src/kernel/limits.ts'
import { memoryFile, type MemoryFile } from '../../support/open-search.ts'
import { until } from '../../support/program.ts'
import { fillSampleBlog } from '../../support/sample-blog.ts'
import { openTestApp, type TestApp } from '../../support/test-app.ts'

const away = new OperationError('BLOG_UNAVAILABLE', 'no node answers')

let file: MemoryFile

beforeEach(() => {
  file = memoryFile()
})

type Settings = Omit<NonNullable<Parameters<typeof openTestApp>[0]>, 'copies'> & {
  version?: string
}

/** Starts a server with the sample blog and no recent writes. */
async function serverOf({ version = '1.0.0', ...more }: Settings = {}): Promise<TestApp> {
  const app = openTestApp({ ...more, copies: { file, version } })
  await fillSampleBlog(app.blog)
  app.clock.advance(limits.listingLagMs)
  await app.start()
  return app
}

async function serverInTheDark(settings: Settings = {}): Promise<TestApp> {
  const app = await serverOf(settings)
  app.blog.failure = away
  return app
}

/** Requests a page repeatedly, which promotes it in the cache. */
async function comeBackTo(app: TestApp, path: string): Promise<string> {
  await app.get(path)
  app.clock.advance(pagePromotionMs)
  await app.get(path)
  await new Promise(setImmediate)
  return (await app.get(path)).text()
}

const keysOf = (kept: MemoryFile): readonly string[] => {
  const { pages } = JSON.parse(Buffer.from(kept.bytes ?? []).toString()) as {
    pages: { key: string }[]
  }
  return pages.map(({ key }) => key)
}

const turn = (app: TestApp): Promise<unknown> => {
  const before = file.replacements
  app.clock.advance(pageSnapshotIntervalMs)
  return until('the snapshots are saved', 30_000, () => file.replacements > before)
}

describe('a server restarted during a store outage', () => {
  test('serves the home page snapshot with a dated notice, even without earlier readers', async () => {
    const before = await serverOf()
    await turn(before)
    const whole = await (await before.get('/')).text()
    const after = await serverInTheDark()
    const answer = await after.get('/')
    expect([answer.status, answer.headers.get('ringpost-stale')]).toEqual([200, '1'])
    expect(answer.headers.get('cache-control')).toBe('no-cache')
    const text = await answer.text()
    const notice = /<p class="notice away" role="status">([^<]*)<\/p>/.exec(text)
    expect(notice?.[1]).toMatch(
      /^The database is temporarily unavailable\. You are viewing a cached copy from November 23rd, 2026 at 12:0\d UTC\.$/,
    )
    expect(text.replace(notice?.[0] ?? '', '<!--notice-->')).toBe(whole)
    expect((await after.get('/readyz')).status).toBe(503)
  })

  test('serves repeatedly requested pages, also with a cookie, and 503 for the rest', async () => {
    const before = await serverOf()
    await comeBackTo(before, '/posts/short')
    await before.get('/posts/node-v8')
    await before.close()
    const after = await serverInTheDark()
    for (const headers of [{}, { cookie: 'ringpost_x=1' }]) {
      const answer = await after.get('/posts/short', headers)
      expect([answer.status, answer.headers.get('ringpost-stale')]).toEqual([200, '1'])
    }
    expect((await after.get('/posts/node-v8')).status).toBe(503)
  })

  test('ignores snapshots if the store is reachable at the first request', async () => {
    const before = await serverOf()
    await turn(before)
    const after = await serverOf()
    const fresh = await after.get('/')
    expect(fresh.headers.get('ringpost-stale')).toBeNull()
    expect(await fresh.text()).not.toContain('a cached copy')
  })

  test('serves fresh pages once the store recovers', async () => {
    const before = await serverOf()
    await turn(before)
    const after = await serverInTheDark()
    await after.get('/')
    after.blog.failure = undefined
    after.clock.advance(pageRetryMs)
    await after.get('/')
    await until('the page is fresh', 5_000, async () => {
      const answer = await after.get('/')
      return answer.headers.get('ringpost-stale') === null
    })
  })

  test('keeps the snapshots across another restart', async () => {
    const before = await serverOf()
    await before.get('/')
    await comeBackTo(before, '/posts/short')
    await before.close()
    const between = await serverInTheDark()
    between.clock.advance(pageSnapshotIntervalMs)
    await between.close()
    const after = await serverInTheDark()
    expect((await after.get('/')).headers.get('ringpost-stale')).toBe('1')
    expect((await after.get('/posts/short')).headers.get('ringpost-stale')).toBe('1')
  })

  test.each<[string, Settings]>([
    ['another Ringpost version', { version: '1.0.1' }],
    ['another public URL', { publicUrl: 'https://other.example' }],
  ])('ignores snapshots from %s', async (_what, settings) => {
    const before = await serverOf()
    await comeBackTo(before, '/posts/short')
    await before.close()
    const after = await serverInTheDark(settings)
    expect((await after.get('/posts/short')).status).toBe(503)
    expect(await (await after.get('/')).text()).toContain('Posts are temporarily unavailable')
  })

  test('ignores snapshots older than a week', async () => {
    const before = await serverOf()
    await comeBackTo(before, '/posts/short')
    await before.close()
    const after = openTestApp({ copies: { file, version: '1.0.0' } })
    await fillSampleBlog(after.blog)
    after.clock.advance(pageSnapshotAgeMsMax + pageStaleMs)
    await after.start()
    after.blog.failure = away
    expect((await after.get('/posts/short')).status).toBe(503)
  })

  test.each([
    ['truncated', (bytes: Uint8Array) => bytes.slice(0, bytes.length / 2)],
    ['in an unknown format', () => Buffer.from('{"format":9}')],
    [
      'corrupt within a page',
      (bytes: Uint8Array) =>
        Buffer.from(
          Buffer.from(bytes)
            .toString()
            .replace(/"gzip":"H4sI[^"]{40}/, '"gzip":"H4sIAAAA'),
        ),
    ],
  ])('starts even if the snapshot file is %s', async (_how, spoil) => {
    const before = await serverOf()
    await turn(before)
    file.bytes = spoil(file.bytes ?? new Uint8Array())
    const after = await serverInTheDark()
    expect(await (await after.get('/')).text()).toContain('Posts are temporarily unavailable')
    expect(after.logged.join()).toContain('failed to read the page snapshots')
  })
})

describe('page snapshots', () => {
  test('exclude personalised pages, searches, redirects and 404s', async () => {
    const app = await serverOf()
    const own = { cookie: 'ringpost_session=x' }
    for (const path of [
      '/posts/short?comment=held',
      '/posts/SHORT',
      '/search?q=riak',
      '/nothing',
    ]) {
      await comeBackTo(app, path)
    }
    await app.get('/archive', own)
    app.clock.advance(pagePromotionMs)
    await app.get('/archive', own)
    await turn(app)
    await app.close()
    expect(keysOf(file)).toEqual(['/'])
  })

  test('drop a deleted post immediately', async () => {
    const app = await serverOf()
    await comeBackTo(app, '/posts/short')
    await turn(app)
    expect(keysOf(file)).toContain('/posts/short')
    const found = await app.blog.posts.bySlug('short')
    if (found.kind !== 'post') throw new Error('the sample blog has this post')
    const headers = { 'if-match': '*' }
    const gone = await app.send('DELETE', `/api/posts/${found.post.id}`, undefined, { headers })
    expect(gone.status).toBeLessThan(300)
    await until('the snapshot is removed', 5_000, () => !keysOf(file).includes('/posts/short'))
    const after = await serverInTheDark()
    expect((await after.get('/posts/short')).status).toBe(503)
  })

  test('are rewritten after a disk error, but not when unchanged', async () => {
    const app = await serverOf()
    file.failure = new Error('ENOSPC')
    app.clock.advance(pageSnapshotIntervalMs)
    await until('the failure is logged', 5_000, () => app.logged.join().includes('ENOSPC'))
    file.failure = undefined
    await turn(app)
    const { replacements } = file
    app.clock.advance(pageSnapshotIntervalMs)
    await app.close()
    expect(file.replacements).toBe(replacements)
  })
})
