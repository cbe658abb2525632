/** Addresses that the blog answers, its API and its metrics, a line each. */

import { createApp } from '../../src/web/http/app.tsx'
import { blogOn, memoryRiak } from '../support/open-blog.ts'
import { searchOn } from '../support/open-search.ts'
import { realClock } from '../support/real-clock.ts'
import { apiLines } from './api.ts'
import { metricsHeaders, metricsToken } from '../support/metrics-token.ts'

export interface HttpLines {
  readonly addresses: readonly string[]
  readonly api: readonly string[]
  readonly metrics: readonly string[]
}

export async function httpLines(): Promise<HttpLines> {
  const [clock, log] = [realClock(), { write: () => undefined }]
  const blog = await blogOn(memoryRiak(clock), { clock })
  const search = searchOn(blog)
  const config = {
    publicUrl: 'https://blog.example',
    trustProxy: 0,
    secret: 'a secret of tests',
    metricsToken,
  }
  const app = createApp({ blog, clock, log, search, config })
  const described = await app.request('/api/openapi.json')
  const measured = await app.request('/metrics', { headers: metricsHeaders })
  const lines = {
    addresses: addressLines(app.routes),
    api: apiLines((await described.json()) as Parameters<typeof apiLines>[0]),
    metrics: metricLines(await measured.text()),
  }
  await app.close()
  await search.stop()
  await blog.stop()
  return lines
}

/** What a part of an address is called within is nobody's business: `/posts/:slug` is `/posts/:`. */
function addressLines(routes: readonly { method: string; path: string }[]): readonly string[] {
  return routes
    .filter(({ method, path }) => method !== 'ALL' && !/^\/api\/(?!docs|openapi)/.test(path))
    .map(({ method, path }) => `${method} ${path.replace(/\/:\w+/g, '/:')}`)
}

/** Each with its kind, and with the labels that it has. Those of Node.js change with its version. */
function metricLines(text: string): readonly string[] {
  const kinds = [...text.matchAll(/^# TYPE (\S+) (\S+)$/gm)].map(
    ([, name = '', kind = '']) => `${name}: ${kind}`,
  )
  const labels = [...text.matchAll(/^(\w+)\{(.*)\} \S+$/gm)].flatMap(([, name = '', all = '']) =>
    [...all.matchAll(/(\w+)="/g)].map(([, label = '']) => `${name} by ${label}`),
  )
  return [...kinds, ...labels].filter((line) => !line.startsWith('ringpost_nodejs_'))
}
