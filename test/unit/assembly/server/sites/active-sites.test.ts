import { describe, expect, test } from 'vitest'

import {
  ActiveSites,
  siteIdleMs,
  activeSitesMax,
  siteSlotWaitMs,
} from '../../../../../src/assembly/server/sites/active-sites.ts'
import type { OtherSite } from '../../../../../src/store/blog/blog.ts'
import { recordingLog } from '../../../../support/open-blog.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

const createSite = (number: number): OtherSite => {
  const name = `site${String(number).padStart(4, '0')}`
  return { name, url: `https://${name}.example` }
}

function setUp(respond: (name: string) => Promise<Response> = async (name) => new Response(name)) {
  const clock = fakeClock()
  const opened: string[] = []
  const open = new Set<string>()
  const busy = new Set<string>()
  const sites = new ActiveSites({
    clock,
    log: recordingLog(),
    open: async ({ name, url }) => {
      expect(open.has(name), `${name} is open already`).toBe(false)
      open.add(name)
      opened.push(url)
      return {
        fetch: () => respond(name),
        isBusy: () => busy.has(name),
        close: async () => {
          open.delete(name)
        },
      }
    },
  })
  const ask = async (site: OtherSite): Promise<string> =>
    (await sites.fetch(site, new Request(site.url), {})).text()
  return { clock, sites, ask, open, opened, busy }
}

describe('ActiveSites', () => {
  test('opens a site once for concurrent requests and closes it when idle', async () => {
    const { clock, sites, ask, open, opened } = setUp()
    const garden = createSite(1)
    expect(await Promise.all([ask(garden), ask(garden)])).toEqual(['site0001', 'site0001'])
    expect(opened).toEqual([garden.url])
    clock.advance(siteIdleMs - 1)
    await sites.closeIdle([garden])
    expect([...open]).toEqual(['site0001'])
    clock.advance(2)
    await sites.closeIdle([garden])
    expect([open.size, sites.count]).toEqual([0, 0])
    expect(await ask(garden)).toBe('site0001')
  })

  test('keeps a site open during an import', async () => {
    const { clock, sites, ask, open, busy } = setUp()
    await ask(createSite(1))
    busy.add('site0001')
    clock.advance(2 * siteIdleMs)
    await sites.closeIdle([createSite(1)])
    expect(open.size).toBe(1)
  })

  test('reopens a site whose URL changed and closes a removed site', async () => {
    const { sites, ask, open, opened } = setUp()
    await ask(createSite(1))
    const moved = { ...createSite(1), url: 'https://elsewhere.example' }
    expect(await ask(moved)).toBe('site0001')
    expect(opened).toEqual([createSite(1).url, moved.url])
    await sites.closeIdle([])
    expect(open.size).toBe(0)
  })

  test('stays within its limit when a thousand sites are requested', async () => {
    const { ask, open } = setUp()
    for (let number = 0; number < 1_000; number++) {
      await ask(createSite(number))
      expect(open.size).toBeLessThanOrEqual(activeSitesMax)
    }
    expect([...open].at(-1)).toBe('site0999')
  })

  test('rejects a new site after a wait instead of evicting a busy one', async () => {
    const waiting: (() => void)[] = []
    const { clock, ask, open } = setUp(
      (name) =>
        new Promise((resolve) => {
          waiting.push(() => resolve(new Response(name)))
        }),
    )
    const pending = Array.from({ length: activeSitesMax }, (_, at) => ask(createSite(at)))
    await expect.poll(() => waiting.length).toBe(activeSitesMax)
    const rejected = ask(createSite(999)).then(
      () => 'answered',
      (error: unknown) => String(error),
    )
    for (let waited = 0; waited <= siteSlotWaitMs + 40; waited += 20) {
      await new Promise((turn) => setImmediate(turn))
      clock.advance(20)
    }
    expect(await rejected).toContain('too many sites')
    expect(open.size).toBe(activeSitesMax)
    for (const respond of waiting) respond()
    expect(await Promise.all(pending)).toHaveLength(activeSitesMax)
  })
})
