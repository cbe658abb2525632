/**
 * Fast validation of stored posts, comments and slugs, by rules shared with the Erlang and JavaScript map functions.
 *
 *     bytes ──▶ UTF-8 ──▶ portable? ──▶ JSON ──▶ shape ──▶ value
 *                 └───────────┴──────────┴─────────┴─────▶ undefined: left to the store
 *
 * Invariant: a value accepted here is parsed identically by its bucket's codec. Values that the languages may parse
 * differently (lone surrogates, deep nesting, extreme dates) are left to the store.
 *
 * Source: `buckets/posts/schema.ts`, `buckets/comments/schema.ts`; RFC 8259.
 */

import type { CommentValue } from '../buckets/comments/schema.ts'
import { timeMsMax } from '../buckets/lattice.ts'
import { conflictFieldNames, type PostFields } from '../buckets/posts/fields/post-fields.ts'
import type { HeldSlug, ListingMembership } from '../buckets/posts/schema.ts'
import type { Claim } from '../buckets/slugs/bucket.ts'
import { isJsonObject } from '../src/common/encoding/json.ts'
import { isHash as isSha256 } from '../src/common/encoding/ids.ts'

export type JsonObject = Readonly<Record<string, unknown>>

/** The latest time for which a sort key can be computed exactly, ms: in the year 13606. */
const sortableMsMax: number = Number.MAX_SAFE_INTEGER - timeMsMax

/** Deeper values are left to the store, because engines have different limits. Ours have a depth of 7. */
const depthMax = 32

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** @returns undefined for anything but a JSON object, and for text that other engines may read differently. */
function readObject(bytes: Uint8Array): JsonObject | undefined {
  try {
    const text = decoder.decode(bytes)
    if (!isPortableText(text)) return undefined
    const json: unknown = JSON.parse(text)
    return isJsonObject(json) && isPortableJson(json, depthMax) ? json : undefined
  } catch {
    return undefined
  }
}

/** Escaped surrogates may be unpaired, and in a JavaScript phase a replacement character may hide invalid UTF-8. */
function isPortableText(text: string): boolean {
  return !text.includes('\\ud') && !text.includes('\\uD') && !text.includes('\ufffd')
}

/** Checks the nesting depth, and that every number is finite. */
function isPortableJson(value: unknown, depth: number): boolean {
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object' || value === null) return true
  if (depth === 0) return false
  if (Array.isArray(value)) return value.every((element) => isPortableJson(element, depth - 1))
  const object = value as JsonObject
  for (const name in object) if (!isPortableJson(object[name], depth - 1)) return false
  return true
}

export function isText(value: unknown): value is string {
  return typeof value === 'string'
}

export function isId(value: unknown): value is string {
  return typeof value === 'string' && value !== ''
}

/** SHA-256, hex. */
function isHash(value: unknown): value is string {
  return typeof value === 'string' && isSha256(value)
}

export function isTime(value: unknown): value is number {
  return isIntegerIn(value, -timeMsMax, timeMsMax)
}

function isSortableTime(value: unknown): value is number {
  return isIntegerIn(value, -timeMsMax, sortableMsMax)
}

export function isClock(value: unknown): value is number {
  return isIntegerIn(value, 0, timeMsMax)
}

function isIntegerIn(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && value >= min && value <= max && Number.isInteger(value)
}

function isListOf(value: unknown, isElement: (element: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isElement)
}

/** As `toISOString` writes it, in the years 0000 to 9999: the form in which posts are stored. */
function isIsoTime(value: unknown): value is string {
  if (typeof value !== 'string' || !/^\d{4}-/.test(value)) return false
  const atMs = Date.parse(value)
  return !Number.isNaN(atMs) && new Date(atMs).toISOString() === value
}

export interface StoredPost {
  readonly id: string
  readonly heads: readonly [{ readonly id: string }]
  readonly fields: PostFields
  readonly clock: number
  readonly slugs: readonly HeldSlug[]
  readonly places: readonly ListingMembership[]
}

/**
 * @returns undefined for a post that the store must read itself, because several heads or a reference require other
 * revisions.
 */
export function readPost(bytes: Uint8Array): StoredPost | undefined {
  const post = readObject(bytes)
  if (post?.['schema'] !== 1 || !isId(post['id'])) return undefined
  const { heads } = post
  if (!Array.isArray(heads) || heads.length !== 1) return undefined
  const head: unknown = heads[0]
  const isValid =
    isHead(head) &&
    isListOf(post['ancestors'], isAncestor) &&
    isListOf(post['slugs'], isSlug) &&
    isListOf(post['places'], isMembership)
  if (!isValid) return undefined
  return {
    id: post['id'],
    heads: [{ id: head.id }],
    fields: head.fields,
    clock: head.clock,
    slugs: post['slugs'] as readonly HeldSlug[],
    places: post['places'] as readonly ListingMembership[],
  }
}

type InlineHead = JsonObject & {
  readonly id: string
  readonly fields: PostFields
  readonly clock: number
}

function isHead(head: unknown): head is InlineHead {
  return (
    isJsonObject(head) &&
    head['isReference'] === undefined &&
    head['schema'] === 1 &&
    isHash(head['id']) &&
    isListOf(head['parents'], isHash) &&
    isFields(head['fields']) &&
    isText(head['author']) &&
    isListOf(head['conflicts'], isConflict) &&
    isClock(head['clock']) &&
    isTime(head['savedAtMs'])
  )
}

function isFields(fields: unknown): fields is PostFields {
  return (
    isJsonObject(fields) &&
    isText(fields['title']) &&
    isText(fields['body']) &&
    isText(fields['summary']) &&
    isText(fields['slug']) &&
    isText(fields['author']) &&
    isListOf(fields['tags'], isText) &&
    isListOf(fields['aliases'], isText) &&
    (fields['status'] === 'draft' ||
      fields['status'] === 'published' ||
      fields['status'] === 'deleted') &&
    isFlag(fields['pinned']) &&
    isFlag(fields['unlisted']) &&
    (fields['carries'] === undefined || isCrosspost(fields['carries'])) &&
    (fields['kind'] === 'post' || fields['kind'] === 'page') &&
    (fields['publishedAt'] === null || isIsoTime(fields['publishedAt']))
  )
}

function isCrosspost(carries: unknown): boolean {
  if (!isJsonObject(carries)) return false
  const { site, post, title, hiddenBy = 'post' } = carries
  return [site, post, title].every(isText) && (hiddenBy === 'post' || hiddenBy === 'site')
}

function isFlag(value: unknown): boolean {
  return value === undefined || typeof value === 'boolean'
}

function isConflict(conflict: unknown): boolean {
  if (!isJsonObject(conflict)) return false
  const { range } = conflict
  return (
    isHash(conflict['id']) &&
    isText(conflict['field']) &&
    (conflictFieldNames as readonly string[]).includes(conflict['field']) &&
    (conflict['base'] === null || isHash(conflict['base'])) &&
    isHash(conflict['hidden']) &&
    isHash(conflict['shown']) &&
    (range === undefined ||
      (isJsonObject(range) &&
        isLineRange(range['base']) &&
        isLineRange(range['hidden']) &&
        isLineRange(range['shown'])))
  )
}

/** `[from, to]`, line numbers. */
function isLineRange(value: unknown): boolean {
  return (
    Array.isArray(value) &&
    value.length === 2 &&
    value.every((line) => isIntegerIn(line, 0, Number.MAX_SAFE_INTEGER))
  )
}

function isAncestor(value: unknown): boolean {
  return (
    isJsonObject(value) &&
    isHash(value['id']) &&
    isListOf(value['parents'], isHash) &&
    isClock(value['clock'])
  )
}

function isSlug(value: unknown): boolean {
  return (
    isJsonObject(value) &&
    isText(value['slug']) &&
    isTime(value['sinceMs']) &&
    (value['untilMs'] === undefined || isTime(value['untilMs']))
  )
}

function isMembership(value: unknown): boolean {
  return isJsonObject(value) && isText(value['index']) && isSortableTime(value['atMs'])
}

/**
 * @returns undefined for a comment that the store must read itself. Text and decision must have exactly the known fields,
 *   because their hashes are part of the rows.
 */
export function readComment(bytes: Uint8Array): CommentValue | undefined {
  const comment = readObject(bytes)
  if (comment === undefined) return undefined
  const isValid =
    comment['schema'] === 1 &&
    isId(comment['id']) &&
    isId(comment['postId']) &&
    (comment['parent'] === null || isText(comment['parent'])) &&
    isSortableTime(comment['createdAtMs']) &&
    isTextRegister(comment['text']) &&
    isModeration(comment['moderation']) &&
    (comment['decisions'] === undefined || isSingleDecision(comment['decisions'])) &&
    (comment['edits'] === undefined || isSingleEdit(comment['edits']))
  return isValid ? (comment as unknown as CommentValue) : undefined
}

function isTextRegister(text: unknown): boolean {
  return (
    isJsonObject(text) &&
    Object.keys(text).length === 5 &&
    isText(text['author']) &&
    isText(text['email']) &&
    isText(text['url']) &&
    isText(text['body']) &&
    isClock(text['clock'])
  )
}

function isModeration(moderation: unknown): boolean {
  return (
    isJsonObject(moderation) &&
    Object.keys(moderation).length === 4 &&
    isHash(moderation['judged']) &&
    isDecision(moderation)
  )
}

function isDecision({ status, by, clock }: JsonObject): boolean {
  const isStatus =
    status === 'approved' || status === 'pending' || status === 'spam' || status === 'deleted'
  return isStatus && isText(by) && isClock(clock)
}

/** A register with concurrent decisions, or one that undoes an import, is rare and is left to the store. */
function isSingleDecision(register: unknown): boolean {
  if (!isJsonObject(register) || !isDecision(register)) return false
  const { judged, returnsTo, causal } = register
  return (
    (judged === undefined || isHash(judged)) && returnsTo === undefined && isSingleWrite(causal)
  )
}

/** A register with concurrent edits is left to the store too. */
function isSingleEdit(register: unknown): boolean {
  if (!isJsonObject(register) || Object.keys(register).length !== 3) return false
  return isText(register['body']) && isClock(register['clock']) && isSingleWrite(register['causal'])
}

function isSingleWrite(causal: unknown): boolean {
  return (
    isJsonObject(causal) &&
    Object.keys(causal).length === 3 &&
    isText(causal['id']) &&
    isListOf(causal['replaced'], isText) &&
    isClock(causal['floor'])
  )
}

/** @returns undefined for a slug that the store must read itself. */
export function readSlug(bytes: Uint8Array): readonly Claim[] | undefined {
  const slug = readObject(bytes)
  if (slug?.['schema'] !== 1 || !isListOf(slug['claims'], isClaim)) return undefined
  return slug['claims'] as readonly Claim[]
}

function isClaim(claim: unknown): boolean {
  return (
    isJsonObject(claim) &&
    isId(claim['postId']) &&
    isTime(claim['sinceMs']) &&
    (claim['untilMs'] === undefined || isTime(claim['untilMs']))
  )
}
