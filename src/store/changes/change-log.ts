/** Assembles a site's two change feeds. See `README.md` for the design. */

import { isListed } from '../../../buckets/posts/fields/post-fields.ts'
import { InvalidInputError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Timer } from '../../common/ports.ts'
import { createLruCache } from '../../common/concurrency/promise-cache.ts'
import type { ChangeAudience, ChangeFollower, ChangeLog } from '../blog/blog.ts'
import type { DataCentres } from '../ring/data-centres.ts'
import { FeedStore } from './feed-store.ts'
import type { FeedContext, SourceReaders } from './observe.ts'
import { readPage } from './read-page.ts'
import { Reconciler, type ReadVersion } from './reconciler.ts'

/** Local writes are collected for this long, then announced together. */
const debounceMs = 1_000
const listedPostsMax = 1_000

interface ChangeLogOptions extends SourceReaders {
  readonly centres: DataCentres
  readonly follower: ChangeFollower
  readonly readVersion: ReadVersion
}

interface Feed {
  readonly context: FeedContext
  readonly reconciler: Reconciler
}

export function openChangeLog(options: ChangeLogOptions): ChangeLog & { stop(): void } {
  const { clock, centres } = options
  /** The feeds that were read through this server. */
  const feeds = new Map<ChangeAudience, Feed>()
  /** Covers posts that are published and retracted between two scans. */
  const seenListed = createLruCache<true>(listedPostsMax)
  let timer: Timer | undefined
  let isStopped = false

  options.events.on('seen', ({ update: { post } }) => {
    if (isListed(post, clock.nowMs())) seenListed.set(`posts/${post.id}`, true)
  })

  function scanSoon(id: string): void {
    if (feeds.size === 0 || isStopped) return
    for (const { reconciler } of feeds.values()) reconciler.hint(id)
    timer ??= clock.after(debounceMs, () => {
      timer = undefined
      for (const { reconciler } of feeds.values()) void reconciler.scanRecent()
    })
  }
  options.events.subscribe({
    post: ({ id }) => scanSoon(id),
    comment: null,
    settings: null,
    erased: null,
    many: null,
    crosspost: null,
  })

  async function wasPublic(source: string): Promise<boolean> {
    if (seenListed.has(source)) return true
    for (const { name } of centres.others()) {
      const remote = await new FeedStore(options, 'public', name).read(source)
      if ((remote?.value?.sequence ?? 0) > 0) return true
    }
    return false
  }

  function openFeed(audience: ChangeAudience): Feed {
    const context: FeedContext = {
      ...options,
      audience,
      store: new FeedStore(options, audience, centres.own),
      mayBeKnown: async (source) => audience === 'all' || wasPublic(source),
      isStopped: () => isStopped,
    }
    const feed = {
      context,
      reconciler: new Reconciler(context, options.follower, options.readVersion),
    }
    feeds.set(audience, feed)
    return feed
  }

  return {
    async read(request) {
      validateRequest(request)
      const { context, reconciler } = feeds.get(request.audience) ?? openFeed(request.audience)
      return readPage(context, reconciler, request)
    },
    readToken: (audience) => feeds.get(audience)?.reconciler.findReusableScan(),
    lagMs: () => Math.max(0, ...Array.from(feeds.values(), ({ reconciler }) => reconciler.lagMs())),
    stop() {
      isStopped = true
      timer?.cancel()
    },
  }
}

function validateRequest({ audience, limit }: { audience: string; limit: number }): void {
  if (audience !== 'public' && audience !== 'all') {
    throw new InvalidInputError([{ field: 'audience', message: 'must be public or all' }])
  }
  if (!Number.isInteger(limit) || limit < 1 || limit > limits.changesLimitMax) {
    const message = `must be an integer from 1 to ${limits.changesLimitMax}`
    throw new InvalidInputError([{ field: 'limit', message }])
  }
}
