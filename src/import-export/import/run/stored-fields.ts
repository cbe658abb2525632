/** Normalises a source's fields as the store does, so that they can be compared with the stored post. */

import { isSameJson } from '../../../../buckets/canonical-json.ts'
import {
  normaliseFields,
  pickPostFields,
  postFieldNames,
  type PostFields,
} from '../../../../buckets/posts/fields/post-fields.ts'
import { containsTex } from '../../../content/syntax/tex.ts'
import { checkPostInput } from '../../../store/blog/input/post-input.ts'
import type { SourcePost } from '../source/import-source.ts'
import { findDoubt } from '../text/notes.ts'

export function toStoredFields(post: SourcePost, body: string): PostFields {
  const revisedAt = resolveRevisedAt(post)
  // Pages have no comments and cannot be pinned.
  const pageFlags = post.kind === 'page' ? { commentsClosed: false, pinned: false } : {}
  const isDoubtful = findDoubt(post) !== undefined
  const fields = {
    math: containsTex(body),
    ...pickPostFields(post),
    ...pageFlags,
    body,
    isDoubtful,
  }
  return normaliseFields(
    checkPostInput(revisedAt === undefined ? fields : { ...fields, revisedAt }, 'whole'),
  )
}

export function isSame(a: PostFields, b: PostFields): boolean {
  const names = [...postFieldNames, 'tagNames', 'relations'] as const
  return names.every((name) => isSameJson(a[name], b[name])) && !a.isDoubtful === !b.isDoubtful
}

const metadata = {
  aliases: [],
  author: '',
  canonicalUrl: '',
  section: '',
  metaTitle: '',
  metaDescription: '',
  socialImage: '',
}

/**
 * Whether feed readers should not see the post as updated: only its metadata changes, or its source is no newer, so
 * that only the conversion has changed.
 */
export function isUnrevised(
  { revisedAt }: SourcePost,
  next: PostFields,
  last: PostFields,
): boolean {
  const isOld = revisedAt !== undefined && revisedAt <= (last.revisedAt ?? '')
  const ignored = isOld ? { ...metadata, body: '', summary: '', tags: [], tagNames: [] } : metadata
  return isSame({ ...next, ...ignored }, { ...last, ...ignored })
}

/** The metadata that is still as it was imported. */
export function pickUnedited(last: PostFields, current: PostFields): Partial<PostFields> {
  const names = postFieldNames.filter(
    (name) => name in metadata && isSameJson(last[name], current[name]),
  )
  return Object.fromEntries(names.map((name) => [name, current[name]]))
}

/** Approximates a merge: each field that an import changes replaces the current one. */
export function applyChanges(last: PostFields, next: PostFields, current: PostFields): PostFields {
  const changed = postFieldNames.filter((name) => !isSameJson(last[name], next[name]))
  return { ...current, ...Object.fromEntries(changed.map((name) => [name, next[name]])) }
}

/** The modification date defaults to the publication date. */
function resolveRevisedAt({ revisedAt, status, publishedAt }: SourcePost): string | undefined {
  if (status !== 'published' || publishedAt === null) return revisedAt
  return revisedAt === undefined || revisedAt < publishedAt ? publishedAt : revisedAt
}
