/** Starts the search of a site: on OpenSearch, or with its own thread and index file. */

import { extname } from 'node:path'

import { openSearch, type Search } from '../../search/search.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { Machine } from '../startup/machine.ts'
import { findSearchCluster, type SearchEnvironment } from '../startup/search-cluster.ts'
import { openSnapshotFile, searchSnapshotPath } from '../startup/snapshot-files.ts'
import { searchOnOpenSearch } from '../../search/opensearch/search.ts'
import { sleep } from '../../common/concurrency/async.ts'
import { limits } from '../../common/limits.ts'
import type { AtomicFile, Clock } from '../../common/ports.ts'
import { SearchUnavailableError } from '../../search/search-thread.ts'

/** In `dist` it is a JavaScript file, in `src` a TypeScript one. */
const program = new URL(`./search-worker${extname(import.meta.url)}`, import.meta.url)

const noSnapshot: AtomicFile = {
  read: () => Promise.resolve(undefined),
  replace: () => Promise.resolve(),
}

/**
 * Loads the index in the background.
 * @param requestCount - returns the server's request count.
 */
export function startSearch(
  blog: Blog,
  environment: SearchEnvironment & { readonly dataFolder: string | undefined },
  { clock, log, threads, memory }: Pick<Machine, 'clock' | 'log' | 'threads' | 'memory'>,
  requestCount: () => number,
): Search {
  const cluster = findSearchCluster(environment, clock)
  const { site, dataFolder } = environment
  const file =
    dataFolder === undefined
      ? noSnapshot
      : openSnapshotFile(searchSnapshotPath({ site, dataFolder }), blog.erasures.countPurges)
  const sizes = { bytesMax: memory.searchIndex, textCharsMax: memory.searchTextChars }
  const search =
    cluster === undefined
      ? openSearch({ blog, clock, log, threads, file, program, requestCount, ...sizes })
      : searchOnOpenSearch({ blog, clock, log, ...cluster })
  search.start()
  return search
}

/**
 * An LRU pool of at most `sitesSearchingMax` search threads. A site's thread starts on its first search, and saves its
 * index when evicted.
 */
export class SearchPool {
  readonly #clock: Clock
  /** Ordered from least to most recently used. */
  readonly #running = new Map<object, Search>()
  #stopping: Promise<unknown> = Promise.resolve()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** @param begin - starts the site's search service. */
  add(begin: () => Search): Search {
    const site = {}
    let isStopped = false
    return {
      start: () => undefined,
      stop: async () => {
        isStopped = true
        await this.#stop(site)
        await this.#stopping
      },
      state: () => this.#running.get(site)?.state() ?? inactiveState,
      find: async (...args) => {
        const untilMs = this.#clock.monotonicMs() + limits.searchTimeoutMs
        for (;;) {
          if (isStopped)
            throw new SearchUnavailableError('BLOG_UNAVAILABLE', 'The site is being closed.')
          try {
            return await this.#use(site, begin).find(...args)
          } catch (error) {
            const isStarting =
              error instanceof SearchUnavailableError && error.code === 'BLOG_UNAVAILABLE'
            if (!isStarting || this.#clock.monotonicMs() >= untilMs) throw error
            await sleep(this.#clock, 50)
          }
        }
      },
    }
  }

  #use(site: object, begin: () => Search): Search {
    const search = this.#running.get(site) ?? begin()
    this.#running.delete(site)
    this.#running.set(site, search)
    const [oldest] = this.#running.keys()
    if (this.#running.size > limits.sitesSearchingMax && oldest !== undefined) {
      this.#stopping = Promise.all([this.#stopping, this.#stop(oldest)])
    }
    return search
  }

  async #stop(site: object): Promise<void> {
    const search = this.#running.get(site)
    this.#running.delete(site)
    await search?.stop()
  }
}

const inactiveState: ReturnType<Search['state']> = {
  posts: 0,
  known: 0,
  bytes: 0,
  isFull: false,
  isComplete: false,
  unread: 0,
  archive: undefined,
}
