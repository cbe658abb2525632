/** A simulated host with a Riak client, across crashes and restarts. `BlogServer` also runs a blog on it. */

import { assert } from '../../../common/errors.ts'
import { connectRiak } from '../../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../../riak/riak-kv.ts'
import type { CausalClock, RequestId } from './causality.ts'
import type { Host, Process } from './host.ts'
import type { Network } from './network.ts'
import { forceQuorums, type Quorums } from './quorums.ts'
import { riakConnections } from './riak-connection.ts'
import { ServerDown, type Server } from './system.ts'

export interface ClientHostOptions {
  readonly index: number
  readonly host: Host
  readonly network: Network
  readonly nodes: readonly string[]
  readonly quorums: Quorums | undefined
}

interface ClientProcess {
  readonly riak: RiakKv
}

export abstract class ClientHost<P extends ClientProcess = ClientProcess> {
  readonly name: string
  readonly host: Host
  readonly nodes: readonly string[]
  hasRestarted = false
  readonly #index: number
  readonly #open: (owner: Process) => Promise<P>
  #current: (P & { readonly owner: Process }) | undefined

  constructor({ host, nodes, index }: ClientHostOptions, open: (owner: Process) => Promise<P>) {
    this.name = host.name
    this.host = host
    this.nodes = nodes
    this.#index = index
    this.#open = open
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

  /** The latest process, which may have crashed. */
  get process(): P {
    assert(this.#current !== undefined, 'the process has started')
    return this.#current
  }

  /** False while the process is down or still starting. */
  get isReady(): boolean {
    return this.#current?.owner.isRunning() === true
  }

  /** Does nothing if the process is running. */
  async start(): Promise<void> {
    if (this.host.isRunning) return
    this.hasRestarted = this.#current !== undefined
    const owner = this.host.spawn()
    this.#current = { ...(await this.#open(owner)), owner }
  }

  nextRequestId(): RequestId {
    const server = this.#index
    const sequence = (this.host.causalClock[server] ?? 0) + 1
    this.host.causalClock = this.host.causalClock.with(server, sequence)
    return { server, sequence }
  }

  /**
   * Runs `work` in the host's process.
   * @throws ServerDown
   */
  run<T>(work: (process: P) => Promise<T>): Promise<T> {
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

/** Runs the user's own Riak code. It takes a server's place in steps and faults, but has no blog. */
export class StandaloneClient extends ClientHost implements Server {
  constructor(options: ClientHostOptions) {
    const { nodes, network, quorums } = options
    super(options, async (owner) => {
      const makeConnection = riakConnections(network.attach(owner))
      const riak = await connectRiak({ ...owner, nodes, mayStartDown: true, makeConnection })
      if (quorums !== undefined) forceQuorums(riak, quorums)
      return { riak }
    })
  }

  fetch(): Promise<never> {
    return this.store()
  }

  store(): Promise<never> {
    return Promise.reject(new Error(`${this.name} is a Riak client, not a blog server`))
  }
}
