/**
 * `peer.*`: compares Ringpost with WordPress on the same posts and traffic, in alternating rounds. The baseline is
 * stock WordPress without a page cache. `peer.ghost.*` compares it with Ghost in the same way.
 *
 *     posts ─▶ ringpost import ─▶ serve ◀─ traffic, cached and uncached
 *                                   │
 *                                   └ as HTML ─▶ WordPress ◀─ traffic, with and without an nginx cache
 */

import { importBlog } from './load-suite.ts'
import { cpuMs } from './machine.ts'
import { type RequestKind, kinds } from './request-kinds.ts'
import type { MixLoad, Site } from './mix-load.ts'
import type { Context, Suite } from './suite.ts'
import { type Peer, assertInstalled, startPeer } from './peer.ts'
import { compareWithGhost, ghostBenchmarks } from './peer-ghost-workload.ts'
import { findGhost, isGhostConfigured } from './peer-ghost.ts'
import { type Contender, compareInRounds, roundSeconds } from './peer-rounds.ts'
import { freshFolder, startServe } from './program.ts'
import { readListing, readSite } from './read-site.ts'
import { type Worker, startWorker } from './worker.ts'

const connections = 16
/** Fewer connections, as in `search.query`, because searches are rejected when the queue is long. */
const searchers = 4

interface MixContender extends Contender {
  readonly load: Worker<MixLoad>
  readonly kinds: readonly RequestKind[]
}

const wordpressBenchmarks = kinds.map((kind) => `peer.${kind}`)

export const peerSuite: Suite = {
  names: [...wordpressBenchmarks, ...ghostBenchmarks],
  isExtra: true,

  async run(context) {
    const wantsWordPress = wordpressBenchmarks.some(context.wants)
    if (wantsWordPress) assertInstalled()
    if (ghostBenchmarks.some(context.wants)) {
      if (wantsWordPress && !isGhostConfigured)
        context.logProgress('peer.ghost: skipped, because BENCH_GHOST_DIR is not set')
      else await compareWithGhost(context, findGhost())
    }
    if (wantsWordPress) await compareWithWordPress(context)
  },
}

async function compareWithWordPress(context: Context): Promise<void> {
  const { cleanUp, logProgress } = context
  const folder = freshFolder('peer')
  cleanUp(folder.remove)
  const data = await importBlog(context, folder.path)
  const server = await startServe(data, { ...context, sync: true, env: { TRUST_PROXY: '1' } })
  cleanUp(server.stop)
  const site = await readSite(server.url)
  logProgress('peer: loading the same posts into WordPress')
  const posts = await readListing(server.url, site.posts.length)
  const peer = await startPeer(folder.path, posts.toReversed(), cleanUp)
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
): Promise<MixContender> {
  const load = startWorker<MixLoad>('mix-load.ts')
  cleanUp(load.end)
  await load.call('setSite', site)
  return { name, load, cpuMs: cpu, kinds: supportedKinds }
}

async function measureKind(
  context: Context,
  kind: RequestKind,
  contenders: readonly MixContender[],
): Promise<void> {
  const options = {
    weights: { [kind]: 100 },
    connections: kind === 'search' ? searchers : connections,
    seconds: roundSeconds(context),
  }
  await compareInRounds(context, `peer.${kind}`, contenders, async ({ name, load }, round) => {
    const { all, statuses } = await load.call('round', { ...options, seed: 1 + round })
    const rejected = Object.keys(statuses).filter((each) => !/ (?:200|302|303|304)$/.test(each))
    if (rejected.length > 0) throw new Error(`${name} responded with ${rejected.join(', ')}`)
    return all
  })
}
