/** The reverse index of relations: for each target, a listing of the posts that refer to it. */

import type { PostRow } from '../../../buckets/indexes/bucket.ts'
import {
  planPage,
  assemblePage,
  type Page,
  type PageRequest,
} from '../../../buckets/listings/listing-pages.ts'
import type { Entry } from '../../../buckets/listings/listing-schema.ts'
import { sortKey, sortTime } from '../../../buckets/listings/listing.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import type { Clock } from '../../common/ports.ts'
import { compareText } from '../../common/encoding/text.ts'
import type { Posts } from '../blog/blog.ts'
import type { RelatedEntry, Relations } from '../blog/post-view.ts'
import { assertCursor, type ListingReader } from './listing-reader.ts'
import { isOmitted, type PostFields } from '../../../buckets/posts/fields/post-fields.ts'
import type { ListingMembership } from '../../../buckets/posts/schema.ts'
import {
  partOf,
  collectRelations,
  translationOf,
  type Relation,
} from '../../../buckets/posts/fields/relations.ts'
import { deriveMemberships } from '../../../mapreduce/rows.ts'

/** Maximum number of parts listed on a series page. */
const seriesPartsMax = 100

type PostRowEntry = Entry<PostRow>

/** Several neighbours are read, because some may not be published yet. */
const neighboursMax = 5

export function openRelations(options: {
  readonly reader: ListingReader<PostRow>
  readonly clock: Clock
  readonly posts: Pick<Posts, 'findOwnerId'>
}): Relations {
  const { reader, clock, posts } = options

  /** Reads several pages of one listing. Most listings are a single object, which is read once. */
  const pages = async (
    target: string,
    requests: readonly PageRequest[],
  ): Promise<readonly Page<PostRow>[]> => {
    const name = listingOfTarget(target)
    // Most posts have no incoming relations.
    const directory = await reader.directory(name, 'expectAbsent')
    if (directory.segments.length === 0) {
      return requests.map((request) =>
        assemblePage(directory, planPage(directory, request), new Map()),
      )
    }
    return Promise.all(requests.map(async (request) => (await reader.page(name, request)).page))
  }

  /** Reads the same pages for every target and merges them. */
  const readMergedPages = async (
    targets: readonly string[],
    requests: readonly PageRequest[],
  ): Promise<readonly { readonly entries: readonly PostRowEntry[]; readonly total: number }[]> => {
    const read = await Promise.all(targets.map((target) => pages(target, requests)))
    return requests.map(({ order, limit }, at) => {
      const found = read.flatMap((targetPages) => targetPages[at] ?? [])
      const entries = dedupeByPost(found.flatMap((page) => page.entries).filter(isPublic))
      if (order === 'descending') entries.reverse()
      const total = found.reduce((sum, page) => sum + page.total, 0)
      return { entries: entries.slice(0, limit), total }
    })
  }

  const isPublic = ({ data }: PostRowEntry): boolean =>
    data !== null && Date.parse(data.publishedAt) <= clock.nowMs()

  return {
    async namesOf({ id, slug, formerSlugs = [] }) {
      const former = await Promise.all(
        formerSlugs.map(async (formerSlug) => {
          const holder = await posts.findOwnerId({ slug: formerSlug }).catch(ignoreStoreError)
          return holder === id ? [formerSlug] : []
        }),
      )
      return [...new Set([slug, id.toLowerCase(), ...former.flat()])].map((name) => `post:${name}`)
    },

    async to(targets, limit) {
      const [ordered, others] = await readMergedPages(targets, [
        { order: 'ascending', limit: seriesPartsMax, from: sortKey(languagesMs, '') },
        { order: 'descending', limit, below: sortKey(clock.nowMs() + 1, '') },
      ])
      const isPart = ({ sort }: PostRowEntry): boolean => sortTime(sort) >= partsMs
      const all = ordered?.entries ?? []
      return {
        translations: all.filter((entry) => !isPart(entry)).flatMap(toRelatedEntry),
        parts: all.filter(isPart).flatMap(toRelatedEntry),
        others: (others?.entries ?? []).flatMap(toRelatedEntry),
        total: others?.total ?? 0,
      }
    },

    async beside(targets, { id, publishedAt, relations }) {
      const position = sortKey(relationSortMs(relations, Date.parse(publishedAt ?? '')), id)
      const from = sortKey(partsMs, '')
      const [before, after] = await readMergedPages(targets, [
        { order: 'descending', limit: neighboursMax, from, below: position },
        { order: 'ascending', limit: neighboursMax, from, cursor: `${position}\u0000` },
      ])
      const [last] = (before?.entries ?? []).flatMap(toRelatedEntry)
      const [next] = (after?.entries ?? []).flatMap(toRelatedEntry)
      return { ...(last ? { before: last } : {}), ...(next ? { after: next } : {}) }
    },

    async page(target, at) {
      assertCursor(at.cursor)
      const [page] = await pages(target, [{ order: 'descending', ...at }])
      const entries = (page?.entries ?? []).filter(isPublic).flatMap(toRelatedEntry)
      return { entries, next: page?.next ?? null }
    },
  }
}

/** Deduplicates posts that refer to the target by several names, and orders them by sort key. */
function dedupeByPost(found: readonly PostRowEntry[]): PostRowEntry[] {
  const byId = new Map<string, PostRowEntry>()
  for (const entry of found) {
    const other = byId.get(entry.id)
    if (other === undefined || other.sort < entry.sort) byId.set(entry.id, entry)
  }
  return [...byId.values()].sort((a, b) => compareText(a.sort, b.sort))
}

function toRelatedEntry({ id, version, data }: PostRowEntry): readonly RelatedEntry[] {
  if (data === null) return []
  return [{ ...data, id, revision: version, relations: data.relations ?? [] }]
}

/*
 * The listing `in/<target>` holds every public post with a relation to the target.
 *
 *     in/post:hello     translations (de, fr, …) │ parts 1, 2, 3 … │ others, newest first
 *     order of keys     languagesMs              │ partsMs + place │ publication date
 *
 * A post appears once, with all its relations to that target. The sort keys of parts and translations lie beyond any
 * valid date, so each group is a contiguous range and needs a constant number of reads.
 */

/** Sort keys are exact up to 3.6e14 ms; posts are dated before the year 10,000, which is 2.54e14. */
const languagesMs = 260_000_000_000_000
const partsMs = 270_000_000_000_000
/** Parts without a position come last, in publication order. */
const unnumberedMs = 300_000_000_000_000

const prefix = 'in/'

/** @param target - a relation target, such as `post:hello`. */
function listingOfTarget(target: string): string {
  // Escape slashes, which identify segment keys.
  return prefix + target.replaceAll('%', '%25').replaceAll('/', '%2F')
}

export function isTargetListing(name: string): boolean {
  return name.startsWith(prefix) && !name.includes('/', prefix.length)
}

/** Returns the slug in an `in/post:<slug>` listing name, or undefined for other listings. */
export function slugOfListing(name: string): string | undefined {
  return name.startsWith(`${prefix}post:`) ? name.slice(`${prefix}post:`.length) : undefined
}

const isListed = (fields: PostFields): boolean =>
  fields.status === 'published' && !isOmitted(fields) && fields.publishedAt !== null

/** A post's relations, grouped by listing. */
export type RelationsByListing = ReadonlyMap<string, readonly Relation[]>

/**
 * @param recorded - the post's stored memberships. An absolute URL counts as internal if a server that knows the blog's
 *   host has recorded it as such.
 * @param ownHost - the result of `parseLinkHost`, if the blog's URL is known.
 */
export function relationsByListing(
  fields: PostFields,
  recorded: readonly ListingMembership[],
  ownHost?: string,
): RelationsByListing {
  if (!isListed(fields)) return new Map()
  const known = new Set(recorded.map(({ index }) => index))
  const isInternal = (host: string, slug: string): boolean =>
    host === ownHost || known.has(listingOfTarget(`post:${slug}`))
  return Map.groupBy(collectRelations(fields, isInternal), ({ to }) => listingOfTarget(to))
}

/** Selects the listings that hold the post only if its body links to their target. */
export function selectBacklinkListings(
  fields: PostFields,
  memberships: readonly ListingMembership[],
): ReadonlySet<string> {
  if (!isListed(fields)) return new Set()
  const explicit = relationsByListing({ ...fields, body: '' }, memberships)
  const names = memberships.map(({ index }) => index)
  return new Set(names.filter((name) => slugOfListing(name) !== undefined && !explicit.has(name)))
}

/** All listings that a post is in now. */
export function currentMemberships(
  fields: PostFields,
  byListing: RelationsByListing,
): readonly ListingMembership[] {
  const atMs = Date.parse(fields.publishedAt ?? '')
  const related = [...byListing].map(([index, relations]) => ({
    index,
    atMs: relationSortMs(relations, atMs),
  }))
  return [...deriveMemberships(fields), ...related]
}

/**
 * The post's sort position in a target's listing.
 * @param relations - its relations to that target.
 */
function relationSortMs(relations: readonly Relation[], publishedMs: number): number {
  const part = relations.find(({ type }) => type === partOf)
  if (part !== undefined) {
    const position = part.properties?.['place']
    return typeof position === 'number'
      ? partsMs + position
      : unnumberedMs + Math.floor(publishedMs / 1000)
  }
  return relations.some(({ type }) => type === translationOf) ? languagesMs : publishedMs
}
