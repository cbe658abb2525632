/** `api.range.*`: a range query with a sort and a total. The baseline is an unfiltered page of the same content type. */

import { mapConcurrent } from '../../src/common/concurrency/async.ts'
import { makeText, seeded } from './blog-data.ts'
import type { HttpLoad } from './http-load.ts'
import { measureWithBaseline } from './measure.ts'
import { createToken } from './pages-suite.ts'
import { freshFolder, startServe } from './program.ts'
import { summariseRound } from './statistics.ts'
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

const benchmarks = [
  { name: 'api.range.repeated', path: range, hasToken: false, savesFirst: false },
  { name: 'api.range.saved', path: range, hasToken: false, savesFirst: true },
  { name: 'api.range.saved.token', path: range, hasToken: true, savesFirst: true },
  // With a token, a quorum loads all of the type's index rows.
  { name: 'api.range.first', path: `${range}&r=quorum`, hasToken: true, savesFirst: false },
] as const
/** The saves go to this many items in turn. Over 50 changed posts in a second would clear every cache. */
const savedItems = 20

let boundMs = Date.parse('3000-01-01')
/** A new date bound in each request bypasses the response cache, but not the cached rows. */
const toUncachedPath = (path: string): string =>
  `${path}&before=${new Date(boundMs++).toISOString()}`

type Send = (method: string, path: string, json?: object) => Promise<string>

function createSender(url: string, credentials: Record<string, string>): Send {
  const headers = { ...credentials, 'content-type': 'application/json' }
  return async (method, path, json) => {
    const body = json === undefined ? null : JSON.stringify(json)
    const response = await fetch(url + path, { method, headers, body })
    const text = await response.text()
    if (!response.ok) throw new Error(`${method} ${path}: ${text}`)
    return text
  }
}

/** Alternates saves and queries, and times only the queries. */
async function queryAfterSaves(
  save: () => Promise<unknown>,
  send: Send,
  path: string,
  seconds: number,
) {
  const latencies: number[] = []
  let totalMs = 0
  while (totalMs < seconds * 1_000) {
    await save()
    const beganMs = performance.now()
    await send('GET', toUncachedPath(path))
    const ms = performance.now() - beganMs
    latencies.push(ms)
    totalMs += ms
  }
  return summariseRound(Float64Array.from(latencies), totalMs / 1_000)
}

/** @returns their ids. */
async function addEvents(send: Send, count: number): Promise<readonly string[]> {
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
  const created = await mapConcurrent(events, 16, (event) => send('POST', '/api/posts', event))
  return created.map((text) => (JSON.parse(text) as { id: string }).id)
}

export const fieldSuite: Suite = {
  names: benchmarks.map(({ name }) => name),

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
    const auth = { authorization: `Bearer ${token}` }
    const sendAsAdmin = createSender(url, { ...auth, 'if-match': '*' })
    const ids = await addEvents(createSender(url, auth), count)
    let saves = 0
    const save = () => {
      const id = ids[saves++ % Math.min(savedItems, count)] ?? ''
      return sendAsAdmin('PATCH', `/api/posts/${id}`, { data: { price: saves } })
    }
    for (const { name, path, hasToken, savesFirst } of benchmarks) {
      if (!context.wants(name)) continue
      const round = (target: string, headers: Record<string, string>) => (seconds: number) => {
        if (savesFirst) return queryAfterSaves(save, createSender(url, headers), target, seconds)
        const paths = Array.from({ length: 20_000 }, () => toUncachedPath(target))
        return load.call('round', { url, paths, headers, connections: 1, seconds })
      }
      await measureWithBaseline(context, {
        name: `${name}@${count}`,
        unit: 'requests/s',
        pid,
        program: round(path, hasToken ? auth : {}),
        floor: round(unfiltered, {}),
      })
    }
  },
}
