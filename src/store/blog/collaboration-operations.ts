/** `Blog` operations on the shared documents of earlier releases (`../legacy/README.md`). All Yjs data is base64-encoded. */

import type { PostView } from './post-view.ts'

/** The sync request that an editor window sends, several times a second while others are editing. */
export interface EditorSyncRequest {
  /** 16 random hex digits chosen by the window. */
  readonly window: string
  /** A sequence number. */
  readonly count: number
  readonly account: string
  readonly isClosed: boolean
  /** The revisions that its form is based on. */
  readonly was: readonly string[]
  /** Absent if the window has not joined a shared document. */
  readonly shared?: SharedDocumentRequest | undefined
}

export interface SharedDocumentRequest {
  /** The shared document's id, which is its initial revision. */
  readonly text: string
  /** The window's state vector. */
  readonly has: string
  /** Echoed from the last response that the window applied. */
  readonly stamp: string
  readonly basis: string
  readonly caret: string
  /** The window's changes relative to the state vector `since`. */
  readonly typed?:
    | { readonly update: string; readonly since: string; readonly client: number }
    | undefined
  /** Sent before joining, to request a diff of the window's own body. That body is not shared. */
  readonly joining?: { readonly body: string; readonly mark: string } | undefined
}

export interface SharedDocumentUpdate {
  readonly stamp: string
  /** The shared document has reached its size limit, so the windows continue independently. */
  readonly isFull: boolean
  /** The shared document has no unsaved changes. */
  readonly isSaved: boolean
  /** The missing updates and a snapshot of the stored state. Omitted if the window already has this stamp. */
  readonly change?: { readonly update: string; readonly snapshot: string }
  /**
   * The last saved post. If `isIncluded` is false, it could not be merged in, and replaces the shared document, which has
   * no unsaved changes.
   */
  readonly basis?: { readonly post: PostView; readonly isIncluded: boolean }
  /** For a joining window, its base snapshot and local changes. Absent if this server does not know the base. */
  readonly start?: {
    readonly snapshot: string
    readonly patches: readonly (readonly [from: number, to: number, text: string])[]
  }
}

export interface EditorSyncResult {
  readonly post: PostView
  /** The other windows that have the post open. */
  readonly others: readonly {
    readonly window: string
    readonly account: string
    readonly text: string
    readonly caret: string
  }[]
  /** The shared document to join. Absent if only one account is editing or there is no initial revision. */
  readonly offer: string | undefined
  readonly shared: SharedDocumentUpdate | undefined
}

export interface SharedDocumentSave {
  /** Accounts that contributed since the previous save. */
  readonly writers: readonly string[]
  /** Open conflicts between earlier saves of this shared document, which already contains both sides. */
  readonly resolves: readonly string[]
}

export interface Collaboration {
  /**
   * Handles a window's sync request. Any shared document state in the response has already been stored.
   *
   * @param authorize - throws unless the account may edit the post. Called before any write.
   * @returns undefined if the post does not exist.
   */
  sync(
    postId: string,
    report: EditorSyncRequest,
    authorize: (post: PostView) => void,
  ): Promise<EditorSyncResult | undefined>
  /**
   * Returns the metadata for saving a shared document based on `baseRevisions`.
   *
   * @param snapshotRef - `<shared document>.<snapshot>`, the state that the form's body equals or is based on.
   */
  prepareSave(
    postId: string,
    snapshotRef: string,
    baseRevisions: readonly string[],
  ): Promise<SharedDocumentSave>
}
