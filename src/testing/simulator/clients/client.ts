/** Sends requests to one blog server, and checks what must hold for every response. */

import { z } from 'zod'

import { StoreError } from '../../../common/errors.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import type { Report } from '../model/report.ts'
import { ServerDown, type Server } from '../world/system.ts'
import type { CausalClock } from '../world/causality.ts'

export type HeaderMap = Readonly<Record<string, string>>

export interface HttpRequest {
  /** Method and path, such as `GET /api/posts`. */
  readonly to: string
  readonly headers?: HeaderMap
  readonly json?: unknown
  readonly form?: Readonly<Record<string, string>>
  readonly file?: string
}

const createdSchema = z.object({ id: z.string() })
const items = z.array(z.unknown()).optional()
const pageSchema = z.object({
  isWhole: z.boolean().optional(),
  posts: items,
  comments: items,
  unread: items,
  next: z.string().nullish(),
})

class UnexpectedResponse extends Error {}

export const isFailedRequest = (error: unknown): error is Error =>
  error instanceof UnexpectedResponse || error instanceof StoreError || error instanceof ServerDown

export class HttpResponse {
  readonly status: number
  readonly headers: Headers
  readonly text: string
  /** Covers every request that can have influenced this response. */
  readonly clock: CausalClock
  readonly #to: string

  constructor(
    to: string,
    response: Pick<Response, 'status' | 'headers'>,
    text: string,
    clock: CausalClock,
  ) {
    this.#to = to
    this.status = response.status
    this.headers = response.headers
    this.text = text
    this.clock = clock
  }

  get isSuccess(): boolean {
    return this.status < 400
  }

  /** The header with which a browser returns the cookies that this response set. */
  get cookies(): HeaderMap {
    const pairs = this.headers.getSetCookie().map((cookie) => cookie.replace(/;.*/, ''))
    return { cookie: pairs.join('; ') }
  }

  /** @throws UnexpectedResponse unless the request succeeded. */
  assertSuccess(): this {
    if (!this.isSuccess) throw new UnexpectedResponse(this.toString())
    return this
  }

  /** @throws UnexpectedResponse unless the request succeeded. */
  parse<T>(schema: z.ZodType<T>): T {
    return schema.parse(JSON.parse(this.assertSuccess().text))
  }

  toString(): string {
    const detail = this.isSuccess ? undefined : /"detail":"([^"]*)/.exec(this.text)?.[1]
    const outcome = detail ?? this.headers.get('ringpost-merge') ?? ''
    return `${this.#to.replace(/\?key=.*/, '')} → ${this.status} ${outcome}`.trim()
  }
}

function encodeBody({ json, form, file }: HttpRequest): [type: string, body: string] | [] {
  if (json !== undefined) return ['application/json', JSON.stringify(json)]
  if (file !== undefined) return ['application/octet-stream', file]
  if (form === undefined) return []
  return ['application/x-www-form-urlencoded', new URLSearchParams(form).toString()]
}

export class Client {
  readonly server: Server
  readonly report: Report

  constructor(server: Server, report: Report) {
    this.server = server
    this.report = report
  }

  /** A `limit` of 100 or more stands for the complete list. Small segments make its pages shorter, so this joins them. */
  async get(path: string, headers: HeaderMap = {}): Promise<HttpResponse> {
    const response = await this.request({ to: `GET ${path}`, headers })
    if (response.status !== 200 || !/^\/api\/(?!changes).*limit=100/.test(path)) return response
    const { next, ...page } = response.parse(pageSchema)
    if (!next) return response
    const rest = await this.get(
      `${path.replace(/&cursor=.*/, '')}&cursor=${encodeURIComponent(next)}`,
      headers,
    )
    if (!rest.isSuccess) return rest
    const joined = rest.parse(pageSchema)
    for (const list of ['posts', 'comments', 'unread'] as const)
      joined[list] = page[list]?.concat(joined[list] ?? []) ?? joined[list]
    if (page.isWhole === false) joined.isWhole = false
    return new HttpResponse(`GET ${path}`, rest, JSON.stringify(joined), rest.clock)
  }

  /** @throws ServerDown */
  async request(request: HttpRequest, server: Server = this.server): Promise<HttpResponse> {
    const [method = '', path = ''] = request.to.split(' ')
    const [type, body = null] = encodeBody(request)
    const headers = {
      'sec-fetch-site': 'same-origin',
      // A different visitor each time, so that rate limits stay out of the way.
      'x-forwarded-for': `192.0.2.${server.nextRequestId().sequence % 251}`,
      ...(type && { 'content-type': type }),
      ...request.headers,
    }
    const [raw, text] = await server.fetch(path, { method, headers, body })
    const response = new HttpResponse(request.to, raw, text, server.causalClock)
    const { status } = response
    const hasRetryAfter = status !== 503 || response.headers.has('retry-after')
    this.report.require(
      status !== 500,
      'no-crash',
      'no request fails with 500',
      `A request failed with an internal error: ${String(response)}`,
    )
    this.report.require(
      hasRetryAfter,
      'availability',
      '503 has Retry-After',
      `A response has no Retry-After header: ${String(response)}`,
    )
    const key = request.headers?.['idempotency-key']
    if (request.to === 'POST /api/posts' && response.isSuccess && key !== undefined)
      this.report.names.add(response.parse(createdSchema).id, key)
    return response
  }

  /**
   * Calls the store directly, as a command does.
   * @throws ServerDown
   */
  store<T>(work: (blog: Blog) => Promise<T>): Promise<T> {
    return this.server.store(work)
  }
}
