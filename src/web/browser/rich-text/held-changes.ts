/**
 * An IME repeats its text if the paragraph changes during a composition, so the editor shows co-authors' changes only
 * afterwards. Meanwhile, this class translates between the text that is shown and the shared one.
 */

import type { TextChange } from '../shared/text-change.ts'
import type { Changes } from './markdown/changes.ts'

const inBoth = '='
const onlyShown = '-'
const onlyShared = '+'

export class HeldChanges {
  /** One symbol for each character of either text, as in a diff. */
  #alignment: string

  constructor(length: number) {
    this.#alignment = inBoth.repeat(length)
  }

  /** Records changes that only the shared text has. */
  hold(changes: Changes): void {
    for (const { from, to, insert } of [...changes].reverse()) {
      const start = this.#findIndex(from, onlyShown)
      const end = this.#findIndex(to, onlyShown)
      const deleted = this.#alignment.slice(start, end).replaceAll(onlyShared, '')
      this.#replace(start, end, onlyShown.repeat(deleted.length) + onlyShared.repeat(insert.length))
    }
  }

  /**
   * Records changes of the shown text.
   * @returns the same for the shared text, sparing what only it has.
   */
  rebase(changes: Changes): Changes {
    const rebased: TextChange[] = []
    for (const { from, to, insert } of [...changes].reverse()) {
      const start = this.#findIndex(from, onlyShared)
      const end = this.#findIndex(to, onlyShared)
      const offset = this.#countBefore(start, onlyShown)
      const covered = this.#alignment.slice(start, end).replaceAll(onlyShown, '')
      const deletions = Array.from(covered.matchAll(/=+/g), ({ 0: run, index }) => ({
        from: offset + index,
        to: offset + index + run.length,
        insert: '',
      }))
      rebased.unshift({ from: offset, to: offset, insert }, ...deletions)
      this.#replace(start, end, inBoth.repeat(insert.length) + covered.replaceAll(inBoth, ''))
    }
    return rebased
  }

  /** Returns the changes that turn the shown text into the shared one. */
  release(shared: string): Changes {
    return Array.from(this.#alignment.matchAll(/[^=]+/g), ({ 0: run, index: start }) => {
      const end = start + run.length
      return {
        from: this.#countBefore(start, onlyShared),
        to: this.#countBefore(end, onlyShared),
        insert: shared.slice(
          this.#countBefore(start, onlyShown),
          this.#countBefore(end, onlyShown),
        ),
      }
    })
  }

  toShared(offset: number): number {
    return this.#countBefore(this.#findIndex(offset, onlyShared), onlyShown)
  }

  toShown(offset: number): number {
    return this.#countBefore(this.#findIndex(offset, onlyShown), onlyShared)
  }

  /** Returns the index after `count` symbols other than `ignored`. */
  #findIndex(count: number, ignored: string): number {
    let index = 0
    for (let left = count; left > 0; index++) if (this.#alignment[index] !== ignored) left--
    return index
  }

  #countBefore(index: number, ignored: string): number {
    return this.#alignment.slice(0, index).replaceAll(ignored, '').length
  }

  #replace(start: number, end: number, symbols: string): void {
    this.#alignment = this.#alignment.slice(0, start) + symbols + this.#alignment.slice(end)
  }
}
