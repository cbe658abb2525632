/**
 * A write: a coordinating vnode adds its event to the clock and stores it, then the other N−1 store the result.
 *
 *     checks ──▶ coordinator (+ vnodes of its node, one batch) ──stored──▶ the other vnodes
 *                  │    └─ refused: the put fails     └─ w, dw, pw, nodes: reply
 *                  └─ could not store it, or on another node and silent for 3 s: another node is asked
 *
 * Invariants: the promise ends exactly once, by the timeout at the latest. No vnode of another node
 * receives a write before the coordinator has it on disk. A failed put is not rolled back. A coordinator that
 * did not answer may still have stored the value: then it exists twice, as siblings. A change of a data
 * type is therefore sent to one coordinator only.
 * Not here: the arithmetic (`put-core.ts`), the merge (`objects/riak-object.ts`).
 *
 * Source: basho/riak_kv src/riak_kv_put_fsm.erl.
 */

import type { Clock } from '../../kernel/ports.ts'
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
import { judgeWrite, type VnodeEvent } from './put-core.ts'
import { checkWrite, place, timeoutMsDefault, type Cluster } from './request.ts'

export interface PutMachinery {
  readonly cluster: Cluster
  readonly transport: VnodeTransport
  readonly clock: Clock
  /** This node's name: it coordinates where it has a vnode of the list. */
  readonly node: string
  /** How long a coordinator on another node may be silent, ms. */
  readonly coordinatorMs?: number | undefined
}

/** Riak's `put_coordinator_failure_timeout`. */
const coordinatorMsDefault = 3_000

/**
 * @param makeObject - makes an object of the client's clock and its one value; called after the checks, as
 * the precommit hooks are in Riak; its errors are answered to the client.
 * @param dataOp - a change of a data type; the object's one value is then an empty one.
 * @returns the object as the vnodes that answered hold it.
 * @throws RiakError in Riak's words.
 */
export function runPut(
  machinery: PutMachinery,
  at: Bkey,
  makeObject: () => RiakObject,
  options: NodePutOptions,
  dataOp?: DataOp,
): Promise<RiakObject> {
  const { transport, clock, node, coordinatorMs = coordinatorMsDefault } = machinery
  const placed = place(machinery.cluster, at, options)
  const quorum = checkWrite(placed, options)
  const given: VnodePut = {
    at,
    object: makeObject(),
    settings: placed.settings,
    startedAt: gregorianSeconds(clock),
    isRepair: false,
    dataOp,
    isReceiptWanted: quorum.w > quorum.dw,
  }
  return new Promise((resolve, reject) => {
    let events: VnodeEvent[] = []
    let isDone = false
    // With a timeout of 0 the value is stored and the client is answered `timeout`; below 0 nothing begins.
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
      const entry = placed.preflist.find(
        ({ partition, node }) => partition === from.partition && node === from.node,
      )
      if (entry === undefined) return
      events.push({ from: entry, event })
      const verdict = judgeWrite(quorum, events)
      if (verdict.kind === 'error') fail(verdict.text)
      if (verdict.kind !== 'met') return
      end()
      const stored = events.flatMap(({ event }) => (event.kind === 'stored' ? [event.object] : []))
      resolve(reconcile(stored, placed.settings))
    }
    const spread = (to: readonly PreflistEntry[], put: VnodePut): void => {
      for (const vnode of to) transport.put(vnode, put, add)
    }
    /** @param silent - nodes that did not answer. */
    const coordinate = (silent: readonly string[]): void => {
      const preflist = placed.preflist.filter((entry) => !silent.includes(entry.node))
      const coordinator = preflist.find((entry) => entry.node === node) ?? preflist[0]
      // `checkWrite` has refused an empty list; if every node was silent, only the timeout remains.
      if (coordinator === undefined) return
      const others = placed.preflist.filter((entry) => entry !== coordinator)
      const otherReplicasOnNode = others.filter((entry) => entry.node === coordinator.node)
      const remote = others.filter((entry) => entry.node !== coordinator.node)
      const asked = [...silent, coordinator.node]
      let isGivenUp = false
      const passOn = (): void => {
        isGivenUp = true
        if (!isDone) coordinate(asked)
      }
      const mayBeSilent = coordinator.node !== node && dataOp === undefined
      const patience = mayBeSilent ? clock.after(coordinatorMs, passOn) : undefined
      transport.coordinate(coordinator, otherReplicasOnNode, given, (from, event) => {
        // Late answers of a coordinator that was replaced.
        if (isGivenUp) return
        patience?.cancel()
        const isCoordinator = from.partition === coordinator.partition
        if (isCoordinator && event.kind === 'failed') {
          const isLeft = preflist.some((entry) => !asked.includes(entry.node))
          if (isLeft && mayPassOn(given, event.reason)) {
            // Drops the events of the coordinator that failed.
            events = []
            passOn()
            return
          }
          fail(event.reason)
        }
        if (isCoordinator && event.kind === 'stored') {
          spread(remote, { ...given, object: event.object })
        }
        add(from, event)
      })
    }

    if (timeoutMs <= 0) fail('timeout')
    if (timeoutMs < 0) return
    if (options.asis === true) spread(placed.preflist, given)
    else coordinate([])
  })
}

/** The failure is the node's and another one may store the put. Not for data types: an increment might count twice. */
function mayPassOn(put: VnodePut, reason: string): boolean {
  return put.dataOp === undefined && /^(?:disk_failure|overload)\b/.test(reason)
}

/*
 * The conditions of a put: `if_none_match` (nothing is stored yet) and `if_not_modified`.
 *
 * Check-then-act, as in Riak: two conditional puts at once may both pass.
 *
 * Source: basho/riak_kv src/riak_kv_pb_object.erl.
 */

/** @throws RiakError `notfound`, `modified`, `match_found`. */
export async function checkConditions(
  get: (how: NodeGetOptions) => Promise<NodeGetResult>,
  vclock: Vclock,
  options: NodePutOptions,
): Promise<void> {
  const { timeoutMs, sloppyQuorum, nVal } = options
  const how = { timeoutMs, sloppyQuorum, nVal }
  if (options.ifNotModified === true) {
    const found = await get(how)
    if (found.kind !== 'found') throw new RiakError('notfound')
    if (!equalVclocks(found.object.vclock, vclock)) throw new RiakError('modified')
  }
  if (options.ifNoneMatch === true) {
    // Any failure of the read counts as "nothing there", timeouts included.
    const found = await get(how).catch(() => undefined)
    if (found?.kind === 'found') throw new RiakError('match_found')
  }
}
