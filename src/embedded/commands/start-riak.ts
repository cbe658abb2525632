/** `ringpost riak start`: runs one embedded node, alone or as part of a cluster. */

import type { NetworkAddress } from '../../common/ports.ts'
import { laboratoryTimers, riakTimers } from '../ring/cluster-timers.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { whenFolderIsFree } from './data-folder.ts'
import { startEmbeddedNode } from './embedded-node.ts'
import { listenForShutdown } from '../../common/terminal/shutdown.ts'
import { clusterCookie } from '../laboratory/lab-folder.ts'
import { parseNodeName, getNodePorts, firstNode } from './node-file.ts'
import type { NodeCommandContext } from './host.ts'

export interface RiakStartOptions extends NodeCommandContext {
  readonly sync: boolean
  /** Whether JavaScript MapReduce phases are enabled (`riak.javascript`). */
  readonly javascript: boolean
  readonly isOpen: boolean
  /** Node 1 listens on this port + 17 and + 18. If undefined, the ports come from the environment. */
  readonly basePort: number | undefined
  /** Default: `dev1@127.0.0.1`. */
  readonly name: string | undefined
  /** The address for peer connections: `host` or `host:port`. */
  readonly listen: string | undefined
  readonly cookieFile: string | undefined
  readonly timers: 'riak' | 'laboratory'
  readonly isAlone: boolean
}

/** After leaving its cluster, a Riak node keeps responding as a standalone node for about this long. */
const shutdownDelayMs = 1_000

/** Resolves after a signal has stopped the node. */
export async function startRiak(options: RiakStartOptions): Promise<void> {
  const { environment, machine, terminal, tenant, sync, javascript, basePort } = options
  const name = options.name === undefined ? firstNode : parseNodeName(options.name)
  const ports = basePort === undefined ? undefined : getNodePorts(basePort, name)
  if (basePort !== undefined && ports === undefined) {
    throw new CommandError(`--base-port requires a numbered node name such as dev2, not ${name}`, 2)
  }
  const cookie = await clusterCookie(environment.dataFolder, options.cookieFile, machine.random)
  const listen = parseListenAddress(options.listen, ports?.peers ?? 0)
  const shutdown = listenForShutdown(terminal)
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
          machine.clock.after(
            options.timers === 'laboratory' ? shutdownDelayMs : 0,
            shutdown.request,
          )
        },
      },
      ...(basePort !== undefined && { portsFrom: `--base-port ${basePort}` }),
      sync,
      javascript,
      isOpen: options.isOpen,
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
      terminal.print(`Start a blog: ${tenant.startCommand(environment.dataFolder, nodes)}`)
    }
    await shutdown.requested
  } finally {
    await node.stop()
    shutdown.dispose()
  }
}

/** @throws CommandError (2) */
function parseListenAddress(text: string | undefined, port: number): NetworkAddress {
  if (text === undefined) return { host: '127.0.0.1', port }
  const parts = /^(\[[\da-f:.]+\]|[\w.-]+)(?::(\d{1,5}))?$/i.exec(text)
  const host = parts?.[1]?.replace(/^\[|\]$/g, '')
  const listenPort = parts?.[2] === undefined ? port : Number(parts[2])
  if (host !== undefined && listenPort <= 65_535) return { host, port: listenPort }
  throw new CommandError(
    `--listen requires an address such as 127.0.0.1 or 127.0.0.1:8099, not ${text}`,
    2,
  )
}
