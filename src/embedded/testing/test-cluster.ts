/** Applies the fault table to in-process nodes. */

import { CommandError } from '../../common/terminal/command-error.ts'
import { pluralise } from '../../common/encoding/text.ts'
import { shortName } from '../commands/node-file.ts'
import type { FaultTarget } from '../laboratory/fault-table.ts'
import type { InProcessNode } from './test-node.ts'

const pollMs = 5
/** Long enough for a cluster to form on a busy machine. */
const waitMsMax = 60_000
/** With more latency, a handshake or heartbeat may never succeed. */
const linkableLagMsMax = 500

export function createTestTarget(
  nodes: readonly InProcessNode[],
  output: Pick<FaultTarget, 'print' | 'formatCommand'>,
): FaultTarget {
  const find = (name: string): InProcessNode => {
    const node = nodes.find((each) => each.name === name)
    if (node !== undefined) return node
    throw new CommandError(
      `there is no node ${shortName(name)}: nodes are numbered from 1 to ${nodes.length}`,
    )
  }
  const findRunning = (name: string): InProcessNode => {
    const node = find(name)
    if (node.state !== 'down') return node
    const restart = output.formatCommand(`restart ${shortName(name)}`)
    throw new CommandError(`${shortName(name)} is not running. To start it: ${restart}`)
  }
  const start = async (name: string): Promise<void> => {
    await find(name).start()
    output.print(`${shortName(name)} is up`)
  }
  const assertHasPeers = (): void => {
    if (nodes.length === 1)
      throw new CommandError(
        'the cluster has only one node: start it with --nodes 3, or the option `nodes`',
      )
  }
  return {
    ...output,
    listPeers: () => {
      assertHasPeers()
      return nodes.map(({ name }) => name)
    },
    listRunning: () => nodes.filter(({ state }) => state !== 'down').map(({ name }) => name),
    isDown: (name) => find(name).state === 'down',
    listBucketTypes: (name) =>
      Promise.resolve(
        findRunning(name)
          .running?.node.bucketTypes.list()
          .map(({ type }) => type),
      ),
    start: (name, isAlone) => {
      assertNotAlone(isAlone)
      if (find(name).state !== 'down')
        throw new CommandError(`${shortName(name)} is already running`)
      return start(name)
    },
    stop: (name) => findRunning(name).stop(),
    kill: (name) => findRunning(name).kill(),
    restart: async (name) => {
      await find(name).kill()
      await start(name)
    },
    pause: (name) => {
      findRunning(name).pause()
      return Promise.resolve()
    },
    resume: (name) => {
      findRunning(name).resume()
      return whenLinked(nodes)
    },
    wipe: async (name, isAlone) => {
      assertNotAlone(isAlone)
      const node = find(name)
      const wasRunning = node.state !== 'down'
      await node.kill()
      const count = await node.empty({ needsRepair: nodes.length > 1 })
      output.print(`${shortName(name)} was wiped (${pluralise(count, 'record')})`)
      if (wasRunning) await start(name)
    },
    // This is synchronous, because `riak.partition` and `riak.lag` are.
    inject: (injections) => {
      for (const [name, [kind]] of injections) {
        if (kind === 'lag') assertHasPeers()
        if (kind !== 'cut' && kind !== 'block') findRunning(name)
      }
      for (const [name, injection] of injections) find(name).inject(injection)
      return Promise.resolve()
    },
    heal: () => {
      for (const node of nodes) node.inject(['heal'])
      return whenLinked(nodes)
    },
  }
}

function assertNotAlone(isAlone: boolean): void {
  if (isAlone) throw new CommandError('--alone needs a lab cluster: omit it with --ready-file', 2)
}

/** Waits until all members that no fault separates are connected, and know which nodes are down. */
export async function whenLinked(nodes: readonly InProcessNode[]): Promise<void> {
  const canSend = ({ state, running }: InProcessNode, to: InProcessNode): boolean =>
    state === 'up' &&
    running?.peers !== undefined &&
    running.peers.lagMs <= linkableLagMsMax &&
    !running.peers.isPartitionedFrom(to.name)
  const isMissingLink = (one: InProcessNode, other: InProcessNode): boolean =>
    canSend(one, other) &&
    canSend(other, one) &&
    one.running?.peers?.isServing(other.name) === false &&
    one.running.node.ring().members.includes(other.name)
  const hasStaleLink = (one: InProcessNode, other: InProcessNode): boolean =>
    one.state === 'up' &&
    other.state === 'down' &&
    one.running?.peers?.isServing(other.name) === true
  await until('the nodes reach each other', () =>
    nodes.every(
      (one) => !nodes.some((other) => isMissingLink(one, other) || hasStaleLink(one, other)),
    ),
  )
}

export async function until(
  description: string,
  condition: () => boolean | Promise<boolean>,
): Promise<void> {
  const deadline = performance.now() + waitMsMax
  while (!(await condition())) {
    if (performance.now() > deadline)
      throw new Error(`timed out after ${waitMsMax / 1_000} s waiting until ${description}`)
    await new Promise((resolve) => setTimeout(resolve, pollMs))
  }
}
