import { describe, expect, test } from 'vitest'

import { openSiteList, Sites } from '../../../../../src/assembly/server/sites/sites.ts'
import { OperationError } from '../../../../../src/common/errors.ts'
import { jobTable } from '../../../../../src/common/jobs/job-table.ts'
import { localJobRunner } from '../../../../support/job-runner.ts'
import type { OtherSite } from '../../../../../src/store/blog/blog.ts'
import { recordingLog } from '../../../../support/open-blog.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

const garden = { name: 'garden', url: 'https://garden.example' }

function setUp() {
  const clock = fakeClock()
  const file: { bytes?: Uint8Array } = {}
  const store: { others: readonly OtherSite[] | 'away' } = { others: [] }
  const visits: string[] = []
  const first = { fetch: () => new Response('first') }
  const start = async (): Promise<Sites> => {
    const log = recordingLog()
    const list = await openSiteList(
      {
        list: async () => {
          if (store.others === 'away') throw new OperationError('BLOG_UNAVAILABLE', 'away')
          return store.others
        },
      },
      {
        read: async () => file.bytes,
        replace: async (bytes) => {
          file.bytes = bytes
        },
      },
      log,
    )
    const sites = new Sites({
      list,
      jobRunner: localJobRunner(clock),
      first,
      firstUrl: 'https://blog.example',
      trustProxy: 0,
      clock,
      log,
      open: async ({ name }) => ({
        fetch: () => new Response(name),
        isBusy: () => false,
        close: async () => undefined,
      }),
      maintain: async ({ name }) => {
        visits.push(name)
      },
    })
    await sites.start()
    return sites
  }
  const ask = async (sites: Sites, host: string, url = '/'): Promise<[number, string]> => {
    const incoming = { url, headers: { host } }
    const response = await sites.fetch(new Request(`http://${host}${url}`), { incoming })
    return [response.status, await response.text()]
  }
  /** Advances the clock and waits for the site list poll to finish. */
  const look = async (ms: number = jobTable['poll-sites'].everyMs): Promise<void> => {
    clock.advance(ms)
    for (let turn = 0; turn < 5; turn++) await new Promise((done) => setImmediate(done))
  }
  return { clock, file, store, visits, start, ask, look }
}

describe('Sites', () => {
  test('serves a single site on any host', async () => {
    const { start, ask } = setUp()
    const sites = await start()
    expect(await ask(sites, 'whatever.example')).toEqual([200, 'first'])
    await sites.close()
  })

  test('serves a newly added site within seconds and responds 421 to unknown hosts', async () => {
    const { start, ask, look, store } = setUp()
    const sites = await start()
    store.others = [garden]
    await look()
    expect(await ask(sites, 'garden.example')).toEqual([200, 'garden'])
    expect(await ask(sites, 'blog.example')).toEqual([200, 'first'])
    expect(await ask(sites, '127.0.0.1:3000')).toEqual([200, 'first'])
    const [status, text] = await ask(sites, 'other.example')
    expect([status, text]).toEqual([421, 'No site is configured for this host name.\n'])
    store.others = []
    await look()
    expect(await ask(sites, 'other.example')).toEqual([200, 'first'])
    await sites.close()
  })

  test('serves health checks and metrics on unknown hosts without opening a site', async () => {
    const { start, ask, store } = setUp()
    store.others = [garden]
    const sites = await start()
    for (const path of ['/healthz', '/readyz', '/metrics']) {
      expect(await ask(sites, 'ringpost:3000', path)).toEqual([200, 'first'])
    }
    expect(await ask(sites, 'garden.example', '/healthz')).toEqual([200, 'first'])
    expect(sites.counts()).toEqual({ listed: 2, awake: 1 })
    expect(await ask(sites, 'garden.example', '/metrics')).toEqual([200, 'garden'])
    await sites.close()
  })

  test('uses the cached site list when started during a store outage', async () => {
    const { start, ask, store } = setUp()
    store.others = [garden]
    await (await start()).close()
    store.others = 'away'
    const sites = await start()
    expect(await ask(sites, 'garden.example')).toEqual([200, 'garden'])
    expect((await ask(sites, 'other.example'))[0]).toBe(421)
    await sites.close()
  })

  test('maintains each inactive site once an hour and skips active ones', async () => {
    const { start, ask, look, store, visits } = setUp()
    store.others = ['a', 'b', 'c'].map((name) => ({ name, url: `https://${name}.example` }))
    const sites = await start()
    const hour = async (): Promise<void> => {
      for (let at = 0; at < 60; at++) await look(60_000)
    }
    await hour()
    expect(visits).toEqual(['a', 'b', 'c'])
    visits.length = 0
    for (let at = 0; at < 60; at++) {
      await ask(sites, 'b.example')
      await look(60_000)
    }
    expect([...new Set(visits)].sort()).toEqual(['a', 'c'])
    await sites.close()
  })
})
