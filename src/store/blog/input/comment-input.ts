/** Validates comment input. */

import { limits } from '../../../common/limits.ts'
import { isEmailAddress } from '../../../common/encoding/text.ts'
import type { CommentInput } from '../blog.ts'
import { Issues } from '../../../common/validation/input-issues.ts'
import { isId } from '../../../common/encoding/ids.ts'

export type CheckedComment = Required<CommentInput>

/** @throws InvalidInputError */
export function checkCommentInput(input: CommentInput): CheckedComment {
  const issues = new Issues()
  const author = issues.line('author', input.author, {
    charsMax: limits.commentAuthorCharsMax,
    isRequired: true,
  })
  const email = issues.line('email', input.email ?? '', { charsMax: limits.emailCharsMax })
  if (email !== '' && !isEmailAddress(email)) issues.add('email', 'must be an email address')
  const url = issues.url('url', input.url ?? '')
  const body = checkCommentBody(issues, input.body)
  const parent = input.parent ?? null
  if (parent !== null && !isId(parent)) issues.add('parent', 'must be a comment id')
  issues.throwIfAny()
  return { author, email, url, body, parent }
}

export function checkCommentBody(issues: Issues, body: unknown): string {
  return issues.block('body', body, { bytesMax: limits.commentBodyBytesMax, isRequired: true })
}
