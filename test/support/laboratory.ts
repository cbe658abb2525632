/** A cluster of real node processes, five by default, with faults injected through the Lab commands. */

import { expect } from 'vitest'

import { terminateNode, findNode } from '../../src/embedded/laboratory/node-process.ts'
import { waitUntilSettled } from '../../src/embedded/laboratory/settling.ts'
import { sendNodeCommand } from '../../src/embedded/commands/riak-admin.ts'
import {
  fetchNodeReplicas,
  fetchNodeReport,
  type NodeReport,
} from '../../src/embedded/commands/node-report.ts'
import { parseNodeName, readNodeFiles } from '../../src/embedded/commands/node-file.ts'
import { freePort, riakAdmin, run, runToEnd, until, type Run } from './program.ts'

/** Covers the Lab page's port and those of five nodes. */
const portCount = 60

export interface Replica {
  readonly node: string
  readonly partition: number
  readonly isPrimary: boolean
  readonly clock: string
  readonly values: readonly (string | null)[]
}

export class Laboratory {
  readonly env: Readonly<Record<string, string>>
  readonly url: string
  readonly #data: string
  readonly #started: Run

  private constructor(data: string, started: Run, basePort: number) {
    this.#data = data
    this.#started = started
    this.env = { RINGPOST_DATA: data }
    this.url = `http://127.0.0.1:${basePort}`
  }

  static async start(
    data: string,
    remember: (run: Run) => Run,
    options: { readonly nodes?: number; readonly args?: readonly string[] } = {},
  ): Promise<Laboratory> {
    const { nodes = 5, args = [] } = options
    const basePort = await freeRange()
    const all = ['--nodes', String(nodes), '--base-port', String(basePort)]
    const fastFlags = [
      '--timers',
      'laboratory',
      '--storage-sync',
      'off',
      '--riak-javascript',
      'off',
    ]
    const started = remember(
      run(['riak', 'start', ...all, ...fastFlags, ...args], { RINGPOST_DATA: data }),
    )
    await until('the nodes have formed a cluster', 120_000, () => {
      const ended = started.child.exitCode
      if (ended !== null) throw new Error(`ended with ${ended}: ${started.output()}`)
      // This line is printed last, once the Lab page is also available.
      return started.stdout().includes('To inject and heal faults')
    })
    return new Laboratory(data, started, basePort)
  }

  /** Kills any processes left by a failed test. */
  async killAll(): Promise<void> {
    await this.#started.kill()
    await killNodes(this.#data)
  }

  /** Runs `ringpost riak ARGS`. */
  async riak(...args: readonly string[]): Promise<string> {
    const { code, output } = await runToEnd(['riak', ...args], this.env)
    if (code !== 0) throw new Error(`riak ${args.join(' ')}: ${output}`)
    return output
  }

  /** Retries activation until the type has reached every member. */
  async makeType(type: string, props: object): Promise<void> {
    const runAdmin = (...args: readonly string[]) =>
      runToEnd(['bucket-type', ...args], this.env, { script: riakAdmin })
    const created = await runAdmin('create', type, JSON.stringify({ props }))
    expect(created.code, created.output).toBe(0)
    await until(
      `${type} is active`,
      60_000,
      async () => (await runAdmin('activate', type)).code === 0,
    )
  }

  async addresses(): Promise<readonly string[]> {
    const files = await readNodeFiles(this.#data)
    return files.map(({ pb }) => `${pb.host}:${pb.port}`)
  }

  report(node: number): Promise<NodeReport | undefined> {
    return fetchNodeReport(this.#data, parseNodeName(String(node)))
  }

  async cut(left: readonly number[], right: readonly number[]): Promise<void> {
    const disconnect = (from: readonly number[], to: readonly number[]) =>
      from.map((node) =>
        this.#sendCommand(node, 'cut', ...to.map((other) => parseNodeName(String(other)))),
      )
    await Promise.all([...disconnect(left, right), ...disconnect(right, left)])
  }

  async heal(): Promise<void> {
    const files = await readNodeFiles(this.#data)
    await Promise.all(
      files.map(({ name }) => sendNodeCommand(this.#data, ['laboratory', 'heal'], undefined, name)),
    )
  }

  async signal(node: number, signal: NodeJS.Signals): Promise<void> {
    const file = await findNode(this.#data, parseNodeName(String(node)))
    if (file !== undefined) process.kill(file.pid, signal)
  }

  /** Resolves when the process has ended, which takes a while on a busy machine. */
  async kill(node: number): Promise<void> {
    const file = await findNode(this.#data, parseNodeName(String(node)))
    if (file !== undefined) await terminateNode(file, 'SIGKILL')
  }

  async #sendCommand(node: number, ...words: readonly string[]): Promise<void> {
    await sendNodeCommand(
      this.#data,
      ['laboratory', ...words],
      undefined,
      parseNodeName(String(node)),
    )
  }

  /** Waits until all nodes are up, with no pending transfers or hints. */
  async settled(): Promise<void> {
    await waitUntilSettled(this.#data, 120)
  }

  /** Reads all replicas of an object directly from the vnodes. */
  async replicas(type: string, bucket: string, key: string): Promise<readonly Replica[]> {
    const files = await readNodeFiles(this.#data)
    const { owners } = (await this.report(1)) ?? { owners: [] }
    const found = await Promise.all(
      files.map(async ({ name }) => {
        const replicas = (await fetchNodeReplicas(this.#data, name, [type, bucket, key])) ?? []
        return replicas.map(({ partition, clock, values }) => ({
          node: name,
          partition,
          isPrimary: owners[partition] === name,
          clock: JSON.stringify(clock.toSorted()),
          values: values.map((value) =>
            value === null ? null : Buffer.from(value, 'base64').toString(),
          ),
        }))
      }),
    )
    return found.flat().toSorted((a, b) => a.partition - b.partition)
  }
}

/** Nodes exit soon after their parent, but until then they hold ports and write to their folder. */
export async function killNodes(data: string): Promise<void> {
  for (const file of await readNodeFiles(data)) await terminateNode(file, 'SIGKILL')
}

/** Finds a base port for five nodes and the Lab page. */
export async function freeRange(): Promise<number> {
  for (;;) {
    const first = await freePort()
    // The range must fit into this worker's slice of 400 ports.
    if ((first % 400) + portCount < 400) return first
  }
}
