/** Runs one blog on two servers over any backend. Each test gets its own site. */

import { afterEach, beforeEach } from 'vitest'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { barrier, interceptRiak, type Hooks } from './intercept-riak.ts'
import { blogOn } from './open-blog.ts'

/** Two connections to one cluster. */
export interface StoryCluster {
  readonly first: RiakKv
  readonly second: RiakKv
  /** See `blogOn`. Default: true. */
  readonly isSingleNode?: boolean
  close(): Promise<void>
}

export interface Stage {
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
export function stageForEach(open: () => Promise<StoryCluster>, siteNames: string): () => Stage {
  let cluster: StoryCluster
  let stage: Stage
  beforeEach(async () => {
    cluster = await open()
    const hooks: Hooks = {}
    const hooksOfTwo: Hooks = {}
    const how = { site: `${siteNames}${++sites}`, isSingleNode: cluster.isSingleNode ?? true }
    const one = await blogOn(interceptRiak(cluster.first, hooks), how)
    const two = await blogOn(interceptRiak(cluster.second, hooksOfTwo), how)
    stage = { ...how, riak: cluster.first, one, two, hooks, hooksOfTwo }
  })
  afterEach(async () => {
    await stage.one.stop()
    await stage.two.stop()
    await cluster.close()
  })
  return () => stage
}

/** Makes two puts concurrent: each server's put of this type (and key) waits for the other's. */
export function bothAtOnce({ hooks, hooksOfTwo }: Stage, type: string, key?: string): void {
  const meet = barrier(2)
  const hold = async (at: { readonly type: string; readonly key: string }): Promise<void> => {
    if (at.type === type && (key === undefined || at.key === key)) await meet()
  }
  hooks.beforePut = hold
  hooksOfTwo.beforePut = hold
}
