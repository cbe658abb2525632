/** The posts that a post's page links to: related posts, the previous and next post, and explicit relations. */

import { partOf, slugOfTarget, translationOf, type Relation } from '../../../buckets/relations.ts'
import { createLruCache } from '../../kernel/promise-cache.ts'
import { languageTag } from '../../kernel/languages.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import { compareText, upperFirst } from '../../kernel/text.ts'
import type {
  Blog,
  PostEntry,
  PostView,
  RelatedEntry,
  SlugResolution,
} from '../../store/blog/blog.ts'
import type { Crossposts } from './crossposts.ts'
import type { Frame, Frames } from './layout-data.ts'

// Related posts share tags with the post. Rare tags weigh more, and ties are broken by title similarity, then by
// closeness in time.
//
//     tags of the post ─▶ its rarest three ─▶ a page of each listing ─┐
//     posts of its month (read for its neighbours anyway) ────────────┴─▶ scored, the best four
//
// This takes a constant number of reads, and the result is cached for a minute. A local write evicts every result that
// contains the post, so an unpublished post disappears immediately.

/** The number of related posts shown. */
const relatedPosts = 4
/** Candidates come from this many of the post's rarest tags. */
export const relatedTags = 3
const relatedOfTag = 40
export const relatedMs = 60_000
const relatedRemembered = 2_000

export interface Related {
  /** Finds related posts, ignoring read errors. @param around - already loaded posts of the same month. */
  of(
    post: PostView,
    frame: Pick<Frame, 'tags' | 'nextPublicationMs'>,
    around: readonly PostEntry[],
  ): Promise<readonly PostEntry[]>
  /** Lists the newest posts of a `yyyy-mm` month, with crossposts unresolved. Store errors propagate. */
  month(name: string): Promise<readonly PostEntry[]>
  /** @param language - the site's language. @returns undefined if the relations are unreadable. */
  relations(post: PostView, language: string): Promise<RelatedToPost | undefined>
  readonly forget: (postId: string) => void
}

/** How much a shared tag counts: 1 for the blog's most frequent tag, more for rarer ones. */
function weigh(tags: Frame['tags']): (tag: string) => number {
  const counts = new Map(tags.map(({ tag, count }) => [tag, Math.max(1, count)]))
  const most = Math.max(1, ...counts.values())
  return (tag) => 1 + Math.log(most / (counts.get(tag) ?? 1))
}

function wordsOf(title: string): ReadonlySet<string> {
  return new Set(title.toLowerCase().match(/[\p{L}\p{N}]+/gu))
}

/** The Jaccard similarity of two titles' words, from 0 to 1. */
function likeness(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  const common = [...a].filter((word) => b.has(word)).length
  return common === 0 ? 0 : common / (a.size + b.size - common)
}

/**
 * The candidates that share a tag, best first, each once; never the post itself.
 *
 * @param neighbours - ids of the posts before and after, which the page links anyway: they come last.
 */
function rankRelated(
  post: PostView,
  candidates: readonly PostEntry[],
  tags: Frame['tags'],
  neighbours: ReadonlySet<string> = new Set(),
): readonly PostEntry[] {
  const weight = weigh(tags)
  const own = new Set(post.tags)
  const title = wordsOf(post.title)
  const atMs = Date.parse(post.publishedAt ?? post.updatedAt)
  const scored = [...new Map(candidates.map((entry) => [entry.id, entry])).values()]
    .filter((entry) => entry.id !== post.id && entry.kind === 'post')
    .map((entry) => {
      const shared = entry.tags.filter((tag) => own.has(tag)).reduce((sum, t) => sum + weight(t), 0)
      return {
        entry,
        isNeighbour: neighbours.has(entry.id) ? 1 : 0,
        score: shared === 0 ? 0 : shared + likeness(title, wordsOf(entry.title)),
        apartMs: Math.abs(Date.parse(entry.publishedAt) - atMs),
      }
    })
    .filter(({ score }) => score > 0)
  scored.sort(
    (a, b) =>
      a.isNeighbour - b.isNeighbour ||
      b.score - a.score ||
      a.apartMs - b.apartMs ||
      (a.entry.id < b.entry.id ? 1 : -1),
  )
  return scored.map(({ entry }) => entry)
}

export function createRelated(deps: {
  readonly blog: Blog
  readonly clock: Clock
  readonly log: Log
}): Related {
  const { blog, clock, log } = deps
  const kept = createLruCache<{
    readonly entries: readonly PostEntry[]
    readonly untilMs: number
  }>(relatedRemembered)
  // An erasure or a bulk change on another server is announced without post ids.
  blog.changes.onMany(() => kept.clear())

  /** Reads all posts of a rare tag, and those of a frequent tag that were published before this post. */
  async function ofTag(post: PostView, tag: string, count: number): Promise<readonly PostEntry[]> {
    const limit = relatedOfTag
    const olderThan = count > limit && post.publishedAt !== null ? post.publishedAt : undefined
    const at = { limit, olderThan }
    return (await blog.listings.page({ kind: 'tag', tag }, at)).entries
  }

  async function read(
    post: PostView,
    tags: Frame['tags'],
    around: readonly PostEntry[],
  ): Promise<readonly PostEntry[]> {
    const counts = new Map(tags.map(({ tag, count }) => [tag, count]))
    const rarest = post.tags
      .map((tag) => ({ tag, count: counts.get(tag) ?? 0 }))
      .filter(({ count }) => count > 1)
      .sort((a, b) => a.count - b.count || compareText(a.tag, b.tag))
      .slice(0, relatedTags)
    const found = await Promise.all(rarest.map(({ tag, count }) => ofTag(post, tag, count)))
    const at = around.findIndex(({ id }) => id === post.id)
    const neighbours = [around[at - 1], around[at + 1]].flatMap((entry) => entry?.id ?? [])
    const candidates = [...around, ...found.flat()]
    return rankRelated(post, candidates, tags, new Set(neighbours)).slice(0, relatedPosts)
  }

  return {
    async of(post, { tags, nextPublicationMs }, around) {
      if (post.kind === 'page' || post.tags.length === 0) return []
      // The key changes with each scheduled publication, because the new post may be a better match.
      const key = `${post.id}/${post.revision}/${nextPublicationMs ?? ''}`
      const known = kept.get(key)
      if (known && clock.monotonicMs() < known.untilMs) return known.entries
      try {
        const entries = await read(post, tags, around)
        kept.set(key, { entries, untilMs: clock.monotonicMs() + relatedMs })
        return entries
      } catch (error) {
        log.write('debug', 'related posts could not be read', { id: post.id, error: String(error) })
        return known?.entries ?? []
      }
    },
    async month(month) {
      const tuning = { unchangedSinceMs: blog.changes.unchangedSinceMs('post') }
      const at = { limit: limits.apiLimitMax }
      return (await blog.listings.page({ kind: 'month', month }, at, tuning)).entries
    },
    relations: (post, language) => relatedToPost({ blog, log, language }, post),
    forget(postId) {
      for (const [key, { entries }] of kept.entries()) {
        if (entries.some(({ id }) => id === postId)) kept.delete(key)
      }
    },
  }
}

export interface Neighbours {
  readonly older: PostEntry | undefined
  readonly newer: PostEntry | undefined
  /** The posts of the same month, newest first, including this one. */
  readonly around: readonly PostEntry[]
}

/** Resolves crossposts, whose originals may have been renamed or removed. */
export async function asShown(
  crossposts: Crossposts,
  neighbours: Neighbours,
  related: readonly PostEntry[],
): Promise<{ readonly neighbours: Neighbours; readonly related: readonly PostEntry[] }> {
  const { older, newer } = neighbours
  const named = [older, newer, ...related].filter((entry) => entry !== undefined)
  if (!named.some(({ carries }) => carries !== undefined)) return { neighbours, related }
  const shown = await crossposts.entries(named).catch(() => [])
  const find = (entry: PostEntry | undefined): PostEntry | undefined =>
    shown.find(({ id }) => id === entry?.id)
  return {
    neighbours: { ...neighbours, older: find(older), newer: find(newer) },
    related: related.flatMap((entry) => find(entry) ?? []),
  }
}

const none: Neighbours = { older: undefined, newer: undefined, around: [] }

/**
 * Finds the previous and next post in the listing of the post's month or an adjacent month, with a constant number of
 * reads. Read errors are ignored.
 */
export async function findNeighbours(
  { related, frames }: { readonly related: Related; readonly frames: Frames },
  post: PostView,
): Promise<Neighbours> {
  if (post.publishedAt === null || post.kind === 'page') return none
  const month = post.publishedAt.slice(0, 7)
  try {
    const around = await related.month(month)
    const index = around.findIndex((entry) => entry.id === post.id)
    if (index === -1) return { ...none, around }
    const newer = around[index - 1]
    const older = around[index + 1]
    if (newer && older) return { newer, older, around }
    const names = await frames.months()
    const at = names.indexOf(month)
    if (at === -1) return { newer, older, around }
    const postsOf = async (name: string | undefined): Promise<readonly PostEntry[]> =>
      name === undefined ? [] : related.month(name)
    // If the month's listing is truncated, the previous post is unknown.
    const isCut = around.length >= limits.apiLimitMax
    return {
      around,
      newer: newer ?? (await postsOf(names[at - 1])).at(-1),
      older: older ?? (isCut ? undefined : (await postsOf(names[at + 1]))[0]),
    }
  } catch {
    return none
  }
}

// The relations on a post's page: backlinks, series and translations.
//
//     outgoing ─▶ its series and original     two reads each, at most three series
//     incoming ─▶ posts that refer to it      one read per name of the post; more for hundreds of backlinks
//
// The number of reads does not depend on the number of related posts.

/** The maximum numbers of backlinks and series shown. */
const mentionsShown = 6
const seriesShown = 3

type Named = Pick<PostEntry, 'slug' | 'kind' | 'title'>

export interface Series {
  readonly title: string
  /** The post that introduces the series, if any. */
  readonly about: Named | undefined
  /** The number of this part, if it has one. */
  readonly place: number | undefined
  readonly before: Named | undefined
  readonly after: Named | undefined
}

export interface Translation extends Named {
  /** BCP 47. */
  readonly language: string
}

export interface RelatedToPost {
  readonly mentions: readonly RelatedEntry[]
  readonly mentionsTotal: number
  readonly parts: readonly RelatedEntry[]
  readonly series: readonly Series[]
  /** All language versions, including this post. Empty if there are no translations. */
  readonly translations: readonly Translation[]
  /** The slugs by which other posts refer to this one, used as cache dependencies. */
  readonly slugs: readonly string[]
}

export const unrelated: RelatedToPost = {
  mentions: [],
  mentionsTotal: 0,
  parts: [],
  series: [],
  translations: [],
  slugs: [],
}

interface Deps {
  readonly blog: Pick<Blog, 'posts' | 'relations'>
  readonly log: Log
  /** The site's language, which applies to posts that are not translations. */
  readonly language: string
}

/** @returns undefined on a read error. The page is then shown without relations. */
async function relatedToPost(deps: Deps, post: PostView): Promise<RelatedToPost | undefined> {
  try {
    return await read(deps, post)
  } catch (error) {
    deps.log.write('debug', 'relations could not be read', { id: post.id, error: String(error) })
    return undefined
  }
}

async function read(deps: Deps, post: PostView): Promise<RelatedToPost> {
  const { relations } = deps.blog
  const names = await relations.namesOf(post)
  const own = post.relations ?? []
  const original = own.find(({ type, to }) => type === translationOf && slugOfTarget(to))
  const [toIt, series, siblings] = await Promise.all([
    relations.to(names, mentionsShown),
    Promise.all(
      own
        .filter(({ type }) => type === partOf)
        .slice(0, seriesShown)
        .map((relation) => seriesOf(deps, post, relation)),
    ),
    original && translationsOf(deps, original.to),
  ])
  const translations =
    siblings ?? (toIt.translations.length === 0 ? [] : withOriginal(deps, post, toIt.translations))
  return {
    // A post may link to one of its own former slugs.
    mentions: toIt.others.filter(({ id }) => id !== post.id),
    mentionsTotal: toIt.total,
    parts: toIt.parts,
    series,
    translations,
    slugs: names.flatMap((name) => slugOfTarget(name) ?? []),
  }
}

/** The post that a target names, and all its names. */
async function postAt({ blog }: Deps, target: string) {
  const slug = slugOfTarget(target)
  if (slug === undefined) return { names: [target] }
  const answer = await answerAt(blog, slug)
  if (answer.kind !== 'post' || answer.post.unlisted === true) return { names: [target] }
  const names = new Set([target, ...(await blog.relations.namesOf(answer.post))])
  return { post: answer.post, names: [...names] }
}

async function seriesOf(deps: Deps, post: PostView, part: Relation): Promise<Series> {
  const { post: about, names } = await postAt(deps, part.to)
  const { before, after } = await deps.blog.relations.beside(names, { ...post, relations: [part] })
  const title = about?.title ?? titleOf(part.to)
  const place = part.properties?.['place']
  return { title, about, place: typeof place === 'number' ? place : undefined, before, after }
}

/** `post:riak-from-scratch` → `Riak from scratch`. */
function titleOf(target: string): string {
  return upperFirst(target.replace(/^[a-z]+:/, '').replaceAll('-', ' '))
}

async function translationsOf(deps: Deps, target: string): Promise<readonly Translation[]> {
  const { post, names } = await postAt(deps, target)
  const { translations } = await deps.blog.relations.to(names, 0)
  return post === undefined ? inLanguages(translations) : withOriginal(deps, post, translations)
}

function withOriginal(
  { language }: Deps,
  post: PostView,
  translations: readonly RelatedEntry[],
): readonly Translation[] {
  const { slug, kind, title } = post
  return [{ slug, kind, title, language }, ...inLanguages(translations)]
}

function inLanguages(translations: readonly RelatedEntry[]): readonly Translation[] {
  return translations.flatMap(({ slug, kind, title, relations }) => {
    const language = languageOf(relations)
    return language === undefined ? [] : [{ slug, kind, title, language }]
  })
}

/** Returns a translation's language, if it declares a valid one. */
export function languageOf(relations: readonly Relation[] = []): string | undefined {
  const said = relations.find(({ type }) => type === translationOf)?.properties?.['language']
  return typeof said === 'string' ? languageTag(said) : undefined
}

/** Looks up a slug and follows one redirect. */
export async function answerAt(
  { posts }: Pick<Blog, 'posts'>,
  slug: string,
): Promise<SlugResolution> {
  const answer = await posts.bySlug(slug)
  return answer.kind === 'moved' ? posts.bySlug(answer.slug) : answer
}
