/**
 * "Related posts" below a post: those that share its tags, where a rare tag counts more than a frequent one; of
 * equals the one with the more similar title, then the one published nearest in time.
 *
 *     tags of the post ─▶ its rarest three ─▶ a page of each listing ─┐
 *     posts of its month (read for its neighbours anyway) ────────────┴─▶ scored, the best four
 *
 * It takes a constant number of reads, and the result is kept for a minute. A post that changes on this server leaves
 * all kept results at once, so that a withdrawn one is not named any longer.
 */

import { latestEntries } from '../../kernel/kept-answers.ts'
import { limits } from '../../kernel/limits.ts'
import type { Clock, Log } from '../../kernel/ports.ts'
import { compareText } from '../../kernel/text.ts'
import type { Blog, PostEntry, PostView } from '../../store/blog/blog.ts'
import type { Crossposts } from './crossposts.ts'
import type { Frame, Frames } from './frame.ts'
import { relatedToPost, type RelatedToPost } from './related-posts.ts'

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
export function rankRelated(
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
  const kept = latestEntries<{
    readonly entries: readonly PostEntry[]
    readonly untilMs: number
  }>(relatedRemembered)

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
