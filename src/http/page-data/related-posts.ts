/** The other posts that a post's page names: related ones, its neighbours in time, and those of its relations. */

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

// "Related posts" below a post: those that share its tags, where a rare tag counts more than a frequent one; of
// equals the one with the more similar title, then the one published nearest in time.
//
//     tags of the post ─▶ its rarest three ─▶ a page of each listing ─┐
//     posts of its month (read for its neighbours anyway) ────────────┴─▶ scored, the best four
//
// It takes a constant number of reads, and the result is kept for a minute. A post that changes on this server leaves
// all kept results at once, so that a withdrawn one is not named any longer.

/** Related posts below a post. */
const relatedPosts = 4
/** Related posts are chosen from so many of a post's rarest tags, and so many posts of each. */
export const relatedTags = 3
const relatedOfTag = 40
export const relatedMs = 60_000
const relatedRemembered = 2_000

export interface Related {
  /** Never throws: what cannot be read is left out. @param around - posts of the same month, read already. */
  of(
    post: PostView,
    frame: Pick<Frame, 'tags' | 'nextPublicationMs'>,
    around: readonly PostEntry[],
  ): Promise<readonly PostEntry[]>
  /** The newest posts of a month, `yyyy-mm`; those of other sites as they were taken. @throws what the store throws. */
  month(name: string): Promise<readonly PostEntry[]>
  /** undefined: they cannot be read now. @param language - of the blog. */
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

/** 0…1: the share of words that two titles have in common. */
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
      // A post published meanwhile may be a better match: then the key is another.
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
  /** The posts of its month, newest first, itself among them. */
  readonly around: readonly PostEntry[]
}

/** Both as readers see them: what is at home in another site may have another title by now, or be gone. */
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
 * The posts before and after one. They are in the listing of its month or, for its first and last post, of the months
 * beside it: a constant number of reads.
 *
 * Never throws: what cannot be read is left out.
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
    // Only the first page of a very long month was read: then the post before is not known.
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

// What a post's page shows of its relations: who mentions it, the series it is a part of or begins, its translations.
//
//     its own relations ─▶ the series, the original      two reads each, three series at most
//     its names         ─▶ who is related to it          one read a name; more for a few hundred
//
// The number of reads does not depend on the number of related posts.

/** Posts in "Mentioned in", and series that a post says it is a part of. */
const mentionsShown = 6
const seriesShown = 3

type Named = Pick<PostEntry, 'slug' | 'kind' | 'title'>

export interface Series {
  readonly title: string
  /** The post that introduces it; undefined: nobody wrote one. */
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
  /** The post itself among them; empty: it has none. */
  readonly translations: readonly Translation[]
  /** Addresses under which others name it: a change there changes the page. */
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
  /** The blog's language, for texts that are no translations. */
  readonly language: string
}

/** @returns undefined where it cannot be read now: the page is shown without it. */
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
    // A text may link to a former address of its own.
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

/** The language of a translation, where its author says a real one. */
export function languageOf(relations: readonly Relation[] = []): string | undefined {
  const said = relations.find(({ type }) => type === translationOf)?.properties?.['language']
  return typeof said === 'string' ? languageTag(said) : undefined
}

/** What is at an address; a former one leads on to the present one. */
export async function answerAt(
  { posts }: Pick<Blog, 'posts'>,
  slug: string,
): Promise<SlugResolution> {
  const answer = await posts.bySlug(slug)
  return answer.kind === 'moved' ? posts.bySlug(answer.slug) : answer
}
