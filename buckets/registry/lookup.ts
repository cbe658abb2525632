/** Queries on the registry. A key without a kind was written by a newer version, and callers must preserve it. */

import type { Location } from '../../src/common/cluster/location.ts'
import type { Bucket } from '../bucket.ts'
import { KeyPattern, type KeyParts } from './key-pattern.ts'
import { recordKinds } from './kinds.ts'
import type { RecordKind } from './record-kind.ts'

type StoredKey = Pick<Location, 'type' | 'key'>

export interface KindMatch extends KeyParts {
  readonly kind: RecordKind
}

const patterns = new Map(
  recordKinds.map((kind) => [kind, kind.keys.map((text) => new KeyPattern(text))]),
)

export function getPatterns(kind: RecordKind): readonly KeyPattern[] {
  return patterns.get(kind) ?? []
}

/** More than one result is a mistake in the registry, which the simulator reports. */
export function matchKinds({ type, key }: StoredKey): readonly KindMatch[] {
  return recordKinds.flatMap((kind) => {
    if (kind.bucket.type !== type) return []
    const parts = getPatterns(kind)
      .map((pattern) => pattern.match(key))
      .find((match) => match !== undefined)
    return parts === undefined ? [] : [{ ...parts, kind }]
  })
}

export function matchKind(at: StoredKey): KindMatch | undefined {
  return matchKinds(at)[0]
}

export function findKind(at: StoredKey): RecordKind | undefined {
  return matchKind(at)?.kind
}

/** @returns undefined for an unknown or opaque kind. */
export async function loadBucket(
  kind: RecordKind | undefined,
): Promise<Bucket<unknown> | undefined> {
  if (kind === undefined || 'isOpaque' in kind.bucket) return undefined
  return 'load' in kind.bucket ? kind.bucket.load() : kind.bucket
}

export function isExported(kind: RecordKind): boolean {
  return typeof kind.export === 'string'
}

export function getErasureRule(
  { erase }: RecordKind,
  target: 'post' | 'person',
): 'delete' | 'custom' | 'keep' {
  const rule = 'kept' in erase ? erase : erase[target]
  return typeof rule === 'string' ? rule : 'keep'
}

export function listKindsDeletedWith(target: 'post' | 'person'): readonly RecordKind[] {
  return recordKinds.filter((kind) => getErasureRule(kind, target) === 'delete')
}

/** The post that a key names. An unknown key is assumed to start with it. */
export function findPostId(at: StoredKey): string | undefined {
  const match = matchKind(at)
  return match === undefined ? at.key.split('/')[0] : match.post
}

/** One key, or with `isPrefix` all keys under `<key>/`. */
export interface KeyRange extends StoredKey {
  readonly isPrefix: boolean
}

/** What erasing the post deletes. A prefix also covers the keys of newer versions. */
export function listPostRanges(postId: string): readonly KeyRange[] {
  const ranges = listKindsDeletedWith('post').flatMap((kind) =>
    getPatterns(kind).map(({ text, prefix }) => ({
      type: kind.bucket.type,
      key: prefix + postId,
      isPrefix: text !== `${prefix}:post`,
    })),
  )
  return [...new Map(ranges.map((range) => [JSON.stringify(range), range])).values()]
}

/** The post whose erasure deletes this key, if any. */
export function findDeletingPost(at: StoredKey): string | undefined {
  for (const kind of listKindsDeletedWith('post')) {
    if (kind.bucket.type !== at.type) continue
    for (const { prefix } of getPatterns(kind))
      if (at.key.startsWith(prefix)) return at.key.slice(prefix.length).split('/')[0]
  }
  return undefined
}

/** The account whose erasure deletes this key, if any. */
export function findDeletingAccount(at: StoredKey): string | undefined {
  const match = matchKind(at)
  return match && getErasureRule(match.kind, 'person') === 'delete' ? match.account : undefined
}
