/** Disk snapshots of pages, served after a restart during a store outage. */

import { beforeEach, describe, expect, test } from 'vitest'

import { pageRetryMs, pageStaleMs } from '../../../../src/web/http/cache/page-cache.ts'
import { pageSnapshotAgeMsMax } from '../../../../src/web/http/cache/page-snapshots.ts'
import { pagePromotionMs } from '../../../../src/web/http/cache/segmented-lru.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { jobTable } from '../../../../src/common/jobs/job-table.ts'
import { memoryFile, withSearch, type MemoryFile } from '../../../support/open-search.ts'
import { until } from '../../../support/program.ts'
import { fillSampleBlog } from '../../../support/sample-blog.ts'
import { createPost } from '../../../support/save-post.ts'
import { loadTestTemplates } from '../../../support/template-folder.ts'
import { addAccount, openTestApp, type TestApp } from '../../../support/test-app.ts'

const outage = new OperationError('BLOG_UNAVAILABLE', 'no node answers')

let file: MemoryFile

beforeEach(() => {
  file = memoryFile()
})

type Settings = Omit<NonNullable<Parameters<typeof openTestApp>[0]>, 'copies'> & {
  version?: string
}

/** Starts a server with the sample blog and no recent writes. */
async function startServer({ version = '1.0.0', ...more }: Settings = {}): Promise<TestApp> {
  const app = openTestApp({ ...withSearch, ...more, pageSnapshots: { file, version } })
  await fillSampleBlog(app.blog)
  app.clock.advance(limits.listingLagMs)
  await app.start()
  return app
}

async function startDuringOutage(settings: Settings = {}): Promise<TestApp> {
  const app = await startServer(settings)
  app.blog.riak.faults.fail({}, outage)
  return app
}

/** Requests a page repeatedly, which promotes it in the cache. */
async function requestRepeatedly(app: TestApp, path: string): Promise<string> {
  await app.get(path)
  app.clock.advance(pagePromotionMs)
  await app.get(path)
  await new Promise(setImmediate)
  return (await app.get(path)).text()
}

const readKeys = (snapshotFile: MemoryFile): readonly string[] => {
  const { pages } = JSON.parse(Buffer.from(snapshotFile.bytes ?? []).toString()) as {
    pages: { key: string }[]
  }
  return pages.map(({ key }) => key)
}

const waitForSave = (app: TestApp): Promise<unknown> => {
  const before = file.replacements
  app.clock.advance(jobTable['save-page-snapshots'].everyMs)
  return until('the snapshots are saved', 30_000, () => file.replacements > before)
}

/** For a server whose first save may have happened already. */
const waitForKey = (app: TestApp, key: string): Promise<unknown> => {
  app.clock.advance(jobTable['save-page-snapshots'].everyMs)
  return until(`${key} is saved`, 30_000, () => file.bytes && readKeys(file).includes(key))
}

test('a page that was cached before another process erased data is not saved afterwards', async () => {
  let purges = 0
  Object.assign(file, { countPurges: async () => purges })
  const app = await startServer()
  await waitForSave(app)
  await requestRepeatedly(app, '/posts/short')
  purges += 1
  file.bytes = undefined
  await app.close()
  expect(file.bytes).toBeUndefined()
})

test.each(['clearing', 'erasing'])(
  '%s a profile removes only the saved pages that show it',
  async (how) => {
    const app = await startServer()
    const change = (description: string) =>
      app.blog.profiles.change([['author/zoe', { description, account: 'zoe' }]], { by: 'ann' })
    await addAccount(app.blog, 'zoe', 'author')
    await createPost(app.blog, { title: 'Zoo', author: 'Zoe' })
    await change('Keeps bees')
    await app.blog.settle()
    app.clock.advance(limits.listingLagMs)
    await requestRepeatedly(app, '/posts/short')
    expect(await requestRepeatedly(app, '/posts/zoo')).toContain('Keeps bees')
    await waitForKey(app, '/posts/zoo')
    await (how === 'clearing' ? change('') : app.blog.profiles.erase((name) => name === 'zoe'))
    await until('the page is removed', 30_000, () => !readKeys(file).includes('/posts/zoo'))
    expect(readKeys(file)).toContain('/posts/short')
    app.blog.riak.faults.fail({}, outage)
    expect(await (await app.get('/posts/zoo')).text()).not.toContain('Keeps bees')
  },
)

describe('a server restarted during a store outage', () => {
  test('serves the home page snapshot with a dated notice, even without earlier readers', async () => {
    const before = await startServer()
    await waitForSave(before)
    const whole = await (await before.get('/')).text()
    const after = await startDuringOutage()
    const response = await after.get('/')
    expect([response.status, response.headers.get('ringpost-stale')]).toEqual([200, '1'])
    expect(response.headers.get('cache-control')).toBe('private, no-cache')
    const text = await response.text()
    const notice = /<p class="notice away" role="status">([^<]*)<\/p>/.exec(text)
    expect(notice?.[1]).toMatch(
      /^The database is temporarily unavailable\. You are viewing a cached copy from November 23rd, 2026 at 12:0\d UTC\.$/,
    )
    expect(text.replace(notice?.[0] ?? '', '<!--notice-->')).toBe(whole)
    expect((await after.get('/readyz')).status).toBe(503)
  })

  test('serves repeatedly requested pages, also with a cookie, and 503 for the rest', async () => {
    const before = await startServer()
    await requestRepeatedly(before, '/posts/short')
    await before.get('/posts/node-v8')
    await before.close()
    const after = await startDuringOutage()
    for (const headers of [{}, { cookie: 'ringpost_x=1' }]) {
      const response = await after.get('/posts/short', headers)
      expect([response.status, response.headers.get('ringpost-stale')]).toEqual([200, '1'])
    }
    expect((await after.get('/posts/node-v8')).status).toBe(503)
  })

  test('ignores snapshots if the store is reachable at the first request', async () => {
    const before = await startServer()
    await waitForSave(before)
    const after = await startServer()
    const fresh = await after.get('/')
    expect(fresh.headers.get('ringpost-stale')).toBeNull()
    expect(await fresh.text()).not.toContain('a cached copy')
  })

  test('serves fresh pages once the store recovers', async () => {
    const before = await startServer()
    await waitForSave(before)
    const after = await startDuringOutage()
    await after.get('/')
    after.blog.riak.faults.clear()
    after.clock.advance(pageRetryMs)
    await after.get('/')
    await until('the page is fresh', 5_000, async () => {
      const response = await after.get('/')
      return response.headers.get('ringpost-stale') === null
    })
  })

  test('keeps the snapshots across another restart', async () => {
    const before = await startServer()
    await before.get('/')
    await requestRepeatedly(before, '/posts/short')
    await before.close()
    const between = await startDuringOutage()
    between.clock.advance(jobTable['save-page-snapshots'].everyMs)
    await between.close()
    const after = await startDuringOutage()
    expect((await after.get('/')).headers.get('ringpost-stale')).toBe('1')
    expect((await after.get('/posts/short')).headers.get('ringpost-stale')).toBe('1')
  })

  test.each<[string, Settings]>([
    ['another Ringpost version', { version: '1.0.1' }],
    ['another public URL', { publicUrl: 'https://other.example' }],
  ])('ignores snapshots from %s', async (_what, settings) => {
    const before = await startServer()
    await requestRepeatedly(before, '/posts/short')
    await before.close()
    const after = await startDuringOutage(settings)
    expect((await after.get('/posts/short')).status).toBe(503)
    expect(await (await after.get('/')).text()).toContain('Posts are temporarily unavailable')
  })

  test.each([
    ['equal', 'Acme', 200],
    ['changed', 'Acme Ltd', 503],
  ])('serves snapshots only with the same templates: %s', async (_what, footer, status) => {
    const load = (text: string) => loadTestTemplates({ 'footer.liquid': text })
    const before = await startServer({ templates: load('Acme') })
    await requestRepeatedly(before, '/posts/short')
    await before.close()
    const after = await startDuringOutage({ templates: load(footer) })
    expect((await after.get('/posts/short')).status).toBe(status)
  })

  test('ignores snapshots older than a week', async () => {
    const before = await startServer()
    await requestRepeatedly(before, '/posts/short')
    await before.close()
    const after = openTestApp({ pageSnapshots: { file, version: '1.0.0' } })
    await fillSampleBlog(after.blog)
    after.clock.advance(pageSnapshotAgeMsMax + pageStaleMs)
    await after.start()
    after.blog.riak.faults.fail({}, outage)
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
  ])('starts even if the snapshot file is %s', async (_how, corrupt) => {
    const before = await startServer()
    await waitForSave(before)
    file.bytes = corrupt(file.bytes ?? new Uint8Array())
    const after = await startDuringOutage()
    expect(await (await after.get('/')).text()).toContain('Posts are temporarily unavailable')
    expect(after.logged.join()).toContain('failed to read the page snapshots')
  })
})

describe('page snapshots', () => {
  test('exclude personalised pages, searches, redirects and 404s', async () => {
    const app = await startServer()
    const own = { cookie: 'ringpost_session=x' }
    for (const path of [
      '/posts/short?comment=held',
      '/posts/SHORT',
      '/search?q=riak',
      '/nothing',
    ]) {
      await requestRepeatedly(app, path)
    }
    await app.get('/archive', own)
    app.clock.advance(pagePromotionMs)
    await app.get('/archive', own)
    await waitForKey(app, '/')
    await app.close()
    expect(readKeys(file)).toEqual(['/'])
  })

  test('drop a deleted post immediately', async () => {
    const app = await startServer()
    await requestRepeatedly(app, '/posts/short')
    await waitForKey(app, '/posts/short')
    const found = await app.blog.posts.bySlug('short')
    if (found.kind !== 'post') throw new Error('the sample blog has this post')
    const headers = { 'if-match': '*' }
    const gone = await app.send('DELETE', `/api/posts/${found.post.id}`, undefined, { headers })
    expect(gone.status).toBeLessThan(300)
    await until('the snapshot is removed', 5_000, () => !readKeys(file).includes('/posts/short'))
    const after = await startDuringOutage()
    expect((await after.get('/posts/short')).status).toBe(503)
  })

  test('are rewritten after a disk error, but not when unchanged', async () => {
    const app = await startServer()
    file.failure = new Error('ENOSPC')
    app.clock.advance(jobTable['save-page-snapshots'].everyMs)
    await until('the failure is logged', 5_000, () => app.logged.join().includes('ENOSPC'))
    file.failure = undefined
    await waitForSave(app)
    const { replacements } = file
    app.clock.advance(jobTable['save-page-snapshots'].everyMs)
    await app.close()
    expect(file.replacements).toBe(replacements)
  })
})
