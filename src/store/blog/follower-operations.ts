/** The change follower, which finds changed posts and comments for background work. See `../follower/README.md`. */

export type SourceType = 'posts' | 'comments'

/** An entry of the `changed_int` index. An object has one for each sibling. */
export interface ChangedKey {
  /** A post's id, or `<post id>/<comment id>`. */
  readonly key: string
  /** Epoch ms by the writer's clock. */
  readonly changedMs: number
}

export interface ChangeBatch {
  readonly type: SourceType
  /** The oldest change first. */
  readonly changes: readonly ChangedKey[]
  /** The objects must be read even if their `changedMs` is known, because a late write may have been merged into them. */
  readonly isRecheck: boolean
}

/** How far a consumer has got. Both times are in epoch ms. */
export interface Checkpoint {
  /** The newest change of the last complete pass over a healthy cluster, or 0. */
  readonly throughMs: number
  /** The last import or restore that this pass covered. A stored checkpoint may lack it. */
  readonly importedMs?: number | undefined
}

export interface CheckpointStore {
  read(): Promise<Checkpoint>
  save(checkpoint: Checkpoint): Promise<void>
}

export interface ChangeConsumer {
  readonly types: readonly SourceType[]
  readonly checkpoint: CheckpointStore
  /** Changes with an earlier timestamp are not delivered, except by `includesImports`. */
  readonly notBeforeMs?: () => Promise<number>
  /** Delivers every object after an import or restore, whose objects keep their original timestamps. */
  readonly includesImports?: boolean
  /**
   * The consumer recognises the entries that it has handled without reading their objects. It therefore gets repeated
   * entries too, and the complete index after a fault or if that fits on one page.
   */
  readonly comparesEntries?: boolean
  /**
   * Must be idempotent.
   *
   * @returns false to have the batch delivered again by the next pass, or `failedKeys` to have only those objects
   *   rechecked by each pass until they succeed.
   */
  handle(batch: ChangeBatch): Promise<boolean | { readonly failedKeys: readonly string[] }>
}

export interface CatchUpOptions {
  /** Rechecks the 100 most recently changed objects of each type, the last day's, or all of them. */
  readonly recheck?: 'newest' | 'day' | 'all' | undefined
  /** Wraps each of the follower's requests, to throttle or abort the pass. */
  readonly pace?: <T>(request: () => Promise<T>) => Promise<T>
}

export interface ChangeSubscription {
  /**
   * Delivers every change since the checkpoint, and advances it if the cluster is healthy.
   *
   * @returns `isComplete` if every batch was handled, apart from `failedKeys`, and the cluster was steady.
   * @throws StoreError
   */
  catchUp(options?: CatchUpOptions): Promise<{ readonly isComplete: boolean }>
  /**
   * Delivers only new entries among the most recent, with one query per type and no checkpoint.
   * @throws StoreError
   */
  catchUpRecent(): Promise<void>
  /** Whether a fault or a replication outage has ended, so that `catchUp` has late writes to look for. */
  isRecheckDue(): boolean
}

export interface ChangeFollower {
  /** Delivers changes at least once, whenever the subscription is asked to catch up. Starts no background work. */
  follow(consumer: ChangeConsumer): ChangeSubscription
  /**
   * A checkpoint that servers share, by default within one data centre.
   * @param key - such as `sweep/mark`.
   */
  storedCheckpoint(key: string, per?: 'centre' | 'site'): CheckpointStore
}
