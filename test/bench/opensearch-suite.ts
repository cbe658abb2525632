/**
 * `opensearch.*`: a blog server that searches on OpenSearch, at 10,000 and 100,000 posts. The baseline is the smaller
 * blog. The Riak node runs in its own process, so that only the server's heap counts.
 */

import { hasOpenSearch, startOpenSearch, withoutOpenSearch } from '../support/opensearch-node.ts'
import { startNode, startServe } from './program.ts'
import type { Unit } from './report.ts'
import { sizeWord } from './size-posts.ts'
import { prepareStore, waitForSearchIndex } from './size-suite.ts'
import { median } from './statistics.ts'
import type { Context, Suite } from './suite.ts'

const sizesDefault = [10_000, 100_000]
const searches = 200
const heapProbe = `--expose-gc --import ${new URL('heap-probe.js', import.meta.url).href}`

type Report = (name: string, value: number, unit: Unit) => void

export const openSearchSuite: Suite = {
  names: ['opensearch.index', 'opensearch.start', 'opensearch.query', 'opensearch.heap'],
  isExtra: true,

  async run(context) {
    if (!hasOpenSearch) throw new Error(withoutOpenSearch)
    const node = await startOpenSearch({ heapMb: 1_024 })
    context.cleanUp(() => node.remove())
    const floors = new Map<string, number>()
    for (const posts of context.sizes.length === 0 ? sizesDefault : context.sizes) {
      await measure(context, node.url, posts, (name, value, unit) => {
        context.logProgress(`  ${name}@${posts} ${value.toFixed(2)} ${unit}`)
        const floor = floors.get(name) ?? value
        floors.set(name, floor)
        if (context.wants(name))
          context.addResult({ name: `${name}@${posts}`, value, unit, floor, p50: NaN, p99: NaN })
      })
    }
  },
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const beganMs = performance.now()
  await work()
  return (performance.now() - beganMs) / 1_000
}

async function measure(
  context: Context,
  url: string,
  posts: number,
  report: Report,
): Promise<void> {
  const data = await prepareStore(context, posts)
  const riak = await startNode(data)
  context.cleanUp(riak.stop)
  const env = {
    RIAK_NODES: riak.address,
    SESSION_SECRET: 'a secret of the benchmarks, 32+ characters',
    RINGPOST_SEARCH_URL: url,
    RINGPOST_SEARCH_PREFIX: `bench${posts}`,
  }
  const start = async (more = {}) => {
    const server = await startServe(data, { ...context, env: { ...env, ...more } })
    context.cleanUp(server.stop)
    await waitForSearchIndex(server)
    return server
  }
  const search = async (base: string): Promise<number[]> => {
    const times: number[] = []
    for (let n = 0; n < searches; n++) {
      times.push(
        1_000 *
          (await secondsOf(async () =>
            (await fetch(`${base}/api/search?limit=10&q=${sizeWord(n * 10)}`)).text(),
          )),
      )
    }
    return times
  }
  const timeStart = async (): Promise<number> => {
    const beganMs = performance.now()
    const server = await start()
    const seconds = (performance.now() - beganMs) / 1_000
    await server.stop()
    return seconds
  }

  report('opensearch.index', posts / (await timeStart()), 'posts/s')
  const starts: number[] = []
  for (let round = 0; round < context.rounds; round++) starts.push(await timeStart())
  report('opensearch.start', median(starts), 's')
  const timed = await start()
  await search(timed.url)
  report('opensearch.query', median(await search(timed.url)), 'ms')
  await timed.stop()
  const probed = await start({ NODE_OPTIONS: heapProbe })
  await search(probed.url)
  await probed.stop()
  report(
    'opensearch.heap',
    Number(/^peak heap (\d+)$/m.exec(probed.output())?.[1]) / 2 ** 20,
    'MiB',
  )
  await riak.stop()
}
