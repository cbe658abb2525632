/** Blog servers that share one in-memory store and one virtual clock. */

import { onTestFinished } from 'vitest'

import { createApp, type AppDeps, type BlogApp } from '../../src/web/http/app.tsx'
import { OperationError } from '../../src/common/errors.ts'
import type { Blog } from '../../src/store/blog/blog.ts'
import { interceptRiak, type Hooks } from './intercept-riak.ts'
import type { MemoryRiakKv } from './memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak, recordingLog } from './open-blog.ts'
import { fakeClock, type FakeClock } from './fake-clock.ts'

export interface Server {
  readonly blog: Blog
  readonly app: BlogApp
  read(path: string): Promise<string>
  stop(): Promise<void>
}

const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'shared by all' }

/** Each app has two workers with this interval: state sync and page revalidation. */
const roundMs = 15_000

export class ServerGroup {
  readonly clock: FakeClock = fakeClock()
  /** Assign another store to simulate a restore from backup. */
  riak: MemoryRiakKv = memoryRiak(this.clock)
  /** Which requests fail. */
  outage: 'none' | 'queries' | 'all' = 'none'

  /** For each running server, how many of its workers wait for their next round. */
  readonly #servers = new Set<{ idleWorkers: number }>()

  /** Opens a blog without an HTTP app. @param skewMs - added to its wall clock. */
  openBlog(skewMs = 0): Promise<Blog> {
    const failIf = (isDown: boolean): void => {
      if (isDown) throw new OperationError('BLOG_UNAVAILABLE', 'no node is reachable')
    }
    const hooks: Hooks = {
      beforeGet: () => failIf(this.outage === 'all'),
      beforeQuery: () => failIf(this.outage !== 'none'),
    }
    const riak = interceptRiak(() => this.riak, hooks)
    const clock = { ...this.clock, nowMs: () => this.clock.nowMs() + skewMs }
    return blogOn(riak, { clock, isSingleNode: false })
  }

  async start(deps: Partial<AppDeps> = {}): Promise<Server> {
    const blog = deps.blog ?? (await this.openBlog())
    const state = { idleWorkers: 0 }
    this.#servers.add(state)
    const after: FakeClock['after'] = (delayMs, task) => {
      const workers = Number(delayMs === roundMs)
      state.idleWorkers += workers
      return this.clock.after(delayMs, () => {
        state.idleWorkers -= workers
        task()
      })
    }
    const app = createApp({
      blog,
      clock: { ...this.clock, after },
      log: recordingLog(),
      config,
      ...deps,
    })
    await app.start()
    const stop = () => {
      this.#servers.delete(state)
      return this.run(app.close().then(() => blog.stop()))
    }
    onTestFinished(stop)
    return { blog, app, stop, read: async (path) => (await app.request(path)).text() }
  }

  /** Advances the clock, and lets the store respond after each step. */
  async advance(ms: number, stepMs = 250): Promise<void> {
    for (let left = ms; left > 0; left -= stepMs) {
      this.clock.advance(Math.min(left, stepMs))
      for (let turn = 0; turn < 30; turn++) await new Promise(setImmediate)
    }
  }

  /** Advances the clock in steps of 15 s, and waits for the background work of each. */
  async runWorkers(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= roundMs) {
      this.clock.advance(roundMs)
      while ([...this.#servers].some(({ idleWorkers }) => idleWorkers < 2))
        await new Promise(setImmediate)
    }
  }

  /** Advances the clock until the work is done. */
  async run<T>(work: Promise<T>, stepMs = 5): Promise<T> {
    const state = { isDone: false }
    const finish = () => (state.isDone = true)
    work.then(finish, finish)
    while (!state.isDone) await this.advance(stepMs)
    return work
  }

  /** @returns the id of the new post. */
  async publish(blog: Blog, title: string, tags: readonly string[] = []): Promise<string> {
    const input = { title, tags, status: 'published' } as const
    const { post } = await this.run(blog.posts.create(input, { by: 'ann' }))
    await this.run(blog.settle())
    return post.id
  }

  async save(blog: Blog, id: string, input: Parameters<Blog['posts']['save']>[1]): Promise<void> {
    await this.run(blog.posts.save(id, input, { ifMatch: '*', mode: 'change', by: 'ann' }))
    await this.run(blog.settle())
  }
}
