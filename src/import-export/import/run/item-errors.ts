import { InvalidInputError, StoreError } from '../../../common/errors.ts'

const itemErrorCodes: ReadonlySet<string> = new Set([
  'BLOG_INVALID_INPUT',
  'BLOG_TOO_LARGE',
  'BLOG_UNREADABLE_VALUE',
  'BLOG_BAD_REQUEST',
])

/** Whether the error affects only one post or record, so that the run can continue. */
export function isItemError(error: unknown): error is StoreError {
  return error instanceof StoreError && itemErrorCodes.has(error.code)
}

export function describeError(error: Error): string {
  return error instanceof InvalidInputError
    ? error.issues.map((issue) => `${issue.field}: ${issue.message}`).join('; ')
    : error.message
}
