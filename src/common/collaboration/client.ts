/**
 * An editor's replica of a working copy. It has no DOM, timers or transport, so the browser, the tests and the
 * simulator all use it.
 *
 * Invariant: an edit stays in `backup()` until a server has acknowledged it.
 */

import { simpleDiffString } from 'lib0/diff'
import * as Y from 'yjs'

import {
  applyUpdate,
  encodeUpdate,
  encodeVector,
  formatVersion,
  isTextName,
  readFields,
  writeFieldEntries,
} from './document.ts'
import type {
  DocumentUpdate,
  FieldValues,
  SyncRequest,
  SyncResponse,
  SyncState,
} from './protocol.ts'

export interface SyncClientOptions<Response extends SyncResponse> {
  readonly state: SyncState
  /** 16 random hex digits. */
  readonly window: string
  readonly send: (request: SyncRequest) => Promise<Response>
  /** Called after each local edit. */
  readonly onEdit?: () => void
  /** Called after `doc` and `body` were replaced, usually because somebody discarded the changes. */
  readonly onReset?: () => void
}

export class SyncClient<Response extends SyncResponse = SyncResponse> {
  /** Passed on to the other editors. At most 400 characters. */
  caret = ''
  readonly #options: SyncClientOptions<Response>
  #state: SyncState
  #doc: Y.Doc
  #requests = 0
  #edits = 0
  /** The number of the last unacknowledged edit, by Yjs client id. */
  readonly #pending = new Map<number, number>()
  /** Field values that no request or captured form contains. */
  readonly #unsent = new Map<string, string>()
  #orphans: readonly DocumentUpdate[] = []
  #queue: Promise<unknown> = Promise.resolve()

  constructor(options: SyncClientOptions<Response>) {
    this.#options = options
    this.#state = options.state
    this.#doc = this.#createDoc()
  }

  get doc(): Y.Doc {
    return this.#doc
  }

  get body(): Y.Text {
    return this.#doc.getText('body')
  }

  /** Whether there are edits that no server has acknowledged. */
  get isPending(): boolean {
    return this.#pending.size + this.#orphans.length > 0
  }

  /** Every form field except the body. Absent fields are empty. */
  fields(): FieldValues {
    return readFields(this.#doc, this.#state.saved)
  }

  set(name: string, value: string): void {
    this.#doc.transact(() => {
      if (isTextName(name)) {
        const text = this.#doc.getText(name)
        const { index, remove, insert } = simpleDiffString(text.toJSON(), value)
        text.delete(index, remove)
        text.insert(index, insert)
      } else if (value !== (this.fields()[name] ?? '')) {
        const isUnsent = this.#unsent.get(name) === (this.fields()[name] ?? '')
        writeFieldEntries(this.#doc, this.#state.saved, { [name]: value }, isUnsent)
        this.#unsent.set(name, value)
      }
    })
  }

  /** The form fields that save exactly the current content. Submit them after the next successful `sync`. */
  capture(): FieldValues & Readonly<Record<'body' | 'was' | 'copy', string>> {
    this.#unsent.clear()
    const { epoch, was } = this.#state
    const copy = formatVersion(epoch, this.#doc)
    return { ...this.fields(), body: this.body.toJSON(), was, copy, synced: 'yes' }
  }

  /** The unacknowledged edits, for `recover` after a crash. Encodes the whole document. */
  backup(): readonly DocumentUpdate[] {
    if (this.#pending.size === 0) return this.#orphans
    const update = encodeUpdate(this.#doc)
    const editedBy = [...this.#pending.keys()]
    return [...this.#orphans, { epoch: this.#state.epoch, update, editedBy }]
  }

  /** Adds the backup of a closed tab. Idempotent. */
  recover(backup: readonly DocumentUpdate[]): void {
    for (const document of backup) {
      if (document.epoch === this.#state.epoch) {
        applyUpdate(this.#doc, document.update, this)
        for (const client of document.editedBy) this.#pending.set(client, ++this.#edits)
      } else this.#orphans = [...this.#orphans, document]
    }
  }

  /**
   * Sends the local edits and applies everybody else's. Calls are queued.
   *
   * @param options.mayDefer - lets the server relay the edits without storing them. They then stay pending.
   */
  sync({ mayDefer = false }: { readonly mayDefer?: boolean } = {}): Promise<Response> {
    const result = this.#queue.then(async () => {
      const response = await this.#exchange(this.#state.vector, mayDefer)
      return response.state === undefined ? this.#exchange('', false) : response
    })
    this.#queue = result.catch(() => undefined)
    return result
  }

  /** The last request of a tab that is closing. */
  closingRequest(): SyncRequest {
    return { ...this.#buildRequest(this.#state.vector), isClosed: true }
  }

  #buildRequest(since: string): SyncRequest {
    this.#unsent.clear()
    const vector = encodeVector(this.#doc)
    const isCurrent = this.#pending.size === 0 && vector === since
    return {
      window: this.#options.window,
      count: ++this.#requests,
      epoch: this.#state.epoch,
      update: isCurrent ? '' : encodeUpdate(this.#doc, since),
      editedBy: [...this.#pending.keys()],
      since,
      vector,
      caret: this.caret,
      isClosed: false,
    }
  }

  async #exchange(since: string, mayDefer: boolean): Promise<Response> {
    const sentEdits = this.#edits
    const [orphan] = this.#orphans
    const response = await this.#options.send({ ...this.#buildRequest(since), orphan, mayDefer })
    const { state } = response
    if (state === undefined) return response
    if (state.isDeferred !== true) {
      this.#orphans = this.#orphans.filter((each) => each !== orphan)
      for (const [client, edit] of this.#pending)
        if (edit <= sentEdits) this.#pending.delete(client)
    }
    if (state.epoch === this.#state.epoch) {
      // Updates depend only on stored changes, so that any server can apply them.
      this.#state = state.isDeferred === true ? { ...state, vector: this.#state.vector } : state
      applyUpdate(this.#doc, state.update, this)
    } else {
      this.#orphans = this.backup()
      this.#pending.clear()
      this.#doc.destroy()
      this.#state = state
      this.#doc = this.#createDoc()
      this.#options.onReset?.()
    }
    return response
  }

  #createDoc(): Y.Doc {
    const doc = new Y.Doc()
    doc.clientID = Number.parseInt(this.#options.window.slice(-8), 16)
    applyUpdate(doc, this.#state.update)
    doc.on('update', (_update, origin) => {
      if (origin === this) return
      this.#pending.set(doc.clientID, ++this.#edits)
      this.#options.onEdit?.()
    })
    return doc
  }
}
