/** A blog server on a simulated host, across crashes and restarts. */

import { startBlogProcess, type BlogPorts, type BlogProcess } from './blog-process.ts'
import type { RequestId } from './causality.ts'
import type { Host, Process } from './host.ts'
import type { Network } from './network.ts'
import { mountFile } from './storage.ts'

/** The server was not running, or crashed before it responded. */
export class ServerDown extends Error {}

export interface ServerOptions extends Pick<BlogPorts, 'nodes' | 'services'> {
  readonly index: number
  readonly host: Host
  readonly network: Network
}

export class BlogServer {
  readonly host: Host
  readonly nodes: readonly string[]
  /** A restart empties its caches. */
  hasRestarted = false
  readonly #options: ServerOptions
  readonly #files = new Map<string, Uint8Array>()
  #current: (BlogProcess & { readonly owner: Process }) | undefined

  constructor(options: ServerOptions) {
    this.host = options.host
    this.nodes = options.nodes
    this.#options = options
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
    })
    this.#current = { ...started, owner }
  }

  /** Advances the host's causal clock for a request that is about to start. */
  nextRequestId(): RequestId {
    const { index: server } = this.#options
    const sequence = (this.host.causalClock[server] ?? 0) + 1
    this.host.causalClock = this.host.causalClock.with(server, sequence)
    return { server, sequence }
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
