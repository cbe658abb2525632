/**
 * `relevance.*`: how many of 50 model-labelled queries over the Node.js blog have their wanted post first, or in the
 * top ten. `search-queries.json` names the posts by their files. Do not change a query to improve a result.
 */

import { readFileSync } from 'node:fs'

import { corpusPath } from '../support/corpus.ts'
import { hasOpenSearch, startOpenSearch } from '../support/opensearch-node.ts'
import { importBlog } from './load-suite.ts'
import { cpuMs } from './machine.ts'
import { freshFolder, startServe, type RunningServer } from './program.ts'
import { waitForIndex } from './search-index.ts'
import { median, percentile } from './statistics.ts'
import type { Context, Suite } from './suite.ts'

interface LabelledQuery {
  readonly query: string
  /** Equally good posts. */
  readonly wanted: readonly string[]
}

const queries = JSON.parse(
  readFileSync(new URL('search-queries.json', import.meta.url), 'utf8'),
) as readonly LabelledQuery[]
const engines = ['builtin', 'opensearch'] as const
const warmUpRounds = 5

/** An import replaces the punctuation in file names. */
const toKey = (name: string): string => name.toLowerCase().replace(/[^a-z\d]+/g, '-')

const listBenchmarks = (engine: string): string[] => [
  `relevance.${engine}.first`,
  `relevance.${engine}.top`,
]

export const relevanceSuite: Suite = {
  names: engines.flatMap(listBenchmarks),
  isExtra: true,

  async run(context) {
    const { cleanUp, wants, logProgress } = context
    if (corpusPath('nodejs-blog') === undefined) throw new Error('TEST_CORPUS is not set')
    const folder = freshFolder('relevance')
    cleanUp(folder.remove)
    const data = await importBlog({ ...context, posts: undefined }, folder.path)
    for (const engine of engines.filter((each) => listBenchmarks(each).some(wants))) {
      if (engine === 'opensearch' && !hasOpenSearch) {
        logProgress('relevance: OpenSearch is skipped, because TEST_OPENSEARCH is not set')
        continue
      }
      const node = engine === 'opensearch' ? await startOpenSearch() : undefined
      cleanUp(() => node?.remove())
      const server = await startServe(data, {
        ...context,
        env: { RINGPOST_SEARCH_URL: node?.url ?? '' },
      })
      cleanUp(server.stop)
      await waitForIndex(`${server.url}/api/search?q=blog`, 600_000)
      await measure(context, server, `relevance.${engine}`)
      await server.stop()
    }
  },
}

/** @returns the place of the wanted post, from 1 to 10, or 0. */
async function findPlace(url: string, { query, wanted }: LabelledQuery): Promise<number> {
  const response = await fetch(`${url}/api/search?limit=10&q=${encodeURIComponent(query)}`)
  if (!response.ok) throw new Error(`"${query}" got status ${response.status}`)
  const { posts } = (await response.json()) as { posts: { slug: string }[] }
  return posts.findIndex(({ slug }) => wanted.map(toKey).includes(toKey(slug))) + 1
}

async function measure(context: Context, { url, pid }: RunningServer, name: string): Promise<void> {
  const times: number[] = []
  const cpuMicros: number[] = []
  const places = new Map<string, number>()
  for (let round = -warmUpRounds; round < context.timedRounds; round++) {
    await context.turn()
    const cpuBefore = cpuMs(pid) ?? 0
    for (const each of queries) {
      const beganMs = performance.now()
      places.set(each.query, await findPlace(url, each))
      if (round >= 0) times.push(performance.now() - beganMs)
    }
    if (round >= 0) cpuMicros.push((((cpuMs(pid) ?? 0) - cpuBefore) * 1_000) / queries.length)
  }
  for (const [query, place] of places)
    if (place !== 1) context.logProgress(`  ${name}: ${query}: ${place || 'missed'}`)
  const shared = {
    unit: 'hits',
    floor: queries.length,
    p50: median(times),
    p99: percentile(
      times.toSorted((a, b) => a - b),
      0.99,
    ),
    cpuMicros: median(cpuMicros),
  } as const
  const count = (placeMax: number): number =>
    [...places.values()].filter((place) => place > 0 && place <= placeMax).length
  context.addResult({ ...shared, name: `${name}.first`, value: count(1) })
  context.addResult({ ...shared, name: `${name}.top`, value: count(10) })
}
