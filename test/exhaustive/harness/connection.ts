/** A server's `RiakKv` on a `Store`. Every request passes through `intercept`, which can delay, fail or redirect it. */

import { JobRefusedError, OperationError } from '../../../src/common/errors.ts'
import type { Location } from '../../../src/common/cluster/location.ts'
import type { Clock } from '../../../src/common/ports.ts'
import { noCalls, type RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Store } from './store.ts'

export interface RiakRequest<T = unknown> {
  readonly kind: 'get' | 'put' | 'query'
  /** The key of a query is its index. */
  readonly at: Location
  /** It sets `pr` or `pw`, so fallbacks cannot serve it. */
  readonly needsPrimaries: boolean
  readonly runOn: (store: Store) => T
}

export type Interceptor = <T>(request: RiakRequest<T>) => T | Promise<T>

export interface Connection {
  intercept: Interceptor
  /** The server can tell that nodes are unreachable. */
  isDegraded: boolean
  /** The monotonic time at which `isDegraded` last changed. */
  readonly changedAtMs?: number
}

/** Serves a request from replicas that include fewer than two primaries. As in Riak, a failed put is still stored. */
export function runOnFallbacks<T>(request: RiakRequest<T>, store: Store): T {
  const result = request.runOn(store)
  if (!request.needsPrimaries) return result
  const outcome = request.kind === 'put' ? 'indefinite' : 'definite'
  throw new OperationError('BLOG_QUORUM_UNMET', 'too few primaries responded', outcome)
}

const unsupported = (): Promise<never> =>
  Promise.reject(new OperationError('BLOG_REFUSED_BY_RIAK', 'the checker does not model this call'))

/** A counter is an object with one sibling for each increment. */
const sumCounter = (store: Store, at: Location): number | undefined =>
  store.get(at)?.siblings.reduce((sum, { value }) => sum + Number(Buffer.from(value).toString()), 0)

export function connect(connection: Connection, clock: Clock): RiakKv {
  const send = async <T>(
    kind: RiakRequest['kind'],
    at: Location,
    runOn: (store: Store) => T,
    needsPrimaries = false,
  ): Promise<T> => connection.intercept({ kind, at, needsPrimaries, runOn })
  return {
    get: (at, { pr } = {}) => send('get', at, (store) => store.get(at), Boolean(pr)),
    put(at, content, { context, returnBody, pw } = {}) {
      const put = (store: Store) => {
        store.put(at, content, context, clock.nowMs())
        return returnBody === true ? store.get(at) : undefined
      }
      return send('put', at, put, Boolean(pw))
    },
    delete: (at, { context } = {}) =>
      send('put', at, (store) => {
        store.put(at, undefined, context ?? store.get(at)?.context, clock.nowMs())
      }),
    queryIndex: (query) =>
      send('query', { type: query.type, bucket: query.bucket, key: query.field }, (store) => {
        const start = Number(Buffer.from(query.continuation ?? []).toString())
        const end = start + (query.maxResults ?? Infinity)
        const all = store.query(query)
        const continuation = end < all.length ? Buffer.from(String(end)) : undefined
        return { entries: all.slice(start, end), continuation }
      }),
    updateCounter: (at, amount) =>
      send('put', at, (store) => {
        const content = { value: Buffer.from(String(amount)), contentType: '' }
        store.put(at, content, undefined, clock.nowMs())
        return sumCounter(store, at) ?? 0
      }),
    fetchCounter: (at) => send('get', at, (store) => sumCounter(store, at)),
    mapReduce: () => Promise.reject(new JobRefusedError('unknown-function', 'no module')),
    health: () => ({
      up: connection.isDegraded ? 2 : 5,
      of: 5,
      changedAtMs: connection.changedAtMs ?? 0,
    }),
    counts: () => noCalls,
    ping: () => Promise.resolve(),
    stop: () => Promise.resolve(),
    serverInfo: unsupported,
    listKeys: unsupported,
    listBuckets: unsupported,
    bucketProps: unsupported,
    setBucketProps: unsupported,
    resetBucketProps: unsupported,
    typeProps: unsupported,
    setTypeProps: unsupported,
    preflist: unsupported,
  }
}
