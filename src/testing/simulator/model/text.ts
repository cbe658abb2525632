/** Tracks text through merges. Each step writes a unique marker word, so checks need no diff algorithm. */

import type { Write } from './history.ts'
import type { Report } from './report.ts'

export const paragraphCount = 6
export const initialBody: string = Array.from(
  { length: paragraphCount },
  (_, index) => `Paragraph ${index}.`,
).join('\n\n')

export const markerWord = (step: number): string => `w${step}x`

/** Like `findMarkers` for JSON, in which a word can follow an escaped line break. */
export const findMarkersInJson = (json: string): readonly string[] =>
  findMarkers(json.replace(/\\[nrt]/g, ' '))

export function findMarkers(text: string): readonly string[] {
  return text.match(/\bw\d+x\b/g) ?? []
}

const listLabels = (writes: readonly Write[]): string =>
  writes.map(({ label }) => label).join(' and ')

interface Marker {
  /** There are several if a revert restored the word. */
  readonly insertions: Write[]
  readonly removals: Write[]
  /** An author has resolved a conflict that contained the word, so the final text may or may not include it. */
  isResolved: boolean
}

export class TextModel {
  readonly #markers = new Map<string, Marker>()

  edit(write: Write, before: string, after: string): void {
    for (const word of findMarkers(after)) {
      if (!before.includes(word)) this.#marker(word).insertions.push(write)
    }
    for (const word of findMarkers(before)) {
      if (!after.includes(word)) this.#marker(word).removals.push(write)
    }
  }

  resolve(conflictText: string): void {
    for (const word of findMarkers(conflictText)) this.#marker(word).isResolved = true
  }

  /** The write that first inserted a marker. */
  origin(word: string): Write | undefined {
    return this.#markers.get(word)?.insertions[0]
  }

  check(report: Report, name: string, text: string, conflictText: string): void {
    for (const [word, { insertions, removals, isResolved }] of this.#markers) {
      const count = text.split(word).length - 1
      const writers = listLabels(insertions)
      const removers = listLabels(removals)
      if (insertions.length === 1) {
        report.require(
          count <= 1,
          'uniqueness',
          'saved text appears once',
          `The text "${word}" that ${writers} saved appears more than once in ${name}.`,
        )
      }
      if (isResolved || conflictText.includes(word)) continue
      if (removals.length === 0 && insertions.some((write) => write.isAcknowledged)) {
        report.require(
          count > 0,
          'durability',
          'saved text is in the post or a conflict',
          `The text "${word}" that ${writers} saved is missing from ${name}.`,
        )
      }
      if (insertions.length === 1 && removals.some((write) => write.isAcknowledged)) {
        report.require(
          count === 0,
          'durability',
          'removed text returns only in a conflict',
          `The text "${word}" that ${removers} removed is back in ${name}.`,
        )
      }
    }
  }

  #marker(word: string): Marker {
    return this.#markers.getOrInsert(word, { insertions: [], removals: [], isResolved: false })
  }
}
