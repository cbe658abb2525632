/**
 * `search.query`: sends API searches, each for a different word from the posts.
 *
 *     posts ─▶ ringpost import ─▶ data ─▶ ringpost serve ◀─ 4 connections: /api/search?q=…
 *                                         bare Hono app  ◀─ the same requests, one fixed response
 */

import type { HonoFloor } from './hono-floor.ts'
import type { HttpLoad } from './http-load.ts'
import { importBlog } from './load-suite.ts'
import { measureWithBaseline } from './measure.ts'
import type { Suite } from './suite.ts'
import { freshFolder, startServe } from './program.ts'
import { readWords } from './read-site.ts'
import { waitForIndex } from './search-index.ts'
import { recordWarmResponse } from './warm-response.ts'
import { startWorker } from './worker.ts'

const name = 'search.query'
/** The index handles one query at a time, so more connections would only measure queueing. */
const connections = 4
const headers = { accept: 'application/json' }

export const searchSuite: Suite = {
  names: [name],

  async run(context) {
    const { cleanUp } = context
    const folder = freshFolder('search')
    cleanUp(folder.remove)
    const server = await startServe(await importBlog(context, folder.path), context)
    cleanUp(server.stop)
    const words = await readWords(server.url)
    const paths = words.map((word) => `/api/search?limit=10&q=${encodeURIComponent(word)}`)
    const [first = '/'] = paths
    await waitForIndex(`${server.url}${first}`)
    const load = startWorker<HttpLoad>('http-load.ts')
    cleanUp(load.end)
    const floor = startWorker<HonoFloor>('hono-floor.ts')
    cleanUp(floor.end)
    const floorUrl = await floor.call(
      'start',
      await recordWarmResponse(`${server.url}${first}`, headers),
    )
    const loadOptions = { paths, headers, connections }
    await measureWithBaseline(context, {
      name,
      unit: 'requests/s',
      pid: server.pid,
      program: (seconds) => load.call('round', { ...loadOptions, url: server.url, seconds }),
      floor: (seconds) => load.call('round', { ...loadOptions, url: floorUrl, seconds }),
    })
  },
}
