/** A blog server on a simulated host, across crashes and restarts. */

import { assert } from '../../kernel/errors.ts'
import type { Blog } from '../../store/blog/blog.ts'
import { startBlogProcess, type BlogPorts, type BlogProcess } from './blog-process.ts'
import type { CausalClock, RequestId } from './causality.ts'
import type { Host, Process } from './host.ts'
import type { Network } from './network.ts'
import { mountFile } from './storage.ts'
import { blogUrl, ServerDown, type Server } from './system.ts'

export interface ServerOptions extends Pick<
  BlogPorts,
  'nodes' | 'services' | 'quorums' | 'runsWorkers' | 'servesAdditionalSites'
> {
  readonly index: number
  readonly host: Host
  readonly network: Network
  readonly onOpen: (blog: Blog, server: BlogServer) => void
}

export class BlogServer implements Server {
  readonly name: string
  readonly host: Host
  readonly nodes: readonly string[]
  hasRestarted = false
  readonly #options: ServerOptions
  readonly #files = new Map<string, Uint8Array>()
  #current: (BlogProcess & { readonly owner: Process }) | undefined

  constructor(options: ServerOptions) {
    this.name = options.host.name
    this.host = options.host
    this.nodes = options.nodes
    this.#options = options
  }

  get causalClock(): CausalClock {
    return this.host.causalClock
  }

  set causalClock(clock: CausalClock) {
    this.host.causalClock = clock
  }

  get wallClockMs(): number {
    return this.host.wallClockMs
  }

  /** The store of the latest process, which may have crashed. */
  get blog(): Blog {
    assert(this.#current !== undefined, 'the server has started')
    return this.#current.blog
  }

  /** False while the server is down or still starting. */
  get isReady(): boolean {
    return this.#current?.owner.isRunning() === true
  }

  /** Does nothing if the server is running. */
  async start(): Promise<void> {
    if (this.host.isRunning) return
    this.hasRestarted = this.#current !== undefined
    const owner = this.host.spawn()
    const started = await startBlogProcess({
      ...this.#options,
      ...owner,
      network: this.#options.network.attach(owner),
      file: (name) => mountFile(this.#files, name, owner),
      onOpen: (blog) => this.#options.onOpen(blog, this),
    })
    this.#current = { ...started, owner }
  }

  /** Empties the data folder of a stopped server. */
  deleteFiles(): void {
    this.#files.clear()
  }

  nextRequestId(): RequestId {
    const { index: server } = this.#options
    const sequence = (this.host.causalClock[server] ?? 0) + 1
    this.host.causalClock = this.host.causalClock.with(server, sequence)
    return { server, sequence }
  }

  fetch(path: string, init: RequestInit): Promise<readonly [Response, string]> {
    return this.run(async ({ fetch }) => {
      const response = await fetch(new Request(blogUrl + path, init))
      return [response, await response.text()]
    })
  }

  store<T>(work: (blog: Blog) => Promise<T>): Promise<T> {
    return this.run(({ blog }) => work(blog))
  }

  /** Runs `work` in the server's process. @throws ServerDown */
  run<T>(work: (process: BlogProcess) => Promise<T>): Promise<T> {
    const current = this.#current
    return new Promise((resolve, reject) => {
      const fail = (): void => reject(new ServerDown(`${this.host.name} is down`))
      if (current?.owner.isRunning() !== true) return fail()
      current.owner.onCrash.add(fail)
      work(current)
        .finally(() => current.owner.onCrash.delete(fail))
        .then(resolve, reject)
    })
  }
}
