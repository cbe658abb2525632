/** Notes about imported posts, counted by kind, so that the report on 100,000 posts stays short. */

/** What a user should know about a post: something was guessed, changed or skipped. */
export interface Note {
  /** The label under which notes are counted, in the plural: `titles shortened`. */
  readonly kind: string
  /** Details about this post. */
  readonly text: string
  /** Set if the item was skipped. The report lists more examples of these. */
  readonly isSkipped?: true
  /**
   * Set if the post is a draft only because the import cannot tell whether it was public. The cause is a `setting` of
   * the site, or the `item` itself, which is truncated or was not understood.
   */
  readonly doubt?: 'setting' | 'item'
  /** The names of unused fields, which are counted separately. */
  readonly names?: readonly string[]
}

export const findDoubt = (post: { readonly notes: readonly Note[] }): Note | undefined =>
  post.notes.find(({ doubt }) => doubt !== undefined)

export const doubtfulPosts = 'posts that the old site may not have published, imported as drafts'

/** The kinds of notes about lost or altered content, most serious first. */
export const findings = {
  text: 'missing text',
  unchecked: 'posts that could not be checked',
  conditions: 'unevaluated conditions, whose branches are all shown',
  hidden: 'removed hidden elements',
  urls: 'missing URLs',
  elements: 'removed elements',
  formulas: 'invalid formulas',
  fences: 'unclosed code blocks',
  tags: 'unconverted tags',
  syntax: 'leftover syntax',
  links: 'broken links',
} as const

export const unusedFields = 'unused fields'

export const isFinding = (kind: string): boolean => Object.values<string>(findings).includes(kind)

/** Kinds of notes about template syntax whose output is missing from the post. */
export const templateNotes = {
  unknownTags: 'unsupported template tags',
  unknownValues: 'skipped: unknown template variables',
} as const

export interface CountedKind {
  readonly kind: string
  readonly count: number
  /** The first 3 occurrences, or the first 200 skipped items, or the first 5,000 findings. */
  readonly examples: readonly { readonly origin: string; readonly text: string }[]
  /** How many of the notes have each name. */
  readonly names?: ReadonlyMap<string, number>
}

const examplesMax = 3
const skippedMax = 200
const findingsMax = 5_000
/** Some kinds include text from the source, so their number must be bounded. */
const kindsMax = 100
const otherKinds = 'other notes'

export class CountedNotes {
  readonly #kinds = new Map<
    string,
    { count: number; examples: { origin: string; text: string }[]; names?: Map<string, number> }
  >()

  readonly #examplesMax: number | undefined

  /** @param limit - replaces the default numbers of examples for every kind. */
  constructor(limit?: number) {
    this.#examplesMax = limit
  }

  add(origin: string, { kind, text, isSkipped, names }: Note): void {
    const name =
      isFinding(kind) || names || this.#kinds.has(kind) || this.#kinds.size < kindsMax
        ? kind
        : otherKinds
    const entry = this.#kinds.getOrInsert(name, { count: 0, examples: [] })
    entry.count += 1
    for (const each of names ?? []) {
      const counts = (entry.names ??= new Map())
      const key = counts.has(each) || counts.size < findingsMax ? each : '…'
      counts.set(key, (counts.get(key) ?? 0) + 1)
    }
    const limit = isFinding(kind) ? findingsMax : isSkipped === true ? skippedMax : examplesMax
    if (entry.examples.length < (this.#examplesMax ?? limit)) entry.examples.push({ origin, text })
  }

  /** The most frequent first. */
  kinds(): readonly CountedKind[] {
    return [...this.#kinds]
      .map(([kind, entry]) => ({ kind, ...entry }))
      .sort((a, b) => b.count - a.count)
  }
}

/**
 * Reports that a post is imported as a draft.
 * @param description - the category of post, in the plural.
 * @param doubt - why the import cannot tell whether it was public.
 */
export function noteDraft(description: string, notes: Note[], doubt?: string): 'draft' {
  const kind = `${description}, imported as drafts`
  notes.push({ kind, text: doubt ?? 'imported as a draft', ...(doubt && { doubt: 'item' }) })
  return 'draft'
}

/** The kind of note for the invalid bytes that `--encoding` replaces. */
export const replacedBytes = 'damaged bytes replaced'
