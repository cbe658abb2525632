/** The entry point of the search worker thread. */

import { parentPort, workerData } from 'node:worker_threads'

import { systemClock } from '../../common/adapters/system-clock.ts'
import {
  createSearchHandler,
  type ThreadRequest,
  type WorkerSettings,
} from '../../search/engine.ts'

const port = parentPort
if (port !== null) {
  const handleRequest = createSearchHandler(
    workerData as WorkerSettings,
    systemClock(),
    (reply) => {
      port.postMessage(reply)
    },
  )
  port.on('message', (request: ThreadRequest) => handleRequest(request))
}
