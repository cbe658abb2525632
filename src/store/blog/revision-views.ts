/** The revision and conflict views that `Blog` returns. */

import type { DataValue } from '../../../buckets/posts/fields/post-fields.ts'
import type { ConflictField } from '../../../buckets/posts/changed-fields.ts'
import type { OpenConflict, PostFieldName, PostFields } from '../../../buckets/posts/schema.ts'
import type { PostView } from './post-view.ts'

export interface RevisionSummary {
  readonly id: string
  readonly parents: readonly string[]
  readonly by: string
  /** Other accounts that contributed to the revision. */
  readonly with?: readonly string[]
  readonly savedAt: string
  readonly title: string
  readonly slug: string
  /** Fields that differ from every parent. Empty if a parent is unavailable. */
  readonly changed: readonly PostFieldName[]
  /** The content type or its custom fields differ from every parent. */
  readonly hasNewData?: true
  /** Its relations differ from those of every parent. */
  readonly isRelated?: true
  /** The numbers of conflicts that this save opened and resolved. */
  readonly opened: number
  readonly settled: number
}

/** One save of a post, with all of its fields. */
export interface RevisionView {
  readonly id: string
  /** Sorted. Empty for the first revision. */
  readonly parents: readonly string[]
  /** An account, a token name or a reserved system name. */
  readonly by: string
  /** ISO 8601 UTC. */
  readonly savedAt: string
  readonly fields: PostFields
  /** Conflicts that were open when it was saved. */
  readonly conflicts: readonly OpenConflict[]
}

export interface ConflictSide {
  readonly revision: string
  readonly by: string
  /** ISO 8601 UTC. Empty if the revision is unavailable. */
  readonly savedAt: string
  /** The conflicting lines of the body, or the whole value of another field. */
  readonly text: string
  /** The value of a custom field, if it has one. */
  readonly value?: DataValue
  /** The revision is temporarily unavailable, so `text` is empty. */
  readonly isUnreadable: boolean
}

/** Precedes the id of a conflict whose hidden text is temporarily unavailable. */
export const unavailableConflictPrefix = 'unavailable-'

/** An open conflict with the texts of both sides. */
export interface ConflictView extends ConflictField {
  /** The id to pass in `SaveOptions.resolves`. It resolves nothing if the hidden text was temporarily unavailable. */
  readonly id: string
  /** Null if the two sides have no common ancestor. */
  readonly base: ConflictSide | null
  /** Not shown to readers. */
  readonly hidden: ConflictSide
  readonly shown: ConflictSide
  /**
   * For body conflicts, the lines [from, to) of the current body that hold the winning text. Absent if they were edited
   * since.
   */
  readonly at?: readonly [from: number, to: number]
}

/** `both` puts the hidden lines before the shown ones, and keeps shared lines once. `text` replaces the shown text. */
export type ConflictResolution =
  | { readonly id: string; readonly keep: 'shown' | 'hidden' | 'both' }
  | { readonly id: string; readonly text: string }

/** Somebody else's save that the author has not seen yet. */
export interface IncomingSave {
  readonly revision: string
  readonly by: string
  /** ISO 8601 UTC. */
  readonly savedAt: string
  /** The changed fields. Empty if they are temporarily unavailable. */
  readonly fields: readonly PostFieldName[]
}

/** One of the concurrent values that Riak stores for a post. */
export interface SiblingView {
  readonly vtag: string
  /** ISO 8601 UTC, by the clock of the Riak node. */
  readonly lastModified: string
  readonly byteLength: number
  readonly isTombstone: boolean
  /** The stored JSON. Null for a tombstone, an unreadable value, or once the siblings exceed 8 MiB in total. */
  readonly value: Readonly<Record<string, unknown>> | null
  /** Why the value is unreadable. */
  readonly error?: string
}

export interface PostSiblings {
  /** Base64, as in Riak's `X-Riak-Vclock` header. */
  readonly vclock: string
  readonly siblings: readonly SiblingView[]
  /** Null if no revision is readable. */
  readonly merged: PostView | null
}
