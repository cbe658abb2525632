/**
 * A mock three-node Riak cluster for failure and recovery tests: three named listeners in front of one store.
 *
 *     127.0.0.1:a ─ c1 ┐ each can be stopped, killed, frozen, slowed and restored
 *     127.0.0.1:b ─ c2 ├─▶ trio-rules.ts (responses of a degraded cluster) ─▶ one embedded node
 *     127.0.0.1:c ─ c3 ┘
 *
 * From one seed, it simulates:
 * - refused and reset connections, and unresponsive or slow nodes
 * - a node that listens before its KV service has started
 * - false not-founds, at the default quorum and at r=1 notfound_ok=false, during and shortly after an outage
 * - writes that are stored but report an unmet quorum
 * - timeouts for keys with two replicas on an unresponsive node
 * - timeouts for missing keys read with notfound_ok=false, which waits for all three replicas
 * - fallbacks in preflists, and queries with insufficient vnodes
 *
 * It does not simulate replication. Reads are never stale, there is no handoff, and a put after a false not-found
 * creates a sibling immediately.
 *
 * Source: captures/quorum of a Riak 3.2.3.
 */

import { bucketTypes } from '../../buckets/bucket-types.ts'
import { ringpostModule, ringpostModuleName } from '../../mapreduce/ringpost-mapreduce.ts'
import { startPbListener, type PbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import { openRiakNode, type EmbeddedRiakNode, type RiakNode } from '../../src/embedded/node/node.ts'
import { RiakError } from '../../src/embedded/objects/requests.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { Clock, Log } from '../../src/common/ports.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { messageCodes } from '../../src/riak/protocol/messages.ts'
import { withType } from './open-embedded.ts'
import { TrioRules, type FaultCounts, type TrioRulesOptions } from './trio-rules.ts'
import { faultyNetwork } from './faulty-network.ts'

export interface TrioNode {
  readonly name: string
  /** `127.0.0.1:port`, stable across restarts. */
  readonly address: string
  readonly connections: number
  /** Finishes requests in flight, then refuses connections. */
  stop(): Promise<void>
  /** Resets all connections immediately and refuses new ones. */
  kill(): Promise<void>
  /** Accepts connections but never responds, like a suspended process or a network that drops packets. */
  freeze(): void
  /** Delays every chunk of data. 0 removes the delay. */
  slow(ms: number): void
  /** Recovers from any of these faults. */
  recover(): Promise<void>
}

export interface RiakTrio {
  readonly nodes: readonly [TrioNode, TrioNode, TrioNode]
  /** The addresses in `RIAK_NODES` format. */
  readonly addresses: string
  /** The underlying node, without faults. */
  readonly store: EmbeddedRiakNode
  readonly faultCounts: Readonly<FaultCounts>
  readonly isTroubled: boolean
  close(): Promise<void>
}

export type TrioOptions = Partial<Omit<TrioRulesOptions, 'names' | 'nowMs'>>

const names = ['c1@127.0.0.1', 'c2@127.0.0.1', 'c3@127.0.0.1'] as const
const silentLog: Log = { write: () => undefined }
/** Riak's default request timeout. */
const timeoutMsDefault = 60_000

/** Creates one named node in front of the shared store. While `isStarting`, it listens but has no services. */
function createMemberNode(
  store: EmbeddedRiakNode,
  name: string,
  deps: { readonly rules: TrioRules; readonly clock: Clock; readonly isStarting: () => boolean },
): RiakNode {
  const { rules, clock, isStarting } = deps
  const assertStarted = (code: number): void => {
    if (isStarting()) throw new RiakError(`Unknown message code: ${code}`)
  }
  const waitForTimeout = async (timeoutMs: number | undefined): Promise<RiakError> => {
    await new Promise<void>((resolve) => clock.after(timeoutMs ?? timeoutMsDefault, resolve))
    return new RiakError('timeout')
  }
  return {
    name,
    version: store.version,
    mapReduce: store.mapReduce,
    async get(of, key, options) {
      assertStarted(messageCodes.RpbGetReq)
      const unmet = rules.checkPrimaries(of, key, options)
      if (unmet !== undefined) throw new RiakError(unmet)
      const outcome = rules.read(of, key, options)
      if (outcome === 'timeout') throw await waitForTimeout(options.timeoutMs)
      const result = await store.get(of, key, options)
      // A missing object cannot produce a false not-found.
      if (result.kind === 'notfound') {
        // With no value to return, this read waits for every replica.
        if (outcome === 'silent absence') throw await waitForTimeout(options.timeoutMs)
        return result
      }
      if (outcome === 'notfound') return { kind: 'notfound' }
      if (outcome === 'unsatisfied') throw new RiakError('{r_val_unsatisfied,1,0}')
      rules.fetched(of, key)
      return result
    },
    async put(of, key, content, options) {
      assertStarted(messageCodes.RpbPutReq)
      const outcome = key === undefined ? 'as it is' : rules.write(of, key, options)
      const stored = await store.put(of, key, content, options)
      if (outcome === 'stored, timeout') throw await waitForTimeout(options.timeoutMs)
      if (outcome === 'stored, unmet') throw new RiakError('{w_val_unsatisfied,2,1}')
      return stored
    },
    async *index(query) {
      assertStarted(messageCodes.RpbIndexReq)
      const coverage = rules.coverage()
      if (coverage === 'silent') throw await waitForTimeout(query.timeoutMs)
      if (coverage === 'too few') throw new RiakError('{error,insufficient_vnodes_available}')
      return yield* store.index(query)
    },
    preflist: (of, key) => {
      assertStarted(messageCodes.RpbGetBucketKeyPreflistReq)
      return rules.preflist(of, key).map(({ partition, node, role }) => {
        return { partition, node, isPrimary: role === 'primary' }
      })
    },
    update: (...args) => store.update(...args),
    delete: (...args) => store.delete(...args),
    listKeys: (...args) => store.listKeys(...args),
    listBuckets: (...args) => store.listBuckets(...args),
    buckets: store.buckets,
    stats: () => ({ ...store.stats(), nodename: name }),
    stop: () => Promise.resolve(),
  }
}

async function openMember(
  store: EmbeddedRiakNode,
  name: string,
  deps: { readonly rules: TrioRules; readonly clock: Clock; readonly startMs: number },
): Promise<TrioNode> {
  const { rules, clock } = deps
  let startedMs = 0
  const isStarting = (): boolean => clock.monotonicMs() < startedMs
  const node = createMemberNode(store, name, { rules, clock, isStarting })
  const network = faultyNetwork()
  const listen = (port: number): Promise<PbListener> =>
    startPbListener({ node, network, clock, log: silentLog, host: '127.0.0.1', port })
  let listener: PbListener | undefined = await listen(0)
  const { port } = listener
  const close = async (): Promise<void> => {
    const open = listener
    listener = undefined
    if (open === undefined) return
    rules.lost(name)
    await open.close()
  }
  return {
    name,
    address: `127.0.0.1:${port}`,
    get connections() {
      return network.connections
    },
    stop: close,
    kill: async () => {
      network.resetAll()
      await close()
    },
    freeze: () => {
      rules.fellSilent(name)
      network.freeze()
    },
    slow: (ms) => network.delay(ms),
    recover: async () => {
      network.delay(0)
      if (listener === undefined) {
        startedMs = clock.monotonicMs() + deps.startMs
        listener = await listen(port)
      }
      rules.returned(name)
      network.thaw()
    },
  }
}

/**
 * @param options - the defaults follow the captures: recovery takes 130 s, and an unresponsive node is detected after
 *   60 s.
 */
export async function openRiakTrio(options: TrioOptions = {}): Promise<RiakTrio> {
  const clock = systemClock()
  const { seed = 1, startMs = 300 } = options
  const store = await openRiakNode({
    name: names[0],
    disk: new MemoryDisk(),
    clock,
    random: seededRandom(seed),
    log: silentLog,
    modules: new Map([[ringpostModuleName, ringpostModule]]),
  })
  for (const { type, props } of bucketTypes) await withType(store, type, { ...props })
  const rules = new TrioRules({
    returnMs: 130_000,
    falseShare: 0.1,
    unmetShare: 0.02,
    tickMs: 60_000,
    startMs,
    ...options,
    seed,
    names,
    nowMs: () => clock.monotonicMs(),
  })
  const [first, second, third] = names
  const open = (name: string): Promise<TrioNode> =>
    openMember(store, name, { rules, clock, startMs })
  const nodes = [await open(first), await open(second), await open(third)] as const
  return {
    nodes,
    addresses: nodes.map(({ address }) => address).join(','),
    store,
    faultCounts: rules.counts,
    get isTroubled() {
      return rules.isTroubled
    },
    close: async () => {
      for (const node of nodes) {
        await node.recover()
        await node.stop()
      }
      await store.stop()
    },
  }
}
