/**
 * Counts the distinct people of an import who will and will not get email.
 *
 * A hash table of 52-bit fingerprints in a typed array: a file can have two million email addresses, which would take
 * much of a 512 MB heap as a Set of strings.
 */

import { hashEmail } from '../../../../../buckets/subscribers/reader.ts'

export class RecipientTally {
  included = 0
  excluded = 0
  /** 0 is a free slot. An excluded person's fingerprint is negated. */
  readonly #slots: Float64Array

  constructor(peopleMax: number) {
    this.#slots = new Float64Array(Math.ceil(1.5 * peopleMax) + 1)
  }

  /** An exclusion overrides every other row for the same person. */
  add(email: string, getsEmail: boolean): void {
    const slots = this.#slots
    const fingerprint = Number.parseInt(hashEmail(email).slice(0, 13), 16) + 1
    let at = fingerprint % slots.length
    while (slots[at] !== 0 && Math.abs(slots[at] ?? 0) !== fingerprint) at = (at + 1) % slots.length
    if (slots[at] === -fingerprint) return
    if (slots[at] === fingerprint) this.included -= 1
    slots[at] = getsEmail ? fingerprint : -fingerprint
    this[getsEmail ? 'included' : 'excluded'] += 1
  }
}
