/** A configurable in-memory node with a Protocol Buffers listener, used in place of an external cluster node. */

import { onTestFinished } from 'vitest'
import { bucketTypes } from '../../buckets/bucket-types.ts'
import { ringpostModule, ringpostModuleName } from '../../mapreduce/ringpost-mapreduce.ts'
import type { PropValue } from '../../src/embedded/ring/bucket-props.ts'
import type { Clock } from '../../src/common/ports.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { openListeningNode } from './listening-node.ts'
import { withType } from './open-embedded.ts'

export interface ClusterNodeOptions {
  readonly name?: string
  /** How far the node's clock is ahead. */
  readonly aheadMs?: number
  /** Bucket types to leave out. */
  readonly without?: readonly string[]
  /** Property overrides by bucket type. */
  readonly props?: Readonly<Record<string, Readonly<Record<string, PropValue>>>>
  readonly hasModule?: boolean
}

/** @returns the node's address. The node closes when the test ends. */
export async function openClusterNode(options: ClusterNodeOptions = {}): Promise<string> {
  const system = systemClock()
  const aheadMs = options.aheadMs ?? 0
  const clock: Clock = { ...system, nowMs: () => system.nowMs() + aheadMs }
  const modules = new Map([[ringpostModuleName, ringpostModule]])
  const { node, listener, close } = await openListeningNode(options.name ?? 'riak@10.0.0.1', {
    clock,
    ...(options.hasModule !== false && { modules }),
  })
  onTestFinished(close)
  for (const { type, props } of bucketTypes) {
    if (options.without?.includes(type) === true) continue
    await withType(node, type, { ...props, ...options.props?.[type] })
  }
  return `127.0.0.1:${listener.port}`
}
