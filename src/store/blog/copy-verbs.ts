/** Reading the whole blog for an export, and writing an export back: a part of `Blog` (`blog.ts`). */

import type { MediaValue } from '../../../buckets/media/bucket.ts'
import type { PostFields } from '../../../buckets/post-fields.ts'
import type { ImportStep, PostStep } from '../../../buckets/imports/bucket.ts'
import type { PostView } from './post-view.ts'

export type { ImportStep, PostStep }

/** Awaited before the steps are written, so that a killed import can be taken back, too. */
export type NoteSteps = (steps: readonly ImportStep[]) => Promise<void>

/** How much of an import is taken back, beside its posts. */
export interface TakenBack {
  readonly comments: Readonly<Record<'deleted' | 'restored' | 'kept', number>>
  readonly settings: number
  readonly subscribers: number
}

/** Bucket types that are exported: all that is not derived, but for accounts, tokens and sessions. */
export type CopyType =
  | 'posts'
  | 'revisions'
  | 'drafts'
  | 'comments'
  | 'media'
  | 'sites'
  | 'counters'
  | 'quarantine'

/** One stored object, its siblings merged. */
export interface Copy {
  readonly type: CopyType
  readonly key: string
  /** RFC 8785 JSON, one line. Of `counters`: `{"counted", "total"}`; of `quarantine`: its bytes in base64. */
  readonly json: string
}

/** An object that is missing from the export, or could not be read. */
export interface CopyGap {
  readonly type: CopyType
  readonly key: string
  /** `absent`: something names it, and it was not found. `unreadable`: its bytes are exported as they are. */
  readonly kind: 'absent' | 'unreadable'
  readonly reason: string
}

/**
 * What `walk` returns. After each `post` step come that post's revisions, the post itself, its drafts and its
 * comments. After `rest` come settings, counters, media (without their bytes) and quarantine.
 */
export type CopyStep =
  /** `view`: the post as pages show it; undefined where it cannot be read. */
  | { readonly kind: 'post'; readonly id: string; readonly view: PostView | undefined }
  | { readonly kind: 'rest' }
  | { readonly kind: 'copy'; readonly copy: Copy }
  | { readonly kind: 'gap'; readonly gap: CopyGap }

export type BroughtAs = 'created' | 'updated' | 'unchanged'

export interface Copies {
  /** How many posts `walk` will return, by the index. */
  count(): Promise<number>
  /**
   * Everything to export, in the order of post ids: the same for a blog that has not changed.
   *
   * Each object is read from a quorum. The objects that it refers to are returned as well: older revisions of
   * a post, the post of a comment, the comment that it answers.
   *
   * @param options.addresses - false: leaves out commenters' mail addresses, IP addresses and browsers. True:
   *   IP address and browser are still left out, unless the comment waits for a moderator or for its report.
   * @throws StoreError where the store does not answer.
   */
  walk(options: { readonly addresses: boolean }): AsyncIterable<CopyStep>
  /** The bytes of a file, chunk by chunk. @throws OperationError where a chunk cannot be read. */
  mediaChunks(value: MediaValue): AsyncIterable<Uint8Array>
  /**
   * Merges the object into the store as if it were a sibling, then derives everything from it. Bringing the
   * same copy again changes nothing.
   *
   * Bring the revisions of a post before the post. For media call `bringMedia`.
   *
   * @throws InvalidInputError where it cannot be read, or does not belong to its key; OperationError.
   */
  bring(copy: Copy, note?: NoteSteps): Promise<BroughtAs>
  /** What `bring` or `bringMedia` would do. Writes nothing. */
  compare(copy: Copy): Promise<BroughtAs>
  /** Takes back all steps but those of posts, unless they were changed since. */
  takeBack(steps: readonly ImportStep[], isDryRun: boolean): Promise<TakenBack>
  /** The fields of a post while it had these heads. @returns undefined where one of them is not there. */
  fieldsAt(id: string, heads: readonly string[]): Promise<PostFields | undefined>
  /** @throws InvalidInputError where the bytes are not those that the copy names. */
  bringMedia(copy: Copy, bytes: Uint8Array): Promise<BroughtAs>
  /** When the last complete export was begun, on any machine, epoch ms; undefined: none is known. */
  exportedAtMs(): Promise<number | undefined>
  noteExport(begunMs: number): Promise<void>
  /** Call it after the last `bring`: then searches, sitemaps and pages of all servers find what was brought. */
  noteRestored(): Promise<void>
}

/** An import that wrote something. */
export interface LoggedImport {
  readonly id: string
  /** Name of its file or folder. */
  readonly name: string
  /** Its saves were made within this time, epoch ms. */
  readonly sinceMs: number
  readonly untilMs: number
}

/** The imports that can be taken back. */
export interface ImportLog {
  /** Before the first write. @param id - of the entry; random by default. @returns what records its end. */
  begin(name: string, sinceMs: number, id?: string): Promise<() => Promise<void>>
  /** After `begin`. While nodes are away, nothing is noted as new: it may have been on them. */
  readonly note: NoteSteps
  /** What was noted in its time, the earliest first. */
  steps(logged: LoggedImport): Promise<readonly ImportStep[]>
  /** The latest ones, newest first. */
  list(): Promise<readonly LoggedImport[]>
  /** Records that those which were interrupted write no more. */
  close(): Promise<void>
  /** It was taken back. */
  remove(logged: LoggedImport): Promise<void>
}
