/**
 * Brings the saves of a post into a shared text, each exactly once, whichever servers notice it.
 *
 *     state of a revision = states of its parents ∪ the state in its mark, if it was saved from this text
 *                           + what differs between that text and its own, typed under an id made of all this
 *
 * Every server computes the same update for a revision, and Yjs applies an update once. A revision whose mark names
 * keystrokes that have not arrived waits for them, and so does all that follows it.
 */

import * as Y from 'yjs'

import { hashId } from '../../../buckets/canonical-json.ts'
import type { OpenConflict, Revision } from '../../../buckets/posts/schema.ts'
import type { View } from '../../../buckets/posts/view.ts'
import {
  asBase64,
  bodyIn,
  bytesIn,
  newDoc,
  seedOf,
} from '../../../buckets/collaboration/working-copy.ts'
import { wordPatches, type Patch } from '../../../buckets/text/patches.ts'
import { ownNames } from '../../kernel/own-names.ts'

/** Saves that one shared text takes in. */
const sharedSavesMax = 1_000

/** Encoded: Yjs changes snapshots while it merges them. */
export type State = Uint8Array
/** `apart`: not based on the revision that the shared text began with. */
type Standing = State | 'apart' | 'waiting'

export const stateOf = (doc: Y.Doc): State => Y.encodeSnapshot(Y.snapshot(doc))

export function hasAll(doc: Y.Doc, vector: ReadonlyMap<number, number>): boolean {
  return [...vector].every(([client, clock]) => clock <= Y.getState(doc.store, client))
}

function union(states: readonly State[]): State {
  const snapshots = states.map((state) => Y.decodeSnapshot(state))
  const vector = new Map<number, number>()
  for (const [client, clock] of snapshots.flatMap(({ sv }) => [...sv])) {
    vector.set(client, Math.max(clock, vector.get(client) ?? 0))
  }
  return Y.encodeSnapshot(
    Y.createSnapshot(Y.mergeDeleteSets(snapshots.map(({ ds }) => ds)), vector),
  )
}

function isWithin(part: State, whole: State): boolean {
  return Buffer.from(union([whole, part])).equals(union([whole]))
}

/** @returns undefined where the mark has no snapshot that can be read. */
export function snapshotIn(mark: string): Y.Snapshot | undefined {
  try {
    return Y.decodeSnapshot(bytesIn(mark.slice(mark.indexOf('.') + 1)))
  } catch {
    return undefined
  }
}

/** Both give undefined for what cannot be read now. */
export interface Saves {
  revision(id: string): Promise<Revision | undefined>
  /** What these revisions show together. */
  view(ids: readonly string[]): Promise<View | undefined>
}

export class SavedStates {
  readonly #doc: Y.Doc
  readonly #first: Pick<Revision, 'id' | 'clock'>
  readonly #known = new Map<string, State | 'apart'>()
  /** Revisions that were saved from this text, and merges of such. */
  readonly #savedHere = new Set<string>()
  /** Marks of saves that wait. */
  #awaited: string[] = []
  /** That of the save that was included last. */
  #lastMark = ''

  /** @param doc - holds nothing but the text of `first` yet. */
  constructor(doc: Y.Doc, { id, clock }: Revision) {
    this.#doc = doc
    this.#first = { id, clock }
    this.#known.set(id, stateOf(doc))
  }

  includes(revisions: readonly string[]): boolean {
    return revisions.every((id) => this.#known.get(id) instanceof Uint8Array)
  }

  /** Whether two saves of this very text made the conflict: then the text has the words of both. */
  hasBothSides({ field, hidden, shown }: OpenConflict): boolean {
    return field === 'body' && this.#savedHere.has(hidden) && this.#savedHere.has(shown)
  }

  async follow(heads: readonly string[], saves: Saves): Promise<void> {
    const tried = new Set<string>()
    this.#awaited = []
    const visit = async (id: string): Promise<Standing> => {
      const known = this.#known.get(id)
      if (known !== undefined) return known
      if (tried.has(id) || Math.max(tried.size, this.#known.size) > sharedSavesMax) {
        return 'waiting'
      }
      tried.add(id)
      const revision = await saves.revision(id)
      if (revision === undefined) return 'waiting'
      // A revision is later than those it is based on.
      const isOlder = revision.clock <= this.#first.clock
      const parents: Standing[] = []
      for (const parent of isOlder ? [] : revision.parents) parents.push(await visit(parent))
      const standing = await this.#include(revision, parents, saves)
      if (standing !== 'waiting') this.#known.set(id, standing)
      return standing
    }
    for (const head of heads) await visit(head)
  }

  async #include(
    revision: Revision,
    parents: readonly Standing[],
    saves: Saves,
  ): Promise<Standing> {
    const mark = this.#own(revision.together?.mark)
    const marked = mark === undefined ? undefined : this.#stateIn(mark)
    if (parents.includes('waiting') || marked === 'waiting') {
      if (mark !== undefined) this.#awaited.push(mark)
      return 'waiting'
    }
    const states = [...parents, marked].filter((state) => state instanceof Uint8Array)
    if (states.length === 0) return 'apart'
    const start = union(states)
    this.#lastMark = mark ?? this.#lastMark
    const { body } = revision.fields
    const isMerge = revision.author === ownNames.merge
    if (
      mark !== undefined ||
      (isMerge && revision.parents.every((id) => this.#savedHere.has(id)))
    ) {
      this.#savedHere.add(revision.id)
    }
    if (mark !== undefined || parents.includes('apart'))
      return this.#typeOn(start, revision.id, () => body)
    // A merged text shows one side of a conflict. Here both stay, also through later saves of that text.
    if (isMerge) return start
    const before = await saves.view(revision.parents)
    if (before === undefined) return 'waiting'
    if (revision.conflicts.length >= before.conflicts.length) {
      return this.#typeOn(start, revision.id, (text) => withBoth(before.fields.body, text, body))
    }
    // Somebody has settled a conflict, and so chosen which of its words stay.
    for (const { hidden } of revision.conflicts) this.#savedHere.delete(hidden)
    return this.#typeOn(start, revision.id, () => body)
  }

  #typeOn(start: State, revision: string, change: (text: string) => string): State {
    const fork = this.#at(start)
    const text = bodyIn(fork).toJSON()
    const patches = wordPatches(text, change(text))
    if (patches.length === 0) return start
    // Above the ids that browsers draw.
    const digits = hashId([revision, asBase64(start), patches]).slice(0, 12)
    fork.clientID = 2 ** 32 + Number.parseInt(digits, 16)
    const before = Y.encodeStateVector(fork)
    bodyIn(fork).applyDelta(deltaOf(patches))
    Y.applyUpdate(this.#doc, Y.encodeStateAsUpdate(fork, before))
    return stateOf(fork)
  }

  #own(mark: string | undefined): string | undefined {
    return mark?.startsWith(`${this.#first.id}.`) === true ? mark : undefined
  }

  #stateIn(mark: string): State | 'waiting' {
    const snapshot = snapshotIn(mark)
    const isHere = snapshot !== undefined && hasAll(this.#doc, snapshot.sv)
    if (!isHere) return 'waiting'
    // What was deleted by then may not have arrived, either.
    const state = Y.encodeSnapshot(snapshot)
    return isWithin(state, stateOf(this.#doc)) ? state : 'waiting'
  }

  #at(state: State): Y.Doc {
    return Y.createDocFromSnapshot(this.#doc, Y.decodeSnapshot(state), newDoc())
  }

  /** The state on which a form's body was typed, and what was typed. @returns undefined where it is not here. */
  startOf(
    was: readonly string[],
    { body, mark }: { readonly body: string; readonly mark: string },
  ): { readonly snapshot: string; readonly patches: readonly Patch[] } | undefined {
    // Words of another shared text may come in by a save, and would be there twice.
    if (mark !== '' && this.#own(mark) === undefined) return undefined
    const standings = [
      ...was.map((id) => this.#known.get(id)),
      ...(mark ? [this.#stateIn(mark)] : []),
    ]
    const states = standings.filter((state) => state instanceof Uint8Array)
    if (states.length === 0 || states.length < standings.length) return undefined
    const start = union(states)
    return {
      snapshot: asBase64(start),
      patches: wordPatches(bodyIn(this.#at(start)).toJSON(), body),
    }
  }

  /** Whether a save has all of `state`. It may be one that waits: a window is back with a state that was dropped. */
  hasSaved(state: State): boolean {
    return [...this.#awaited, this.#lastMark].some((mark) => {
      const snapshot = snapshotIn(mark)
      return snapshot !== undefined && isWithin(state, Y.encodeSnapshot(snapshot))
    })
  }

  /** The current text, without what these clients have typed since the revisions `was`. */
  textWithout(was: readonly string[], clients: ReadonlySet<number>): string {
    const saved = this.#vectorAt(was)
    const { ds, sv } = Y.snapshot(this.#doc)
    const unsaved = Y.createDeleteSet()
    for (const client of clients) {
      const clock = saved.get(client) ?? 0
      const len = (sv.get(client) ?? 0) - clock
      if (len > 0) unsaved.clients.set(client, [{ clock, len }])
    }
    const state = Y.encodeSnapshot(Y.createSnapshot(Y.mergeDeleteSets([ds, unsaved]), sv))
    return bodyIn(this.#at(state)).toJSON()
  }

  #vectorAt(revisions: readonly string[]): ReadonlyMap<number, number> {
    const states = revisions
      .map((id) => this.#known.get(id))
      .filter((each) => each instanceof Uint8Array)
    return Y.decodeSnapshot(union(states)).sv
  }

  /** Client ids under which something was typed between these revisions and a mark. */
  clientsSince(was: readonly string[], mark: string): readonly number[] {
    const before = this.#vectorAt(was)
    return [...(snapshotIn(mark)?.sv ?? [])].flatMap(([client, clock]) =>
      clock > (before.get(client) ?? 0) ? [client] : [],
    )
  }
}

function deltaOf(patches: readonly Patch[]): Record<string, number | string>[] {
  return patches.flatMap(([from, to, text], at) => [
    { retain: from - (patches[at - 1]?.[1] ?? 0) },
    { delete: to - from },
    { insert: text },
  ])
}

/** `base` with the changes of both. */
function withBoth(base: string, ...sides: readonly [string, string]): string {
  if (sides[0] === base) return sides[1]
  const both = seedOf(base)
  for (const [at, side] of sides.entries()) {
    const doc = seedOf(base)
    doc.clientID = 2 + at
    bodyIn(doc).applyDelta(deltaOf(wordPatches(base, side)))
    Y.applyUpdate(both, Y.encodeStateAsUpdate(doc))
  }
  return bodyIn(both).toJSON()
}
