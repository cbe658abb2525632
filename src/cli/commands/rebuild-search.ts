/** The part of `ringpost index rebuild` that replaces the OpenSearch index. */

import { findSearchCluster, openSiteIndexes } from '../../assembly/startup/search-cluster.ts'
import { sleep } from '../../common/concurrency/async.ts'
import { pluralise } from '../../common/encoding/text.ts'
import { OpenSearchError } from '../../search/opensearch/connection.ts'
import { OpenSearchFeeder } from '../../search/opensearch/feeder.ts'
import type { SiteIndex, SiteIndexes } from '../../search/opensearch/site-indexes.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { showProgress, type Progress } from '../../common/terminal/progress.ts'
import type { BlogCommand } from '../../assembly/store/open-store.ts'

const pollMs = 500
/** Longer than it takes to take over the lease of a server that has crashed. */
const stallMsMax = 120_000

/** Runs the jobs that a server runs, so that whichever process holds their lease builds the index. */
export async function rebuildSearchIndex(command: BlogCommand): Promise<void> {
  const { blog, environment, machine, terminal } = command
  const { clock, log } = machine
  const cluster = findSearchCluster(environment, clock)
  if (cluster === undefined) return
  const feeder = new OpenSearchFeeder({ blog, clock, log, ...cluster })
  const progress = showProgress(terminal, clock, 'posts indexed for search')
  let posts: number
  try {
    const index = await feeder.beginRebuild()
    progress.begin((await blog.listings.page({ kind: 'all' }, { limit: 1 })).total)
    feeder.start()
    posts = await waitUntilLive(command, openSiteIndexes(cluster), index, progress)
  } catch (error) {
    if (!(error instanceof OpenSearchError)) throw error
    throw new CommandError(
      `the search index was not rebuilt: ${error.message}. Run ringpost doctor, then try again.`,
      1,
      { cause: error },
    )
  } finally {
    progress.end()
    await feeder.stop()
  }
  terminal.print(`${pluralise(posts, 'post')} in the new search index`)
}

/**
 * Follows a later rebuild if that replaces this one.
 * @returns the number of searchable posts.
 */
async function waitUntilLive(
  { machine: { clock } }: BlogCommand,
  indexes: SiteIndexes,
  created: SiteIndex,
  progress: Progress,
): Promise<number> {
  let last = { posts: -1, atMs: 0 }
  for (;;) {
    await sleep(clock, pollMs)
    const index = (await indexes.list()).find(({ generation }) => generation >= created.generation)
    const status = index && (await indexes.status(index.name).catch(ignoreStartingIndex))
    const posts = status?.posts ?? 0
    if (index?.isLive === true && status?.syncedAtMs !== undefined) return posts
    if (posts > last.posts) last = { posts, atMs: clock.monotonicMs() }
    progress.reached(last.posts)
    if (clock.monotonicMs() - last.atMs > stallMsMax) {
      throw new CommandError(
        `the new search index has stopped at ${pluralise(last.posts, 'post')}. ` +
          'A running server finishes it when Riak and OpenSearch are healthy: see ringpost doctor.',
      )
    }
  }
}

/** An index may be deleted between two requests, or still be waiting for its shard. */
function ignoreStartingIndex(error: unknown): undefined {
  if (!(error instanceof OpenSearchError) || error.status === undefined) throw error
}
