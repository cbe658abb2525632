/** Erasing posts, comments and people for good: a part of `Blog` (`blog.ts`). */

export type ErasureKind = 'post' | 'comment' | 'person'

export interface ErasureTarget {
  readonly kind: ErasureKind
  /** The id of a post or comment; the mail address of a person, or the name of their account. */
  readonly id: string
  /** Also erases the posts that a person began, or that carry their name. */
  readonly withPosts?: boolean
}

export interface ErasureCounts {
  readonly posts: number
  /** Saved versions of these posts. */
  readonly revisions: number
  /** Unsaved texts. */
  readonly drafts: number
  readonly comments: number
  /** Uploaded files that nothing else shows. */
  readonly files: number
  readonly accounts: number
  /** Addresses in the list of subscribers; absent: none. */
  readonly subscriptions?: number
}

/** What an erasure would remove. */
export interface ErasurePreview extends ErasureTarget {
  /** For whoever confirms it: the title of the post, the beginning of the comment, the person as typed. */
  readonly title: string
  readonly counts: ErasureCounts
  /** Names of the person's accounts. */
  readonly accounts: readonly string[]
  /** How many of the person's posts stay, and keep their name. */
  readonly postsLeft: number
  /** It was erased before: only what has come back since is counted. */
  readonly isRepeated: boolean
  /** Some nodes are unreachable, so there may be more to erase than was counted. */
  readonly isPartial?: true
}

/** What is written down of an erasure: nothing of what was erased. */
export interface ErasureRecord {
  readonly id: string
  /** ISO 8601 UTC. */
  readonly at: string
  /** The account that did it, or `operator` for a command. */
  readonly by: string
  readonly kind: ErasureKind
  readonly counts: ErasureCounts
  /** It has not reached all nodes yet. Running servers complete it automatically. */
  readonly isPending?: true
}

/** An erasure that is under way. */
export interface RunningErasure extends ErasureRecord {
  /** How many of `counts.comments` are gone: they take the time. */
  readonly commentsErased: number
  /** The first attempt failed for a reason other than an outage. It is retried automatically. */
  readonly hasFailed: boolean
}

export interface Erasures {
  /** Changes nothing. @returns undefined if the target is known not to exist. */
  look(target: ErasureTarget): Promise<ErasurePreview | undefined>
  /**
   * Removes text, names, addresses and every revision from the store, for good. May be repeated.
   *
   * @param progress - called with the number of comments that are gone.
   * @returns undefined if the target is known not to exist. During an outage, a record with `isPending`.
   * @throws StoreError: the erasure may not have been recorded. Repeat it.
   */
  erase(
    target: ErasureTarget,
    by: string,
    progress?: (commentsErased: number) => void,
  ): Promise<ErasureRecord | undefined>
  /**
   * As `erase`, but answers after a few seconds: what takes longer goes on, and is in `running` until it has ended.
   *
   * @returns the record, which is already stored.
   */
  begin(
    target: ErasureTarget,
    by: string,
  ): Promise<{ readonly record: ErasureRecord; readonly isDone: boolean } | undefined>
  /** Those of this server. */
  running(): readonly RunningErasure[]
  /**
   * Removes again what has come back of everything that was erased: from a node that was away, or from a backup.
   *
   * @returns how many objects had to be written or deleted.
   */
  again(): Promise<number>
  /** Newest first, including pending ones. While secondary index queries fail, the latest 100. */
  list(): Promise<readonly ErasureRecord[]>
  /** Called when this server erases something, or learns that another did: all pages must be made again. */
  onErased(listener: (postId: string) => void): () => void
}
