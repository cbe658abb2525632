/** Worker thread entry point. Runs one call at a time and posts its output. */

import { setPriority } from 'node:os'
import { parentPort, workerData } from 'node:worker_threads'

import { openSandboxPool, type SandboxCall } from './sandbox-pool.ts'

/** Lower priority than the threads that serve requests. */
const niceness = 5

function lowerThreadPriority(): void {
  // On other systems the priority belongs to the whole process.
  if (process.platform !== 'linux') return
  try {
    setPriority(0, niceness)
  } catch {
    // If this is not permitted, keep the default priority.
  }
}

const port = parentPort
// `engine-thread.ts` writes 1 here to stop the call; it also measures the time.
const stop = new Int32Array(workerData as SharedArrayBuffer)

lowerThreadPriority()
const sandbox = await openSandboxPool()
port?.on('message', (call: SandboxCall) => {
  port.postMessage(sandbox.run(call, () => Atomics.load(stop, 0) === 1))
})
port?.postMessage('ready')
