/** One replica of every key, with Riak's rules for siblings. Objects are immutable, so a copy of the store is cheap. */

import type { Location } from '../../../src/common/cluster/location.ts'
import type * as kv from '../../../src/riak/riak-kv.ts'

interface StoredObject {
  readonly at: Location
  /** The vtags of all values that it has or has replaced. */
  readonly seen: readonly string[]
  readonly siblings: readonly kv.Sibling[]
  /** What a replica that missed the last write holds. */
  readonly previous: StoredObject | undefined
}

export const keyOf = ({ type, bucket, key }: Location): string => `${type}/${bucket}/${key}`

const union = (a: readonly string[], b: readonly string[]): string[] => [...new Set([...a, ...b])]

let writeCount = 0

export class Store {
  #objects = new Map<string, StoredObject>()

  clone(): Store {
    const copy = new Store()
    copy.#objects = new Map(this.#objects)
    return copy
  }

  /** A store with only this key, as it was before its last write. @returns undefined if it has had only one. */
  staleReplica(at: Location): Store | undefined {
    const previous = this.#objects.get(keyOf(at))?.previous
    if (previous === undefined) return undefined
    const replica = new Store()
    replica.#objects.set(keyOf(at), previous)
    return replica
  }

  get(at: Location): kv.Fetched | undefined {
    const object = this.#objects.get(keyOf(at))
    if (object === undefined) return undefined
    const context = Buffer.from(object.seen.join()) as Uint8Array as kv.CausalContext
    return { context, siblings: object.siblings }
  }

  /** @param content - undefined for a tombstone. */
  put(
    at: Location,
    content: kv.Content | undefined,
    context: Uint8Array | undefined,
    nowMs: number,
  ): void {
    const vtag = String(++writeCount)
    const sibling: kv.Sibling = {
      value: content?.value ?? new Uint8Array(),
      contentType: content?.contentType ?? '',
      indexes: content?.indexes ?? [],
      userMeta: content?.userMeta ?? {},
      isTombstone: content === undefined,
      vtag,
      lastModifiedMs: nowMs,
    }
    const seen = context === undefined ? [] : Buffer.from(context).toString().split(',')
    this.#merge({ at, seen: [...seen, vtag], siblings: [sibling], previous: undefined })
  }

  /** Receives everything from another replica, as in handoff. */
  receive(other: Store): void {
    for (const object of other.#objects.values()) this.#merge(object)
  }

  /** All matches, sorted by term and key. */
  query({ type, bucket, field, equals, from, to }: kv.IndexQuery): { key: string; term: string }[] {
    const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b)
    const compare = field.endsWith('_int')
      ? (a: string, b: string): number => Number(a) - Number(b)
      : compareText
    const isMatch = (term: string): boolean =>
      field === '$bucket' ||
      (compare(equals ?? from ?? '', term) <= 0 && compare(term, equals ?? to ?? '') <= 0)
    const found = [...this.#objects.values()].flatMap(({ at, siblings }) => {
      if (at.type !== type || at.bucket !== bucket) return []
      const entries = siblings.flatMap(({ indexes }) => indexes).filter((e) => e.field === field)
      const terms = field.startsWith('$') ? [at.key] : entries.map(({ value }) => value)
      return [...new Set(terms)].filter(isMatch).map((term) => ({ key: at.key, term }))
    })
    return found.sort((a, b) => compare(a.term, b.term) || compareText(a.key, b.key))
  }

  /** Whether any stored value contains the text. */
  contains(text: string): boolean {
    return [...this.#objects.values()].some(({ siblings }) =>
      siblings.some(({ value }) => Buffer.from(value).includes(text)),
    )
  }

  #merge(theirs: StoredObject): void {
    const key = keyOf(theirs.at)
    const ours = this.#objects.get(key)
    if (ours === undefined) this.#objects.set(key, theirs)
    else if (theirs.seen.some((vtag) => !ours.seen.includes(vtag))) {
      const siblings = [
        ...ours.siblings.filter(
          (s) => theirs.siblings.includes(s) || !theirs.seen.includes(s.vtag),
        ),
        ...theirs.siblings.filter(({ vtag }) => !ours.seen.includes(vtag)),
      ]
      const seen = union(ours.seen, theirs.seen)
      this.#objects.set(key, { at: ours.at, seen, siblings, previous: ours })
    }
  }
}
