/** Why nodes are unreachable. */

import {
  OperationError,
  StoreError,
  type ErrorSubcode,
  type StoreErrorCode,
} from '../../common/errors.ts'

export interface NodeFailure {
  readonly reason: string
  readonly code: StoreErrorCode
  readonly subcode?: ErrorSubcode
}

interface ProbedNode {
  readonly name: string
  readonly lastFailure: NodeFailure
}

/** A connection failure that has no system or TLS error code. */
export class ConnectError extends Error {
  readonly subcode: ErrorSubcode

  constructor(subcode: ErrorSubcode, message: string) {
    super(message)
    this.subcode = subcode
  }
}

export function createNotEmbeddedError(): ConnectError {
  return new ConnectError(
    'not-embedded',
    'it is not an embedded node of this release, and RINGPOST_TEST_SETTLE_SECONDS (testSettleSeconds) is unsafe on real Riak: unset it',
  )
}

export function toNodeFailure(reason: string, cause?: unknown): NodeFailure {
  const code = cause instanceof StoreError ? cause.code : 'BLOG_UNAVAILABLE'
  return { reason, code, ...(cause instanceof ConnectError && { subcode: cause.subcode }) }
}

/** @throws OperationError `BLOG_BAD_REQUEST` if a node had to be an embedded one, and is not. */
export function assertEmbeddedIfRequired(nodes: readonly ProbedNode[]): void {
  const real = nodes.find(({ lastFailure }) => lastFailure.subcode === 'not-embedded')
  if (real === undefined) return
  throw new OperationError(
    'BLOG_BAD_REQUEST',
    `cannot use ${real.name}: ${real.lastFailure.reason}`,
  )
}

/** Uses BLOG_SECURITY_ON if any node reported it, because retrying cannot fix that. */
export function toUnreachableError(nodes: readonly ProbedNode[]): OperationError {
  const reasons = nodes.map(({ name, lastFailure }) => `${name} (${lastFailure.reason})`)
  const isSecured = nodes.some(({ lastFailure }) => lastFailure.code === 'BLOG_SECURITY_ON')
  const code = isSecured ? 'BLOG_SECURITY_ON' : 'BLOG_UNAVAILABLE'
  const subcode = nodes.find(({ lastFailure }) => lastFailure.subcode)?.lastFailure.subcode
  const message = `no Riak node is reachable: ${reasons.join('; ')}`
  return new OperationError(code, message, 'definite', { subcode })
}
