/** Every error code with its status and title, and errors as `application/problem+json` (RFC 9457). */

import type { Context } from 'hono'
import {
  ErasedPostError,
  InvalidInputError,
  StoreError,
  type Outcome,
  type StoreErrorCode,
} from '../../../common/errors.ts'
import type { Fault, Reason } from '../../../common/validation/faults.ts'
import type { Log } from '../../../common/ports.ts'
import { chooseLogLevel } from '../../../common/cluster/unsettled.ts'
import { SearchUnavailableError } from '../../../search/search-thread.ts'
import type { Ring } from '../../../store/blog/blog.ts'
import type { Env } from './env.ts'

export interface FailureLogDeps {
  readonly blog: { readonly ring: Pick<Ring, 'countFailure'> }
  readonly log: Log
}

interface ProblemType {
  readonly status: number
  readonly title: string
}

/** Errors raised by the HTTP layer. */
const webProblems = {
  BLOG_NOT_FOUND: { status: 404, title: 'Not found' },
  BLOG_GONE: { status: 410, title: 'This resource has been deleted' },
  BLOG_METHOD_NOT_ALLOWED: { status: 405, title: 'Method not allowed' },
  BLOG_BAD_JSON: { status: 400, title: 'The body is not a JSON object' },
  BLOG_BAD_PARAMETER: { status: 400, title: 'Invalid parameter' },
  BLOG_BODY_TOO_LARGE: { status: 413, title: 'The body is too large' },
  BLOG_NOT_JSON: { status: 415, title: 'The body must be application/json' },
  BLOG_BAD_FORM: { status: 400, title: 'Incomplete form submission' },
  BLOG_NOT_MEDIA: { status: 415, title: 'This file type is not supported' },
  BLOG_BAD_RANGE: { status: 416, title: 'Range not satisfiable' },
  BLOG_IF_MATCH_REQUIRED: { status: 428, title: 'This request needs an If-Match header' },
  BLOG_COMMENT_CHANGED: { status: 412, title: 'The comment has changed since you read it' },
  BLOG_SETTINGS_CHANGED: { status: 412, title: 'The settings have changed since you read them' },
  BLOG_BAD_IF_MATCH: { status: 400, title: 'If-Match must be "<revision>" or *' },
  BLOG_UNAUTHENTICATED: { status: 401, title: 'A valid token is required' },
  BLOG_FORBIDDEN: { status: 403, title: 'The token has insufficient scope' },
  BLOG_COMMENTS_CLOSED: { status: 403, title: 'Comments are closed' },
  BLOG_SIGNED_OUT: { status: 401, title: 'You need to sign in' },
  BLOG_ROLE_TOO_LOW: { status: 403, title: 'Your role does not allow this' },
  BLOG_DISCARDED: { status: 409, title: 'These changes were discarded' },
  BLOG_OTHER_WRITER: { status: 409, title: 'A different user is now signed in' },
  BLOG_JOB_RUNNING: { status: 409, title: 'An index job is already running' },
  BLOG_TOO_MANY_REQUESTS: { status: 429, title: 'Too many requests' },
  BLOG_CROSS_SITE: { status: 403, title: 'This form was sent from another site' },
  BLOG_INTERNAL: { status: 500, title: 'Something went wrong on our side' },
} as const

export type WebErrorCode = keyof typeof webProblems

export const problems: Readonly<Record<StoreErrorCode | WebErrorCode, ProblemType>> = {
  BLOG_QUORUM_UNMET: { status: 503, title: 'Too few replicas responded' },
  BLOG_TIMEOUT: { status: 503, title: 'The database timed out' },
  BLOG_UNAVAILABLE: { status: 503, title: 'The database is unavailable' },
  BLOG_OVERLOADED: { status: 503, title: 'The database is overloaded' },
  BLOG_NO_BUCKET_TYPE: { status: 503, title: 'The database setup is incomplete' },
  BLOG_SECURITY_ON: { status: 503, title: 'The server has insufficient database permissions' },
  BLOG_NO_INDEXES: { status: 503, title: 'The database does not support secondary indexes' },
  BLOG_REFUSED_BY_RIAK: { status: 502, title: 'The database rejected the request' },
  BLOG_BAD_REQUEST: { status: 400, title: 'Invalid request' },
  BLOG_UNREADABLE_VALUE: { status: 500, title: 'A stored value cannot be read' },
  BLOG_TOO_LARGE: { status: 413, title: 'This is too large to save' },
  BLOG_UNSETTLED: { status: 503, title: 'The database cannot yet confirm whether this exists' },
  BLOG_NOT_A_REVISION: { status: 412, title: 'If-Match is not a revision of this post' },
  BLOG_INVALID_INPUT: { status: 422, title: 'Some fields are invalid' },
  BLOG_KEY_REUSED: { status: 422, title: 'This Idempotency-Key was used for another request' },
  BLOG_CURSOR_EXPIRED: { status: 410, title: 'This cursor has expired' },
  ...webProblems,
}

/** Thrown by route handlers. The app responds with the code's status and title. */
export class WebError extends Error {
  override readonly name = 'WebError'
  readonly code: WebErrorCode
  readonly headers: Readonly<Record<string, string>>
  /** The translatable form of the message, if any, for the admin interface. */
  readonly fault: Fault | undefined

  constructor(
    code: WebErrorCode,
    detail: string | Reason = '',
    headers: Readonly<Record<string, string>> = {},
  ) {
    const { message, fault }: Reason = typeof detail === 'string' ? { message: detail } : detail
    super(message)
    this.fault = fault
    this.code = code
    this.headers = headers
  }
}

/**
 * Returns the value.
 * @throws WebError BLOG_NOT_FOUND if it is undefined.
 */
export function requireFound<T>(found: T | undefined, detail?: string): T {
  if (found === undefined) throw new WebError('BLOG_NOT_FOUND', detail)
  return found
}

export interface Problem {
  readonly type: string
  readonly title: string
  readonly status: number
  readonly code: StoreErrorCode | WebErrorCode
  readonly detail?: string
  /** `indefinite`: the write may have been stored; repeat it with the same Idempotency-Key. */
  readonly outcome?: Outcome
  readonly errors?: readonly { readonly field: string; readonly message: string }[]
}

/** Seconds after which a client may try again. */
const retryAfterSeconds = '5'

function getErrorCode(error: unknown): Problem['code'] {
  if (error instanceof ErasedPostError) return 'BLOG_GONE'
  return error instanceof StoreError || error instanceof WebError ? error.code : 'BLOG_INTERNAL'
}

/** @returns the problem details and response headers. An unknown error becomes a 500 without details. */
export function describeError(error: unknown): {
  readonly problem: Problem
  readonly headers: Readonly<Record<string, string>>
} {
  const code = getErrorCode(error)
  const problemType = problems[code]
  const detail = code === 'BLOG_INTERNAL' ? '' : (error as Error).message
  const problem: Problem = {
    type: `urn:ringpost:problem:${code.slice('BLOG_'.length).toLowerCase().replaceAll('_', '-')}`,
    title: error instanceof SearchUnavailableError ? 'Search is unavailable' : problemType.title,
    status: problemType.status,
    code,
    ...(detail === '' ? {} : { detail }),
    ...(error instanceof StoreError && problemType.status >= 500 ? { outcome: error.outcome } : {}),
    ...(error instanceof InvalidInputError
      ? { errors: error.issues.map(({ field, message }) => ({ field, message })) }
      : {}),
  }
  const headers = error instanceof WebError ? error.headers : {}
  return {
    problem,
    headers:
      problemType.status === 503 ? { 'retry-after': retryAfterSeconds, ...headers } : headers,
  }
}

/** Whether the error is a store outage, in which a stale page may be served. */
export function isStoreOutage(error: unknown): boolean {
  return error instanceof StoreError && problems[error.code].status === 503
}

/** @param translations - replacements for the English text. */
export function problemResponse(
  error: unknown,
  translations: Partial<Pick<Problem, 'title' | 'detail' | 'errors'>> = {},
): Response {
  const { problem, headers } = describeError(error)
  return new Response(JSON.stringify({ ...problem, ...translations }), {
    status: problem.status,
    headers: {
      'content-type': 'application/problem+json',
      'cache-control': 'private, no-store',
      ...headers,
    },
  })
}

/** Statuses below 500 are the sender's fault and are not logged. */
export function logFailure({ blog, log }: FailureLogDeps, c: Context<Env>, error: unknown): void {
  const { problem } = describeError(error)
  if (problem.status < 500) return
  const isKnown = error instanceof StoreError || error instanceof WebError
  const stack = error instanceof Error ? error.stack : undefined
  const level = problem.status === 503 ? chooseLogLevel(blog.ring, error, 'request') : 'error'
  log.write(level, 'a request failed', {
    method: c.req.method,
    // defence: queries-in-failures
    path: c.req.path,
    code: problem.code,
    error: String(error),
    ...(isKnown ? {} : { stack }),
  })
}
