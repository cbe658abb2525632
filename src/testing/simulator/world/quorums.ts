/** Replaces the store's own quorums, which fall back to a single replica, to show what stricter ones would cost. */

import type { RiakKv } from '../../../riak/riak-kv.ts'

export type Quorums = Readonly<Partial<Record<'r' | 'w' | 'pr' | 'pw', number>>>

export function forceQuorums(riak: RiakKv, { r, w, pr = 0, pw = 0 }: Quorums): void {
  const get = riak.get.bind(riak)
  const put = riak.put.bind(riak)
  riak.get = (location, options) => get(location, { ...options, pr, ...(r !== undefined && { r }) })
  riak.put = (location, content, options) =>
    put(location, content, { ...options, pw, ...(w !== undefined && { w, dw: w }) })
}
