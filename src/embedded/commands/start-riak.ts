/** `ringpost riak start`: runs one embedded node, alone or as part of a cluster. */

import { laboratoryTimers, riakTimers } from '../ring/cluster-timers.ts'
import { CommandError } from '../../terminal/command-error.ts'
import { whenFolderIsFree } from './data-folder.ts'
import { startEmbeddedNode } from './embedded-node.ts'
import { listenForShutdown } from '../../terminal/shutdown.ts'
import { clusterCookie } from '../laboratory/place.ts'
import { nodeNamed, portsOf, firstNode } from './node-file.ts'
import type { Laboratory } from './host.ts'

export interface RiakStartOptions extends Laboratory {
  readonly sync: boolean
  /** `riak.javascript`. */
  readonly javascript: boolean
  /** P: node 1 listens on P + 17 and P + 18. Undefined: the ports are those of the environment. */
  readonly basePort: number | undefined
  /** Default: `dev1@127.0.0.1`. */
  readonly name: string | undefined
  /** Where other nodes reach it: an address, or an address and a port. */
  readonly listen: string | undefined
  readonly cookieFile: string | undefined
  readonly timers: 'riak' | 'laboratory'
  readonly isAlone: boolean
}

/** A Riak node that has left its cluster answers for about this long, as a cluster of its own, before it has stopped. */
const lastAnswersMs = 1_000

/** Resolves when a signal has ended it. */
export async function startRiak(options: RiakStartOptions): Promise<void> {
  const { environment, machine, terminal, tenant, sync, javascript, basePort } = options
  const name = options.name === undefined ? firstNode : nodeNamed(options.name)
  const ports = basePort === undefined ? undefined : portsOf(basePort, name)
  if (basePort !== undefined && ports === undefined) {
    throw new CommandError(`--base-port wants a node with a number, such as dev2: not ${name}`, 2)
  }
  const cookie = await clusterCookie(environment.dataFolder, options.cookieFile, machine.random)
  const listen = listenAt(options.listen, ports?.peers ?? 0)
  const ending = listenForShutdown(terminal)
  const node = await whenFolderIsFree({ ...options, node: name }, () =>
    startEmbeddedNode({
      machine,
      tenant,
      dataFolder: environment.dataFolder,
      name,
      pbPort: ports?.pb ?? environment.pbPort,
      httpPort: ports?.http ?? environment.riakHttpPort,
      cluster: {
        cookie,
        ...listen,
        timers: options.timers === 'laboratory' ? laboratoryTimers : riakTimers,
        isAlone: options.isAlone,
        onRemoved: () => {
          machine.clock.after(options.timers === 'laboratory' ? lastAnswersMs : 0, ending.request)
        },
      },
      ...(basePort !== undefined && { portsFrom: `--base-port ${basePort}` }),
      sync,
      javascript,
      lifetime: 'server',
      program: 'ringpost riak start',
    }),
  )
  try {
    terminal.print(`${node.name} is up: Protocol Buffers on ${node.pb.host}:${node.pb.port}`)
    if (node.http !== undefined) {
      terminal.print(`HTTP: http://${node.http.host}:${node.http.port}`)
    }
    if (tenant !== undefined) {
      const nodes = [`${node.pb.host}:${node.pb.port}`]
      terminal.print(`A blog on it: ${tenant.startCommand(environment.dataFolder, nodes)}`)
    }
    await ending.requested
  } finally {
    await node.stop()
    ending.dispose()
  }
}

/** @throws CommandError (2) */
function listenAt(
  text: string | undefined,
  port: number,
): { readonly host: string; readonly port: number } {
  if (text === undefined) return { host: '127.0.0.1', port }
  const parts = /^(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?$/i.exec(text)
  const host = parts?.[1]?.replace(/^\[|\]$/g, '')
  const own = parts?.[2] === undefined ? port : Number(parts[2])
  if (host !== undefined && own <= 65_535) return { host, port: own }
  throw new CommandError(
    `--listen wants an address such as 127.0.0.1 or 127.0.0.1:8099, not ${text}`,
    2,
  )
}
