/**
 * Sends requests through the official client, which is loaded by the first one.
 *
 * Invariant: only `OpenSearchError` is thrown. The client's own errors hold the request, including its credentials.
 */

import type { Client } from '@opensearch-project/opensearch'
import { z } from 'zod'

import { errorMessage } from '../../common/errors.ts'
import type { Clock } from '../../common/ports.ts'
import type { OpenSearchSettings } from './settings.ts'

export class OpenSearchError extends Error {
  override readonly name: string = 'OpenSearchError'
  /** The HTTP status, if there was a response. */
  readonly status: number | undefined
  /** OpenSearch's name for the error. */
  readonly type: string | undefined

  constructor(message: string, status?: number, type?: string) {
    super(message)
    this.status = status
    this.type = type
  }
}

export const isMissingIndex = (error: unknown): boolean =>
  error instanceof OpenSearchError && error.type === 'index_not_found_exception'

/** Whether a request is invalid or forbidden, so that repeating it does not help. */
export const isRejection = (error: unknown): error is OpenSearchError =>
  error instanceof OpenSearchError && (error.status === 400 || error.status === 403)

interface OpenSearchRequest<Response> {
  readonly method: 'GET' | 'PUT' | 'POST'
  readonly path: string
  readonly query?: Readonly<Record<string, string>>
  readonly body?: object
  /** A body with one JSON value on each line. */
  readonly lines?: readonly object[]
  readonly response: z.ZodType<Response>
}

/** @throws OpenSearchError */
export type Send = <Response>(request: OpenSearchRequest<Response>) => Promise<Response>

interface RequestLimits {
  /** For all requests together if `isTotal`, otherwise for each. */
  readonly timeoutMs: number
  readonly isTotal?: boolean
  readonly signal?: AbortSignal | undefined
}

export interface OpenSearchConnection {
  readonly settings: OpenSearchSettings
  /** Loads the client. Optional, because every request does. */
  load(): Promise<unknown>
  sender(limits: RequestLimits): Send
}

const reasonSchema = z.object({ type: z.string(), reason: z.string().nullish() })
const failureSchema = z.object({
  meta: z.object({
    statusCode: z.number(),
    body: z
      .object({ error: reasonSchema.extend({ root_cause: z.array(reasonSchema).optional() }) })
      .optional()
      .catch(undefined),
  }),
})

const reasonCharsMax = 300

export function connectOpenSearch(
  settings: OpenSearchSettings,
  clock: Clock,
): OpenSearchConnection {
  const { nodes, login } = settings
  const name = `OpenSearch at ${nodes.join(', ')}`
  let client: Promise<Client> | undefined
  const load = (): Promise<Client> =>
    (client ??= import('@opensearch-project/opensearch').then(
      ({ Client }) =>
        new Client({
          nodes: [...nodes],
          maxRetries: nodes.length,
          ...(login && { auth: login }),
        }),
    ))

  function describe(error: unknown): OpenSearchError {
    const failure = failureSchema.safeParse(error).data?.meta
    if (failure === undefined) {
      const message = errorMessage(error)
      const reason = /wrong version number|packet length too long/.test(message)
        ? 'it does not use TLS'
        : message
      return new OpenSearchError(`cannot reach ${name}: ${reason.trim().slice(0, reasonCharsMax)}`)
    }
    const { statusCode: status, body } = failure
    const cause = body?.error.root_cause?.[0] ?? body?.error
    // The reason of a rejected login names the user.
    const reason =
      status === 401 || status === 403
        ? cause?.type
        : cause && `${cause.type}: ${cause.reason ?? ''}`
    const unexplained = status === 404 || status === 405 ? ', so it may be another service' : ''
    const detail = reason === undefined ? unexplained : ` (${reason.slice(0, reasonCharsMax)})`
    return new OpenSearchError(`${name} responded with ${status}${detail}`, status, cause?.type)
  }

  async function send<Response>(
    { method, path, query = {}, body, lines, response }: OpenSearchRequest<Response>,
    timeoutMs: number,
    signal: AbortSignal | undefined,
  ): Promise<Response> {
    const { transport } = await load()
    const payload =
      lines === undefined
        ? body && { body }
        : { bulkBody: lines.map((line) => `${JSON.stringify(line)}\n`).join('') }
    // If a node hangs, time is left for another.
    const requestTimeout = Math.ceil(nodes.length > 1 ? timeoutMs / 2 : timeoutMs + 1_000)
    const cancelled = new OpenSearchError(`a request to ${name} was cancelled`)
    if (signal?.aborted === true) throw cancelled
    const request = transport.request(
      { method, path, querystring: query, ...payload },
      { requestTimeout },
    )
    let failure: OpenSearchError | undefined
    const abort = (error: OpenSearchError): void => {
      failure = error
      request.abort()
    }
    const cancel = (): void => abort(cancelled)
    const timer = clock.after(timeoutMs, () =>
      abort(new OpenSearchError(`${name} did not respond in time`)),
    )
    signal?.addEventListener('abort', cancel)
    try {
      const received = await request.catch((error: unknown) => {
        throw failure ?? describe(error)
      })
      const parsed = response.safeParse(received.body)
      if (parsed.success) return parsed.data
      throw new OpenSearchError(
        `the response of ${nodes.join(', ')} to ${method} ${path} is not that of OpenSearch`,
      )
    } finally {
      timer.cancel()
      signal?.removeEventListener('abort', cancel)
    }
  }

  return {
    settings,
    load,
    sender({ timeoutMs, isTotal = false, signal }) {
      const untilMs = clock.monotonicMs() + timeoutMs
      return (request) =>
        send(request, isTotal ? Math.max(1, untilMs - clock.monotonicMs()) : timeoutMs, signal)
    },
  }
}
