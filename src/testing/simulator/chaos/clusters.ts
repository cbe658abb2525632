/** The two kinds of cluster that a chaos run can break: temporary embedded nodes, and the user's own. */

import { randomInt } from 'node:crypto'
import { rm } from 'node:fs/promises'

import { CommandError } from '../../../common/terminal/command-error.ts'
import { Child, spawnRingpost } from './processes.ts'

export const faultActions = ['stop', 'start', 'partition', 'heal'] as const
export type FaultAction = (typeof faultActions)[number]
export type FaultCommands = Readonly<Partial<Record<FaultAction, string>>>

export interface Cluster {
  /** `host:port` of each node. */
  readonly nodes: readonly string[]
  /** Environment variables that a client needs to connect. */
  readonly credentials: NodeJS.ProcessEnv
  /** @param node - counted from 1. */
  run(action: FaultAction, node: number): Promise<void>
  close(): Promise<void>
}

const startAttempts = 3

export async function startEmbeddedCluster(folder: string, size: number): Promise<Cluster> {
  const riak = (...args: (string | number)[]): Child =>
    spawnRingpost(['riak', ...args.map(String)], { RINGPOST_DATA: folder })
  for (let attempt = 1; ; attempt++) {
    // Nodes need fixed ports to restart on. These lie below the ephemeral range, but one may be in use.
    const supervisor = riak('start', '--nodes', size, '--base-port', randomInt(20_000, 32_000))
    try {
      const output = await supervisor.waitForOutput(/RIAK_NODES=\S+ /)
      const nodes = /RIAK_NODES=(\S+)/.exec(output)?.[1]?.split(',') ?? []
      if (nodes.length < size)
        throw new CommandError(`only ${nodes.length} of ${size} nodes started:\n${output}`)
      const args = (node: number) => ({
        stop: ['kill', node],
        start: ['start', node],
        partition: ['partition', node],
        heal: ['heal'],
      })
      return {
        nodes,
        credentials: {},
        run: (action, node) => riak(...args(node)[action]).waitForSuccess(),
        close: () => supervisor.stop('SIGTERM'),
      }
    } catch (error) {
      await supervisor.stop('SIGTERM')
      await rm(folder, { recursive: true, force: true })
      if (attempt === startAttempts) throw error
    }
  }
}

export function expandCommand(commands: FaultCommands, action: FaultAction, node: number): string {
  return (commands[action] ?? '').replaceAll('{node}', String(node))
}

export function useExternalCluster(nodes: readonly string[], commands: FaultCommands): Cluster {
  const credentials = Object.entries(process.env).filter(([name]) =>
    /^RIAK_(?:USER|PASSWORD|TLS)/.test(name),
  )
  return {
    nodes,
    credentials: Object.fromEntries(credentials),
    run(action, node) {
      const command = expandCommand(commands, action, node)
      return new Child(
        `the --${action} command \`${command}\``,
        '/bin/sh',
        ['-c', command],
        process.env,
      ).waitForSuccess()
    },
    close: () => Promise.resolve(),
  }
}
