/** Reads and compares objects without parsing them. By default, a request involves all primary replicas. */

import { peekable, retryWhileBusy } from '../../common/concurrency/async.ts'
import { sha256 } from '../../common/encoding/ids.ts'
import type { Location } from '../../common/cluster/location.ts'
import type { Clock } from '../../common/ports.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import type {
  CausalContext,
  Content,
  GetOptions,
  IndexQuery,
  PutOptions,
  RiakKv,
  Sibling,
} from '../../riak/riak-kv.ts'

export type RiakReader = Pick<RiakKv, 'get' | 'queryIndex' | 'fetchCounter'>
type BucketLocation = Omit<Location, 'key'>

export interface RawObject {
  /** Absent if there is neither a value nor a tombstone. */
  readonly context?: CausalContext
  /** Excludes tombstones. */
  readonly siblings: readonly Sibling[]
}

export const requestTimeoutMs = 10_000
export const allReplicas: PutOptions = {
  w: 'all',
  dw: 'all',
  pw: 'all',
  timeoutMs: requestTimeoutMs,
}

/** User metadata of copied values. Servers do not preserve metadata, so a value without it was written on the target. */
const copyMarker = 'ringpost-migrated'

export const isCopy = ({ userMeta }: Sibling): boolean => copyMarker in userMeta

export function markAsCopy({ value, contentType, indexes, userMeta }: Sibling): Content {
  return { value, contentType, indexes, userMeta: { ...userMeta, [copyMarker]: '1' } }
}

export async function readObject(
  riak: RiakReader,
  at: Location,
  quorums: GetOptions = { r: 'all', pr: 'all' },
): Promise<RawObject> {
  const found = await riak.get(at, { ...quorums, timeoutMs: requestTimeoutMs })
  return { ...found, siblings: found?.siblings.filter(({ isTombstone }) => !isTombstone) ?? [] }
}

export function hashSibling({ value, contentType, indexes, userMeta }: Sibling): string {
  const entries = new Set(indexes.map((entry) => `${entry.field}=${entry.value}`))
  const metadata = Object.entries(userMeta)
    .filter(([name]) => name !== copyMarker)
    .map((pair) => pair.join('='))
  return sha256(JSON.stringify([sha256(value), contentType, [...entries].sort(), metadata.sort()]))
}

/** Ignores order and duplicates, which a retried put can create. */
export function hashSiblings(siblings: readonly Sibling[]): string {
  return sha256([...new Set(siblings.map(hashSibling))].sort().join())
}

/** Yields keys in byte order, possibly including those of tombstones. */
export async function* listKeys(
  riak: RiakReader,
  bucket: BucketLocation,
  clock: Clock,
): AsyncGenerator<string> {
  const queryIndex = (query: IndexQuery) =>
    retryWhileBusy(clock, () => riak.queryIndex({ ...query, timeoutMs: requestTimeoutMs }))
  for await (const keys of pageKeys({ queryIndex }, bucket)) yield* keys
}

/** The union of two streams of keys in byte order. */
export async function* unionKeys(
  first: AsyncGenerator<string>,
  second: AsyncGenerator<string>,
): AsyncGenerator<string> {
  const streams = [peekable(first), peekable(second)]
  for (;;) {
    const heads = await Promise.all(streams.map((stream) => stream.peek()))
    const [key] = heads
      .filter((head) => head !== undefined)
      .sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)))
    if (key === undefined) return
    for (const [index, stream] of streams.entries()) if (heads[index] === key) stream.take()
    yield key
  }
}
