/** The servers and the virtual time of one case. No background job runs unless a request starts it. */

// Otherwise virtual time passes while zlib waits for a thread.
import '../../../src/testing/simulator/world/synchronous-zlib.ts'

import { setImmediate as nextTurn } from 'node:timers/promises'

import { createApp, type BlogApp } from '../../../src/web/http/app.tsx'
import type { Clock } from '../../../src/common/ports.ts'
import { cheapPasswords } from '../../../src/testing/simulator/world/cheap-passwords.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { assembleBlog } from '../../../src/store/open-blog.ts'
import { scriptedCheck } from '../../support/spam-checks.ts'
import { connect, type Connection, type Interceptor } from './connection.ts'
import type { Store } from './store.ts'

export const publicUrl = 'https://blog.example'
export const secret = 'a secret of tests'

/** Every step takes this long, however long its real I/O takes. Longer timeouts therefore never end during a step. */
const stepMs = 4_500
const realStepMsMax = 60_000
export const log = { write: () => undefined }

export class Server implements Connection {
  intercept: Interceptor
  changedAtMs = 0
  readonly clock: Clock
  readonly blog: Blog
  #app: BlogApp | undefined
  #isDegraded = false

  constructor(store: Store, clock: Clock, seed: number) {
    this.intercept = (request) => request.runOn(store)
    this.clock = clock
    this.blog = assembleBlog({
      riak: connect(this, clock),
      clock,
      log,
      random: seededRandom(seed),
      passwords: cheapPasswords(),
      site: 'blog',
      url: publicUrl,
    })
    // The sweep needs it before `app` is created.
    this.blog.comments.setIdSecret(secret)
  }

  get isDegraded(): boolean {
    return this.#isDegraded
  }

  set isDegraded(value: boolean) {
    if (value !== this.#isDegraded) this.changedAtMs = this.clock.monotonicMs()
    this.#isDegraded = value
  }

  /** Created on first use, because it costs as much as the rest of a case. */
  get app(): BlogApp {
    return (this.#app ??= createApp({
      blog: this.blog,
      clock: this.clock,
      log,
      spam: { check: scriptedCheck(), mode: 'act' },
      sendEmail: () => Promise.resolve(),
      webhookClient: { isBlocked: () => Promise.resolve(false), post: () => Promise.resolve(204) },
      config: { publicUrl, trustProxy: 0, secret, sendsMail: true },
    }))
  }
}

export class World {
  readonly store: Store
  readonly #startMs: number
  readonly #timers = new Set<{ readonly atMs: number; readonly task: () => void }>()
  #elapsedMs = 0
  #seed: number

  constructor(store: Store, startMs: number, seed = 0) {
    this.store = store
    this.#startMs = startMs
    this.#seed = seed
  }

  /** A world without servers on a copy of the data, a minute later. */
  fork(): World {
    return new World(this.store.clone(), this.#startMs + this.#elapsedMs + 60_000, this.#seed)
  }

  /** @param skewMs - how far its clock is ahead. */
  startServer(skewMs = 0, seed = ++this.#seed): Server {
    return new Server(this.store, this.createClock(skewMs), seed)
  }

  createClock(skewMs: number): Clock {
    const after: Clock['after'] = (delayMs, task) => {
      const timer = { atMs: this.#elapsedMs + delayMs, task }
      this.#timers.add(timer)
      return { cancel: () => void this.#timers.delete(timer) }
    }
    return {
      nowMs: () => Math.floor(this.#startMs + this.#elapsedMs + skewMs),
      monotonicMs: () => this.#elapsedMs,
      after,
      afterTurn: (task) => void after(0, task),
    }
  }

  /** Runs the work, and whatever it leaves running in the background, for `durationMs` of virtual time. */
  async step<T>(work: () => Promise<T>, durationMs = stepMs): Promise<T> {
    const endMs = this.#elapsedMs + durationMs
    const realEndMs = Date.now() + realStepMsMax
    const state = { isDone: false }
    const result = work()
    void Promise.allSettled([result]).then(() => (state.isDone = true))
    do {
      await nextTurn()
      if (Date.now() > realEndMs) throw new Error(`a step needs over ${durationMs} virtual ms`)
    } while (this.#runNextTimer(endMs) || !state.isDone)
    this.#elapsedMs = endMs
    return result
  }

  wait(durationMs: number): Promise<void> {
    return this.step(() => Promise.resolve(), durationMs)
  }

  #runNextTimer(endMs: number): boolean {
    const [next] = [...this.#timers].sort((a, b) => a.atMs - b.atMs)
    if (next === undefined || next.atMs > endMs) return false
    this.#timers.delete(next)
    this.#elapsedMs = next.atMs
    next.task()
    return true
  }
}
