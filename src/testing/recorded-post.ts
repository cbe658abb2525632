/**
 * The writes to one post, and the resulting constraints on its final state. The simulator's `PostModel` relies on
 * marker words and known bases; this model accepts whatever a test writes.
 */

import { pickEditableFields } from '../../buckets/posts/fields/post-fields.ts'
import type { Observer } from './simulator/clients/observer.ts'
import { diffValues } from './simulator/report/difference.ts'
import { History, type Write } from './simulator/model/history.ts'
import { addExplanation } from './simulator/model/report.ts'
import { aspects, type Aspect, type Visibility } from './simulator/workloads/post-model.ts'
import { mergeClocks, type CausalClock } from './simulator/world/causality.ts'
import type { Blog, PostInput, PostView, SaveOptions, SaveResult } from '../store/blog/blog.ts'

const visible: Visibility = { status: 'published', unlisted: false, commentsClosed: false }
const hidden: Visibility = { status: 'draft', unlisted: true, commentsClosed: true }

function listAspects(post: PostInput, defaults: Visibility, holding: boolean): Aspect[] {
  const fields = {
    status: post.status ?? defaults.status,
    unlisted: post.unlisted ?? defaults.unlisted,
    commentsClosed: post.commentsClosed ?? defaults.commentsClosed,
  }
  return aspects.filter(([, holds]) => holds(fields) === holding).map(([aspect]) => aspect)
}

function countWords(text: string): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const [word] of text.normalize().matchAll(/[\p{L}\p{N}]+/gu))
    counts.set(word, (counts.get(word) ?? 0) + 1)
  return counts
}

/** Omits what the store derives, such as dates and the revision id. */
const formatFields = (post: PostView): string => JSON.stringify(pickEditableFields(post))

export class RecordedPost {
  readonly name: string
  readonly history: History<Aspect> = new History()
  readonly #id: string
  /** By base and content: the product cannot tell two identical saves from a retry. */
  readonly #saves = new Map<string, Write<Aspect>>()
  readonly #bodies: { readonly write: Write; readonly words: ReadonlyMap<string, number> }[] = []
  /** The acknowledged revisions. */
  readonly #revisions = new Map<string, { readonly write: Write; readonly post: PostView }>()

  constructor(id: string) {
    this.#id = id
    this.name = `post ${id}`
  }

  addCreation(label: string, { post }: SaveResult): Write {
    this.#allowRetractions(label, listAspects(post, visible, false))
    const write = this.history.add(label)
    this.#bodies.push({ write, words: countWords(post.body) })
    return write
  }

  /** @param everything - covers all requests so far, any of which an unknown base may include. */
  addSave(label: string, input: PostInput, options: SaveOptions, everything: CausalClock): Write {
    const { ifMatch, mode, isForm = false, resolves = [], dataKeys } = options
    const key = JSON.stringify([ifMatch, mode, input, resolves, dataKeys])
    const retried = ifMatch === '*' ? undefined : this.#saves.get(key)
    if (retried !== undefined) return retried

    const isPut = mode === 'replace'
    const bases = ifMatch === '*' ? [] : ifMatch.map((id) => this.#revisions.get(id))
    const clock = bases.map((base) => base?.write.serverClock ?? everything).reduce(mergeClocks, [])
    const holdsInBase = (aspect: Aspect): boolean =>
      bases.length > 0 &&
      bases.every((base) => listAspects(base?.post ?? {}, hidden, true).includes(aspect))
    this.#allowRetractions(label, listAspects(input, visible, false))
    const write = this.history.add(label, {
      ...(ifMatch !== '*' && { base: this.history.withBases(clock) }),
      // A PUT or a form states every field, so only a changed value is certainly a retraction.
      retracts: listAspects(input, visible, false).filter(
        (aspect) => !(isPut || isForm) || holdsInBase(aspect),
      ),
      restores: listAspects(input, hidden, true),
    })
    this.#saves.set(key, write)
    if (input.body !== undefined || resolves.length > 0) {
      this.#bodies.push({ write, words: countWords(input.body ?? '') })
    }
    return write
  }

  acknowledge(write: Write, { own, post, changed }: SaveResult): void {
    write.serverClock = this.history.withBases(write.serverClock)
    if (!changed) return
    write.isAcknowledged = true
    for (const id of own) this.#revisions.set(id, { write, post })
  }

  async check(observer: Observer): Promise<void> {
    const { report } = observer
    const post = await observer.store(({ posts }) => posts.read(this.#id))
    if (post !== undefined || this.#revisions.size > 0)
      report.requireAspect(this, 'post exists', post !== undefined)
    observer.requireSameEverywhere('post', this.name, JSON.stringify(post ?? null))
    if (post === undefined || this.#revisions.size === 0) return
    const stored = await observer.store((blog) => this.#readRevisionIds(blog))
    const explain = (lost: Write) => this.#explainLoss(lost, post, stored)
    const holding = listAspects(post, visible, true)
    for (const [aspect] of aspects)
      report.requireAspect(this, aspect, holding.includes(aspect), explain)

    for (const [id, { write }] of this.#revisions) {
      const rule = "an acknowledged save is in the post's history"
      if (stored.has(id)) continue
      const statement = `The revision from ${write.label} is missing from the history of ${this.name}.`
      report.require(false, 'durability', rule, addExplanation(statement, explain(write)))
    }
    const conflicts = (await observer.store(({ posts }) => posts.conflicts(this.#id))) ?? []
    this.#checkText(
      observer,
      explain,
      [post.body, ...conflicts.map((conflict) => conflict.hidden.text)].join('\n'),
    )
    const page = (await observer.find(`/posts/${post.slug}`))?.text ?? ''
    observer.requireSameEverywhere('page', this.name, page.replace(/<[^>]*>/g, ''))
  }

  /** A saved word must remain, unless a save that may have seen the word contains fewer occurrences of it. */
  #checkText(
    { report }: Observer,
    explain: (lost: Write) => readonly string[],
    text: string,
  ): void {
    const present = countWords(text)
    const mayBeRemoved = (word: string): boolean =>
      this.#bodies.some((earlier) =>
        this.#bodies.some(
          ({ write, words }) =>
            (words.get(word) ?? 0) < (earlier.words.get(word) ?? 0) &&
            write.mayHaveSeen(earlier.write),
        ),
      )
    for (const { write, words } of this.#bodies.filter((body) => body.write.isAcknowledged)) {
      const lost = [...words.keys()].filter((word) => !present.has(word) && !mayBeRemoved(word))
      if (lost.length === 0) continue
      const statement = `"${lost.join(' ')}" from ${write.label} is missing from ${this.name}.`
      const detail = addExplanation(statement, explain(write))
      report.require(false, 'durability', 'saved text is in the post or a conflict', detail)
    }
  }

  /** Names the concurrent write that is in the history instead of a lost one, and shows how the post differs. */
  #explainLoss(lost: Write, current: PostView, stored: ReadonlySet<string>): readonly string[] {
    const revisions = [...this.#revisions].map(([id, each]) => ({
      ...each,
      isStored: stored.has(id),
    }))
    const saved = revisions.find(({ write }) => write === lost)
    if (saved === undefined) return []
    const concurrent = revisions.find(
      ({ write, isStored }) => isStored && !write.mayHaveSeen(lost) && !lost.mayHaveSeen(write),
    )
    const cause =
      concurrent && !saved.isStored
        ? `It was replaced by ${concurrent.write.label}, which had not seen it. The post now differs in:`
        : 'The post now differs from the result of that write in:'
    return [cause, ...diffValues([formatFields(saved.post)], [formatFields(current)])]
  }

  /** After an unacknowledged write, a retraction is allowed but not required. */
  #allowRetractions(label: string, retracts: readonly Aspect[]): void {
    this.history.add(label, { retracts })
  }

  async #readRevisionIds({ posts }: Blog): Promise<ReadonlySet<string>> {
    const ids = new Set<string>()
    let cursor: string | undefined
    do {
      const page = await posts.revisions(this.#id, { limit: 100, cursor })
      for (const { id } of page?.revisions ?? []) ids.add(id)
      cursor = page?.next ?? undefined
    } while (cursor !== undefined)
    return ids
  }
}
