/** Micropub and OAuth error codes, and their JSON responses. */

import type { Context } from 'hono'
import type { z } from 'zod'

import type { AppContext } from '../../context/app-context.ts'
import type { Env } from '../../request/env.ts'
import { describeError, logFailure } from '../../request/problem.ts'

/** `insufficient_scope` is 401 in Micropub (§3.8), not 403 as in RFC 6750. */
const statuses = {
  invalid_request: 400,
  invalid_grant: 400,
  unsupported_grant_type: 400,
  unauthorized: 401,
  invalid_token: 401,
  insufficient_scope: 401,
  forbidden: 403,
  conflict: 409,
} as const

export class AppError extends Error {
  override readonly name = 'AppError'
  readonly code: keyof typeof statuses

  constructor(code: keyof typeof statuses, description: string) {
    super(description)
    this.code = code
  }
}

/** The header and the body hold different tokens. RFC 6750 §2 also forbids equal ones, but Quill sends those. */
export class TwoTokensError extends AppError {
  constructor() {
    super('invalid_request', 'Send the token in the header or in the body, not in both.')
  }
}

/** @throws AppError describing the first validation error. */
export function validate<T>(schema: z.ZodType<T>, value: unknown): T {
  const { data, error } = schema.safeParse(value)
  if (error === undefined) return data
  const { path = [], message = '' } = error.issues[0] ?? {}
  throw new AppError('invalid_request', `${path.join('.') || 'The request'}: ${message}`)
}

export interface Failure {
  readonly status: number
  readonly code: string
  readonly description: string
  readonly headers: Readonly<Record<string, string>>
}

/** Converts any error to its protocol representation, and logs server errors. */
export function toFailure(web: AppContext, c: Context<Env>, error: unknown): Failure {
  if (error instanceof AppError) {
    const { code, message: description } = error
    const errorParam = code === 'unauthorized' ? '' : `, error="${code}"`
    const isTokenError = statuses[code] === 401 || error instanceof TwoTokensError
    const headers = isTokenError
      ? { 'www-authenticate': `Bearer realm="ringpost"${errorParam}` }
      : {}
    return { status: statuses[code], code, description, headers }
  }
  logFailure(web, c, error)
  const { problem, headers } = describeError(error)
  const { status, title, detail = title } = problem
  const serverCode = status === 503 ? 'temporarily_unavailable' : 'server_error'
  const code = status < 500 ? 'invalid_request' : serverCode
  return { status: status === 422 ? 400 : status, code, description: detail, headers }
}

/** @param value - the JSON body, or undefined for an empty response. */
export function reply(
  value: unknown,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): Response {
  const all = { 'cache-control': 'private, no-store', ...headers }
  if (value === undefined) return new Response(null, { status, headers: all })
  const jsonHeaders = { 'content-type': 'application/json', ...all }
  return new Response(JSON.stringify(value), { status, headers: jsonHeaders })
}

export type Handler = (web: AppContext, c: Context<Env>) => Promise<Response>

export function withJsonErrors(handle: Handler): Handler {
  return async (web, c) => {
    try {
      return await handle(web, c)
    } catch (error) {
      const { status, code, description, headers } = toFailure(web, c, error)
      // Micropub and its test suite use different codes for this error, but both allow an empty body.
      if (error instanceof TwoTokensError) return reply(undefined, status, headers)
      return reply({ error: code, error_description: description }, status, headers)
    }
  }
}
