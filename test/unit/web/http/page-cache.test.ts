import { describe, expect, test } from 'vitest'

import { missingPagesShare, pagePromotionMs } from '../../../../src/web/http/cache/segmented-lru.ts'
import { OperationError } from '../../../../src/common/errors.ts'
import { limits } from '../../../../src/common/limits.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'
import type { Page } from '../../../../src/web/http/cache/cached-page.ts'
import { pageFreshAfterWriteMs } from '../../../../src/web/http/cache/cache-entries.ts'
import {
  createPageCache,
  pageStaleMs,
  pageRetryMs,
  backgroundRendersMax,
} from '../../../../src/web/http/cache/page-cache.ts'
import type { PageCache } from '../../../../src/web/http/cache/page-cache.ts'
import type { PageHit } from '../../../../src/web/http/cache/renderings.ts'
import { fakeClock, type FakeClock } from '../../../support/fake-clock.ts'

const page = (body: string, more: Partial<Page> = {}): Page => ({
  status: 200,
  headers: { 'content-type': 'text/html' },
  body,
  dependsOn: ['post:1'],
  ...more,
})

async function text(found: PageHit | undefined): Promise<string | undefined> {
  return (await found?.page.respond({ acceptEncoding: undefined, ifNoneMatch: undefined }))?.text()
}

const cacheBytes = 67_108_864

function open(
  feed = { hears: false },
  share = 1,
): {
  cache: PageCache
  clock: FakeClock
  settled: () => Promise<void>
} {
  const clock = fakeClock()
  const cache = createPageCache(
    {
      clock,
      log: { write: () => undefined },
      isFeedCurrent: () => feed.hears,
      peekLayoutTag: () => undefined,
    },
    cacheBytes * share,
  )
  // These renders do no I/O, so a few microtask turns complete them.
  const settled = async (): Promise<void> => {
    for (let turn = 0; turn < 20; turn++) await Promise.resolve()
  }
  return { cache, clock, settled }
}

const outage = new OperationError('BLOG_UNAVAILABLE', 'no node')

test('pages that expire together are refreshed one at a time', async () => {
  const { cache, clock } = open({ hears: true })
  const renders: string[] = []
  const askAll = async (): Promise<void> => {
    for (const key of ['/a', '/b', '/c']) {
      await cache.get(key, async () => page(`version ${renders.push(key)}`))
    }
    await new Promise((resolve) => setImmediate(resolve))
  }
  await askAll()
  clock.advance(100_000)
  await askAll()
  expect(renders.slice(3)).toEqual(['/a'])
  for (let turn = 0; turn < 2; turn++) {
    clock.advance(50)
    await askAll()
  }
  expect(renders.slice(3)).toEqual(['/a', '/b', '/c'])
})

test('outdated pages are re-rendered before serving, up to the burst limit', async () => {
  const { cache, clock } = open({ hears: true })
  const keys = Array.from({ length: 30 }, (_, n) => `/${n}`)
  const countNew = async (body: string): Promise<number> => {
    const shown = keys.map(async (key) => text(await cache.get(key, async () => page(body))))
    return (await Promise.all(shown)).filter((each) => each === 'new').length
  }
  await countNew('old')
  cache.outdate()
  expect(await countNew('new')).toBe(20)
  clock.advance(500)
  expect(await countNew('new')).toBe(30)
})

test('refreshes without the change feed do not delay later ones', async () => {
  const feed = { hears: false }
  const { cache, clock, settled } = open(feed)
  for (let round = 0; round < 12; round++) {
    clock.advance(limits.pageFreshMs)
    for (let n = 0; n < 300; n++) {
      await cache.get(`/${n}`, async () => page('old'))
      await settled()
    }
  }
  feed.hears = true
  clock.advance(1_000)
  cache.outdate()
  expect(await text(await cache.get('/0', async () => page('new')))).toBe('new')
})

test('a page is outdated by a change during its render', async () => {
  const { cache } = open({ hears: true })
  await cache.get('/', async () => {
    cache.outdate()
    return page('old')
  })
  expect(await text(await cache.get('/', async () => page('new')))).toBe('new')
})

describe('a cached page', () => {
  test('is rendered once for concurrent requests', async () => {
    const { cache } = open()
    let renders = 0
    const render = async (): Promise<Page> => page(`v${++renders}`)
    const found = await Promise.all([cache.get('/', render), cache.get('/', render)])
    expect(await Promise.all([...found, await cache.get('/', render)].map(text))).toEqual([
      'v1',
      'v1',
      'v1',
    ])
    expect(renders).toBe(1)
  })

  test('is served stale while it is revalidated in the background', async () => {
    const { cache, clock, settled } = open()
    let renders = 0
    const render = async (): Promise<Page> => page(`v${++renders}`)
    await cache.get('/', render)
    clock.advance(limits.pageFreshMs)
    expect(await text(await cache.get('/', render))).toBe('v1')
    await settled()
    expect(await text(cache.peek('/'))).toBe('v2')
  })

  test('stays fresh for 100 seconds while the change feed is current', async () => {
    const { cache, clock, settled } = open({ hears: true })
    let renders = 0
    const render = async (): Promise<Page> => page(`v${++renders}`)
    await cache.get('/', render)
    clock.advance(99_000)
    expect(await text(cache.peek('/'))).toBe('v1')
    clock.advance(1_000)
    expect(await text(cache.peek('/'))).toBeUndefined()
    expect(await text(await cache.get('/', render))).toBe('v1')
    await settled()
    expect(await text(cache.peek('/'))).toBe('v2')
  })

  test('is revalidated by one request while the others get the cached version', async () => {
    const { cache, clock, settled } = open()
    let release: () => void = () => undefined
    let renders = 0
    const render = async (): Promise<Page> => {
      renders += 1
      if (renders > 1) await new Promise<void>((resolve) => (release = resolve))
      return page(`v${renders}`)
    }
    await cache.get('/', render)
    clock.advance(limits.pageFreshMs)
    expect(cache.peek('/')).toBeUndefined()
    await cache.get('/', render)
    for (let n = 0; n < 10; n++) expect(await text(cache.peek('/'))).toBe('v1')
    await cache.get('/', render)
    expect(renders).toBe(2)
    release()
    await settled()
    expect(await text(cache.peek('/'))).toBe('v2')
  })

  test('is rendered before responding once it is past the stale limit', async () => {
    const { cache, clock } = open()
    let renders = 0
    const render = async (): Promise<Page> => page(`v${++renders}`)
    await cache.get('/', render)
    clock.advance(pageStaleMs)
    expect(cache.peek('/')).toBeUndefined()
    expect(await text(await cache.get('/', render))).toBe('v2')
  })

  test('expires at the next scheduled publication', async () => {
    const { cache, clock } = open()
    await cache.get('/', async () => page('before', { expiresAtMs: clock.nowMs() + 1_000 }))
    clock.advance(999)
    expect(await text(cache.peek('/'))).toBe('before')
    clock.advance(1)
    expect(cache.peek('/')).toBeUndefined()
  })

  test('is invalidated only by writes to its dependencies', async () => {
    const { cache } = open()
    await cache.get('/a', async () => page('a'))
    await cache.get('/b', async () => page('b', { dependsOn: ['post:2'] }))
    cache.drop(['post:1'])
    expect(cache.peek('/a')).toBeUndefined()
    expect(await text(cache.peek('/b'))).toBe('b')
  })

  test('is not shared with later requests if a write occurs during its render', async () => {
    const { cache } = open()
    const releases: (() => void)[] = []
    let renders = 0
    const render = async (): Promise<Page> => {
      const version = ++renders
      await new Promise<void>((resolve) => releases.push(resolve))
      return page(`v${version}`)
    }
    const before = cache.get('/', render)
    cache.drop(['post:1'])
    const after = cache.get('/', render)
    for (const release of releases) release()
    expect(await text(await before)).toBe('v1')
    expect(await text(await after)).toBe('v2')
    expect(await text(cache.peek('/'))).toBe('v2')
  })

  test('is not stored if a write occurs during its render', async () => {
    const { cache } = open()
    let release: () => void = () => undefined
    const before = cache.get('/', async () => {
      await new Promise<void>((resolve) => (release = resolve))
      return page('older than the write')
    })
    cache.drop(['post:1'])
    release()
    expect(await text(await before)).toBe('older than the write')
    expect(cache.peek('/')).toBeUndefined()
    expect(cache.getFallback('/')).toBeUndefined()
  })

  test('shares its render despite an unrelated write', async () => {
    const { cache, clock } = open()
    let renders = 0
    await cache.get('/', async () => page('older'))
    clock.advance(pageStaleMs)
    let release: () => void = () => undefined
    const render = async (): Promise<Page> => {
      renders += 1
      await new Promise<void>((resolve) => (release = resolve))
      return page('text')
    }
    const first = cache.get('/', render)
    cache.drop(['thread:of another post'])
    const second = cache.get('/', render)
    release()
    expect(await Promise.all([first, second].map(async (each) => text(await each)))).toEqual([
      'text',
      'text',
    ])
    expect(renders).toBe(1)
  })

  test('is re-rendered for later requests if a new dependency changed during its render', async () => {
    const { cache, clock, settled } = open()
    await cache.get('/', async () => page('older'))
    clock.advance(pageStaleMs)
    const releases: (() => void)[] = []
    let renders = 0
    // The previous version did not depend on `post:new`.
    const dependsOn = ['post:1', 'post:new']
    const render = async (): Promise<Page> => {
      const version = ++renders
      await new Promise<void>((resolve) => releases.push(resolve))
      return page(`v${version}`, { dependsOn })
    }
    const before = cache.get('/', render)
    cache.drop(['post:new'])
    const after = cache.get('/', render)
    releases.shift()?.()
    await settled()
    releases.shift()?.()
    expect(await text(await before)).toBe('v1')
    expect(await text(await after)).toBe('v2')
    expect(await text(cache.peek('/'))).toBe('v2')
  })

  test('expires quickly if it was rendered just after a write', async () => {
    const { cache, clock } = open()
    cache.drop(['post:1'])
    await cache.get('/', async () => page('half'))
    clock.advance(pageFreshAfterWriteMs)
    expect(cache.peek('/')).toBeUndefined()
  })

  test('expires after a second if it is a 404', async () => {
    const { cache, clock } = open()
    await cache.get('/x', async () => page('no', { status: 404, isMissing: true }))
    clock.advance(limits.missingPageFreshMs - 1)
    expect(await text(cache.peek('/x'))).toBe('no')
    clock.advance(1)
    expect(cache.peek('/x')).toBeUndefined()
  })

  test('is not served stale if it is incomplete or was rendered just after a write', async () => {
    const { cache, clock } = open()
    cache.drop(['post:1'])
    await cache.get('/a', async () => page('half'))
    await cache.get('/b', async () => page('half', { dependsOn: ['b'], freshMs: 100 }))
    clock.advance(pageFreshAfterWriteMs)
    for (const path of ['/a', '/b'])
      expect(await text(await cache.get(path, async () => page('whole')))).toBe('whole')
  })

  test('is evicted if revalidation throws an internal error', async () => {
    const { cache, clock, settled } = open()
    const fails = (): Promise<Page> => Promise.reject(new TypeError('broken'))
    await cache.get('/', async () => page('old'))
    clock.advance(limits.pageFreshMs)
    expect(await text(await cache.get('/', fails))).toBe('old')
    await settled()
    expect(cache.peek('/')).toBeUndefined()
    await expect(cache.get('/', fails)).rejects.toThrow('broken')
  })
})

describe('the page cache during a store outage', () => {
  test('serves the stale page without retrying on every request', async () => {
    const { cache, clock, settled } = open()
    await cache.get('/', async () => page('old'))
    clock.advance(pageStaleMs + 1)
    const found = await cache.get('/', () => Promise.reject(outage))
    expect([await text(found), found.isStale]).toEqual(['old', true])
    let tried = 0
    const fails = (): Promise<Page> => {
      tried += 1
      return Promise.reject(outage)
    }
    expect((await cache.get('/', fails)).isStale).toBe(true)
    expect(tried).toBe(0)
    await settled()
  })

  test('serves a fresh page after the first successful retry', async () => {
    const { cache, clock, settled } = open()
    let isDown = false
    const render = async (): Promise<Page> => {
      if (isDown) throw outage
      return page('text')
    }
    await cache.get('/', render)
    clock.advance(limits.pageFreshMs)
    isDown = true
    await cache.get('/', render)
    await settled()
    expect(cache.peek('/')?.isStale).toBe(true)
    isDown = false
    clock.advance(pageRetryMs)
    await cache.get('/', render)
    await settled()
    expect(cache.peek('/')?.isStale).toBe(false)
  })

  test('throws the store error if nothing is cached', async () => {
    const { cache } = open()
    await expect(cache.get('/', () => Promise.reject(outage))).rejects.toBe(outage)
  })

  test('uses an invalidated page only if it was kept as a fallback', async () => {
    const { cache } = open()
    await cache.get('/', async () => page('old'))
    cache.drop(['post:1'], { keepAsFallback: true })
    expect(cache.peek('/')).toBeUndefined()
    expect(await text(await cache.get('/', () => Promise.reject(outage)))).toBe('old')
    cache.drop(['post:1'])
    await expect(cache.get('/', () => Promise.reject(outage))).rejects.toBe(outage)
  })

  test('does not hide an internal error behind a stale page', async () => {
    const { cache, clock } = open()
    await cache.get('/', async () => page('old'))
    clock.advance(pageStaleMs)
    await expect(cache.get('/', () => Promise.reject(new TypeError('x')))).rejects.toThrow('x')
  })
})

/** Generates poorly compressible text. */
function noise(bytes: number, seed: number): string {
  const random = seededRandom(seed)
  const words = Array.from({ length: Math.ceil(bytes / 4) }, () => random.uint32().toString(36))
  return words.join('').slice(0, bytes)
}

describe('page cache memory', () => {
  test('404 pages do not evict real pages', async () => {
    const { cache } = open()
    await cache.get('/kept', async () => page('kept'))
    const one = noise(400_000, 1)
    const count = Math.ceil((cacheBytes * missingPagesShare) / 250_000)
    for (let n = 0; n < count; n++) {
      await cache.get(`/no/${n}`, async () => page(`${n}${one}`, { isMissing: true }))
    }
    expect(cache.peek('/no/0')).toBeUndefined()
    expect(await text(cache.peek(`/no/${count - 1}`))).toBe(`${count - 1}${one}`)
    expect(await text(cache.peek('/kept'))).toBe('kept')
  })

  test('concurrent searches share one render, which is not cached', async () => {
    const { cache } = open()
    let renders = 0
    const search = () =>
      cache.get('/search?q=tea', async () => page(`${++renders}`, { isUnbounded: true }))
    const together = await Promise.all([search(), search(), search()])
    expect(await Promise.all(together.map(text))).toEqual(['1', '1', '1'])
    expect(await text(await search())).toBe('2')
  })

  test('a crawler does not evict repeatedly requested pages', async () => {
    const { cache, clock } = open(undefined, 1 / 64)
    const visit = (): Promise<PageHit> => cache.get('/', async () => page('front'))
    await visit()
    await cache.get('/once', async () => page('once'))
    clock.advance(pagePromotionMs)
    await visit()
    const one = noise(1_000_000 / 64, 2)
    // Twice each, as some crawlers do: HEAD, then GET.
    for (let n = 0; n < 100; n++) {
      for (let time = 0; time < 2; time++) await cache.get(`/${n}`, async () => page(`${n}${one}`))
    }
    expect(cache.peek('/0')).toBeUndefined()
    expect(cache.peek('/once')).toBeUndefined()
    expect(await text(await visit())).toBe('front')
    expect(cache.getFallback('/')).toBeDefined()
  })

  test('pages are accounted by their compressed size', async () => {
    const { cache } = open({ hears: false }, 1 / 16)
    const long = 'A sentence that says the same again and again. '.repeat(625)
    for (let n = 0; n < 200; n++) await cache.get(`/${n}`, async () => page(`${n} ${long}`))
    for (let n = 0; n < 200; n++) expect(cache.peek(`/${n}`)).toBeDefined()
    expect(await text(cache.peek('/7'))).toBe(`7 ${long}`)
  })
})

test('background revalidation is skipped while too many renders are in progress', async () => {
  const { cache, clock } = open()
  const keys = Array.from({ length: backgroundRendersMax + 5 }, (_, n) => `/${n}`)
  for (const key of keys) await cache.get(key, async () => page('old'))
  clock.advance(limits.pageFreshMs)
  let begun = 0
  const hang = (): Promise<Page> => new Promise(() => (begun += 1))
  for (const key of keys) expect(await text(await cache.get(key, hang))).toBe('old')
  expect(begun).toBe(backgroundRendersMax)
})
