/**
 * Renders long posts in a worker thread, so that they do not block other requests. 850 kB of Markdown takes a third of
 * a second, and malicious input can take arbitrarily long.
 *
 * One worker starts on demand, runs tasks sequentially, and is terminated on a timeout. It does not keep the process
 * alive. If it cannot start, as when running the sources without a loader, tasks run on the main thread.
 */

import { once } from 'node:events'
import { Worker } from 'node:worker_threads'

import { limitConcurrency } from '../../../common/concurrency/async.ts'
import { errorMessage } from '../../../common/errors.ts'
import type { Clock, Log, Timer } from '../../../common/ports.ts'
import type { Rendering } from '../../../content/syntax/render-result.ts'
import { runTask, type HtmlTask, type RenderTask } from './render-tasks.ts'
import type { RenderResult } from './render-worker.ts'

const renderWorkerMsMax = 10_000

interface RenderWorker {
  /** @throws Error on a timeout or a renderer failure. */
  render(source: string, math?: boolean): Promise<Rendering>
  /**
   * Converts HTML to Markdown.
   * @throws as `render`.
   */
  convert(html: string, task: HtmlTask): Promise<string>
  /** Terminates the worker and rejects queued and future tasks. Idempotent. */
  close(): Promise<void>
}

/** The worker is JavaScript in the build and TypeScript in the sources. */
const workerFile = new URL(
  import.meta.url.endsWith('.ts') ? './render-worker.ts' : './render-worker.js',
  import.meta.url,
)

const closed = 'the renderer is closed'

export function createRenderWorker(
  deps: { readonly clock: Clock; readonly log: Log; readonly rendersInline?: boolean },
  options: { readonly msMax?: number; readonly file?: URL; readonly youngHeapMb?: number } = {},
): RenderWorker {
  const { msMax = renderWorkerMsMax, file = workerFile, youngHeapMb } = options
  const enqueue = limitConcurrency(1)
  let worker: Worker | undefined
  /** Resolves when the worker has started or exited. The timeout begins only then. */
  let ready: Promise<unknown> = Promise.resolve()
  /** Receives the result of the current task. */
  let settle: (result: RenderResult) => void = () => undefined
  let hasEverStarted = false
  let isUnusable = deps.rendersInline === true
  let isClosed = false

  async function terminate(target: Worker | undefined, error: string): Promise<void> {
    if (worker !== target) return
    worker = undefined
    settle({ error })
    await target?.terminate()
  }

  function start(): Worker {
    const started = new Worker(file, {
      // 1 MB of Markdown needs about 60 MB. Exceeding the limit terminates the worker instead of the server.
      resourceLimits: { maxOldGenerationSizeMb: 256, maxYoungGenerationSizeMb: youngHeapMb },
    })
    ready = Promise.race([once(started, 'message'), once(started, 'exit')]).catch(() => undefined)
    started.on('message', (result: RenderResult | 'started') => {
      hasEverStarted = true
      // A terminated worker may still deliver the result of a task that was already rejected.
      if (result !== 'started' && worker === started) settle(result)
    })
    started.on('error', (error) => {
      void terminate(started, errorMessage(error))
    })
    started.on('exit', () => {
      void terminate(started, 'the renderer ended')
    })
    // After the listeners: each `on('message')` would keep the process alive again.
    started.unref()
    return started
  }

  async function run(source: string, task: RenderTask): Promise<Rendering | string> {
    if (isUnusable) return runTask(task, source)
    const running = (worker ??= start())
    let timer: Timer | undefined
    const pendingResult = new Promise<RenderResult>((resolve) => {
      settle = resolve
      running.postMessage([task, source])
    })
    void ready.then(() => {
      if (worker !== running) return
      timer = deps.clock.after(
        msMax,
        () => void terminate(running, `not rendered within ${msMax} ms`),
      )
    })
    const { output, error } = await pendingResult
    timer?.cancel()
    if (output !== undefined) return output
    if (hasEverStarted || isClosed) throw new Error(error)
    isUnusable = true
    deps.log.write('debug', 'long texts are rendered without a worker', { reason: error })
    return runTask(task, source)
  }

  const enqueueTask = (source: string, task: RenderTask): Promise<Rendering | string> =>
    enqueue(async () => {
      if (isClosed) throw new Error(closed)
      return await run(source, task)
    })

  return {
    render: (source, math = false) =>
      enqueueTask(source, math ? 'mathMarkdownToHtml' : 'markdownToHtml') as Promise<Rendering>,
    convert: (html, task) => enqueueTask(html, task) as Promise<string>,
    async close() {
      isClosed = true
      await terminate(worker, closed)
    },
  }
}
