/** Stores one bucket type of a blog in a `SmallCluster`, whose messages a test delivers in any order. */

import { utf8 } from '../../src/common/encoding/bytes.ts'
import type { Clock } from '../../src/common/ports.ts'
import type { RiakObject } from '../../src/embedded/objects/riak-object.ts'
import { decodeVclock, encodeVclock } from '../../src/embedded/objects/vclock.ts'
import type { CausalContext, Fetched, RiakKv } from '../../src/riak/riak-kv.ts'
import { fakeClock } from './fake-clock.ts'
import { interceptRiak } from './intercept-riak.ts'
import { SmallCluster } from './small-cluster.ts'

/** Picks one of `count` alternatives. 0 is the oldest message. */
export type Choose = (count: number) => number

export interface InterleavedReplicas {
  /** A client whose puts are coordinated by the given replica. */
  connect(coordinator: number): RiakKv
  /** Wall time stands still, and timers fire only while no message is in transit. */
  readonly clock: Clock
  /** Delivers messages until `work` ends. */
  run<T>(work: Promise<T>, choose?: Choose): Promise<T>
}

/** @param others - serves all other bucket types without delay. */
export async function interleaveReplicas(
  others: RiakKv,
  type: string,
): Promise<InterleavedReplicas> {
  // With four nodes, every key has its replicas on three different ones.
  const cluster = await SmallCluster.open({ nodes: ['a', 'b', 'c', 'd'] })
  const clock = fakeClock()
  const startMs = clock.nowMs()
  const messages: (() => void)[] = []
  cluster.carry = ({ kind }, deliver) =>
    kind === 'answer' ? deliver() : void messages.push(deliver)
  return {
    connect: (coordinator) =>
      interceptRiak(others, {
        async get(next, at) {
          if (at.type !== type) return next()
          const result = await cluster.get(at.key, { by: 'client' })
          return result.kind === 'found' ? toFetched(result.object) : undefined
        },
        async put(next, at, { value }, { context } = {}) {
          if (at.type !== type) return next()
          await new Promise<void>((arrive) => messages.push(arrive))
          const base = context && { vclock: decodeVclock(context), values: [] }
          const by = cluster.preflist(at.key)[coordinator]!.node
          return toFetched(await cluster.put(at.key, utf8(value), base, { by }))
        },
      }),
    clock: { ...clock, nowMs: () => startMs, afterTurn: (task) => queueMicrotask(task) },
    async run(work, choose = () => 0) {
      const state = { isDone: false }
      void Promise.allSettled([work]).then(() => (state.isDone = true))
      for (;;) {
        await new Promise(setImmediate)
        if (state.isDone) return work
        if (messages.length === 0) clock.advanceToNextTimer()
        else messages.splice(choose(messages.length), 1)[0]!()
      }
    },
  }
}

function toFetched({ vclock, values }: RiakObject): Fetched {
  const metadata = { contentType: 'application/json', indexes: [], userMeta: {}, lastModifiedMs: 0 }
  return {
    context: encodeVclock(vclock) as CausalContext,
    siblings: values.map(({ value, vtag, isTombstone }) => ({
      ...metadata,
      value,
      vtag,
      isTombstone,
    })),
  }
}
