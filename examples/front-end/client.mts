/** The API client, and its errors. `api.d.ts` is generated from the blog's OpenAPI document. */

import createClient, { type Client } from 'openapi-fetch'

import type { components, paths } from './api.js'

export type Api = Client<paths>
export type Schemas = components['schemas']

type ErrorStatus = 400 | 403 | 404 | 410 | 422 | 429 | 503
type ErrorDetails = ErrorOptions & { retryAfter?: string }

const timeoutMs = 15_000

/** The labels that the forms give the API's fields. */
const labels: Partial<Record<string, string>> = { author: 'Name', body: 'Comment', email: 'Email' }

/** A failed request. Its message is meant for readers. */
export class ApiError extends Error {
  readonly status: ErrorStatus
  readonly retryAfter: string | undefined

  constructor(status: ErrorStatus, message: string, options?: ErrorDetails) {
    super(message, options)
    this.status = status
    this.retryAfter = options?.retryAfter
  }
}

export const notFound = () => new ApiError(404, 'There is no such page.')
export const unavailable = (options?: ErrorDetails) =>
  new ApiError(503, 'The site is temporarily unavailable. Try again in a moment.', options)

export function createApi(
  baseUrl: string,
  send: (request: Request) => Promise<Response> = fetch,
): Api {
  return createClient<paths>({
    baseUrl,
    // An unreachable blog is handled like one that responds with 503.
    fetch: (request) =>
      send(new Request(request, { signal: AbortSignal.timeout(timeoutMs) })).catch(
        (error: unknown) => new Response(String(error), { status: 503 }),
      ),
  })
}

interface Result<Data> {
  data?: Data
  error?: Schemas['Problem']
  response: Response
}

export function toError({ error, response }: Result<unknown>): ApiError {
  const { status, headers } = response
  const retryAfter = headers.get('retry-after') ?? '5'
  if (status === 404) return notFound()
  if (status === 410) return new ApiError(410, 'This post has been deleted.')
  if (status === 429)
    return new ApiError(429, `Too many requests. Try again in ${retryAfter} seconds.`, {
      retryAfter,
    })
  if (error?.code === 'BLOG_COMMENTS_CLOSED') return new ApiError(403, 'Comments are closed.')
  if (error?.errors)
    return new ApiError(
      422,
      error.errors.map(({ field, message }) => `${labels[field] ?? field}: ${message}.`).join(' '),
    )
  if (error && [400, 413].includes(status)) return new ApiError(400, error.detail ?? error.title)
  // The reader cannot correct anything else, such as an outage or a revoked token.
  return unavailable({ cause: error, retryAfter })
}

/** @throws ApiError */
export async function unwrap<Data>(request: Promise<Result<Data>>): Promise<Data> {
  const result = await request
  if (result.data === undefined) throw toError(result)
  return result.data
}
