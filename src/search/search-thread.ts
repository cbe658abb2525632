/**
 * The client of the search worker thread.
 *
 * Searches queue here, and only `searchInFlightMax` are sent at a time, so expired or cancelled searches are never
 * computed. Excerpt requests take priority over new searches. Once the oldest search has waited `searchQueueWaitMsMax`,
 * new ones are rejected immediately. Index updates bypass the queue.
 *
 * A thread that does not respond for `searchHangTimeoutMs` is terminated. Invariant: every request settles, at the
 * latest when the thread exits.
 */

import { limits } from '../kernel/limits.ts'
import type { Clock, Thread, Threads } from '../kernel/ports.ts'
import type {
  EngineReply,
  EngineRequest,
  Exchange,
  ThreadRequest,
  WorkerSettings,
  Reply,
} from './engine.ts'
import { OperationError } from '../kernel/errors.ts'

/** Searches beyond this queue length are rejected as overload. */
export const searchQueueMax = 256
/** New searches are also rejected once the oldest has waited this long. */
export const searchLineMsMax = 500
/**
 * Concurrent requests to the thread. A busy server starts three searches per event loop turn, each with up to two
 * requests.
 */
export const searchAskedMax = 6
/** A thread that is unresponsive for this long is restarted. */
export const searchSilenceMsMax = 30_000

/** `BLOG_UNAVAILABLE`: it is starting. `BLOG_OVERLOADED`, `BLOG_TIMEOUT`: it is busy. */
export class SearchAwayError extends OperationError {}

/** Heap of the search thread; 50,000 posts need some 60 MiB. */
const searchThreadHeapMiB = 512
const searchThreadStackMiB = 4

export interface SearchThread {
  /** Resolves with the reason when the thread has ended. */
  readonly over: Promise<string>
  hasEnded(): boolean
  /**
   * @throws SearchUnavailableError with `BLOG_OVERLOADED` if the queue is too long, `BLOG_TIMEOUT` on timeout, or
   *   `BLOG_UNAVAILABLE` if the thread has exited or `signal` is aborted.
   */
  ask<K extends keyof Exchange>(
    kind: K,
    request: Exchange[K]['request'],
    /** Cancels the request. */
    signal?: AbortSignal,
  ): Promise<Exchange[K]['answer']>
  /** Idempotent. */
  end(): Promise<void>
}

interface Waiting {
  readonly request: ThreadRequest
  readonly sinceMs: number
  readonly forget: () => void
  readonly resolve: (value: EngineReply) => void
  readonly reject: (error: Error) => void
}

/** Requests that a reader is waiting for, which must finish or fail quickly. */
const questions: ReadonlySet<keyof Exchange> = new Set(['find', 'excerpts'])

export function startSearchThread(
  deps: { readonly clock: Clock; readonly threads: Threads; readonly program: URL },
  settings: WorkerSettings,
): SearchThread {
  const { clock } = deps
  const waiting = new Map<number, Waiting>()
  /** Searches that were not sent to the thread yet, in order. */
  let line: Waiting[] = []
  /** The ids of all requests awaiting a reply, including cancelled ones. */
  const owed = new Set<number>()
  /** The subset that are searches. */
  const asked = new Set<number>()
  let lastId = 0
  let heardAtMs = clock.monotonicMs()
  let isOver = false
  let tellOver: (reason: string) => void = () => undefined
  const over = new Promise<string>((resolve) => {
    tellOver = resolve
  })
  const thread: Thread = deps.threads.start(deps.program, {
    stackMiB: searchThreadStackMiB,
    heapMiB: searchThreadHeapMiB,
    data: settings,
  })

  function take(id: number): Waiting | undefined {
    const entry = waiting.get(id)
    if (entry === undefined) return undefined
    waiting.delete(id)
    entry.forget()
    if (!owed.has(id)) line = line.filter((each) => each !== entry)
    return entry
  }

  function send(request: ThreadRequest): void {
    // The thread was idle, so its hang timeout starts now.
    if (owed.size === 0) heardAtMs = clock.monotonicMs()
    owed.add(request.id)
    thread.post(request)
  }

  function sendNext(): void {
    while (asked.size < searchAskedMax) {
      const next = line.shift()
      if (next === undefined) return
      asked.add(next.request.id)
      send(next.request)
    }
  }

  function finish(reason: string): void {
    if (isOver) return
    isOver = true
    for (const id of [...waiting.keys()]) take(id)?.reject(away(reason))
    tellOver(reason)
  }

  function expire(id: number): void {
    take(id)?.reject(new SearchAwayError('BLOG_TIMEOUT', 'The search timed out.'))
    if (clock.monotonicMs() - heardAtMs < searchSilenceMsMax) return
    finish(`no response for ${searchSilenceMsMax} ms`)
    void thread.terminate()
  }

  thread.onMessage((message) => {
    heardAtMs = clock.monotonicMs()
    const reply = message as Reply
    owed.delete(reply.id)
    if (asked.delete(reply.id)) sendNext()
    const entry = take(reply.id)
    if ('value' in reply) entry?.resolve(reply.value)
    else entry?.reject(new Error(`the search failed: ${reply.error}`))
  })
  thread.onEnd(finish)

  return {
    over,
    hasEnded: () => isOver,
    ask(kind, request, signal) {
      if (isOver) return Promise.reject(away('the thread exited'))
      const isQuestion = questions.has(kind)
      if (isQuestion && isTooBusy(line, kind, clock.monotonicMs())) {
        const words = 'Too many searches are in progress.'
        return Promise.reject(new SearchAwayError('BLOG_OVERLOADED', words))
      }
      if (signal?.aborted === true) return Promise.reject(unwanted())
      const id = ++lastId
      return new Promise<EngineReply>((resolve, reject) => {
        const msMax = isQuestion ? limits.searchTimeoutMs : searchSilenceMsMax
        const timer = clock.after(msMax, () => expire(id))
        const leave = (): void => {
          take(id)?.reject(unwanted())
        }
        signal?.addEventListener('abort', leave, { once: true })
        const forget = (): void => {
          timer.cancel()
          signal?.removeEventListener('abort', leave)
        }
        const message: ThreadRequest = { id, asked: { kind, ...request } as EngineRequest }
        const sinceMs = clock.monotonicMs()
        const entry = { request: message, sinceMs, forget, resolve, reject }
        waiting.set(id, entry)
        if (!isQuestion) {
          send(message)
          return
        }
        const before = kind === 'excerpts' ? line.findIndex(isFind) : -1
        line.splice(before === -1 ? line.length : before, 0, entry)
        sendNext()
      })
    },
    async end() {
      finish('it was stopped')
      await thread.terminate()
    },
  }
}

/** Excerpt requests belong to a running search, so they are rejected only if the queue is full. */
function isTooBusy(line: readonly Waiting[], kind: keyof Exchange, nowMs: number): boolean {
  if (line.length >= searchQueueMax) return true
  if (kind === 'excerpts') return false
  const oldest = line.find(isFind)
  return oldest !== undefined && nowMs - oldest.sinceMs >= searchLineMsMax
}

function isFind({ request }: Waiting): boolean {
  return request.asked.kind === 'find'
}

const unwanted = (): SearchAwayError =>
  new SearchAwayError('BLOG_UNAVAILABLE', 'The search was cancelled.')

function away(reason: string): SearchAwayError {
  return new SearchAwayError('BLOG_UNAVAILABLE', `Search is restarting (${reason}).`)
}
