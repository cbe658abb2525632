/**
 * Renders long texts in a worker thread, so that no other request waits: 850 kB of Markdown take a third of a second,
 * and a hostile text may take any time.
 *
 * One worker is started with the first long text, and ended when a text takes too long. It does not keep the process
 * alive. Texts are rendered one after another. Where no worker can be started (sources run without a loader), they are
 * rendered on the main thread.
 */

import { once } from 'node:events'
import { Worker } from 'node:worker_threads'

import { limitConcurrency } from '../../kernel/async.ts'
import type { Clock, Log, Timer } from '../../kernel/ports.ts'
import { runTask, type RenderTask } from './render-tasks.ts'
import type { RenderResult } from './render-worker.ts'

/** The longest time for a worker to render a text. */
const renderWorkerMsMax = 10_000

export interface RenderWorker {
  /** @throws Error where the text takes too long or the renderer fails on it. */
  render(source: string, task?: RenderTask): Promise<string>
  /** Ends the worker: texts that wait, and later ones, are refused. Idempotent. */
  close(): Promise<void>
}

/** Compiled, the worker stands beside this file as JavaScript; from sources, as TypeScript. */
const workerFile = new URL(
  import.meta.url.endsWith('.ts') ? './render-worker.ts' : './render-worker.js',
  import.meta.url,
)

const closed = 'the renderer is closed'

export function createRenderWorker(
  deps: { readonly clock: Clock; readonly log: Log },
  options: { readonly msMax?: number; readonly file?: URL } = {},
): RenderWorker {
  const { msMax = renderWorkerMsMax, file = workerFile } = options
  const inTurn = limitConcurrency(1)
  let worker: Worker | undefined
  /** Resolves when the worker has started, or ended. Until then no text is late. */
  let ready: Promise<unknown> = Promise.resolve()
  /** Takes what the worker says about the text that it has. */
  let settle: (answer: RenderResult) => void = () => undefined
  let hasEverStarted = false
  let isUnusable = false
  let isClosed = false

  async function end(ending: Worker | undefined, error: string): Promise<void> {
    if (worker !== ending) return
    worker = undefined
    settle({ error })
    await ending?.terminate()
  }

  function start(): Worker {
    const started = new Worker(file, {
      // A text of 1 MB needs about 60 MB. One that needs more than this ends the worker, not the server.
      resourceLimits: { maxOldGenerationSizeMb: 256 },
    })
    ready = Promise.race([once(started, 'message'), once(started, 'exit')]).catch(() => undefined)
    started.on('message', (answer: RenderResult | 'started') => {
      hasEverStarted = true
      // One that was ended may still have an answer under way: to a text that has been refused.
      if (answer !== 'started' && worker === started) settle(answer)
    })
    started.on('error', (error) => {
      void end(started, error instanceof Error ? error.message : String(error))
    })
    started.on('exit', () => {
      void end(started, 'the renderer ended')
    })
    // After the listeners: each `on('message')` would keep the process alive again.
    started.unref()
    return started
  }

  async function render(source: string, task: RenderTask): Promise<string> {
    if (isUnusable) return runTask(task, source)
    const running = (worker ??= start())
    let timer: Timer | undefined
    const answered = new Promise<RenderResult>((resolve) => {
      settle = resolve
      running.postMessage([task, source])
    })
    void ready.then(() => {
      if (worker !== running) return
      timer = deps.clock.after(msMax, () => void end(running, `not rendered within ${msMax} ms`))
    })
    const { output, error } = await answered
    timer?.cancel()
    if (output !== undefined) return output
    if (hasEverStarted || isClosed) throw new Error(error)
    isUnusable = true
    deps.log.write('debug', 'long texts are rendered without a worker', { reason: error })
    return runTask(task, source)
  }

  return {
    render: (source, task = 'markdownToHtml') =>
      inTurn(async () => {
        if (isClosed) throw new Error(closed)
        return await render(source, task)
      }),
    async close() {
      isClosed = true
      await end(worker, closed)
    },
  }
}
