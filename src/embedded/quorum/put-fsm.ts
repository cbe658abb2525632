/**
 * The put FSM. A coordinating vnode increments the vector clock and stores the object, then the other N−1 vnodes store
 * the result.
 *
 *     validate ──▶ coordinator (+ vnodes on its node, one batch) ──stored──▶ the other vnodes
 *                    │    └─ rejected: the put fails     └─ w, dw, pw, node_confirms met: respond
 *                    └─ disk failure, overload, or no reply in 3 s: another node coordinates
 *
 * Invariants: the promise settles exactly once, by the timeout at the latest. No other node receives a write before the
 * coordinator has it on disk. A failed put is not rolled back. A coordinator that timed out may still have stored the
 * value, which creates a duplicate sibling, so CRDT updates never fail over. The quorum logic is in `put-core.ts`.
 *
 * Source: basho/riak_kv src/riak_kv_put_fsm.erl.
 */

import { assert } from '../../common/errors.ts'
import type { Clock } from '../../common/ports.ts'
import type { DataOp } from '../datatype/data-values.ts'
import { gregorianSeconds, equalVclocks, type Vclock } from '../objects/vclock.ts'
import type { PreflistEntry } from '../ring/preflist.ts'
import {
  RiakError,
  type NodePutOptions,
  type NodeGetOptions,
  type NodeGetResult,
} from '../objects/requests.ts'
import type { Bkey } from '../objects/disk-keys.ts'
import { reconcile, type RiakObject } from '../objects/riak-object.ts'
import type { OnPutEvent, VnodePut, VnodeTransport } from '../vnode/vnode-transport.ts'
import { evaluateWrite, type VnodeEvent } from './put-core.ts'
import { checkWrite, resolvePlacement, timeoutMsDefault, type Cluster } from './request.ts'

export interface PutFsmDeps {
  readonly cluster: Cluster
  readonly transport: VnodeTransport
  readonly clock: Clock
  /** This node's name. It coordinates if it has a vnode in the preflist. */
  readonly node: string
  /** How long to wait for a remote coordinator before failing over. */
  readonly coordinatorMs?: number | undefined
}

/** Riak's `put_coordinator_failure_timeout`. */
const coordinatorMsDefault = 3_000

/**
 * @param makeObject - builds the object from the client's vector clock and value. It runs after validation, like Riak's
 *   precommit hooks, and its errors are returned to the client.
 * @param dataOp - a CRDT update, in which case the object's value is an empty CRDT.
 * @returns the object merged from the vnodes that replied.
 * @throws RiakError
 */
export function runPut(
  deps: PutFsmDeps,
  at: Bkey,
  makeObject: () => RiakObject,
  options: NodePutOptions,
  dataOp?: DataOp,
): Promise<RiakObject> {
  const { transport, clock, node, coordinatorMs = coordinatorMsDefault } = deps
  const placement = resolvePlacement(deps.cluster, at, options)
  const quorum = checkWrite(placement, options)
  const request: VnodePut = {
    at,
    object: makeObject(),
    settings: placement.settings,
    startedAt: gregorianSeconds(clock),
    isRepair: false,
    dataOp,
    isReceiptWanted: quorum.w > quorum.dw,
  }
  return new Promise((resolve, reject) => {
    let events: VnodeEvent[] = []
    let isDone = false
    // A timeout of 0 stores the value but returns `timeout`. A negative timeout stores nothing.
    const { timeoutMs = timeoutMsDefault } = options
    const timer = timeoutMs > 0 ? clock.after(timeoutMs, () => fail('timeout')) : undefined

    const end = (): void => {
      isDone = true
      timer?.cancel()
    }
    const fail = (text: string): void => {
      if (isDone) return
      end()
      reject(new RiakError(text))
    }
    const add: OnPutEvent = (from, event) => {
      if (isDone) return
      const entry = placement.preflist.find(
        ({ partition, node }) => partition === from.partition && node === from.node,
      )
      if (entry === undefined) return
      events.push({ from: entry, event })
      const outcome = evaluateWrite(quorum, events)
      if (outcome.kind === 'error') fail(outcome.text)
      if (outcome.kind !== 'met') return
      end()
      const stored = events.flatMap(({ event }) => (event.kind === 'stored' ? [event.object] : []))
      resolve(reconcile(stored, placement.settings))
    }
    const replicate = (to: readonly PreflistEntry[], put: VnodePut): void => {
      for (const vnode of to) transport.put(vnode, put, add)
    }
    /** @param excluded - nodes that have already failed as coordinator. */
    const coordinate = (excluded: readonly string[]): void => {
      const preflist = placement.preflist.filter((entry) => !excluded.includes(entry.node))
      const coordinator = preflist.find((entry) => entry.node === node) ?? preflist[0]
      assert(coordinator !== undefined, 'the preflist has a node that has not been tried')
      const others = placement.preflist.filter((entry) => entry !== coordinator)
      const otherReplicasOnNode = others.filter((entry) => entry.node === coordinator.node)
      const remote = others.filter((entry) => entry.node !== coordinator.node)
      const tried = [...excluded, coordinator.node]
      let isAbandoned = false
      const failOver = (): void => {
        isAbandoned = true
        if (!isDone) coordinate(tried)
      }
      // The last candidate may only be slow, so it has until the timeout.
      const hasCandidate = preflist.some((entry) => !tried.includes(entry.node))
      const needsFailoverTimer = hasCandidate && coordinator.node !== node && dataOp === undefined
      const failoverTimer = needsFailoverTimer ? clock.after(coordinatorMs, failOver) : undefined
      transport.coordinate(coordinator, otherReplicasOnNode, request, (from, event) => {
        // Ignore late replies from a replaced coordinator.
        if (isAbandoned) return
        failoverTimer?.cancel()
        const isCoordinator = from.partition === coordinator.partition
        if (isCoordinator && event.kind === 'failed') {
          if (hasCandidate && canFailOver(request, event.reason)) {
            // Drops the events of the coordinator that failed.
            events = []
            failOver()
            return
          }
          fail(event.reason)
        }
        if (isCoordinator && event.kind === 'stored') {
          replicate(remote, { ...request, object: event.object })
        }
        add(from, event)
      })
    }

    if (timeoutMs <= 0) fail('timeout')
    if (timeoutMs < 0) return
    if (options.asis === true) replicate(placement.preflist, request)
    else coordinate([])
  })
}

/**
 * Whether the failure is specific to the node, so that another may coordinate. CRDT updates are excluded because an
 * increment could count twice.
 */
function canFailOver(put: VnodePut, reason: string): boolean {
  return put.dataOp === undefined && /^(?:disk_failure|overload)\b/.test(reason)
}

/*
 * The conditions of a put: `if_none_match` (nothing is stored yet) and `if_not_modified`.
 *
 * Check-then-act, as in Riak: two concurrent conditional puts may both pass.
 *
 * Source: basho/riak_kv src/riak_kv_pb_object.erl.
 */

/** @throws RiakError `notfound`, `modified`, `match_found`. */
export async function checkConditions(
  get: (getOptions: NodeGetOptions) => Promise<NodeGetResult>,
  vclock: Vclock,
  options: NodePutOptions,
): Promise<void> {
  const { timeoutMs, sloppyQuorum, nVal } = options
  const getOptions = { timeoutMs, sloppyQuorum, nVal }
  if (options.ifNotModified === true) {
    const found = await get(getOptions)
    if (found.kind !== 'found') throw new RiakError('notfound')
    if (!equalVclocks(found.object.vclock, vclock)) throw new RiakError('modified')
  }
  if (options.ifNoneMatch === true) {
    // Any read failure, including a timeout, counts as not found.
    const found = await get(getOptions).catch(() => undefined)
    if (found?.kind === 'found') throw new RiakError('match_found')
  }
}
