/**
 * Runs the golden MapReduce cases on the embedded node through the official client, both as the registered module and
 * as JavaScript in a worker thread.
 */

import { ringpostModule, ringpostModuleName } from '../../../mapreduce/ringpost-mapreduce.ts'
import { blogTenant } from '../../../src/assembly/store/tenant.ts'
import { ensureBucketTypes } from '../../../src/embedded/ring/bucket-types.ts'
import { openJavascriptEngine } from '../../../src/embedded/javascript/open-javascript-engine.ts'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import { connectRiak } from '../../../src/riak/client/connect-riak.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { workerThreads } from '../../../src/common/adapters/worker-threads.ts'
import { describeGoldenTable, type GoldenCluster } from '../../support/golden-rows.ts'
import { openListeningNode } from '../../support/listening-node.ts'
import { recordingLog } from '../../support/open-blog.ts'

async function open(): Promise<GoldenCluster> {
  const clock = systemClock()
  const log = recordingLog()
  const javascript = openJavascriptEngine({ clock, log, threads: workerThreads() })
  const modules = new Map([[ringpostModuleName, ringpostModule]])
  const opened = await openListeningNode('dev1@127.0.0.1', { clock, log, modules, javascript })
  await ensureBucketTypes(opened.node.bucketTypes, blogTenant.bucketTypes)
  const nodes = [`127.0.0.1:${opened.listener.port}`]
  const riak = await connectRiak({ nodes, clock, random: seededRandom(6), log })
  const close = async (): Promise<void> => {
    await riak.stop()
    await opened.close()
    await javascript.close()
  }
  return { riak, close }
}

describeGoldenTable('the embedded node', open, ['erlang', 'javascript'])
