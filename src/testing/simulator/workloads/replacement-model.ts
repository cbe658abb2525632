/** A published post in which two authors replace the same word, and the texts that may result. */

import { z } from 'zod'

import type { Blog } from '../../../store/blog/blog.ts'
import type { Client, HeaderMap } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'

export interface Replacement {
  readonly field: 'title' | 'body'
  readonly from: string
  /** The new word of each author. */
  readonly to: readonly [string, string]
}

const side = z.object({ text: z.string() })
const conflictsSchema = z.object({
  conflicts: z.array(z.object({ field: z.string(), shown: side, hidden: side })),
})

export const formatPassage = (word: string): string => `Bring ${word} loaves`
/** Authors can type before the first paragraph without touching the passage. */
export const formatBody = (passage: string): string => `Welcome.\n\n${passage}\n\nGoodbye.`

export const findPassage = (text = ''): string =>
  text.replace(/^.*?Welcome\.|Goodbye\.\s*$/gs, '').trim()

/** Every version that readers can have seen, given that the post was always published. */
export async function readPublished(
  { posts }: Blog,
  id: string,
  field: Replacement['field'],
): Promise<readonly string[]> {
  const { revisions = [] } = (await posts.revisions(id, { limit: 100 })) ?? {}
  const saved = revisions.map((revision) => posts.revision(id, revision.id))
  const versions = await Promise.all([posts.read(id, { seen: [] }), ...saved])
  return versions.flatMap((version) => version?.[field] ?? [])
}

export class ReplacementModel {
  readonly id: string
  readonly field: Replacement['field']
  readonly original: string
  /** Passages that somebody wrote, chose in an overlap, or typed live together. */
  readonly intended: Set<string>
  /** Passages that a server has acknowledged, or that a tab will resend. */
  readonly durable: Set<string> = new Set()
  /** Passages that somebody saw in an overlap, and decided against. */
  readonly rejected: Set<string> = new Set()
  readonly resolvedIds: Set<string> = new Set()
  readonly #isIdentical: boolean
  #joinedLive: string | undefined

  constructor(id: string, { field, from, to }: Replacement) {
    this.id = id
    this.field = field
    this.original = formatPassage(from)
    this.intended = new Set([this.original])
    this.#isIdentical = to[0] === to[1]
  }

  /** Accepts what Yjs makes of both replacements. */
  joinLive(text: string): void {
    this.#joinedLive = findPassage(text)
    this.intended.add(this.#joinedLive)
  }

  requirePublishable({ report }: Client, text: string): void {
    report.require(
      this.intended.has(findPassage(text)),
      'uniqueness',
      'text assembled from overlapping edits is not published before the overlap is shown',
      `${this.id} was published with text that no author wrote: ${JSON.stringify(findPassage(text))}`,
    )
  }

  async check(observer: Observer, token: HeaderMap): Promise<void> {
    const { id, field } = this
    const { report } = observer
    const published = await observer.store((blog) => readPublished(blog, id, field))
    for (const text of published) this.requirePublishable(observer, text)

    const copy = await observer.store((blog) => blog.workingCopies.read(id, 'UTC'))
    const { overlaps = [], snapshots = [] } = copy ?? {}
    const passage = findPassage(copy?.values[field] ?? published[0])
    const versions = overlaps.flatMap((overlap) => overlap.versions.map(({ text }) => text))
    const state = JSON.stringify({ passage, versions })
    observer.requireSameEverywhere('overlaps', id, state)
    report.require(
      this.intended.has(passage) || (overlaps.length > 0 && !this.#isIdentical),
      'uniqueness',
      'identical replacements count once, and different ones are reported as an overlap',
      `The working copy of ${id} has text that no author wrote: ${JSON.stringify(passage)}`,
    )
    report.require(
      !overlaps.some((overlap) => this.resolvedIds.has(overlap.id)),
      'durability',
      'a resolved overlap stays closed',
      `An overlap in ${id} is open again after it was resolved.`,
    )

    const response = await observer.get(`/api/posts/${id}/conflicts`, token)
    const sides = response
      .parse(conflictsSchema)
      .conflicts.flatMap((each) =>
        each.field === field ? [each.shown.text, each.hidden.text] : [],
      )
    // Typing in an epoch that has ended is offered to its author instead.
    const offers = await observer.store(({ workingCopies }) =>
      Promise.all(
        snapshots
          .filter(({ reason }) => reason === 'superseded')
          .map(async (entry) => (await workingCopies.readSnapshot(id, entry.id))?.changes[field]),
      ),
    )
    const shown = [passage, ...versions, ...sides, ...offers].join('\n')
    if (this.#joinedLive !== undefined && shown.includes(this.#joinedLive)) return
    for (const text of this.durable)
      report.require(
        shown.includes(text) || this.rejected.has(text),
        'durability',
        'a replacement is in the working copy, an overlap or a conflict until somebody chooses',
        `The replacement "${text}" is missing from ${id}, which has ${JSON.stringify(passage)} instead.`,
      )
  }
}
