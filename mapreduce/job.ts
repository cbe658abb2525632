/**
 * Inputs and phases of MapReduce jobs, and parsers for their results.
 *
 *     keys of one page ──jobInputs──▶ inputs ┐
 *                      ──jobPhases──▶ query  ┴─ RiakKv.mapReduce ──▶ results ──parseRows──▶ rows
 *
 * Unrecognised results are returned in `unknown`. Objects that the job could not map are returned in `unresolved`, for
 * the store to read itself. The store also chooses the language, pages through keys and retries.
 */

import { conflictFieldNames } from '../buckets/posts/fields/post-fields.ts'
import type { Location } from '../src/common/cluster/location.ts'
import { ringpostModuleName, type MapName } from './ringpost-mapreduce.ts'
import {
  parseNotFound,
  type CommentRow,
  type PostRow,
  type ClaimRow,
  type UnresolvedRow,
} from './rows.ts'
import { isClock, isId, isText, isTime } from './stored-values.ts'
import { isJsonObject, type JsonValue } from '../src/common/encoding/json.ts'
import { pieces as comments } from './javascript/comments.js'
import { pieces as posts } from './javascript/posts.js'
import { pieces as shared } from './javascript/shared.js'
import { pieces as slugs } from './javascript/slugs.js'

// Riak 2.x receives each JavaScript phase as one self-contained function. It is assembled with `toString` from the
// functions in `javascript/*.js`. Those files are not TypeScript, because a compiler would change their source.

type SourceFragment = (typeof shared)[number] | string

/** Exposes `conflictFieldNames` to posts.js, so that the list is defined only once. */
const fieldNamesSource = `function conflictFieldNames() {\n  return ${JSON.stringify(conflictFieldNames)}\n}`
const postFragments: readonly SourceFragment[] = [...shared, fieldNamesSource, ...posts]

const sources: Readonly<Record<MapName, string>> = {
  map_posts: buildPhaseSource(postFragments, "mapPosts(value, keyData, arg, '')"),
  map_tags: buildPhaseSource(postFragments, "mapPosts(value, keyData, arg, 'tags')"),
  map_months: buildPhaseSource(postFragments, "mapPosts(value, keyData, arg, 'months')"),
  map_threads: buildPhaseSource([...shared, ...comments], 'mapThreads(value, keyData, arg)'),
  map_slugs: buildPhaseSource([...shared, ...slugs], 'mapSlugs(value, keyData, arg)'),
}

/** @returns the text of an anonymous function. */
export function javascriptSource(name: MapName): string {
  return sources[name]
}

function buildPhaseSource(pieces: readonly SourceFragment[], result: string): string {
  return `function (value, keyData, arg) {\n${pieces.map(String).join('\n')}\nreturn ${result}\n}`
}

/** Erlang: the cluster has loaded our module. JavaScript: the source is sent with the job (Riak 2.x). */
export type JobLanguage = 'erlang' | 'javascript'

export interface JobPhase {
  readonly map: { readonly arg: JsonValue } & (
    | { readonly language: 'erlang'; readonly module: string; readonly function: string }
    | { readonly language: 'javascript'; readonly source: string }
  )
}

export interface JobInput extends Location {
  /** Repeats the key, because an Erlang map function receives only this field for a missing object. */
  readonly keyData: string
}

export interface JobBucket {
  readonly type: string
  readonly bucket: string
}

export function jobInputs(target: JobBucket, keys: readonly string[]): readonly JobInput[] {
  return keys.map((key) => ({ type: target.type, bucket: target.bucket, key, keyData: key }))
}

/** @param target - the bucket of all inputs, used to identify missing objects. */
export function jobPhases(
  language: JobLanguage,
  map: MapName,
  target: JobBucket,
): readonly JobPhase[] {
  const arg = [target.type, target.bucket]
  return language === 'erlang'
    ? [{ map: { language, module: ringpostModuleName, function: map, arg } }]
    : [{ map: { language, source: javascriptSource(map), arg } }]
}

export interface ParsedRows<T> {
  readonly rows: readonly T[]
  readonly unresolved: readonly UnresolvedRow[]
  /** Excerpts of unrecognised results, which suggest that the cluster has a newer or different module. */
  readonly unknown: readonly string[]
}

export interface ParsedPostRows extends ParsedRows<PostRow> {
  readonly claims: readonly ClaimRow[]
}

/** Parses results of `map_posts`, `map_tags` and `map_months`, in any order. */
export function parsePostRows(results: readonly unknown[]): ParsedPostRows {
  const claims: ClaimRow[] = []
  const parsed = parseRows<PostRow>(results, (row) => {
    if (!isClaimRow(row)) return false
    claims.push(row)
    return true
  })
  return { ...parsed, claims }
}

/** Parses results of `map_threads`, in any order. */
export function parseThreadRows(results: readonly unknown[]): ParsedRows<CommentRow> {
  return parseRows<CommentRow>(results, () => false)
}

/** Parses results of `map_slugs`, in any order: the stored claims. */
export function parseSlugRows(results: readonly unknown[]): ParsedRows<ClaimRow> {
  const { rows, claims, unresolved, unknown } = parsePostRows(results)
  return { rows: claims, unresolved, unknown: [...unknown, ...rows.map(resultExcerpt)] }
}

function parseRows<T extends PostRow | CommentRow>(
  results: readonly unknown[],
  acceptOther: (row: readonly unknown[]) => boolean,
): ParsedRows<T> {
  const rows: T[] = []
  const unresolved: UnresolvedRow[] = []
  const unknown: string[] = []
  for (const result of results) {
    const row: readonly unknown[] = Array.isArray(result) ? result : (parseNotFound(result) ?? [])
    if (isListingRow(row)) rows.push(row as unknown as T)
    else if (isUnresolvedRow(row)) unresolved.push(row)
    else if (!acceptOther(row)) unknown.push(resultExcerpt(result))
  }
  return { rows, unresolved, unknown }
}

function isListingRow(row: readonly unknown[]): boolean {
  const [listing, sort, id, clock, version, present] = row
  return (
    row.length === 6 &&
    isText(listing) &&
    isId(id) &&
    isText(sort) &&
    /^\d{17}:/.test(sort) &&
    isClock(clock) &&
    isId(version) &&
    (present === 0 || present === 1)
  )
}

function isClaimRow(row: readonly unknown[]): row is ClaimRow {
  const [kind, key, postId, sinceMs, untilMs] = row
  const isTimed = isTime(sinceMs) && (untilMs === null || isTime(untilMs))
  return row.length === 5 && kind === 'slug' && isText(key) && isId(postId) && isTimed
}

function isUnresolvedRow(row: readonly unknown[]): row is UnresolvedRow {
  return row.length === 4 && row[0] === 'unresolved' && row.every(isText)
}

const excerptCharsMax = 200

function resultExcerpt(result: unknown): string {
  const text =
    isJsonObject(result) || Array.isArray(result) ? JSON.stringify(result) : String(result)
  return text.length > excerptCharsMax ? `${text.slice(0, excerptCharsMax)}…` : text
}
