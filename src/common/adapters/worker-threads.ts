/** The `Threads` port with worker threads of Node.js. */

import { Worker } from 'node:worker_threads'

import { errorMessage } from '../errors.ts'
import type { Thread, Threads } from '../ports.ts'

/** A worker inherits `--input-type`, with which Node.js rejects a file as the entry point. */
function resolveEntryPoint(file: URL): URL {
  if (!process.execArgv.some((flag) => flag.startsWith('--input-type'))) return file
  const source = `await import(${JSON.stringify(file.href)})`
  return new URL(`data:text/javascript,${encodeURIComponent(source)}`)
}

/** @param youngHeapMb - V8's default is used without it. */
export function workerThreads(youngHeapMb?: number): Threads {
  return {
    start(file, { stackMiB, heapMiB, data }): Thread {
      const worker = new Worker(resolveEntryPoint(file), {
        resourceLimits: {
          stackSizeMb: stackMiB,
          maxOldGenerationSizeMb: heapMiB,
          maxYoungGenerationSizeMb: youngHeapMb,
        },
        workerData: data,
      })
      let receive: ((message: unknown) => void) | undefined
      let ended: ((reason: string) => void) | undefined
      const end = (reason: string): void => {
        const notify = ended
        ended = undefined
        notify?.(reason)
      }
      worker.on('message', (message: unknown) => receive?.(message))
      worker.on('error', (error) => end(errorMessage(error)))
      worker.on('exit', (code) => end(`the thread ended with ${code}`))
      // Last, because `on('message')` keeps the process alive again.
      worker.unref()
      return {
        post: (message) => worker.postMessage(message),
        onMessage: (handler) => {
          receive = handler
        },
        onEnd: (handler) => {
          ended = handler
        },
        async terminate() {
          await worker.terminate()
        },
      }
    },
  }
}
