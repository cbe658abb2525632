/** Notes about imported posts, counted by kind, so that the report on 100,000 posts stays short. */

/** What a user should know about a post: something was guessed, changed or left out. */
export interface Note {
  /** Notes of one kind are counted together. In the plural: `titles shortened`. */
  readonly kind: string
  /** About this post. */
  readonly text: string
  /** It was not imported: the report names each such text, not only the first ones. */
  readonly isLeftOut?: true
  /** A finding of the content check: the report names each such post. */
  readonly isIncomplete?: true
}

/** Kinds of notes about template syntax whose output is missing from the post. */
export const templateNotes = {
  unknownTags: 'tags that only another program can show',
  unknownValues: 'values that only another program knows, left out',
} as const

export interface CountedKind {
  readonly kind: string
  readonly count: number
  /** The first ones; of texts that were left out, the first 200; of incomplete posts, the first 5,000. */
  readonly examples: readonly { readonly origin: string; readonly text: string }[]
}

const examplesMax = 3
const leftOutMax = 200
const incompleteMax = 5_000
/** Some kinds contain words of the source, so their number is bounded. */
const kindsMax = 100
const otherKinds = 'other notes'

export class CountedNotes {
  readonly #kinds = new Map<
    string,
    { count: number; readonly examples: { origin: string; text: string }[] }
  >()

  add(origin: string, { kind, text, isLeftOut, isIncomplete }: Note): void {
    const name =
      isIncomplete === true || this.#kinds.has(kind) || this.#kinds.size < kindsMax
        ? kind
        : otherKinds
    const noted = this.#kinds.get(name) ?? { count: 0, examples: [] }
    noted.count += 1
    const most =
      isIncomplete === true ? incompleteMax : isLeftOut === true ? leftOutMax : examplesMax
    if (noted.examples.length < most) noted.examples.push({ origin, text })
    this.#kinds.set(name, noted)
  }

  /** The most frequent first. */
  kinds(): readonly CountedKind[] {
    return [...this.#kinds]
      .map(([kind, { count, examples }]) => ({ kind, count, examples }))
      .sort((a, b) => b.count - a.count)
  }
}

/** Notes that a post is a draft now. @param what - such posts, in the plural. */
export function draftNow(what: string, notes: Note[]): 'draft' {
  notes.push({ kind: `${what}, which are drafts now`, text: 'it is a draft now' })
  return 'draft'
}
