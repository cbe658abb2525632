/**
 * The secondary index of content that no listing covers: published pages, and published posts with a content type.
 * Riak scans an index in ascending order only, so each order has its own term:
 *
 *     page//newest/…          page//oldest/…           all pages
 *     post/recipe/newest/…    post/recipe/oldest/…     posts of one content type
 *     post/recipe/fields/ROW                           the same posts, with their fields (`field-row.ts`)
 */

import { newestFirstTerm, oldestFirstTerm } from '../bucket.ts'
import { sortedUnique } from '../lattice.ts'
import { encodeFieldRow } from './field-row.ts'
import { isOmitted, type PostKind } from './fields/post-fields.ts'
import { isReference, type PostValue } from './schema.ts'

export const contentIndexField = 'content_bin'

export const dateOrders = ['newest', 'oldest'] as const
export type DateOrder = (typeof dateOrders)[number]

export interface ContentGroup {
  readonly kind: PostKind
  /** Empty for any content type. */
  readonly type: string
}

export interface ContentRange<Order = DateOrder> extends ContentGroup {
  readonly order: Order
}

/** Keeps dates before 1970 positive. */
const epochOffsetMs = 1e14

export function contentIndexPrefix({
  kind,
  type,
  order,
}: ContentRange<DateOrder | 'fields'>): string {
  return `${kind}/${encodeURIComponent(type.toWellFormed())}/${order}`
}

export function contentIndexTerm(range: ContentRange, publishedMs: number, id: string): string {
  const buildTerm = range.order === 'newest' ? newestFirstTerm : oldestFirstTerm
  return buildTerm(contentIndexPrefix(range), publishedMs + epochOffsetMs, id)
}

export const isFieldTerm = (term: string): boolean => term.split('/')[2] === 'fields'

/** A merge can take each field from a different head, so every combination of their values is indexed. */
export function contentIndexTerms({ id, heads }: PostValue): readonly string[] {
  const all = heads.flatMap((head) => (isReference(head) ? [] : [head.fields]))
  const isHidden = all.every(({ status }) => status !== 'published') || all.every(isOmitted)
  if (isHidden) return []
  const types = sortedUnique(['', ...all.map(({ type = '' }) => type)])
  const dates = sortedUnique(all.flatMap(({ publishedAt }) => publishedAt ?? []))
  const groups = [...new Set(all.map(({ kind }) => kind))]
    .flatMap((kind) => types.map((type) => ({ kind, type })))
    .filter(({ kind, type }) => kind === 'page' || type !== '')
  const dateTerms = groups
    .flatMap((group) => dateOrders.map((order) => ({ ...group, order })))
    .flatMap((range) => dates.map((date) => contentIndexTerm(range, Date.parse(date), id)))
  // No head describes a merge, so its row is empty, and a query reads the post.
  const row = heads.length === 1 && all[0]?.type ? encodeFieldRow(all[0]) : ''
  const fieldTerms = groups
    .filter(({ type }) => type !== '')
    .map((group) => `${contentIndexPrefix({ ...group, order: 'fields' })}/${row}`)
  return [...dateTerms, ...fieldTerms]
}
