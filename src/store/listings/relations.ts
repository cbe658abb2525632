/** Who is related to a target: the listings that record it, and reading them. */

import type { PostRow } from '../../../buckets/indexes/bucket.ts'
import { planPage, showPage, type Page, type PageRequest } from '../../../buckets/listing-pages.ts'
import type { Entry } from '../../../buckets/listing-schema.ts'
import { sortKey, sortTime } from '../../../buckets/listing.ts'
import { ignoreStoreError } from '../../kernel/errors.ts'
import type { Clock } from '../../kernel/ports.ts'
import { compareText } from '../../kernel/text.ts'
import type { Posts } from '../blog/blog.ts'
import type { RelatedEntry, Relations } from '../blog/post-view.ts'
import { assertCursor, type ListingReader } from './listing-reader.ts'
import type { PostFields } from '../../../buckets/post-fields.ts'
import type { ListingMembership } from '../../../buckets/posts/schema.ts'
import { partOf, relationsOf, translationOf, type Relation } from '../../../buckets/relations.ts'
import { placesOf } from '../../../mapreduce/rows.ts'
import { groupBy } from '../../kernel/group-by.ts'

/** Parts of a series that its own page lists. */
const partsShown = 100

type PostRowEntry = Entry<PostRow>

/** Some neighbours may not be published yet. */
const besideMax = 5

export function openRelations(options: {
  readonly reader: ListingReader<PostRow>
  readonly clock: Clock
  readonly posts: Pick<Posts, 'holder'>
}): Relations {
  const { reader, clock, posts } = options

  /** Several pages of one listing. Most are a single object, which is read once. */
  const pages = async (
    target: string,
    requests: readonly PageRequest[],
  ): Promise<readonly Page<PostRow>[]> => {
    const name = listingOfTarget(target)
    // Nobody is related to most posts.
    const directory = await reader.directory(name, 'expectAbsent')
    if (directory.segments.length === 0) {
      return requests.map((request) => showPage(directory, planPage(directory, request), new Map()))
    }
    return Promise.all(requests.map(async (request) => (await reader.page(name, request)).page))
  }

  /** The same pages of every target, each post once. */
  const ofAll = async (
    targets: readonly string[],
    requests: readonly PageRequest[],
  ): Promise<readonly { readonly entries: readonly PostRowEntry[]; readonly total: number }[]> => {
    const read = await Promise.all(targets.map((target) => pages(target, requests)))
    return requests.map(({ order, limit }, at) => {
      const found = read.flatMap((ofTarget) => ofTarget[at] ?? [])
      const entries = unite(found.flatMap((page) => page.entries).filter(isPublic))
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
        formerSlugs.map(async (each) => {
          const holder = await posts.holder({ slug: each }).catch(ignoreStoreError)
          return holder === id ? [each] : []
        }),
      )
      return [...new Set([slug, id.toLowerCase(), ...former.flat()])].map((name) => `post:${name}`)
    },

    async to(targets, limit) {
      const [ordered, others] = await ofAll(targets, [
        { order: 'ascending', limit: partsShown, from: sortKey(languagesMs, '') },
        { order: 'descending', limit, below: sortKey(clock.nowMs() + 1, '') },
      ])
      const isPart = ({ sort }: PostRowEntry): boolean => sortTime(sort) >= partsMs
      const all = ordered?.entries ?? []
      return {
        translations: all.filter((entry) => !isPart(entry)).flatMap(showRelated),
        parts: all.filter(isPart).flatMap(showRelated),
        others: (others?.entries ?? []).flatMap(showRelated),
        total: others?.total ?? 0,
      }
    },

    async beside(targets, { id, publishedAt, relations }) {
      const here = sortKey(placeMs(relations, Date.parse(publishedAt ?? '')), id)
      const from = sortKey(partsMs, '')
      const [before, after] = await ofAll(targets, [
        { order: 'descending', limit: besideMax, from, below: here },
        { order: 'ascending', limit: besideMax, from, cursor: `${here}\u0000` },
      ])
      const [last] = (before?.entries ?? []).flatMap(showRelated)
      const [next] = (after?.entries ?? []).flatMap(showRelated)
      return { ...(last ? { before: last } : {}), ...(next ? { after: next } : {}) }
    },

    async page(target, at) {
      assertCursor(at.cursor)
      const [page] = await pages(target, [{ order: 'descending', ...at }])
      const entries = (page?.entries ?? []).filter(isPublic).flatMap(showRelated)
      return { entries, next: page?.next ?? null }
    },
  }
}

/** In the order of their sort keys; a post that names the target in two ways once. */
function unite(found: readonly PostRowEntry[]): PostRowEntry[] {
  const byId = new Map<string, PostRowEntry>()
  for (const entry of found) {
    const other = byId.get(entry.id)
    if (other === undefined || other.sort < entry.sort) byId.set(entry.id, entry)
  }
  return [...byId.values()].sort((a, b) => compareText(a.sort, b.sort))
}

function showRelated({ id, version, data }: PostRowEntry): readonly RelatedEntry[] {
  if (data === null) return []
  return [{ ...data, id, revision: version, relations: data.relations ?? [] }]
}

/*
 * The listings of what a post is related to: `in/<target>` has every public post that says something of the target.
 *
 *     in/post:hello     translations (de, fr, …) │ parts 1, 2, 3 … │ others, newest first
 *     order of keys     languagesMs              │ partsMs + place │ publication date
 *
 * A post is in it once, with all its relations to that target. Places of parts and translations lie beyond every date
 * that a post can have, so both kinds are one range each, and readers need a constant number of reads. Pure.
 */

/** Sort keys are exact up to 3.6e14 ms; posts are dated before the year 10,000, which is 2.54e14. */
export const languagesMs = 260_000_000_000_000
export const partsMs = 270_000_000_000_000
/** Parts without a place follow the others, in the order of their publication. */
const unplacedMs = 300_000_000_000_000

const prefix = 'in/'

/** @param target - as in a relation: `post:hello`. */
export function listingOfTarget(target: string): string {
  // Keys of segments are told by their slash.
  return prefix + target.replaceAll('%', '%25').replaceAll('/', '%2F')
}

export function isTargetListing(name: string): boolean {
  return name.startsWith(prefix) && !name.includes('/', prefix.length)
}

/** The address of the post whose related posts a listing has; undefined: it is another listing. */
export function slugOfListing(name: string): string | undefined {
  return name.startsWith(`${prefix}post:`) ? name.slice(`${prefix}post:`.length) : undefined
}

/** What a post says, by listing. */
export type RelationsByListing = ReadonlyMap<string, readonly Relation[]>

/**
 * @param recorded - the places that are stored in the post: a link with a whole address leads to this blog if a server
 *   that knows its host has recorded that.
 * @param ownHost - the host of the blog, if it is known: `blog.example`.
 */
export function relationsByListing(
  fields: PostFields,
  recorded: readonly ListingMembership[],
  ownHost?: string,
): RelationsByListing {
  const isOut = fields.status === 'published' && fields.unlisted !== true
  if (!isOut || fields.publishedAt === null) return new Map()
  const known = new Set(recorded.map(({ index }) => index))
  const isOwn = (host: string, slug: string): boolean =>
    host === ownHost || known.has(listingOfTarget(`post:${slug}`))
  return groupBy(relationsOf(fields, isOwn), ({ to }) => listingOfTarget(to))
}

/** All listings that a post is in now. */
export function allPlacesOf(
  fields: PostFields,
  said: RelationsByListing,
): readonly ListingMembership[] {
  const atMs = Date.parse(fields.publishedAt ?? '')
  const related = [...said].map(([index, relations]) => ({ index, atMs: placeMs(relations, atMs) }))
  return [...placesOf(fields), ...related]
}

/** Where the post stands in the listing of a target. @param relations - to that target. */
export function placeMs(relations: readonly Relation[], publishedMs: number): number {
  const part = relations.find(({ type }) => type === partOf)
  if (part !== undefined) {
    const place = part.properties?.['place']
    return typeof place === 'number' ? partsMs + place : unplacedMs + Math.floor(publishedMs / 1000)
  }
  return relations.some(({ type }) => type === translationOf) ? languagesMs : publishedMs
}
