/** The writes that stop tokens or preview links permanently. Nothing reverses them, but new ones can be issued. */

import type { CausalClock } from '../world/causality.ts'
import type { Write } from './history.ts'

/** A token or link. */
export interface Issued {
  readonly label: string
  /** Covers the resets that the issuing server can have seen. */
  readonly clock: CausalClock
}

export class Resets {
  readonly #always: Write[] = []
  readonly #unlessRepeated: Write[] = []

  get isEmpty(): boolean {
    return this.#always.length + this.#unlessRepeated.length === 0
  }

  add(write: Write): void {
    this.#always.push(write)
  }

  /** Adds a write that resets nothing if an earlier one has had the same effect, such as a demotion. */
  addUnlessRepeated(write: Write): void {
    this.#unlessRepeated.push(write)
  }

  /** @returns an acknowledged write that must have stopped it. */
  findBinding({ clock }: Issued): Write | undefined {
    const isUnseen = (write: Write): boolean => !write.isCoveredBy(clock)
    return [...this.#always, ...(this.#unlessRepeated.every(isUnseen) ? this.#unlessRepeated : [])]
      .filter(isUnseen)
      .find((write) => write.isAcknowledged)
  }
}
