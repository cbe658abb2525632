/** `api.*`: anonymous API reads at each blog size. The baseline is a bare Hono app that sends the same bytes. */

import type { HonoFloor } from './hono-floor.ts'
import type { HttpLoad } from './http-load.ts'
import { measureWithBaseline } from './measure.ts'
import { startServe } from './program.ts'
import { sizeSlug, sizeTag } from './size-posts.ts'
import { prepareStore, waitForSearchIndex } from './size-suite.ts'
import type { Suite } from './suite.ts'
import { recordWarmResponse } from './warm-response.ts'
import { startWorker } from './worker.ts'

const sizesDefault = [1_000]
const connections = 16
const cached = { 'accept-encoding': 'gzip, deflate, br' }
/** A request with `no-cache` neither reads nor fills the response cache. */
const uncached = { ...cached, 'cache-control': 'no-cache' }
const bySlug = `/api/posts?slug=${sizeSlug(0)}`
const byTag = `/api/posts?tag=${sizeTag}`

const benchmarks = [
  ['api.slug.cached', bySlug, cached],
  ['api.tag.cached', byTag, cached],
  ['api.slug.uncached', bySlug, uncached],
  ['api.tag.uncached', byTag, uncached],
] as const

/** A store from an earlier release is backfilled at startup. Each request waits a few seconds for that. */
async function waitForContentIndex(url: string): Promise<void> {
  for (let attempt = 0; attempt < 1_000; attempt++) {
    if ((await fetch(`${url}/api/posts?kind=page`, { method: 'HEAD' })).ok) return
  }
  throw new Error('timed out waiting for the content index')
}

export const apiSuite: Suite = {
  names: benchmarks.map(([name]) => name),

  async run(context) {
    const load = startWorker<HttpLoad>('http-load.ts')
    context.cleanUp(load.end)
    const floor = startWorker<HonoFloor>('hono-floor.ts')
    context.cleanUp(floor.end)
    const floorUrl = await floor.call('start', { headers: {}, body: '' })
    for (const posts of context.sizes.length === 0 ? sizesDefault : context.sizes) {
      const server = await startServe(await prepareStore(context, posts), context)
      context.cleanUp(server.stop)
      await Promise.all([waitForSearchIndex(server), waitForContentIndex(server.url)])
      for (const [name, path, headers] of benchmarks.filter(([each]) => context.wants(each))) {
        await floor.call('change', await recordWarmResponse(server.url + path, headers))
        const round = (url: string) => (seconds: number) =>
          load.call('round', { url, paths: [path], headers, connections, seconds })
        await measureWithBaseline(context, {
          name: `${name}@${posts}`,
          unit: 'requests/s',
          pid: server.pid,
          program: round(server.url),
          floor: round(floorUrl),
        })
      }
      await server.stop()
    }
  },
}
