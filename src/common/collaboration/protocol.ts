/** The messages that an editor and a server exchange about a working copy. All Yjs data is base64-encoded. */

/** The editor's form fields, by name. */
export type FieldValues = Readonly<Record<string, string>>

export interface DocumentUpdate {
  /** Identifies the Yjs document. Discarding the changes starts a new epoch. */
  readonly epoch: string
  readonly update: string
  /** The sender's Yjs client ids that have unacknowledged edits in `update`. */
  readonly editedBy: readonly number[]
}

export interface SyncRequest extends DocumentUpdate {
  /** 16 random hex digits that identify the browser tab. */
  readonly window: string
  /** A sequence number. */
  readonly count: number
  /** The state vector that `update` depends on. Empty if `update` is the whole document. */
  readonly since: string
  /** The client's state vector. */
  readonly vector: string
  /** Passed on to the other editors. */
  readonly caret: string
  readonly isClosed: boolean
  /** Allows a response with `isDeferred`. Editors of earlier releases take every state as an acknowledgement. */
  readonly mayDefer?: boolean | undefined
  /** A whole document of another epoch, with edits that no server has acknowledged. */
  readonly orphan?: DocumentUpdate | undefined
}

export interface SyncState {
  readonly epoch: string
  /** What the client lacks, which may be nothing. */
  readonly update: string
  /** The server's state vector. */
  readonly vector: string
  /** The dot-separated ids of the revisions that the working copy includes. Empty for a new post. */
  readonly was: string
  /** The fields of those revisions, without the body. */
  readonly saved: FieldValues
  /** The server has not stored this state yet, so the editor must send its edits again. */
  readonly isDeferred?: true
}

export interface Peer {
  readonly window: string
  readonly account: string
  readonly caret: string
}

export interface SyncResponse {
  /** Acknowledges the request, unless it is deferred. Absent if the server lacks `since` and needs the whole document. */
  readonly state?: SyncState | undefined
  readonly others: readonly Peer[]
}

/** The response of `POST /admin/posts/ID/sync`. */
export interface EditorSyncResponse extends SyncResponse {
  /** Changes whenever `parts` or `names` would. Send it back in the form field `shown`. */
  readonly shown: string
  /** HTML fragments, keyed by the id of the element to fill. */
  readonly parts?: Readonly<Record<string, string>>
  /** Display names by account. */
  readonly names?: Readonly<Record<string, string>>
}

/** The version of a working copy that includes none of its changes. `AA==` is the empty state vector. */
export const emptyVersion = (epoch: string): string => `${epoch}.AA==`
