/** `front-end.*`: what a site that is built on the API requests. The baseline is the same server's plain request. */

import type { HttpLoad } from './http-load.ts'
import { measureWithBaseline } from './measure.ts'
import { startServe } from './program.ts'
import { sizeId, sizeSlug } from './size-posts.ts'
import { prepareStore, waitForSearchIndex } from './size-suite.ts'
import type { Suite } from './suite.ts'
import { startWorker } from './worker.ts'

const postsDefault = 10_000
const pageSize = 20
const list = `/api/posts?limit=${pageSize}`
const links = 'include=previous,next,related'
const uncached = { 'cache-control': 'no-cache' }

function listBenchmarks(posts: number) {
  const middle = Math.floor(posts / 2)
  const byId = `/api/posts/${sizeId(middle)}`
  const bySlug = `/api/posts?slug=${sizeSlug(middle)}`
  const latePage = `${list}&page=${Math.ceil((0.9 * posts) / pageSize)}`
  return [
    ['front-end.page', latePage, list, uncached],
    ['front-end.links.id', `${byId}?${links}`, byId, {}],
    ['front-end.links.slug', `${bySlug}&${links}`, bySlug, {}],
    ['front-end.authors.cached', '/api/authors', list, {}],
    ['front-end.authors.uncached', '/api/authors', list, uncached],
  ] as const
}

export const frontEndSuite: Suite = {
  names: listBenchmarks(postsDefault).map(([name]) => name),

  async run(context) {
    const load = startWorker<HttpLoad>('http-load.ts')
    context.cleanUp(load.end)
    const posts = context.posts ?? postsDefault
    const server = await startServe(await prepareStore(context, posts), context)
    context.cleanUp(server.stop)
    await waitForSearchIndex(server)
    const { url, pid } = server
    for (const [name, path, plainPath, headers] of listBenchmarks(posts)) {
      if (!context.wants(name)) continue
      const round = (each: string) => (seconds: number) =>
        load.call('round', { url, paths: [each], headers, connections: 1, seconds })
      await measureWithBaseline(context, {
        name: `${name}@${posts}`,
        unit: 'requests/s',
        pid,
        program: round(path),
        floor: round(plainPath),
      })
    }
  },
}
