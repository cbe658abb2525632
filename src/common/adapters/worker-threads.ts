/** The `Threads` port with worker threads of Node.js. */

import { Worker } from 'node:worker_threads'

import { errorMessage } from '../errors.ts'
import type { Thread, Threads } from '../ports.ts'

/**
 * TypeScript sources need a loader unless Node.js strips types. Workers do not inherit it, so each registers its own.
 */
function resolveEntryPoint(file: URL): URL {
  const { typescript } = process.features as { typescript?: unknown }
  const stripsTypes = typescript !== undefined && typescript !== false
  if (!file.pathname.endsWith('.ts') || stripsTypes) {
    // A worker inherits `--input-type`, with which Node.js rejects a file as the entry point.
    const hasInputType = process.execArgv.some((flag) => flag.startsWith('--input-type'))
    return hasInputType ? toDataUrl(`await import(${JSON.stringify(file.href)})`) : file
  }
  const loader = import.meta.resolve('tsx/esm/api')
  const source = `import { register } from ${JSON.stringify(loader)}
    register()
    await import(${JSON.stringify(file.href)})`
  return toDataUrl(source)
}

function toDataUrl(source: string): URL {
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
