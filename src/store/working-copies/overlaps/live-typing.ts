/**
 * Recognises people who see each other type. Their keystrokes cross all the time, often within unfinished sentences,
 * so their joins are not checked.
 */

import type { Clock } from '../../../common/ports.ts'
import type { Vector } from '../versions.ts'

/** Longer than a round trip between editors on two servers, including deferred puts. */
const liveMs = 10_000
const sampleEveryMs = 500

export class LiveTyping {
  readonly #clock: Pick<Clock, 'monotonicMs'>
  #samples: { readonly atMs: number; readonly vector: Vector }[] = []

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock
  }

  /** Call with the document's state before applying an editor's keystrokes. */
  record(vector: Vector): void {
    const atMs = this.#clock.monotonicMs()
    if (atMs - (this.#samples.at(-1)?.atMs ?? -Infinity) < sampleEveryMs) return
    this.#samples = [...this.#listRecent(), { atMs, vector }]
  }

  reset(): void {
    this.#samples = []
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
