import { startPbListener } from '../../src/embedded/listen/pb/pb-listener.ts'
import { openRiakNode } from '../../src/embedded/node/node.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import type { Log } from '../../src/common/ports.ts'
import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { tcpNetwork } from '../../src/common/adapters/tcp-network.ts'
import { riakKvContract } from './riak-kv.contract.ts'
import { contractModule } from './riak-kv.jobs.ts'

const clock = systemClock()
const log: Log = { write: () => undefined }

riakKvContract({
  name: 'embedded node over Protocol Buffers',
  supports: {
    reaping: true,
    settingTypes: true,
    jobs: true,
    javascriptOff: true,
    counters: true,
  },
  open: async () => {
    const random = seededRandom(1)
    const disk = new MemoryDisk()
    const modules = new Map([['contract_jobs', contractModule]])
    const node = await openRiakNode({ name: 'dev1@127.0.0.1', disk, clock, random, log, modules })
    await node.bucketTypes.create('posts', new Map())
    await node.bucketTypes.create('counters', new Map([['datatype', 'counter']]))
    for (const type of ['posts', 'counters']) await node.bucketTypes.activate(type)
    const network = tcpNetwork()
    const at = { host: '127.0.0.1', port: 0 }
    const listener = await startPbListener({ node, network, clock, log, ...at })
    const nodes = [`127.0.0.1:${listener.port}`]
    const kv = await connectRiak({ nodes, clock, random, log })
    return {
      kv,
      close: async () => {
        await kv.stop()
        await listener.close()
        await node.stop()
      },
    }
  },
})
