/**
 * Adds content index entries to posts that earlier releases stored without them.
 *
 * The first run reads every post, and rewrites only pages and posts with a content type. Each later start checks the
 * posts saved since the previous run, which covers a rollback. While old and new servers run together, the sweeper
 * restores the entries that an old server drops.
 */

import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import { contentIndexTerms } from '../../../buckets/posts/content-index.ts'
import { waitAtMost } from '../../kernel/async.ts'
import { mapPaced, PaceStopped, proportionalPace } from '../../kernel/background-pace.ts'
import type { Pace, StoppablePace } from '../../kernel/background-pace.ts'
import { logStoreError, OperationError } from '../../kernel/errors.ts'
import { readFullyDerivedMs } from '../backups/import-runs.ts'
import type { ChangeFollower } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import { readIndexedObject } from '../objects/index-pagination.ts'
import { isIndexed } from '../objects/merged-object.ts'
import { contentIndexedKey } from '../objects/watermark.ts'
import type { PostWriter } from '../posts/post-writer.ts'

/** How long a query waits for a run to finish. */
const queryWaitMs = 5_000

type BackfillOptions = StoreCore & {
  readonly writer: PostWriter
  readonly follower: ChangeFollower
}

export class ContentBackfill {
  readonly #options: BackfillOptions
  /** `usable`: all posts were scanned once, but recent or unreachable ones remain to be checked. */
  #state: 'unknown' | 'usable' | 'complete' = 'unknown'
  #run: (StoppablePace & { readonly done: Promise<void> }) | undefined

  constructor(options: BackfillOptions) {
    this.#options = options
  }

  /** Starts a run in the background, unless one is in progress or has completed. */
  start(): void {
    if (this.#run !== undefined || this.#state === 'complete') return
    const { clock, log } = this.#options
    const pacing = proportionalPace(clock)
    const done = this.#backfill(pacing.pace)
      .catch((error: unknown) => {
        if (error instanceof PaceStopped) return
        logStoreError(log, 'info', 'the content index backfill will resume when needed', error)
      })
      .finally(() => (this.#run = undefined))
    this.#run = { ...pacing, done }
  }

  async stop(): Promise<void> {
    this.#run?.stop()
    await this.#run?.done
  }

  /** @returns whether the index is complete. @throws OperationError `BLOG_UNSETTLED` during the first run. */
  async waitUntilUsable(): Promise<boolean> {
    const { clock, cluster } = this.#options
    // No run can complete until the cluster is steady.
    if (this.#state === 'usable' && !cluster.isSteady()) return false
    this.start()
    if (this.#run) await waitAtMost(clock, queryWaitMs, this.#run.done, () => undefined)
    if (this.#state !== 'unknown') return this.#state === 'complete'
    throw new OperationError(
      'BLOG_UNSETTLED',
      'The index of pages and content types is not ready yet. Try again shortly.',
    )
  }

  async #backfill(pace: Pace): Promise<void> {
    const { follower } = this.#options
    const checkpoint = follower.storedCheckpoint(contentIndexedKey, 'site')
    const { throughMs } = await pace(() => checkpoint.read())
    if (throughMs > 0) this.#state = 'usable'
    const changes = follower.follow({
      types: ['posts'],
      checkpoint,
      includesImports: true,
      handle: async (batch) => {
        await mapPaced(pace, batch.changes, ({ key }) => readIndexedObject(() => this.#index(key)))
        return true
      },
      // An exclusive import writes the entries itself.
      notBeforeMs: async () => Math.min(throughMs, await readFullyDerivedMs(this.#options)),
    })
    this.#state = (await changes.catchUp({ pace })).isComplete ? 'complete' : 'usable'
  }

  async #index(id: string): Promise<void> {
    const { objects, writer } = this.#options
    const found = await objects.read(postBucket, id, 'page')
    if (found?.value === undefined || contentIndexTerms(found.value).length === 0) return
    if (!isIndexed(postBucket, found)) await writer.reconcile(id)
  }
}
