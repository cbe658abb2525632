/**
 * The Protocol Buffers listener, for `basho-riak-client` and every other Riak client.
 *
 * Connections beyond `pbConnectionsMax` are closed immediately. `pbFrameBytesMax` limits one frame, and
 * `pbHeldBytesMax` limits all buffered requests together. Above that limit, the connection with the most buffered data
 * is closed, so that partial requests cannot starve complete ones. Idle connections hold no buffer.
 *
 * Source: basho/riak_api src/riak_api_pb_listener.erl.
 */

import { limits } from '../../../common/limits.ts'
import type { Clock, Connection, Log, Network, Listening } from '../../../common/ports.ts'
import type { RiakNode } from '../../node/node.ts'
import { PbConnection } from './pb-connection.ts'
import type { SecretGuardOptions } from './pb-secret-guard.ts'

/** The limit on buffered requests across all connections: four maximum-size frames. */
export const pbHeldBytesMax = 268_435_456

export interface PbListenerOptions {
  readonly node: RiakNode
  /** Replaces `node` for a client's request, to inject faults. */
  readonly selectNode?: (remote: string) => RiakNode
  readonly network: Network
  readonly clock: Clock
  readonly log: Log
  readonly host: string
  /** Use 0 for any free port. */
  readonly port: number
  /** The delay before responding to a wrong password. Defaults to 5 s, as in Riak. */
  readonly authFailureDelayMs?: number
  /** If set, clients must prove that they know this secret. */
  readonly guard?: SecretGuardOptions | undefined
}

export interface PbListener extends Listening {
  readonly connections: number
  /** The bytes of buffered requests across all connections. */
  readonly heldBytes: number
}

/**
 * `close` lets in-flight requests finish.
 * @throws OperationError `BLOG_UNAVAILABLE` if the port is in use.
 */
export async function startPbListener(options: PbListenerOptions): Promise<PbListener> {
  const connections = new Set<PbConnection>()
  let heldBytes = 0
  let onAllClosed: (() => void) | undefined
  let isFull = false

  /** Rejects the largest incomplete requests until the rest fit. */
  const shedLoad = (): void => {
    while (heldBytes > pbHeldBytesMax) {
      const largest = [...connections].reduce((a, b) =>
        b.unfinishedBytes > a.unfinishedBytes ? b : a,
      )
      if (largest.unfinishedBytes === 0) return
      options.log.write('warn', 'closed a connection: request buffer limit exceeded', { heldBytes })
      largest.reject('overload')
    }
  }

  const owner = {
    node: options.node,
    selectNode: options.selectNode,
    clock: options.clock,
    log: options.log,
    authFailureDelayMs: options.authFailureDelayMs ?? limits.riakAuthFailureDelayMs,
    // defence: node-secret-pb
    guard: options.guard,
    onHeld: (deltaBytes: number): void => {
      heldBytes += deltaBytes
      if (heldBytes > pbHeldBytesMax) shedLoad()
    },
    onClosed: (connection: PbConnection): void => {
      connections.delete(connection)
      if (connections.size === 0) onAllClosed?.()
    },
  }

  let isClosing = false
  const accept = (socket: Connection): void => {
    if (isClosing) {
      socket.destroy()
      return
    }
    if (connections.size >= limits.pbConnectionsMax) {
      if (!isFull) options.log.write('warn', 'rejecting connections: connection limit reached')
      isFull = true
      socket.destroy()
      return
    }
    isFull = false
    connections.add(new PbConnection(socket, owner))
  }

  const listening = await options.network.listen({ host: options.host, port: options.port }, accept)
  let closing: Promise<void> | undefined
  const close = async (): Promise<void> => {
    isClosing = true
    const allClosed = new Promise<void>((resolve) => {
      onAllClosed = resolve
      if (connections.size === 0) resolve()
    })
    for (const connection of [...connections]) connection.finish()
    const graceTimer = options.clock.after(limits.pbLingerMsMax, () => {
      for (const connection of [...connections]) connection.destroy()
    })
    await allClosed
    graceTimer.cancel()
    // Last, because it closes every open connection.
    await listening.close()
  }

  return {
    host: listening.host,
    port: listening.port,
    get connections() {
      return connections.size
    },
    get heldBytes() {
      return heldBytes
    },
    close: () => (closing ??= close()),
  }
}
