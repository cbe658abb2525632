/** The rows of the fault table, as methods of `startRiak`'s result. */

import { throwLater } from '../../common/concurrency/async.ts'
import { describeCluster, type ClusterStatus } from '../laboratory/cluster-status.ts'
import { faultTable, type FaultName } from '../laboratory/fault-table.ts'
import type { DropOptions } from '../node/drop-options.ts'
import { createTestTarget } from './test-cluster.ts'
import type { InProcessNode } from './test-node.ts'

/** `all` is every running node. */
type NodeSelection = number | readonly number[] | 'all'

/** Nodes are numbered from 1. A fault is in effect when its method returns or resolves. */
export interface RiakFaults {
  /** Partitions the network into groups: `partition([1], [2, 3])`. Unlisted nodes are isolated. */
  partition(...groups: readonly (readonly number[])[]): void
  /** Blocks messages in one direction. The other direction works until the heartbeat times out. */
  partitionOneWay(from: readonly number[], to: readonly number[]): Promise<void>
  /** Delays every message between a node and its peers. `lag(2, 0)` removes the delay. */
  lag(node: number, ms: number): void
  /** Delays the responses to clients' reads and writes, which take effect immediately. */
  delayResponses(nodes: NodeSelection, ms: number): Promise<void>
  /** Stores matching writes, but closes the client's connection instead of responding. */
  dropResponses(nodes: NodeSelection, options?: DropOptions): Promise<void>
  /** Ends all partitions, delays and dropped responses, and waits for reconnection. Restarts and resumes no node. */
  heal(): Promise<void>
  /** Drops the node's connections and stops listening. Data is preserved. */
  kill(node: number): Promise<void>
  /** Starts the node with the same ports and data, after killing it if it is running. */
  restart(node: number): Promise<void>
  /** The node's connections stay open, but it does not respond until `resume`. */
  pause(node: number): Promise<void>
  resume(node: number): Promise<void>
  /** Deletes the node's objects. A running node restarts, and fetches them from the other replicas. */
  wipe(node: number): Promise<void>
  /** Returns what `ringpost riak status --json` prints. */
  status(): ClusterStatus
}

export function createFaultMethods(nodes: readonly InProcessNode[]): RiakFaults {
  const cluster = createTestTarget(nodes, { print: () => undefined, formatCommand: (args) => args })
  const numbers = nodes.map((_, index) => index + 1)
  const assertExists = (n: number): void => {
    if (nodes[n - 1] === undefined)
      throw new RangeError(`there is no node ${n}: nodes are numbered from 1 to ${nodes.length}`)
  }
  const apply = async (
    name: FaultName,
    args: readonly NodeSelection[],
    options: DropOptions = {},
  ): Promise<void> => {
    // The simulator's `dropResponses` also takes a percentage.
    if (typeof options !== 'object')
      throw new TypeError(`expected options such as { count: 1 }, not ${String(options)}`)
    await faultTable[name].apply(cluster, args.map(String), options)
  }
  return {
    partition: (...groups) => {
      for (const n of groups.flat()) assertExists(n)
      for (const n of numbers) {
        const side = groups.find((group) => group.includes(n)) ?? [n]
        const others = numbers.filter((other) => !side.includes(other))
        if (others.length > 0) apply('partition', [n, others]).catch(throwLater)
      }
    },
    partitionOneWay: (from, to) => apply('partition-one-way', [from, to]),
    lag: (n, ms) => {
      assertExists(n)
      if (nodes[n - 1]?.running?.peers !== undefined) apply('lag', [n, ms]).catch(throwLater)
    },
    delayResponses: (selection, ms) => apply('delay-responses', [selection, ms]),
    dropResponses: (selection, options) => apply('drop-responses', [selection], options),
    heal: () => apply('heal', []),
    kill: (n) => apply('kill', [n]),
    restart: (n) => apply('restart', [n]),
    pause: (n) => apply('pause', [n]),
    resume: (n) => apply('resume', [n]),
    wipe: (n) => apply('wipe', [n]),
    status: () => describeCluster(nodes.map((node) => node.inspect())),
  }
}
