/** An open editor without a browser: a Yjs document, and the sync requests that the editor's script would send. */

import * as Y from 'yjs'

import {
  toBase64,
  getBodyText,
  fromBase64,
  newDoc,
} from '../../../../buckets/legacy/shared-document.ts'
import type {
  Blog,
  EditorSyncResult,
  PostView,
  SharedDocumentUpdate,
  SharedDocumentRequest,
  EditorSyncRequest,
} from '../../../store/blog/blog.ts'

export class SharedWindow {
  readonly doc: Y.Doc = newDoc()
  readonly text: Y.Text = getBodyText(this.doc)
  readonly #account: string
  readonly #post: PostView
  #was: string
  #count = 0
  #stamp = ''
  #stored = Y.emptySnapshot
  readonly #typed: Uint8Array[] = []
  #sent: Uint8Array | undefined

  /** @param post - the post when the shared document was created. */
  constructor(account: string, post: PostView) {
    this.#account = account
    this.#post = post
    this.#was = post.revision
    this.doc.on('update', (update, _origin, _doc, { local }) => {
      if (local) this.#typed.push(update)
    })
  }

  /** Sends one sync request and applies the response. */
  async exchange({ collaboration }: Blog): Promise<EditorSyncResult | undefined> {
    const meeting = await collaboration.sync(this.#post.id, this.report(), () => undefined)
    this.take(meeting?.shared)
    return meeting
  }

  report(): EditorSyncRequest & { readonly shared: SharedDocumentRequest } {
    const since = Y.encodeStateVector(this.#stored.sv)
    const isInStep = this.#sent && Y.snapshotContainsUpdate(this.#stored, this.#sent)
    const keys = this.#typed.splice(0)
    const isShort = isInStep === true && keys.length > 0
    const update = isShort ? Y.mergeUpdates(keys) : Y.encodeStateAsUpdate(this.doc, since)
    const isStored = Y.snapshotContainsUpdate(this.#stored, update)
    if (!isStored) this.#sent = update
    const typed = isStored
      ? undefined
      : { update: toBase64(update), since: toBase64(since), client: this.doc.clientID }
    const has = toBase64(Y.encodeStateVector(this.doc))
    const displayed = { has, stamp: this.#stamp, basis: this.#was, caret: '' }
    return {
      window: String(this.doc.clientID).padStart(16, '0'),
      count: ++this.#count,
      account: this.#account,
      isClosed: false,
      was: this.#was.split('.'),
      shared: { text: this.#post.revision, ...displayed, typed },
    }
  }

  take(news: SharedDocumentUpdate | undefined): void {
    const { change, stamp = '', basis } = news ?? {}
    if (change !== undefined) {
      Y.applyUpdate(this.doc, fromBase64(change.update))
      this.#stored = Y.decodeSnapshot(fromBase64(change.snapshot))
      this.#stamp = stamp
    }
    if (basis?.isIncluded === true) this.#was = basis.post.revision
  }

  mark(): string {
    return `${this.#post.revision}.${toBase64(Y.encodeSnapshot(Y.snapshot(this.doc)))}`
  }

  typeBehind(words: string, typed: string): void {
    this.text.insert(this.text.toJSON().indexOf(words) + words.length, typed)
  }

  async save({ posts, collaboration }: Blog): Promise<PostView | undefined> {
    const { id } = this.#post
    // A browser submits both in one form, so typing during the save changes neither.
    const mark = this.mark()
    const body = this.text.toJSON()
    const ifMatch = this.#was.split('.')
    const { writers, resolves } = await collaboration.prepareSave(id, mark, ifMatch)
    const how = {
      ifMatch,
      mode: 'change',
      by: this.#account,
      together: { mark, writers },
      resolves,
    } as const
    const saved = await posts.save(id, { body }, how)
    this.#was = saved?.own.join('.') ?? this.#was
    return saved?.post
  }
}
