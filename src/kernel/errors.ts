/**
 * Operating errors: what a healthy program must expect from the cluster, the disk or a user.
 *
 * Callers branch on `code`; codes are stable between majors, messages are not. `outcome` says whether the operation
 * certainly did not happen. When in doubt: `indefinite`. "Not found" is not an error: reads return `undefined`.
 *
 * Source: Level/abstract-level README "Errors"; jepsen-io/maelstrom doc/protocol.md "Errors".
 */

import { counted } from './text.ts'
import type { Fault, Reason } from './faults.ts'
import type { Log, LogLevel } from './ports.ts'

/** `definite`: it did not happen and never will. `indefinite`: it may have, or may yet, happen. */
export type Outcome = 'definite' | 'indefinite'

/** The one list of codes: `src/http/request/problem.ts` gives each a status, the README explains each. */
export type StoreErrorCode =
  /** Too few vnodes answered (r, w, pr, pw, dw). */
  | 'BLOG_QUORUM_UNMET'
  /** No answer within the deadline. */
  | 'BLOG_TIMEOUT'
  /** No Riak node can be reached, or the connection broke. */
  | 'BLOG_UNAVAILABLE'
  /** The node answered that it has too much to do. */
  | 'BLOG_OVERLOADED'
  /** The bucket type does not exist, or is not active, on the cluster. */
  | 'BLOG_NO_BUCKET_TYPE'
  /** Riak's security is on, and there is no user to sign in with, or the user lacks a right. */
  | 'BLOG_SECURITY_ON'
  /** The storage backend of the cluster has no secondary indexes (bitcask). */
  | 'BLOG_NO_INDEXES'
  /** Riak refused the request for another reason; its own text is in the message. */
  | 'BLOG_REFUSED_BY_RIAK'
  /** A request the facade itself rejects before sending (a bad option or field). */
  | 'BLOG_BAD_REQUEST'
  /** A stored value cannot be read by this version of the program. */
  | 'BLOG_UNREADABLE_VALUE'
  /** An object would exceed the largest size that is stored. */
  | 'BLOG_TOO_LARGE'
  /** The store cannot say for certain that something does not exist: nodes are away or just returned. */
  | 'BLOG_UNSETTLED'
  /** `If-Match` names something that is not a revision of the post. */
  | 'BLOG_NOT_A_REVISION'
  /** Input from a user that does not meet the schema. */
  | 'BLOG_INVALID_INPUT'
  /** One Idempotency-Key, two different requests. */
  | 'BLOG_KEY_REUSED'

export interface StoreErrorOptions extends ErrorOptions {
  readonly node?: string | undefined
}

export abstract class StoreError extends Error {
  abstract readonly code: StoreErrorCode
  abstract readonly outcome: Outcome
  /** Address of the Riak node that answered so, broke off or owes the answer; undefined where nothing was sent. */
  readonly node: string | undefined

  constructor(message: string, options?: StoreErrorOptions) {
    super(message, options)
    this.name = new.target.name
    this.node = options?.node
  }
}

/**
 * Too few vnodes answered. After a write it is `indefinite`: those that did answer keep the value,
 * and read repair may spread it later. Retry only with the same causal context.
 */
export class QuorumUnmetError extends StoreError {
  readonly code = 'BLOG_QUORUM_UNMET'
  readonly outcome: Outcome
  /** Vnodes the request asked for (r, w, pr, pw or dw). */
  readonly required: number
  /** Vnodes that answered in time. */
  readonly answered: number

  constructor(
    detail: { operation: 'read' | 'write'; required: number; answered: number },
    options?: StoreErrorOptions,
  ) {
    super(
      `${detail.operation}: ${detail.answered} of ${counted(detail.required, 'vnode')} answered`,
      options,
    )
    this.outcome = detail.operation === 'write' ? 'indefinite' : 'definite'
    this.required = detail.required
    this.answered = detail.answered
  }
}

/**
 * Why a cluster did not do a MapReduce job. `unknown-function`: no such module or function is loaded;
 * `no-javascript`: it does not run JavaScript (3.0 and later); `not-allowed`: security or a job class
 * forbids it; `failed`: it began, and a phase went wrong.
 */
export type JobRefusal = 'unknown-function' | 'no-javascript' | 'not-allowed' | 'failed'

/** A MapReduce job that the cluster refused, or that failed in one of its phases. Jobs only read. */
export class JobRefusedError extends StoreError {
  readonly code = 'BLOG_REFUSED_BY_RIAK'
  readonly outcome = 'definite'
  readonly reason: JobRefusal

  constructor(reason: JobRefusal, message: string, options?: StoreErrorOptions) {
    super(message, options)
    this.reason = reason
  }
}

/** Any other operating error: the code says which. */
export class OperationError extends StoreError {
  readonly code: StoreErrorCode
  readonly outcome: Outcome
  /** What a page says of it; undefined: only the message is known. */
  readonly fault: Fault | undefined

  constructor(
    code: StoreErrorCode,
    why: string | Reason,
    outcome: Outcome = 'definite',
    options?: StoreErrorOptions,
  ) {
    const { message, fault }: Reason = typeof why === 'string' ? { message: why } : why
    super(message, options)
    this.fault = fault
    this.code = code
    this.outcome = outcome
  }
}

/** A disk takes no writes, and can be read. The message names the folder, and says why and what to do. */
export class DiskRefusalError extends OperationError {
  constructor(message: string, options?: StoreErrorOptions) {
    super('BLOG_UNAVAILABLE', message, 'definite', options)
  }
}

export interface Issue extends Reason {
  readonly field: string
}

/** Input that does not meet its schema, field by field, so that a form can show each beside it. */
export class InvalidInputError extends StoreError {
  readonly code = 'BLOG_INVALID_INPUT'
  readonly outcome = 'definite'
  readonly issues: readonly Issue[]

  constructor(issues: readonly Issue[]) {
    super(issues.map((issue) => `${issue.field}: ${issue.message}`).join('; '))
    this.issues = issues
  }
}

/** A write to an erased post: nothing is stored under its id again. */
export class ErasedPostError extends InvalidInputError {
  constructor(id: string) {
    const message = `post ${id} was erased; to publish this text all the same, put it into a new post`
    super([{ field: 'id', message }])
  }
}

/** Whether an error concerns a single object, not the store: others can still be read. */
export function isOfOneObject(error: unknown): error is StoreError {
  if (!(error instanceof StoreError)) return false
  return error.code === 'BLOG_UNREADABLE_VALUE' || error.code === 'BLOG_UNSETTLED'
}

/** For `.catch` where what cannot be proven to be absent may count as absent. */
export function ignoreUnsettled(error: unknown): undefined {
  if (!(error instanceof StoreError) || error.code !== 'BLOG_UNSETTLED') throw error
}

/** What the system calls it, such as `ENOENT`; undefined for an error without a code. */
export function systemCode(error: unknown): string | undefined {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  return typeof code === 'string' ? code : undefined
}

/* In the codes of the system, and in the words that LevelDB passes on. */
export const diskReadOnly: RegExp = /\bEROFS\b|read-only file system/i
export const noPermission: RegExp = /\b(?:EACCES|EPERM)\b|permission denied|not permitted/i
export const diskFull: RegExp = /\b(?:ENOSPC|EDQUOT)\b|no space left|quota exceeded/i

/** For `.catch` where there may be no such file. */
export function ignoreMissing(error: unknown): undefined {
  if (systemCode(error) !== 'ENOENT') throw error
}

/** For work that is tried again later: logs a StoreError. Any other error is a bug, and is thrown on. */
export function logStoreError(
  log: Log,
  level: LogLevel,
  event: string,
  error: unknown,
  fields: Readonly<Record<string, unknown>> = {},
): void {
  if (!(error instanceof StoreError)) throw error
  log.write(level, event, { ...fields, error: String(error) })
}

/** For `.catch` where the caller can go on without an answer. Any other error is a bug, and is thrown on. */
export function ignoreStoreError(error: unknown): undefined {
  if (!(error instanceof StoreError)) throw error
}

/** An error in our own code, also in production: it is never caught. Faults of network, disk or user are `StoreError`s. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message)
}
