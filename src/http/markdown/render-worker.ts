/** The worker's side of `render-worker-pool.ts`. */

import { parentPort } from 'node:worker_threads'

import { runTask, type RenderTask } from './render-tasks.ts'

export interface RenderResult {
  readonly output?: string
  readonly error?: string
}

const respond = (result: RenderResult): void => parentPort?.postMessage(result)

parentPort?.on('message', ([task, source]: [RenderTask, string]) => {
  runTask(task, source).then(
    (output) => respond({ output }),
    (error: unknown) => respond({ error: String(error) }),
  )
})
parentPort?.postMessage('started')
