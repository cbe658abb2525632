/** Faults of the network, of processes, disks and clocks, and changes of membership. */

import { assert } from '../../../common/errors.ts'
import type { Actor } from '../clients/actor.ts'
import type { Step } from '../model/plan.ts'
import type { Fault } from '../model/timeline.ts'
import type { Host } from '../world/host.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const downtimeMsMax = 30_000
const skewMsMax = 90_000
const daysBehindMax = 2
const messageLossMs = 3_000
const slownessMs = 20_000
const dayMs = 86_400_000

const weights = {
  partition: 8,
  partitionNodes: 2,
  partitionOneWay: 2,
  isolateServer: 2,
  loseResponses: 2,
  heal: 3,
  crashNode: 3,
  crashServer: 3,
  wipeDisk: 1,
  skewClock: 4,
  join: 1,
  leave: 1,
  partitionReplicas: 0,
  slowNodes: 0,
  jumpClock: 0,
  skipTime: 0,
  stopNode: 0,
  isolateNode: 0,
  loseData: 0,
}

/** The faults that `--faults` selects by each name. */
export const faultGroups: Readonly<Record<string, readonly string[]>> = {
  partition: ['partition', 'partitionNodes', 'isolateServer', 'heal'],
  'one-way': ['partitionOneWay', 'heal'],
  loss: ['loseResponses'],
  crash: ['crashNode', 'crashServer'],
  wipe: ['wipeDisk'],
  // `vary-plan.ts` schedules this fault once.
  'data-loss': [],
  skew: ['skewClock'],
  jump: ['jumpClock'],
  slow: ['slowNodes'],
  membership: ['join', 'leave'],
  none: [],
}

/** How old the setup must be, so that no slow clock takes its posts for scheduled ones. */
export function getSetupAgeMs(steps: readonly Step[]): number {
  const hasJump = steps.some(({ operation }) => operation === 'faults.jumpClock')
  return 2 * skewMsMax + (hasJump ? daysBehindMax * dayMs : 0)
}

export function listActiveFaults({ hosts, network }: World): readonly Fault[] {
  const active: Fault[] = []
  for (const { name: host, isRunning, skewMs } of hosts) {
    const unreachable = names(hosts).filter((other) => !network.isConnected(host, other))
    const lossPercent = network.lossPercent(host)
    if (!isRunning) active.push({ host, kind: 'down', detail: 'down' })
    else if (lossPercent > 0)
      active.push({ host, kind: 'network', detail: `loses ${lossPercent} % of responses` })
    else if (unreachable.length > 0)
      active.push({ host, kind: 'network', detail: `cannot reach ${unreachable.join(' ')}` })
    if (skewMs !== 0)
      active.push({ host, kind: 'skew', detail: `clock is off by ${skewMs / 1_000} s` })
  }
  return active
}

const names = (hosts: readonly Host[]): string[] => hosts.map(({ name }) => name)

export const faults: Workload<World> = defineWorkload(weights, ({ world }) => {
  const { network, cluster, scheduler } = world
  const nodes = (): string[] => cluster.members.map(({ host }) => host.name)
  const findServer = ({ server }: Actor) => {
    const found = world.clientHosts.find((each) => each === server)
    assert(found !== undefined, 'the step runs on a host of this world')
    return found
  }
  let hasNodeLeft = false

  const heal = (): void => {
    world.noteDisruption()
    network.heal()
  }

  const split = ({ trace }: Actor, side: readonly string[], all: readonly string[]): void => {
    const otherSide = all.filter((name) => !side.includes(name))
    heal()
    network.partition(side, otherSide)
    trace(`${side.join(' ')} | ${otherSide.join(' ')}`)
  }

  const crash = ({ choose, trace }: Actor, host: Host, restart: () => Promise<void>): void => {
    const downtimeMs = 1 + choose.below(choose.one([1_000, downtimeMsMax]))
    world.noteDisruption()
    host.crash()
    trace(`${host.name} is down for ${downtimeMs} ms`)
    scheduler.after(downtimeMs, () => {
      world.noteDisruption()
      void restart()
    })
  }

  return {
    operations: {
      heal({ trace }) {
        heal()
        trace('all routes are open')
      },
      partition: (actor) =>
        split(actor, [...actor.choose.some(nodes()), actor.server.name], names(world.hosts)),
      isolateNode: (actor) =>
        split(actor, [actor.choose.one(nodes()), actor.server.name], names(world.hosts)),
      partitionNodes: (actor) => split(actor, actor.choose.some(nodes()), nodes()),
      partitionReplicas(actor) {
        const replicas = cluster.replicaLog.latestNodes
        // The server keeps one replica of the object that was written last, or none.
        const unreachable = replicas.slice(
          replicas.length < nodes().length ? actor.choose.below(2) : 1,
        )
        const side = nodes().filter((name) => !unreachable.includes(name))
        split(actor, [...side, actor.server.name], names(world.hosts))
      },
      async slowNodes({ choose, trace }) {
        const delayMs = choose.one([50, 150, 400])
        const slow = nodes()
        for (const name of slow) network.delayMessages(name, '*', delayMs)
        trace(`every message from a node takes ${delayMs} ms longer`)
        await scheduler.sleep(slownessMs)
        for (const name of slow) network.delayMessages(name, '*', 0)
      },
      partitionOneWay({ choose, trace }) {
        const from = choose.some(nodes())
        const to = choose.some(names(world.hosts).filter((name) => !from.includes(name)))
        world.noteDisruption()
        network.block(from, to)
        trace(`nothing passes from ${from.join(' ')} to ${to.join(' ')}`)
      },
      isolateServer({ choose, server, trace }) {
        const unreachable = choose.oneIn(3) ? nodes() : choose.some(nodes())
        world.noteDisruption()
        network.partition([server.name], unreachable)
        trace(`${server.name} | ${unreachable.join(' ')}`)
      },
      async loseResponses({ choose, server, trace }) {
        const percent = choose.one([10, 30, 60])
        world.noteDisruption(messageLossMs)
        network.loseMessages('*', server.name, percent)
        trace(`${server.name} loses ${percent} % of Riak's responses`)
        await scheduler.sleep(messageLossMs)
        network.loseMessages('*', server.name, 0)
      },
      crashNode(actor) {
        const node = actor.choose.one(cluster.members)
        crash(actor, node.host, () => cluster.start(node))
      },
      /** The node stays down until the recovery, and the network is healthy. */
      stopNode({ choose, trace }) {
        const { host } = choose.one(cluster.members)
        heal()
        host.crash()
        trace(`${host.name} is down, and all routes are open`)
      },
      crashServer(actor) {
        const server = findServer(actor)
        crash(actor, server.host, () => server.start())
      },
      async wipeDisk(actor) {
        const node = actor.choose.one(cluster.members)
        crash(actor, node.host, () => cluster.start(node))
        actor.trace((await cluster.wipe(node)) ? 'wiped' : 'not wiped: it holds an only replica')
      },
      /** Unlike after `wipeDisk`, the node is not repaired until the recovery. */
      async loseData(actor) {
        // Unlike Riak's, the embedded node's coverage plan does not vary. It always includes the first partition.
        const node = cluster.members.find(
          ({ riak }) => riak !== undefined && riak.membership.ring().owners[0] === riak.name,
        )
        if (node === undefined) return
        crash(actor, node.host, () => cluster.start(node))
        const isWiped = await cluster.wipe(node)
        if (isWiped) await cluster.suspendRepair(node)
        actor.trace(isWiped ? 'wiped without repair' : 'not wiped: it holds an only replica')
      },
      skewClock(actor) {
        const { choose, trace } = actor
        const { host } = choose.oneIn(5) ? choose.one(cluster.members) : findServer(actor)
        host.skewMs = choose.below(2 * skewMsMax) - skewMsMax
        trace(`the clock of ${host.name} is off by ${host.skewMs} ms`)
      },
      jumpClock(actor) {
        const { choose, trace } = actor
        const { host } = choose.oneIn(5) ? choose.one(cluster.members) : findServer(actor)
        const days = choose.one([-daysBehindMax, 2, 7])
        const durationMs = choose.one([5_000, 20_000, 70_000])
        host.skewMs = days * dayMs
        world.hasClockJumped ||= host.name === actor.server.name
        trace(`the clock of ${host.name} is off by ${days} days for ${durationMs} ms`)
        scheduler.after(durationMs, () => (host.skewMs = 0))
      },
      /** Simulating idle hours would take minutes, so only the wall clocks advance. */
      skipTime({ choose, trace }) {
        const minutes = choose.one([5, 20, 90, 26 * 60])
        scheduler.epochMs += minutes * 60_000
        world.hasSkippedTime = true
        trace(`${minutes} minutes pass`)
      },
      join({ trace }) {
        // A new host would bridge the current partition.
        heal()
        trace('a node joins')
        // Not awaited: it never finishes if the node or the claimant crashes meanwhile.
        void cluster.stageJoin().then(() => cluster.commit())
      },
      leave({ choose, server, trace }) {
        if (hasNodeLeft || cluster.members.length <= 3) return
        hasNodeLeft = true
        const candidates = cluster.members.slice(1)
        const seed = world.servers.find((each) => each === server)?.seed
        const node = candidates.find(({ host }) => host.name === seed) ?? choose.one(candidates)
        trace(`${node.host.name} leaves`)
        void cluster.stageLeave(node).then(() => cluster.commit())
      },
    },
    check(observer) {
      const server = world.servers.find((each) => each === observer.server)
      if (server?.seed === undefined) return
      const { nodes: used = [] } = server.process.riak.health()
      const hosts = used.map(
        ({ address, isDown }) => `${address.split(':')[0]}${isDown ? ' (down)' : ''}`,
      )
      const [actual, expected] = [hosts.toSorted().join(), nodes().toSorted().join()]
      observer.requireEqual('a server with one seed uses every member', 'nodes', actual, expected)
    },
  }
})
