/** The system under test, as workloads see it. `World` simulates one; `ringpost chaos` drives real processes. */

import { assert } from '../../../common/errors.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import type { CausalClock, RequestId } from './causality.ts'

export const blogUrl = 'https://blog.example.org'
export const sessionSecret = 'the session secret of a simulation'

/** The server was not running, or crashed before it responded. */
export class ServerDown extends Error {}

/** An object of the first site. */
export interface ObjectRef {
  readonly type: 'posts' | 'slugs' | 'tokens'
  readonly key: string
}

export interface Server {
  readonly name: string
  /** Covers every request that can have influenced this server. */
  causalClock: CausalClock
  /** Its wall clock, if that is simulated. */
  readonly wallClockMs?: number
  /** A restart empties the server's caches. */
  readonly hasRestarted: boolean
  /** Advances the causal clock for a request that is about to start. */
  nextRequestId(): RequestId
  /** @throws ServerDown */
  fetch(path: string, init: RequestInit): Promise<readonly [response: Response, body: string]>
  /**
   * Calls the store directly, as a command does.
   * @throws ServerDown
   */
  store<T>(work: (blog: Blog) => Promise<T>): Promise<T>
}

export abstract class System<S extends Server = Server> {
  abstract readonly scheduler: { readonly nowMs: number; sleep(ms: number): Promise<void> }
  /** How long nodes and servers may take to notice a change of connectivity. A request may time out meanwhile. */
  abstract readonly failureDetectionMs: number
  readonly servers: S[] = []
  /** When connectivity last changed: a partition, a crash, a lost message, or the recovery from one. */
  disruptedAtMs: number = -Infinity
  /** Whether a server's clock has been off by days. */
  hasClockJumped = false
  /** Whether all wall clocks have skipped ahead. A server that cannot read a node's clock ignores that as a jump of its own. */
  hasSkippedTime = false

  /** Whether the availability guarantee currently applies to requests on this server. */
  abstract mustBeAvailable(server: S): boolean
  /** Whether this server may currently report an object that a step has created as missing. */
  abstract mayLookAbsent(server: S, object: ObjectRef): boolean
  /** Ends every fault. */
  abstract recover(): Promise<void>

  /** The hosts that send requests to Riak, and on which steps and checks run. */
  get clientHosts(): readonly Server[] {
    return this.servers
  }

  clientHost(index: number): Server {
    const host = this.clientHosts[index]
    assert(host !== undefined, 'the plan names an existing host')
    return host
  }

  server(index: number): S {
    const server = this.servers[index]
    assert(server !== undefined, 'the plan names an existing server')
    return server
  }

  noteDisruption(durationMs = 0): void {
    this.disruptedAtMs = Math.max(this.disruptedAtMs, this.scheduler.nowMs + durationMs)
  }
}
