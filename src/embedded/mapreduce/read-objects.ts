/**
 * Reads the objects for a map phase: each from the first live primary that has it.
 *
 * The batch size adapts to the size of recent objects, which bounds memory use.
 *
 * Source: basho/riak_kv src/riak_kv_pipe_get.erl `process/3`, `try_preflist/2`.
 */

import { atom, tuple } from '../terms/external-term.ts'
import { limits } from '../../common/limits.ts'
import { resolvePlacement } from '../quorum/request.ts'
import type { VnodeRef } from '../ring/preflist.ts'
import type { RiakObject } from '../objects/riak-object.ts'
import type { MapArgument } from './built-ins.ts'
import type { JobDeps } from './flow.ts'
import { inputsFailed } from './job-errors.ts'
import type { MapTarget } from './job.ts'
import { noType } from './inputs.ts'

/** Limits on the number and total size of objects that a map phase reads concurrently. */
export const mapReduceReadObjects = 128
const mapReduceReadBytes = 4_194_304

/** Chooses the next batch size from the sizes of the objects just read. */
export function nextReadCount(count: number, objects: readonly MapArgument[]): number {
  const values = objects.flatMap(({ object }) => object?.values ?? [])
  const bytes = values.reduce((sum, { value }) => sum + value.length, 0)
  const average = Math.max(1, bytes / Math.max(1, objects.length))
  const fitting = Math.max(1, Math.floor(mapReduceReadBytes / average))
  return Math.min(mapReduceReadObjects, fitting, count * 4)
}

interface PendingRead {
  readonly target: MapTarget
  readonly preflist: readonly VnodeRef[]
  object: RiakObject | undefined
}

/**
 * @returns the objects in target order.
 * @throws JobFailedError if a bucket type is unknown or no primary is up.
 */
export async function readObjects(
  deps: JobDeps,
  targets: readonly MapTarget[],
): Promise<readonly MapArgument[]> {
  const all: PendingRead[] = targets.map((target) => ({
    target,
    preflist: findPrimaries(deps, target),
    object: undefined,
  }))
  for (let replica = 0, missing = all; missing.length > 0; replica++) {
    const reads = missing.flatMap((pending) => {
      const vnode = pending.preflist[replica]
      return vnode === undefined ? [] : [{ vnode, at: pending.target.at, pending }]
    })
    const requested = reads.map(({ pending }) => pending)
    const replies = reads.length === 0 ? [] : await deps.transport.getMany(reads)
    for (const [at, reply] of replies.entries()) {
      const read = requested[at]
      if (read !== undefined && reply.kind === 'object') read.object = reply.object
    }
    missing = requested.filter(({ object }) => object === undefined)
  }
  return all
}

function findPrimaries(deps: JobDeps, target: MapTarget): readonly VnodeRef[] {
  const { at } = target
  if (at.key.length > limits.keyBytesMax) return []
  if (deps.cluster.buckets.settings(at) === undefined) {
    throw inputsFailed(noType)
  }
  if (at.isVoid === true) return []
  const { preflist } = resolvePlacement(deps.cluster, at, { sloppyQuorum: false })
  // Unreachable primaries must not be reported as "not found".
  if (preflist.length === 0) throw inputsFailed(tuple(atom('error'), [atom('preflist_exhausted')]))
  return preflist
}
