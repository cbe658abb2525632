/** Client for the Lab's JSON API, which is served by `src/embedded`. */

import type { LabOperation, LabView } from '../../../common/cluster/lab-api.ts'

/** The request may have taken effect. */
export class IndefiniteError extends Error {}

/** A read that reaches a node just as it is paused must not stop the polling. */
const readTimeoutMs = 5_000

/**
 * Sends a POST if there is a body, otherwise a GET.
 * @throws with the server's message if the request fails.
 */
export async function request<T>(path: string, body?: object): Promise<T> {
  // Without `no-store`, Chromium's cache holds a GET until an earlier one for the same URL has a response.
  const response = await fetch(
    path,
    body
      ? { method: 'POST', body: JSON.stringify(body) }
      : { cache: 'no-store', signal: AbortSignal.timeout(readTimeoutMs) },
  )
  const json = (await response.json()) as T & { said?: string; hasFailed?: true; outcome?: string }
  if (json.outcome === 'indefinite') throw new IndefiniteError(json.said)
  if (!response.ok || json.hasFailed) throw new Error(json.said ?? `status ${response.status}`)
  return json
}

export const fetchState = () => request<LabView>('/state')

let queue: Promise<unknown> = Promise.resolve()

/** Runs faults and saves in the order of the user's clicks, so that a save cannot overtake a partition. */
export function enqueue<T>(work: () => Promise<T>): Promise<T> {
  const result = queue.then(work)
  queue = result.catch(() => undefined)
  return result
}

/** @returns a description of what was done. */
export async function runAction(action: LabOperation, nodes: readonly string[]): Promise<string> {
  if (action === 'cut' && nodes.length === 0)
    throw new Error('A partition needs two running nodes. Start a node first.')
  const send = () => request<{ said: string }>('/act', { verb: action, nodes })
  // A node takes seconds to start, and the others stay available meanwhile.
  return (await (action === 'start' ? queue.then(send) : enqueue(send))).said
}

export const errorMessage = (error: unknown) =>
  error instanceof Error ? error.message : String(error)

/** `dev1@127.0.0.1` becomes `dev1`. */
export const shortName = (node: string) => node.split('@')[0] ?? node
