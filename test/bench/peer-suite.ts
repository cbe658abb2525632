/**
 * `peer.*`: compares Ringpost with WordPress on the same posts and traffic, in alternating rounds. The baseline is
 * stock WordPress without a page cache.
 *
 *     posts ─▶ ringpost import ─▶ serve ◀─ traffic, cached and uncached
 *                                   │
 *                                   └ as HTML ─▶ WordPress ◀─ traffic, with and without an nginx cache
 */

import { setTimeout as rest } from 'node:timers/promises'
import { importBlog } from './load-suite.ts'
import { cpuMs } from './machine.ts'
import { type RequestKind, kinds } from './request-kinds.ts'
import type { MixLoad, Site } from './mix-load.ts'
import type { Context, Suite } from './suite.ts'
import { type Peer, type PeerPost, assertInstalled, startPeer } from './peer.ts'
import { freshFolder, startServe } from './program.ts'
import { readSite } from './read-site.ts'
import { type Round, median, summarise, pairRounds, throughput } from './statistics.ts'
import { type Worker, startWorker } from './worker.ts'

const connections = 16
/** Fewer connections, as in `search.query`, because searches are rejected when the queue is long. */
const searchers = 4
const restMs = 300

/** A system under test, such as `wordpress` in `peer.home@wordpress`. */
interface Contender {
  readonly name: string
  readonly load: Worker<MixLoad>
  readonly cpuMs: () => number
  readonly kinds: readonly RequestKind[]
}

export const peerSuite: Suite = {
  names: kinds.map((kind) => `peer.${kind}`),
  isExtra: true,

  async run(context) {
    assertInstalled()
    const { cleanUp, logProgress } = context
    const folder = freshFolder('peer')
    cleanUp(folder.remove)
    const data = await importBlog(context, folder.path)
    const server = await startServe(data, { ...context, sync: true, env: { TRUST_PROXY: '1' } })
    cleanUp(server.stop)
    const site = await readSite(server.url)
    logProgress('peer: loading the same posts into WordPress')
    const peer = await startPeer(folder.path, await fetchPosts(site), cleanUp)
    const ownCpu = (): number => cpuMs(server.pid) ?? 0
    const other = describePeerSite(peer, site)
    const pages = kinds.filter((kind) => kind !== 'comment')
    const contenders = [
      await createContender(context, 'wordpress', other, peer.cpuMs, kinds),
      await createContender(
        context,
        'wordpress+nginx',
        { ...other, url: peer.cachedUrl },
        peer.cpuMs,
        pages,
      ),
      await createContender(context, 'ringpost', site, ownCpu, kinds),
      await createContender(
        context,
        'uncached',
        { ...site, cookie: 'ringpost_fresh=1' },
        ownCpu,
        pages,
      ),
    ]
    for (const kind of kinds.filter((each) => context.wants(`peer.${each}`))) {
      await measureKind(
        context,
        kind,
        contenders.filter((each) => each.kinds.includes(kind)),
      )
    }
  },
}

/** Fetches the rendered posts, because WordPress stores HTML. */
async function fetchPosts({ url, posts }: Site): Promise<readonly PeerPost[]> {
  const all: PeerPost[] = []
  let cursor = ''
  do {
    const response = await fetch(`${url}/api/posts?limit=100${cursor}`)
    const page = (await response.json()) as { posts: readonly PeerPost[]; next: string | null }
    all.push(...page.posts)
    cursor = page.next === null ? '' : `&cursor=${encodeURIComponent(page.next)}`
  } while (cursor !== '' && all.length < posts.length)
  return all.slice(0, posts.length).toReversed()
}

function describePeerSite({ url, posts, tags }: Peer, { words }: Site): Site {
  return {
    url,
    posts: posts.map(({ path, id }) => ({
      path,
      form: { action: '/wp-comments-post.php', hidden: { comment_post_ID: String(id) } },
    })),
    tags,
    words,
    other: { feeds: ['/feed/atom/', '/feed/'], search: '/?s=', text: 'comment' },
  }
}

async function createContender(
  { cleanUp }: Context,
  name: string,
  site: Site,
  cpu: () => number,
  supportedKinds: readonly RequestKind[],
): Promise<Contender> {
  const load = startWorker<MixLoad>('mix-load.ts')
  cleanUp(load.end)
  await load.call('setSite', site)
  return { name, load, cpuMs: cpu, kinds: supportedKinds }
}

async function measureKind(
  context: Context,
  kind: RequestKind,
  contenders: readonly Contender[],
): Promise<void> {
  const { logProgress, addResult, rounds, seconds } = context
  logProgress(`peer.${kind}`)
  const options = {
    weights: { [kind]: 100 },
    connections: kind === 'search' ? searchers : connections,
    // WordPress completes too few requests in a short round.
    seconds: Math.max(seconds, 1.5),
  }
  const measured = contenders.map(() => ({ rounds: [] as Round[], micros: [] as number[] }))
  for (let round = 0; round <= rounds; round++) {
    for (const [at, { name, load, cpuMs: cpu }] of contenders.entries()) {
      const before = cpu()
      const { all, statuses } = await load.call('round', { ...options, seed: 1 + round })
      const rejected = Object.keys(statuses).filter((each) => !/ (?:200|302|303|304)$/.test(each))
      if (rejected.length > 0) throw new Error(`${name} responded with ${rejected.join(', ')}`)
      // The first round is a warm-up.
      if (round > 0) {
        measured[at]?.rounds.push(all)
        measured[at]?.micros.push(((cpu() - before) * 1_000) / all.operations)
      }
      await rest(restMs)
    }
  }
  const floors = measured[0]!.rounds.map(throughput)
  for (const [at, each] of measured.entries()) {
    const name = `peer.${kind}@${contenders[at]?.name ?? ''}`
    const { p50, p99 } = summarise(each.rounds)
    const rates = pairRounds(each.rounds.map(throughput), floors)
    addResult({ name, ...rates, unit: 'requests/s', p50, p99, cpuMicros: median(each.micros) })
  }
}
