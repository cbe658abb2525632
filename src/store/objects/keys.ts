/** Key helpers. Keys of comments, drafts and revisions start with the post id, as in `<post>/<comment>`. */

import { OperationError } from '../../common/errors.ts'

/** The id of the object itself: the last part of its key. */
export function idOfKey(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1)
}

/** The id of its post: the first part of the key. */
export function postOfKey(key: string): string {
  const end = key.indexOf('/')
  return end < 0 ? key : key.slice(0, end)
}

/** Truncates the cursor, because the message is logged. */
export function unknownCursor(cursor: string): OperationError {
  const quoted = JSON.stringify(cursor.slice(0, 100))
  return new OperationError(
    'BLOG_BAD_REQUEST',
    `the cursor ${quoted} is not valid for this listing`,
    'definite',
    { subcode: 'invalid-cursor' },
  )
}
