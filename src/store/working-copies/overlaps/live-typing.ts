/**
 * Recognises people who see each other type. Their keystrokes cross all the time, often within unfinished sentences,
 * so their joins are not checked.
 */

import type { Clock } from '../../../common/ports.ts'
import type { SyncRequest } from '../../../common/collaboration/protocol.ts'
import { includesVector, type Vector } from '../versions.ts'

/** Longer than a round trip between editors on two servers, including deferred puts. */
const liveMs = 10_000
const sampleEveryMs = 500

export class LiveTyping {
  readonly #clock: Pick<Clock, 'monotonicMs'>
  #samples: { readonly atMs: number; readonly vector: Vector }[] = []
  #typedAtMs = -Infinity
  /** Whether the current request has keystrokes of this moment. */
  #isSenderTyping = false

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock
  }

  /** Call with the document's state before applying an editor's keystrokes. */
  record(vector: Vector): void {
    const atMs = this.#clock.monotonicMs()
    if (atMs - (this.#samples.at(-1)?.atMs ?? -Infinity) < sampleEveryMs) return
    this.#samples = [...this.#listRecent(), { atMs, vector }]
  }

  /** Call before applying a request. An editor lets the server defer its edits only while somebody is typing. */
  observe({ wasOffline, mayDefer, editedBy }: SyncRequest): void {
    if (wasOffline === true) this.#samples = []
    this.#isSenderTyping = wasOffline !== true && mayDefer === true && editedBy.length > 0
    if (this.#isSenderTyping) this.#typedAtMs = this.#clock.monotonicMs()
  }

  /** Whether one side's edits are the last seconds of somebody's typing, as when two people start at once. */
  mayBeFirstKeystrokes(theirs: Vector, isFromEditor: boolean): boolean {
    if (isFromEditor && this.#isSenderTyping) return true
    const [earlier] = this.#listRecent()
    const isTyping = this.#clock.monotonicMs() - this.#typedAtMs <= liveMs
    return isTyping && earlier !== undefined && includesVector(theirs, earlier.vector)
  }

  /**
   * Whether both states have a recent edit from every Yjs client in which they differ. A form or an outside edit has a
   * new client id, and so is never live.
   *
   * @param editedBy - clients that may have only deleted text, which a state vector does not show.
   */
  isLive(ours: Vector, theirs: Vector, editedBy: readonly number[] = []): boolean {
    const earlier = this.#listRecent()[0]?.vector ?? ours
    const differing = [...ours.keys(), ...theirs.keys()].filter(
      (client) => ours.get(client) !== theirs.get(client),
    )
    return [...differing, ...editedBy].every((client) =>
      [ours, theirs].every((side) => (side.get(client) ?? 0) > (earlier.get(client) ?? 0)),
    )
  }

  #listRecent() {
    return this.#samples.filter(({ atMs }) => this.#clock.monotonicMs() - atMs <= liveMs)
  }
}
