/**
 * The client of the search worker thread.
 *
 * Searches queue here, and only `searchInFlightMax` are sent at a time, so expired or cancelled searches are never
 * computed. Excerpt requests take priority over new searches. Once the oldest search has waited `searchQueueWaitMsMax`,
 * new ones are rejected immediately. Index updates bypass the queue.
 *
 * A compacting thread reports that it is busy, and index updates wait for it. A thread that does not respond for
 * `searchHangTimeoutMs` is terminated. Invariant: every request settles, at the latest when the thread exits.
 */

import { limits } from '../common/limits.ts'
import type { Clock, Thread, Threads } from '../common/ports.ts'
import type {
  EngineReply,
  EngineRequest,
  SearchProtocol,
  ThreadRequest,
  WorkerSettings,
  Reply,
} from './engine.ts'
import { OperationError } from '../common/errors.ts'

/** Searches beyond this queue length are rejected as overload. */
export const searchQueueMax = 256
/** New searches are also rejected once the oldest has waited this long. */
export const searchQueueWaitMsMax = 500
/**
 * Concurrent requests to the thread. A busy server starts three searches per event loop turn, each with up to two
 * requests.
 */
export const searchInFlightMax = 6
/** A thread that is unresponsive for this long is restarted. */
export const searchHangTimeoutMs = 30_000

/** The search thread is starting (`BLOG_UNAVAILABLE`) or busy (`BLOG_OVERLOADED`, `BLOG_TIMEOUT`). */
export class SearchUnavailableError extends OperationError {}

/** OpenSearch is unreachable, slow or failing, or rejects the index. */
export class SearchOutageError extends SearchUnavailableError {}

/** The heap limit of the search thread. 50,000 posts need about 60 MiB. */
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
  request<K extends keyof SearchProtocol>(
    kind: K,
    request: SearchProtocol[K]['request'],
    /** Cancels the request. */
    signal?: AbortSignal,
  ): Promise<SearchProtocol[K]['response']>
  /** Idempotent. */
  end(): Promise<void>
}

interface PendingRequest {
  readonly request: ThreadRequest
  readonly sinceMs: number
  readonly forget: () => void
  readonly resolve: (value: EngineReply) => void
  readonly reject: (error: Error) => void
}

/** Requests that a reader is waiting for, which must finish or fail quickly. */
const interactiveKinds: ReadonlySet<keyof SearchProtocol> = new Set(['find', 'excerpts'])

export function startSearchThread(
  deps: { readonly clock: Clock; readonly threads: Threads; readonly program: URL },
  settings: WorkerSettings,
): SearchThread {
  const { clock } = deps
  const waiting = new Map<number, PendingRequest>()
  /** Searches that were not sent to the thread yet, in order. */
  let queue: PendingRequest[] = []
  /** The ids of all requests awaiting a reply, including cancelled ones. */
  const outstanding = new Set<number>()
  /** The subset that are searches. */
  const inFlightSearches = new Set<number>()
  let lastId = 0
  let lastReplyMs = clock.monotonicMs()
  let lastBusyMs = -Infinity
  let hasExited = false
  const { promise: over, resolve: resolveExit } = Promise.withResolvers<string>()
  const thread: Thread = deps.threads.start(deps.program, {
    stackMiB: searchThreadStackMiB,
    heapMiB: searchThreadHeapMiB,
    data: settings,
  })

  function take(id: number): PendingRequest | undefined {
    const entry = waiting.get(id)
    if (entry === undefined) return undefined
    waiting.delete(id)
    entry.forget()
    if (!outstanding.has(id)) queue = queue.filter((each) => each !== entry)
    return entry
  }

  function send(request: ThreadRequest): void {
    // The thread was idle, so its hang timeout starts now.
    if (outstanding.size === 0) lastReplyMs = clock.monotonicMs()
    outstanding.add(request.id)
    thread.post(request)
  }

  function sendNext(): void {
    while (inFlightSearches.size < searchInFlightMax) {
      const next = queue.shift()
      if (next === undefined) return
      inFlightSearches.add(next.request.id)
      send(next.request)
    }
  }

  function finish(reason: string): void {
    if (hasExited) return
    hasExited = true
    for (const id of [...waiting.keys()]) take(id)?.reject(restartingError(reason))
    resolveExit(reason)
  }

  function expire(id: number): void {
    take(id)?.reject(new SearchUnavailableError('BLOG_TIMEOUT', 'The search timed out.'))
    if (clock.monotonicMs() - lastReplyMs < searchHangTimeoutMs) return
    finish(`no response for ${searchHangTimeoutMs} ms`)
    void thread.terminate()
  }

  thread.onMessage((message) => {
    lastReplyMs = clock.monotonicMs()
    const reply = message as Reply
    if (reply === 'busy') {
      lastBusyMs = lastReplyMs
      return
    }
    outstanding.delete(reply.id)
    if (inFlightSearches.delete(reply.id)) sendNext()
    const entry = take(reply.id)
    if ('value' in reply) entry?.resolve(reply.value)
    else entry?.reject(new Error(`the search failed: ${reply.error}`))
  })
  thread.onEnd(finish)

  return {
    over,
    hasEnded: () => hasExited,
    request(kind, request, signal) {
      if (hasExited) return Promise.reject(restartingError('the thread exited'))
      const isInteractive = interactiveKinds.has(kind)
      if (isInteractive && isTooBusy(queue, kind, clock.monotonicMs())) {
        const reason = 'Too many searches are in progress.'
        return Promise.reject(new SearchUnavailableError('BLOG_OVERLOADED', reason))
      }
      if (signal?.aborted === true) return Promise.reject(cancelledError())
      const id = ++lastId
      return new Promise<EngineReply>((resolve, reject) => {
        const msMax = isInteractive ? limits.searchTimeoutMs : searchHangTimeoutMs
        const onTimeout = (): void => {
          const isBusy = !isInteractive && clock.monotonicMs() - lastBusyMs < searchHangTimeoutMs
          if (isBusy) timer = clock.after(msMax, onTimeout)
          else expire(id)
        }
        let timer = clock.after(msMax, onTimeout)
        const onAbort = (): void => {
          take(id)?.reject(cancelledError())
        }
        signal?.addEventListener('abort', onAbort, { once: true })
        const forget = (): void => {
          timer.cancel()
          signal?.removeEventListener('abort', onAbort)
        }
        const message: ThreadRequest = { id, request: { kind, ...request } as EngineRequest }
        const sinceMs = clock.monotonicMs()
        const entry = { request: message, sinceMs, forget, resolve, reject }
        waiting.set(id, entry)
        if (!isInteractive) {
          send(message)
          return
        }
        const before = kind === 'excerpts' ? queue.findIndex(isFind) : -1
        queue.splice(before === -1 ? queue.length : before, 0, entry)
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
function isTooBusy(
  queue: readonly PendingRequest[],
  kind: keyof SearchProtocol,
  nowMs: number,
): boolean {
  if (queue.length >= searchQueueMax) return true
  if (kind === 'excerpts') return false
  const oldest = queue.find(isFind)
  return oldest !== undefined && nowMs - oldest.sinceMs >= searchQueueWaitMsMax
}

function isFind({ request }: PendingRequest): boolean {
  return request.request.kind === 'find'
}

const cancelledError = (): SearchUnavailableError =>
  new SearchUnavailableError('BLOG_UNAVAILABLE', 'The search was cancelled.')

function restartingError(reason: string): SearchUnavailableError {
  return new SearchUnavailableError('BLOG_UNAVAILABLE', `Search is restarting (${reason}).`)
}
