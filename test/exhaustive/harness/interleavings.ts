/**
 * Enumerates, depth first, the orders in which Riak can serve the requests of concurrent actors. Each order runs from
 * the start in a new world, so a race must be deterministic.
 *
 * Source: Musuvathi, Qadeer 2007, "Iterative context bounding for systematic testing of multithreaded programs".
 */

import assert from 'node:assert/strict'
import { appendFileSync } from 'node:fs'

import { OperationError } from '../../../src/common/errors.ts'
import type { Connection, RiakRequest } from './connection.ts'
import type { World } from './world.ts'

export interface Actor {
  readonly name: string
  /** Each actor needs its own server. */
  readonly server: Connection
  readonly run: () => Promise<unknown>
}

export interface Race {
  readonly world: World
  readonly actors: readonly Actor[]
  /** Selects the requests whose order matters. Others are served immediately. */
  readonly isShared: (request: RiakRequest) => boolean
  /** Asserts what must hold after every request. */
  readonly checkStep?: () => void | Promise<void>
  /** Asserts what must hold once all actors have finished. */
  readonly checkEnd: () => Promise<void>
}

export interface Bounds {
  /** How often an order may switch away from an actor that has a request waiting, or reorder one actor's requests. */
  readonly preemptions: number
  /** Any one request may fail, or any one put may lose its response. */
  readonly hasFault?: boolean
  /** This much time may pass at any one point. Otherwise time passes only while no request is waiting. */
  readonly pauseMs?: number
}

type Outcome = 'succeeds' | 'fails' | 'loses its response'

interface WaitingRequest {
  readonly actor: Actor
  readonly request: RiakRequest
  readonly resume: (outcome: Outcome) => void
}

const tickMs = 5
const idleMsMax = 60_000

/** The path from the root of the search tree to the current order. */
class SearchPath {
  readonly #choices: { index: number; readonly count: number }[] = []
  #depth = 0

  choose<T>(options: readonly T[]): T {
    const choice = (this.#choices[this.#depth++] ??= { index: 0, count: options.length })
    assert.equal(options.length, choice.count, 'the race is not deterministic')
    return options[choice.index]!
  }

  /** Moves to the next order. @returns false if there is none. */
  backtrack(): boolean {
    this.#depth = 0
    this.#choices.length = this.#choices.findLastIndex(({ index, count }) => index + 1 < count) + 1
    const last = this.#choices.at(-1)
    if (last) last.index++
    return last !== undefined
  }
}

const advance = (world: World, ms: number): Promise<void> => world.step(() => Promise.resolve(), ms)

/** Adds the actor's shared requests to `waiting` instead of serving them. @returns a function that undoes this. */
function holdRequests(actor: Actor, { isShared }: Race, waiting: Set<WaitingRequest>): () => void {
  const serve = actor.server.intercept
  actor.server.intercept = async (request) => {
    if (!isShared(request)) return serve(request)
    const outcome = await new Promise<Outcome>((resolve) => {
      waiting.add({ actor, request, resume: resolve })
    })
    if (outcome === 'fails') throw new OperationError('BLOG_UNAVAILABLE', 'no node can be reached')
    const response = await serve(request)
    if (outcome === 'succeeds') return response
    throw new OperationError('BLOG_TIMEOUT', 'no response in time', 'indefinite')
  }
  return () => void (actor.server.intercept = serve)
}

/** Makes the choices of one order, within the bounds. */
class Scheduler {
  readonly trace: string[] = []
  readonly waiting = new Set<WaitingRequest>()
  readonly #path: SearchPath
  readonly #remaining: { preemptions: number; hasFault: boolean; pauseMs: number }
  #current: Actor | undefined

  constructor(path: SearchPath, bounds: Bounds) {
    this.#path = path
    this.#remaining = { hasFault: false, pauseMs: 0, ...bounds }
  }

  /** Serves one waiting request, or pauses. @returns the time that passes. */
  next(): number {
    const remaining = this.#remaining
    const { pauseMs } = remaining
    if (pauseMs > 0 && this.#path.choose([false, true])) {
      remaining.pauseMs = 0
      this.trace.push(`${pauseMs} ms pass`)
      return pauseMs
    }
    const { actor, request, resume } = this.#takeRequest()
    const outcomes: Outcome[] = ['succeeds']
    if (remaining.hasFault) outcomes.push('fails')
    if (remaining.hasFault && request.kind === 'put') outcomes.push('loses its response')
    const outcome = this.#path.choose(outcomes)
    remaining.hasFault &&= outcome === 'succeeds'
    this.trace.push(`${actor.name}: ${request.kind} ${request.at.key} ${outcome}`)
    resume(outcome)
    return 0
  }

  #takeRequest(): WaitingRequest {
    const all = [...this.waiting]
    const oldest = all.filter((one) => one === all.find(({ actor }) => actor === one.actor))
    const own = oldest.filter(({ actor }) => actor === this.#current)
    const inOrder = own.length > 0 ? own : oldest
    const next = this.#path.choose(this.#remaining.preemptions > 0 ? all : inOrder)
    if (!inOrder.includes(next)) this.#remaining.preemptions--
    this.#current = next.actor
    this.waiting.delete(next)
    return next
  }
}

async function runOrder(race: Race, scheduler: Scheduler): Promise<void> {
  const { world, actors } = race
  const { waiting } = scheduler
  const restores = actors.map((actor) => holdRequests(actor, race, waiting))
  const results = actors.map(({ run }) => run())
  const state = { isDone: false, idleMs: 0 }
  void Promise.allSettled(results).then(() => (state.isDone = true))
  await advance(world, 0)
  while (!state.isDone || waiting.size > 0) {
    if (waiting.size > 0) {
      await advance(world, scheduler.next())
      await race.checkStep?.()
    } else {
      assert.ok((state.idleMs += tickMs) < idleMsMax, 'an actor never finishes')
      await advance(world, tickMs)
    }
  }
  for (const restore of restores) restore()
  await Promise.all(results)
  await race.checkEnd()
}

/** @returns the number of orders. @throws Error with the requests of the first order that fails a check. */
export async function checkInterleavings(
  title: string,
  bounds: Bounds,
  setUp: () => Race | Promise<Race>,
): Promise<number> {
  const path = new SearchPath()
  let count = 0
  do {
    const scheduler = new Scheduler(path, bounds)
    await runOrder(await setUp(), scheduler).catch((cause: unknown) => {
      throw new Error([`${String(cause)}, after:`, ...scheduler.trace].join('\n  '), { cause })
    })
    count++
  } while (path.backtrack())
  const { CASE_LOG: logFile } = process.env
  if (logFile !== undefined) appendFileSync(logFile, `${title}\t${count} orders\tpassed\n`)
  return count
}
