// Ties a plain text area to a document of Yjs. Whoever uses it sends `report()` to the server, and gives the answer to
// `take`. The field stays the browser's own: input methods, spelling and screen readers work as they do without this.

import * as Y from 'yjs'
import { fromBase64, toBase64 } from 'lib0/buffer'
import { Carets } from './carets.js'
import {
  firstInSight,
  moved,
  patchesBetween,
  patchesIn,
  replaceText,
  writePatches,
} from './patches.js'
import { doublesIn, restoredIn, restoring } from './restored.js'

export { replaceText }

/** Keystrokes within this time are undone together. */
const stepMs = 500

const newDoc = () => new Y.Doc({ gc: false })

function applyPatches(text, patches) {
  for (const [from, to, words] of patches.toReversed()) {
    text.delete(from, to - from)
    text.insert(from, words)
  }
}

export class SharedText {
  #area
  #doc = newDoc()
  #text = this.#doc.getText('body')
  #undo
  #carets
  #ending = new AbortController()
  /** The field's text as the document has it; undefined while it is written, at which a browser may send events. */
  #shown
  /** All that the server has stored, by its last answer. */
  #stored
  #stamp = ''
  #others = []
  /** What the server lacks; null: nothing; undefined: not worked out. */
  #unsent
  /** Updates that were typed since the last report, and what that one sent. */
  #typed = []
  #sent
  /** How much had been restored when `#dropDoubles` looked last. */
  #restored = ''
  #onMove
  #onChange

  /**
   * @param news - the answer to a joining window.
   * @param sent - the field's text when it asked; undefined: the field holds nothing to keep.
   * @param on.move - called at each change that is not the writer's own typing, with what moves a place; `on.change` after it.
   */
  constructor(area, news, sent, on) {
    this.#area = area
    this.#onMove = on.move
    this.#onChange = on.change
    Y.applyUpdate(this.#doc, fromBase64(news.change.update))
    this.#note(news)
    // The writer's own changes are made on the state they were typed on; then all that came since is added.
    const all = this.#doc
    const start = Y.decodeSnapshot(fromBase64(news.start.snapshot))
    this.#doc = Y.createDocFromSnapshot(all, start, newDoc())
    this.#text = this.#doc.getText('body')
    this.#undo = new Y.UndoManager(this.#text, {
      trackedOrigins: new Set([this]),
      captureTimeout: stepMs,
    })
    this.#shown = sent ?? this.#text.toJSON()
    if (sent === undefined) replaceText(area, this.#shown)
    else this.#doc.transact(() => applyPatches(this.#text, news.start.patches), this)
    this.#doc.on('update', (update, origin, doc, { local }) => {
      this.#unsent = undefined
      if (local) this.#typed.push(update)
    })
    this.#text.observe((event) => event.transaction.origin !== this && this.#show(event))
    const { signal } = this.#ending
    this.#carets = new Carets(area, () => this.#places(), signal)
    this.#listen(signal)
    this.read()
    Y.applyUpdate(this.#doc, Y.encodeStateAsUpdate(all, Y.encodeStateVector(this.#doc)))
  }

  #listen(signal) {
    const on = (name, listener) => this.#area.addEventListener(name, listener, { signal })
    on('input', () => this.read())
    // However long an input method takes for a word, it is undone as a whole.
    on('compositionstart', () => {
      if (Date.now() - this.#undo.lastChange > stepMs) this.endStep()
      this.#undo.captureTimeout = Infinity
    })
    for (const name of ['compositionend', 'blur']) {
      on(name, () => {
        this.read()
        this.#undo.captureTimeout = stepMs
      })
    }
    // The browser's own undo knows nothing of the others' words.
    const step = (event, name) => {
      event.preventDefault()
      this.read()
      this.#doc.clientID += restoring
      try {
        this.#undo[name]()
      } finally {
        this.#doc.clientID -= restoring
      }
      this.#dropDoubles()
    }
    on('beforeinput', (event) => {
      if (event.inputType === 'historyUndo') step(event, 'undo')
      if (event.inputType === 'historyRedo') step(event, 'redo')
    })
    on('keydown', (event) => {
      if (!(event.ctrlKey || event.metaKey) || event.altKey || event.isComposing) return
      const key = /^[a-z]$/i.test(event.key) ? 'Key' + event.key.toUpperCase() : event.code
      if (key === 'KeyZ') step(event, event.shiftKey ? 'redo' : 'undo')
      else if (key === 'KeyY' && event.ctrlKey && !/Mac/.test(navigator.platform))
        step(event, 'redo')
    })
  }

  /** What comes next is undone by itself. */
  endStep() {
    this.#undo.stopCapturing()
  }

  /** Takes what has changed in the field. */
  read() {
    const { value, selectionEnd } = this.#area
    if (value === this.#shown || this.#shown === undefined) return
    const patches = patchesBetween(this.#shown, value, selectionEnd)
    this.#shown = value
    this.#doc.transact(() => applyPatches(this.#text, patches), this)
    this.#carets.draw()
  }

  /** Writes a change of the document into the field. Caret, selection and view stay with their words; undo moves the caret. */
  #show({ delta, transaction }) {
    const area = this.#area
    const { selectionStart: from, selectionEnd: to, selectionDirection, scrollTop } = area
    const patches = patchesIn(delta)
    const top = scrollTop > 0 ? firstInSight(area) : 0
    const above = patches.filter(([, end]) => end < top)
    this.#shown = undefined
    writePatches(area, patches.slice(above.length))
    const height = above.length > 0 ? area.scrollHeight : undefined
    writePatches(area, above)
    const isUndo = transaction.origin === this.#undo
    if (isUndo) {
      const end = moved(patches, patches.at(-1)?.[1] ?? to, true)
      area.setSelectionRange(end, end)
    } else {
      // What others put right before a selection does not become a part of it.
      area.setSelectionRange(
        moved(patches, from, from < to),
        moved(patches, to),
        selectionDirection,
      )
    }
    const wanted = scrollTop + (height ? area.scrollHeight - height : 0)
    if (scrollTop > 0) area.scrollTop = wanted
    // Firefox scrolls to the caret before the next frame.
    if (!isUndo && navigator.userAgent.includes('Firefox')) {
      requestAnimationFrame(() => (area.scrollTop = wanted))
    }
    this.#shown = area.value
    this.#onMove?.((place) => moved(patches, place))
    this.#carets.draw()
    // Not within the transaction.
    queueMicrotask(() => this.#onChange?.())
  }

  /** Where two have deleted the same words and both undo that, every window keeps the first copy. */
  #dropDoubles() {
    const counts = restoredIn(this.#doc).map((items) => items.at(-1).lastId.clock)
    if (counts.length < 2 || counts.join() === this.#restored) return
    this.#restored = counts.join()
    this.#doc.transact(() => applyPatches(this.#text, doublesIn(this.#text)))
  }

  #note({ stamp, change }) {
    this.#stamp = stamp
    this.#stored = Y.decodeSnapshot(fromBase64(change.snapshot))
    this.#unsent = undefined
  }

  /** Fields of a report with what the server lacks; undefined: it has everything. */
  unsent() {
    this.read()
    if (this.#unsent === undefined) {
      const since = Y.encodeStateVector(this.#stored.sv)
      const update = Y.encodeStateAsUpdate(this.#doc, since)
      const client = String(this.#doc.clientID)
      this.#unsent = Y.snapshotContainsUpdate(this.#stored, update)
        ? null
        : { update: toBase64(update), since: toBase64(since), client }
    }
    return this.#unsent ?? undefined
  }

  report() {
    const unsent = this.unsent()
    // What the server lacks repeats all deletions ever made. As long as it takes each report, the new keystrokes will do.
    const isInStep = this.#sent && Y.snapshotContainsUpdate(this.#stored, this.#sent)
    const typed = this.#typed.splice(0)
    const isShort = unsent && isInStep && typed.length > 0
    if (unsent) this.#sent = isShort ? Y.mergeUpdates(typed) : fromBase64(unsent.update)
    const caret = Y.createRelativePositionFromTypeIndex(this.#text, this.#area.selectionEnd, -1)
    return {
      ...unsent,
      ...(isShort && { update: toBase64(this.#sent) }),
      has: toBase64(Y.encodeStateVector(this.#doc)),
      stamp: this.#stamp,
      caret: toBase64(Y.encodeRelativePosition(caret)),
    }
  }

  /**
   * @param mustWait - the field must not change now; by default while an input method composes a word, which that would end.
   * @returns false where the news have to wait: the server sends them again.
   */
  take(news, mustWait = this.#undo.captureTimeout !== stepMs) {
    if (news.change === undefined) return true
    this.read()
    const update = fromBase64(news.change.update)
    const isHeld = mustWait && !Y.snapshotContainsUpdate(Y.snapshot(this.#doc), update)
    this.#note(isHeld ? { ...news, stamp: '' } : news)
    if (isHeld) return false
    Y.applyUpdate(this.#doc, update)
    this.#dropDoubles()
    return true
  }

  /** The state that the field shows. */
  snapshot() {
    this.read()
    return toBase64(Y.encodeSnapshot(Y.snapshot(this.#doc)))
  }

  /** @param others - { name, caret }. */
  showCarets(others) {
    if (JSON.stringify(others) === JSON.stringify(this.#others)) return
    this.#others = others
    this.#carets.draw()
  }

  #places() {
    return this.#others.flatMap(({ name, caret }) => {
      try {
        const position = Y.decodeRelativePosition(fromBase64(caret))
        const { index } = Y.createAbsolutePositionFromRelativePosition(position, this.#doc)
        const colour = [...name].reduce((sum, sign) => (sum * 131 + sign.codePointAt(0)) % 360, 0)
        return [{ at: index, name, colour }]
      } catch {
        // It stands behind a letter that has not arrived.
        return []
      }
    })
  }

  end() {
    this.#ending.abort()
    this.#doc.destroy()
  }
}
