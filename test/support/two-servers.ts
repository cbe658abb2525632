/** Runs one blog on two servers over any backend. Each test gets its own site. */

import { afterEach, beforeEach } from 'vitest'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { barrier, interceptRiak, type Hooks } from './intercept-riak.ts'
import { blogOn } from './open-blog.ts'

/** Two connections to one cluster. */
export interface ClusterConnections {
  readonly first: RiakKv
  readonly second: RiakKv
  /** See `blogOn`. Default: true. */
  readonly isSingleNode?: boolean
  close(): Promise<void>
}

export interface TwoServers {
  readonly site: string
  readonly isSingleNode: boolean
  readonly riak: RiakKv
  readonly one: Blog
  readonly two: Blog
  /** The first server's hooks. */
  readonly hooks: Hooks
  readonly hooksOfTwo: Hooks
}

let sites = 0

/** @param sitePrefix - the prefix of the generated site names. @returns a getter for the current test's fixture. */
export function useTwoServers(
  open: () => Promise<ClusterConnections>,
  sitePrefix: string,
): () => TwoServers {
  let cluster: ClusterConnections
  let fixture: TwoServers
  beforeEach(async () => {
    cluster = await open()
    const hooks: Hooks = {}
    const hooksOfTwo: Hooks = {}
    const options = { site: `${sitePrefix}${++sites}`, isSingleNode: cluster.isSingleNode ?? true }
    const one = await blogOn(interceptRiak(cluster.first, hooks), options)
    const two = await blogOn(interceptRiak(cluster.second, hooksOfTwo), options)
    fixture = { ...options, riak: cluster.first, one, two, hooks, hooksOfTwo }
  })
  afterEach(async () => {
    await fixture.one.stop()
    await fixture.two.stop()
    await cluster.close()
  })
  return () => fixture
}

/** Makes two puts concurrent: each server's put of this type (and key) waits for the other's. */
export function synchronisePuts(
  { hooks, hooksOfTwo }: TwoServers,
  type: string,
  key?: string,
): void {
  const meet = barrier(2)
  const hold = async (at: { readonly type: string; readonly key: string }): Promise<void> => {
    if (at.type === type && (key === undefined || at.key === key)) await meet()
  }
  hooks.beforePut = hold
  hooksOfTwo.beforePut = hold
}
