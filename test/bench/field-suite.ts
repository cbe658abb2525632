/** `api.range.*`: a range query with a sort and a total. The baseline is an unfiltered page of the same content type. */

import { mapConcurrent } from '../../src/common/concurrency/async.ts'
import { makeText, seeded } from './blog-data.ts'
import type { HttpLoad } from './http-load.ts'
import { measureWithBaseline } from './measure.ts'
import { createToken } from './pages-suite.ts'
import { freshFolder, startServe } from './program.ts'
import type { Suite } from './suite.ts'
import { startWorker } from './worker.ts'

const itemsDefault = 10_000
const properties = {
  starts: { type: 'string', format: 'date-time' },
  price: { type: 'number' },
  venue: { type: 'string' },
}
const unfiltered = '/api/posts?type=event'
/** Half of the items match. */
const range = `${unfiltered}&data.starts[gte]=2027-01-01&order=data.starts&total=true`

/** With `no-cache`, each query also reloads the type's index rows. */
const benchmarks = [
  ['api.range.repeated', {}],
  ['api.range.first', { 'cache-control': 'no-cache' }],
] as const

let boundMs = Date.parse('3000-01-01')
/** A new date bound in each request bypasses the response cache, but not the cached rows. */
const listUncachedPaths = (path: string): string[] =>
  Array.from({ length: 20_000 }, () => `${path}&before=${new Date(boundMs++).toISOString()}`)

async function addEvents(url: string, token: string, count: number): Promise<void> {
  const send = async (method: string, path: string, json: object): Promise<void> => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const response = await fetch(url + path, { method, headers, body: JSON.stringify(json) })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${text}`)
  }
  const schema = { type: 'object', title: 'Event', properties }
  await send('PATCH', '/api/settings', { kinds: [{ name: 'event', schema }] })
  const randomInt = seeded(count)
  const events = Array.from({ length: count }, (_, n) => ({
    ...{ title: `Event ${n}`, body: makeText(400, randomInt), status: 'published', type: 'event' },
    data: {
      starts: new Date(Date.UTC(2026, 0, 1, randomInt(2 * 365 * 24))).toISOString(),
      price: randomInt(100),
      venue: `Hall ${randomInt(40)}`,
    },
  }))
  await mapConcurrent(events, 16, (event) => send('POST', '/api/posts', event))
}

export const fieldSuite: Suite = {
  names: benchmarks.map(([name]) => name),

  async run(context) {
    const load = startWorker<HttpLoad>('http-load.ts')
    context.cleanUp(load.end)
    const folder = freshFolder('fields')
    context.cleanUp(folder.remove)
    const token = await createToken(folder.path, 'admin')
    const { url, pid, stop } = await startServe(folder.path, context)
    context.cleanUp(stop)
    const count = context.posts ?? itemsDefault
    context.logProgress(`api.range: adding ${count} items`)
    await addEvents(url, token, count)
    const round = (path: string, headers: Record<string, string>) => (seconds: number) =>
      load.call('round', { url, paths: listUncachedPaths(path), headers, connections: 1, seconds })
    for (const [name, headers] of benchmarks.filter(([each]) => context.wants(each))) {
      await measureWithBaseline(context, {
        name: `${name}@${count}`,
        unit: 'requests/s',
        pid,
        program: round(range, headers),
        floor: round(unfiltered, {}),
      })
    }
  },
}
