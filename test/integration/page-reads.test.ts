/** Counts the Riak requests needed to render each page when the page cache is bypassed. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createApp } from '../../src/web/http/app.tsx'
import { limits } from '../../src/common/limits.ts'
import { fill, type Filled, requests } from '../support/filled-blog.ts'
import { recordingLog } from '../support/open-blog.ts'
import { patientClock } from '../support/patient-clock.ts'
import { rounds } from '../support/rounds.ts'

const small = 10
const large = rounds(666, 10_000)
/** In CI, smaller segments and longer gaps give the large blog the listings and years of one with 2,000 posts. */
const scale = rounds(3, 1)

describe(`Riak requests per page (${small} and ${large} posts)`, () => {
  const opened: (Filled & { readonly app: ReturnType<typeof createApp> })[] = []
  /** The clock stops after setup, so that caches do not expire more often on a slow machine. */
  let stoppedMs: number | undefined
  beforeAll(() => {
    const { segmentBytesMax } = limits
    Object.assign(limits, { segmentBytesMax: Math.floor(segmentBytesMax / scale) })
    return () => void Object.assign(limits, { segmentBytesMax })
  })
  beforeAll(async () => {
    for (const posts of [small, large]) {
      const running = patientClock()
      const clock = { ...running, monotonicMs: () => stoppedMs ?? running.monotonicMs() }
      const filled = await fill(posts, { clock, apartMs: scale * 36_000_000 })
      const app = createApp({
        blog: filled.blog,
        clock,
        log: recordingLog(),
        config: { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' },
      })
      opened.push({ ...filled, app })
    }
    stoppedMs = patientClock().monotonicMs() + limits.listingLagMs
  })
  afterAll(async () => {
    for (const { app, blog } of opened) {
      await app.close()
      await blog.stop()
    }
  })

  // Five posts, their comment counts, the listing, tags and settings take 13 requests. The first page also loads the
  // recent posts, the spam report, the pinned posts and the profiles, and needs two requests to confirm that there is
  // no about page.
  test.each([
    ['/', 19, 0],
    ['/?page=2', 13, 0],
    // In the large blog, tag listings have several segments, and related posts need a page of each. Two requests look
    // up backlinks, by slug and by id.
    ['/posts/post-7', 10, 3],
    ['/tags/all', 4, 0],
    ['/tags/t3', 4, 0],
    ['/archive/2001/01', 4, 0],
    // The small blog spans only one year, so its archive also lists the posts.
    ['/archive', 4, -1],
    ['/tags', 4, 0],
    // The feed holds twenty posts, but the small blog has only ten.
    ['/feed.atom', 22, 10],
  ])(
    '%s needs at most %i requests and no index query or key listing',
    async (path, atMost, extraForLarge) => {
      const costs: number[] = []
      for (const { riak, app } of opened) {
        const before = riak.counts()
        costs.push(
          await requests(riak, async () => {
            // Any Ringpost cookie bypasses the page cache.
            const page = await app.request(path, { headers: { cookie: 'ringpost_test=1' } })
            expect(page.status).toBe(200)
            await page.text()
          }),
        )
        expect(riak.counts()['queryIndex']).toBe(before['queryIndex'])
        expect(riak.counts()['listKeys']).toBe(before['listKeys'])
      }
      const [smallCost, largeCost] = costs as [number, number]
      expect(largeCost, costs.join(' and ')).toBeLessThanOrEqual(atMost)
      expect(largeCost - smallCost, costs.join(' and ')).toBe(extraForLarge)
      console.log(`${path}: ${costs.join(' and ')} requests`)
    },
  )
})
