/** A `ringpost serve` process, and a direct connection to its nodes for the steps that an operator's command would perform. */

import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'

import { readEnvironment } from '../../../assembly/startup/environment.ts'
import { systemMachine } from '../../../assembly/startup/machine.ts'
import { openCommandStore, type CommandStore } from '../../../assembly/store/open-store.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import type { Terminal } from '../../../common/terminal/terminal.ts'
import type { CausalClock, RequestId } from '../world/causality.ts'
import { ServerDown, type Server } from '../world/system.ts'
import { spawnRingpost, type Child } from './processes.ts'

const requestTimeoutMs = 150_000

export interface RealServerOptions {
  readonly name: string
  readonly nodes: readonly string[]
  readonly variables: NodeJS.ProcessEnv
  readonly terminal: Terminal
  readonly signal: AbortSignal
  readonly nextRequestId: () => RequestId
}

/** A server with a public URL does not print the port that it picks for `PORT=0`. */
async function findFreePort(): Promise<number> {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address() as AddressInfo
  await once(probe.close(), 'close')
  return port
}

export class RealServer implements Server {
  readonly name: string
  readonly nodes: readonly string[]
  readonly nextRequestId: () => RequestId
  causalClock: CausalClock = []
  hasRestarted = false
  readonly #options: RealServerOptions
  #process: Child | undefined
  #origin: string | undefined
  #store: CommandStore | undefined

  constructor(options: RealServerOptions) {
    this.name = options.name
    this.nodes = options.nodes
    this.nextRequestId = options.nextRequestId
    this.#options = options
  }

  async start(): Promise<void> {
    const { terminal, signal } = this.#options
    if (signal.aborted) return
    const port = await findFreePort()
    const variables = {
      ...this.#options.variables,
      RIAK_NODES: this.nodes.join(),
      // A server must stay on its side of a partition.
      RIAK_FOLLOW_RING: 'off',
      PORT: String(port),
    }
    this.#store ??= await openCommandStore({
      environment: readEnvironment(variables),
      machine: systemMachine('error'),
      program: 'ringpost chaos',
      terminal,
    })
    this.#process = spawnRingpost(['serve'], variables)
    await this.#process.waitForOutput(/^Pages /m)
    this.#origin = `http://127.0.0.1:${port}`
  }

  async kill(): Promise<void> {
    this.#origin = undefined
    this.hasRestarted = true
    await this.#process?.stop('SIGKILL')
  }

  async close(): Promise<void> {
    await this.kill()
    await this.#store?.close()
  }

  async fetch(path: string, init: RequestInit): Promise<readonly [Response, string]> {
    if (this.#origin === undefined) throw new ServerDown(`${this.name} is down`)
    try {
      const response = await fetch(this.#origin + path, {
        ...init,
        redirect: 'manual',
        signal: AbortSignal.timeout(requestTimeoutMs),
      })
      return [response, await response.text()]
    } catch (error) {
      throw new ServerDown(`${this.name} did not respond: ${String(error)}`)
    }
  }

  store<T>(work: (blog: Blog) => Promise<T>): Promise<T> {
    return this.#store
      ? work(this.#store.blog)
      : Promise.reject(new ServerDown(`${this.name} is down`))
  }
}
