/**
 * Three replicas of one bucket type, whose messages a test delivers in any order. As in Riak, a get returns the merge
 * of the first two responses, and a put is stored by a coordinator, whose object is then sent to the other replicas. The
 * third replica may lag indefinitely.
 */

import type { Clock } from '../../src/common/ports.ts'
import type { CausalContext, Fetched, RiakKv, Sibling } from '../../src/riak/riak-kv.ts'

/** The indexes of the puts that a replica has received. */
type Version = readonly number[]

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
export function interleaveReplicas(others: RiakKv, type: string): InterleavedReplicas {
  const puts: { readonly sibling: Sibling; readonly replaces: Version }[] = []
  const stored = new Map<string, Version>()
  const messages: (() => void)[] = []
  const timers = new Set<{ readonly atMs: number; readonly task: () => void }>()
  const otherCalls = new Set<Promise<unknown>>()
  let elapsedMs = 0

  const send = (replica: number, key: string, version: Version = []): Promise<Version> =>
    new Promise((resolve) => {
      messages.push(() => {
        const at = `${replica % 3}/${key}`
        const merged = [...new Set([...(stored.get(at) ?? []), ...version])]
        stored.set(at, merged)
        resolve(merged)
      })
    })

  function toFetched(responses: readonly Version[]): Fetched | undefined {
    const version = [...new Set(responses.flat())].sort((a, b) => a - b)
    const replaced = new Set(version.flatMap((put) => puts[put]!.replaces))
    const siblings = version.flatMap((put) => (replaced.has(put) ? [] : puts[put]!.sibling))
    const context = new TextEncoder().encode(JSON.stringify(version)) as unknown as CausalContext
    return siblings.length === 0 ? undefined : { context, siblings }
  }

  const createClient = (coordinator: number): Pick<RiakKv, 'get' | 'put'> => ({
    async get({ key }) {
      const [a, b, c] = [send(0, key), send(1, key), send(2, key)]
      return toFetched(
        await Promise.race(
          [
            [a, b],
            [a, c],
            [b, c],
          ].map((pair) => Promise.all(pair)),
        ),
      )
    },
    async put({ key }, content, { context } = {}) {
      const replaces = context ? (JSON.parse(new TextDecoder().decode(context)) as Version) : []
      const index = puts.length
      const metadata = { indexes: [], userMeta: {}, isTombstone: false, lastModifiedMs: 0 }
      puts.push({ sibling: { ...metadata, ...content, vtag: String(index) }, replaces })
      const local = await send(coordinator, key, [...replaces, index])
      return toFetched([await Promise.race([1, 2].map((n) => send(coordinator + n, key, local)))])
    },
  })

  async function waitUntilBlocked(): Promise<void> {
    do {
      await Promise.allSettled(otherCalls)
      await new Promise(setImmediate)
    } while (otherCalls.size > 0)
  }

  function fireNextTimer(): void {
    const [timer] = [...timers].sort((a, b) => a.atMs - b.atMs)
    if (timer === undefined) return
    timers.delete(timer)
    elapsedMs = timer.atMs
    timer.task()
  }

  return {
    connect: (coordinator) =>
      new Proxy(others, {
        get(target, name) {
          const member: unknown = Reflect.get(target, name, target)
          if (typeof member !== 'function') return member
          return (...args: readonly ({ readonly type?: string } | undefined)[]): unknown => {
            if ((name === 'get' || name === 'put') && args[0]?.type === type)
              return Reflect.apply(createClient(coordinator)[name], undefined, args)
            const result: unknown = member.apply(target, args)
            const call = Promise.allSettled([result])
            otherCalls.add(call)
            void call.then(() => otherCalls.delete(call))
            return result
          }
        },
      }),
    clock: {
      nowMs: () => Date.parse('2026-02-03T04:05:06Z'),
      monotonicMs: () => elapsedMs,
      afterTurn: (task) => queueMicrotask(task),
      after(delayMs, task) {
        const timer = { atMs: elapsedMs + delayMs, task }
        timers.add(timer)
        return { cancel: () => void timers.delete(timer) }
      },
    },
    async run(work, choose = () => 0) {
      const state = { isDone: false }
      void Promise.allSettled([work]).then(() => (state.isDone = true))
      for (;;) {
        await waitUntilBlocked()
        if (state.isDone) return work
        if (messages.length === 0) fireNextTimer()
        else messages.splice(choose(messages.length), 1)[0]!()
      }
    },
  }
}
