/**
 * The get FSM queries all N vnodes concurrently and responds as soon as the quorum is met. It then read-repairs stale
 * replicas, or reaps a tombstone that all of them hold.
 *
 *     validate ──▶ query N ──▶ replies… ──▶ respond ──▶ late replies… ──▶ repair │ reap
 *
 * Invariants: the promise settles exactly once, by the timeout at the latest; a failed read repairs nothing (Riak 3.x
 * repairs only from fetched objects). The quorum logic is in `get-core.ts`.
 *
 * Source: basho/riak_kv src/riak_kv_get_fsm.erl.
 */

import { gregorianSeconds } from '../objects/vclock.ts'
import type { Clock } from '../../common/ports.ts'
import { RiakError, type NodeGetOptions, type NodeGetResult } from '../objects/requests.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import type { VnodeTransport } from '../vnode/vnode-transport.ts'
import { finalAction, evaluateRead, type VnodeReply } from './get-core.ts'
import { checkRead, resolvePlacement, timeoutMsDefault, type Cluster } from './request.ts'

export interface GetFsmDeps {
  readonly cluster: Cluster
  readonly transport: VnodeTransport
  readonly clock: Clock
  /** Called with the number of stale vnodes of each repair. */
  readonly onRepair: (stale: number) => void
}

/** @throws RiakError */
export function runGet(
  deps: GetFsmDeps,
  at: Bkey,
  options: NodeGetOptions,
): Promise<NodeGetResult> {
  const placement = resolvePlacement(deps.cluster, at, options)
  const quorum = checkRead(placement, options)
  const { transport, clock, onRepair } = deps
  const { preflist, settings, n } = placement
  return new Promise((resolve, reject) => {
    const replies: VnodeReply[] = []
    let state: 'waiting' | 'responded' | 'done' = 'waiting'
    const { timeoutMs = timeoutMsDefault } = options
    // A timeout of 0 expires before the first reply.
    if (timeoutMs <= 0) throw new RiakError('timeout')
    const timer = clock.after(timeoutMs, () => (state === 'waiting' ? fail('timeout') : finish()))

    const fail = (text: string): void => {
      state = 'done'
      timer.cancel()
      reject(new RiakError(text))
    }
    const finish = (): void => {
      if (state !== 'responded') return
      state = 'done'
      timer.cancel()
      const action = finalAction(quorum, replies)
      if (action.kind === 'repair') {
        const { object, stale } = action
        onRepair(stale.length)
        const put = { at, object, settings, startedAt: gregorianSeconds(clock), isRepair: true }
        for (const vnode of stale) transport.put(vnode, put, () => undefined)
      }
      // With a reduced `n_val`, the replicas that were not queried may hold something else.
      if (action.kind === 'reap' && n === settings.nVal && preflist.length === n) {
        for (const vnode of preflist) transport.reap(vnode, at, action.object)
      }
    }

    transport.get(preflist, at, (from, reply) => {
      if (state === 'done') return
      replies.push({ from, reply })
      const outcome = state === 'waiting' ? evaluateRead(quorum, replies) : undefined
      if (outcome?.kind === 'error') fail(outcome.text)
      if (outcome?.kind === 'result') {
        state = 'responded'
        resolve(outcome.result)
      }
      if (replies.length === preflist.length) finish()
    })
  })
}
