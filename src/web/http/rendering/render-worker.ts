/** The worker's side of `render-worker-pool.ts`. */

import { parentPort } from 'node:worker_threads'

import type { Rendering } from '../../../content/syntax/render-result.ts'
import { runTask, type RenderTask } from './render-tasks.ts'

export interface RenderResult {
  readonly output?: Rendering | string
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
