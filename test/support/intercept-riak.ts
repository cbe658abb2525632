/** Wraps any `RiakKv` with hooks that can delay a call, or fail it before or after it takes effect. */

import { OperationError } from '../../src/common/errors.ts'
import type { Location } from '../../src/common/location.ts'
import type { Content, Fetched, IndexPage, IndexQuery, RiakKv } from '../../src/riak/riak-kv.ts'

export interface Hooks {
  /** Overrides the timeout of every get and put, to avoid retries on a busy machine. */
  timeoutMs?: number
  /** Awaited before the call. Throw to fail it without writing. */
  beforePut?: ((at: Location, content: Content) => Promise<void> | void) | undefined
  /** Awaited after the write. Throw to simulate a lost response. */
  afterPut?: ((at: Location) => Promise<void> | void) | undefined
  beforeGet?: ((at: Location) => Promise<void> | void) | undefined
  /** Returns a stale replica's result, or undefined to read normally. */
  lateGet?: ((at: Location) => Fetched | undefined) | undefined
  beforeQuery?: ((field: string) => Promise<void> | void) | undefined
  /** Like `lateGet`, for index queries. */
  lateQuery?: ((query: IndexQuery) => IndexPage | undefined) | undefined
}

export function interceptRiak(riak: RiakKv, hooks: Hooks): RiakKv {
  const timeout = hooks.timeoutMs === undefined ? {} : { timeoutMs: hooks.timeoutMs }
  return new Proxy(riak, {
    get(target, name) {
      if (name === 'put') {
        const put: RiakKv['put'] = async (at, content, options) => {
          await hooks.beforePut?.(at, content)
          const stored = await target.put(at, content, { ...options, ...timeout })
          await hooks.afterPut?.(at)
          return stored
        }
        return put
      }
      if (name === 'get') {
        const get: RiakKv['get'] = async (at, options) => {
          await hooks.beforeGet?.(at)
          return hooks.lateGet?.(at) ?? target.get(at, { ...options, ...timeout })
        }
        return get
      }
      if (name === 'queryIndex') {
        const queryIndex: RiakKv['queryIndex'] = async (query) => {
          await hooks.beforeQuery?.(query.field)
          return hooks.lateQuery?.(query) ?? target.queryIndex(query)
        }
        return queryIndex
      }
      const member: unknown = Reflect.get(target, name, target)
      return typeof member === 'function' ? (member.bind(target) as unknown) : member
    },
  })
}

export function lost(): OperationError {
  return new OperationError('BLOG_REFUSED_BY_RIAK', 'the process died here', 'indefinite')
}

/** Blocks callers until `count` have arrived, for example so that two writers both read before either writes. */
export function barrier(count: number): () => Promise<void> {
  let open: () => void = () => undefined
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  let arrived = 0
  return () => {
    arrived++
    if (arrived >= count) open()
    return opened
  }
}
