/** Describes items that still differ from their source after an import, because changes made in the blog win. */

import { effectiveStatus } from '../../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../../buckets/comments/schema.ts'
import {
  changedFields,
  hasNewData,
  hasNewRelations,
} from '../../../../buckets/posts/changed-fields.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'

export interface Difference {
  /** The item and its state in the blog. */
  readonly kind:
    | `${'deleted' | 'unpublished' | 'published' | 'edited'} ${'post' | 'comment'}`
    | 'discarded changes'
    | 'deleted file'
    | 'active account'
    | 'changed setting'
    | `${'cancelled' | 'changed'} subscription`
    | 'erased item'
  /** Identifies the item to the user. */
  readonly name: string
}

/** @returns how the stored post differs from its source, or nothing. */
export function comparePosts(source: PostFields, stored: PostFields): readonly Difference[] {
  const name = `"${stored.title}"`
  if (stored.status === 'deleted')
    return source.status === 'deleted' ? [] : [{ kind: 'deleted post', name }]
  const isPublished = stored.status === 'published'
  if (isPublished !== (source.status === 'published'))
    return [{ kind: isPublished ? 'published post' : 'unpublished post', name }]
  const fields = [
    ...changedFields([source], stored),
    ...(hasNewRelations([source], stored) ? ['relations'] : []),
    ...(hasNewData([source], stored) ? ['custom fields'] : []),
  ]
  return fields.length === 0
    ? []
    : [{ kind: 'edited post', name: `${name} (${fields.join(', ')})` }]
}

export function compareComments(source: CommentValue, stored: CommentValue): readonly Difference[] {
  if (source.erased !== undefined) return []
  if (stored.erased !== undefined) return [{ kind: 'erased item', name: `comment ${source.id}` }]
  const name = `${stored.text.author}, ${new Date(stored.createdAtMs).toISOString().slice(0, 10)}`
  const status = effectiveStatus(stored)
  if (status !== effectiveStatus(source)) {
    if (status === 'deleted') return [{ kind: 'deleted comment', name }]
    if (status === 'approved') return [{ kind: 'published comment', name }]
    return [{ kind: 'unpublished comment', name: `${name} (${status})` }]
  }
  const isEdited = (['author', 'url', 'body'] as const).some(
    (field) => source.text[field] !== stored.text[field],
  )
  return isEdited ? [{ kind: 'edited comment', name }] : []
}
