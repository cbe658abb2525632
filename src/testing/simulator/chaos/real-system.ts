/** Blog server processes on a real cluster, in real time. */

import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'

import type { Terminal } from '../../../common/terminal/terminal.ts'
import type { Fault } from '../model/timeline.ts'
import type { RequestId } from '../world/causality.ts'
import { blogUrl, System } from '../world/system.ts'
import type { Cluster } from './clusters.ts'
import { remedies, type ScheduledFault } from './fault-schedule.ts'
import { RealServer } from './real-server.ts'

export interface RealSystemOptions {
  readonly cluster: Cluster
  readonly servers: number
  /** The node that will be partitioned, counted from 1. */
  readonly isolatedNode: number | undefined
  readonly site: string
  readonly folder: string
  readonly failureDetectionMs: number
  readonly terminal: Terminal
  /** Aborts the run. */
  readonly signal: AbortSignal
}

export class RealSystem extends System<RealServer> {
  readonly scheduler: System['scheduler']
  readonly failureDetectionMs: number
  readonly #cluster: Cluster
  #fault: ScheduledFault | undefined
  #isChanging = false
  #requests = 0

  constructor(options: RealSystemOptions) {
    super()
    const { cluster, isolatedNode, signal, terminal } = options
    this.#cluster = cluster
    this.failureDetectionMs = options.failureDetectionMs
    this.scheduler = {
      get nowMs() {
        return Math.round(performance.now())
      },
      // Pending sleeps are abandoned after an abort.
      sleep: (ms) =>
        setTimeout(Math.max(0, ms), undefined, { signal }).catch(
          () => new Promise(() => undefined),
        ),
    }
    const shared = {
      ...cluster.credentials,
      RINGPOST_SITE: options.site,
      RINGPOST_URL: blogUrl,
      SESSION_SECRET: randomBytes(32).toString('hex'),
      TRUST_PROXY: '1',
    }
    for (let number = 1; number <= options.servers; number++) {
      // The last server uses only the isolated node, and the others avoid it, so both sides of the partition get writes.
      const nodes = cluster.nodes.filter(
        (_, index) =>
          isolatedNode === undefined ||
          (index + 1 === isolatedNode) === (number === options.servers),
      )
      const name = `s${number}`
      const variables = { ...shared, RINGPOST_DATA: join(options.folder, name) }
      this.servers.push(
        new RealServer({
          name,
          nodes,
          variables,
          terminal,
          signal,
          nextRequestId: () => this.#nextRequestId(),
        }),
      )
    }
  }

  mustBeAvailable({ nodes }: RealServer): boolean {
    const stopped =
      this.#fault?.kind === 'stop' ? this.#cluster.nodes[this.#fault.target - 1] : undefined
    return !this.#isChanging && nodes.some((node) => node !== stopped)
  }

  async inject(fault: ScheduledFault): Promise<void> {
    const { kind, target } = fault
    // Set first, because a command that fails may have taken effect in part.
    this.#fault = fault
    await this.#change(
      kind === 'killServer' ? this.server(target - 1).kill() : this.#cluster.run(kind, target),
    )
  }

  /** The disks of real nodes cannot be inspected, so any fault may have hidden the object. */
  mayLookAbsent(): boolean {
    return this.disruptedAtMs > -Infinity
  }

  async recover(): Promise<void> {
    if (this.#fault === undefined) return
    const { kind, target } = this.#fault
    await this.#change(
      kind === 'killServer'
        ? this.server(target - 1).start()
        : this.#cluster.run(remedies[kind], target),
    )
    this.#fault = undefined
  }

  async #change(command: Promise<void>): Promise<void> {
    this.#isChanging = true
    await command
    this.#isChanging = false
    this.noteDisruption()
  }

  /** Messages between real processes cannot be traced, so any earlier request may have influenced any server. */
  #nextRequestId(): RequestId {
    const sequence = ++this.#requests
    for (const server of this.servers) server.causalClock = [sequence]
    return { server: 0, sequence }
  }
}

export function describeFault({ kind, target }: ScheduledFault): Fault {
  if (kind === 'partition')
    return { host: `n${target}`, kind: 'network', detail: 'partitioned from the other nodes' }
  return { host: `${kind === 'stop' ? 'n' : 's'}${target}`, kind: 'down', detail: 'down' }
}
