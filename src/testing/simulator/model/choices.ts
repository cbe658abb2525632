/** Seeded random decisions. */

import { assert } from '../../../common/errors.ts'
import type { Random } from '../../../common/ports.ts'
import { seededRandom } from '../world/seeded-random.ts'

export class Choices {
  readonly #random: Random

  constructor(seed: number) {
    this.#random = seededRandom(seed)
  }

  /** An integer from 0 to `bound - 1`. */
  below(bound: number): number {
    return this.#random.uint32() % bound
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0
  }

  one<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)]
    assert(item !== undefined, 'there is something to choose from')
    return item
  }

  /** One of the last few items, so that steps often target the same entity. */
  recent<T>(items: readonly T[]): T {
    return this.one(items.slice(-4))
  }

  /** At least one item, and not all of them if there are several. */
  some<T>(items: readonly T[]): readonly T[] {
    const remaining = [...items]
    const count = 1 + this.below(Math.max(1, items.length - 1))
    return Array.from({ length: count }).flatMap(() =>
      remaining.splice(this.below(remaining.length), 1),
    )
  }
}
