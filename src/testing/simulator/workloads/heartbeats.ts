/** Server heartbeats. Writes to the shared list must not hide a running server. */

import { Write } from '../model/history.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const version = 'simulated'
const running = ['first', 'second']

export const heartbeats: Workload<World> = defineWorkload(
  { unregisterServer: 1 },
  ({ client, world }) => ({
    operations: {
      unregisterServer: (actor) =>
        actor.execute(new Write(actor.label), ({ monitoring }) => {
          const unregister = monitoring.servers.register({
            name: actor.choose.one(running),
            version,
          })
          return unregister()
        }),
    },
    async reconnect() {
      for (const name of running) {
        await client.store(({ monitoring }) =>
          Promise.resolve(monitoring.servers.register({ name, version })),
        )
        // Concurrent writes would become siblings, which hides a write that drops the other entry.
        await world.scheduler.sleep(2_000)
      }
    },
    async check(observer) {
      const listed = await observer.store(({ monitoring }) => monitoring.servers.list())
      const names = listed.map(({ name }) => name).join()
      observer.requireEqual('running servers are listed', 'ring/servers', names, running.join())
    },
    async finish(observer) {
      for (const { name, blog } of world.servers)
        blog.monitoring.servers.register({ name, version })
      await world.scheduler.sleep(2_000)
      const listed = await observer.store(({ monitoring }) => monitoring.servers.list())
      for (const { name } of world.servers) {
        const isListed = listed.some((each) => each.name === name)
        observer.report.require(
          isListed,
          'durability',
          'servers that start at the same moment are listed',
          `The running server ${name} is not listed.`,
        )
      }
    },
  }),
)
