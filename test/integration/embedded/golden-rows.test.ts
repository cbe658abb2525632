/**
 * Runs the golden MapReduce cases on the embedded node through the official client, both as the registered module and
 * as JavaScript in a worker thread.
 */

import { blogTenant } from '../../../src/assembly/store/tenant.ts'
import { openJavascriptEngine } from '../../../src/embedded/javascript/open-javascript-engine.ts'
import { systemClock } from '../../../src/common/adapters/system-clock.ts'
import { workerThreads } from '../../../src/common/adapters/worker-threads.ts'
import { describeGoldenTable, type GoldenCluster } from '../../support/golden-rows.ts'
import { openListeningNode } from '../../support/listening-node.ts'
import { blogModules, recordingLog } from '../../support/open-blog.ts'

async function open(): Promise<GoldenCluster> {
  const clock = systemClock()
  const log = recordingLog()
  const javascript = openJavascriptEngine({ clock, log, threads: workerThreads() })
  const opened = await openListeningNode({
    name: 'dev1@127.0.0.1',
    clock,
    modules: blogModules,
    javascript,
    bucketTypes: blogTenant.bucketTypes,
    clientCount: 1,
  })
  const close = async (): Promise<void> => {
    await opened.close()
    await javascript.close()
  }
  return { riak: opened.clients[0]!, close }
}

describeGoldenTable('the embedded node', open, ['erlang', 'javascript'])
