/** Gives each file of a folder a unique slug, and keeps those that an earlier import gave. */

import type { TargetBlog } from '../source/import-source.ts'
import { toAlias } from '../text/old-site.ts'
import { slugFromTitle, uniqueSlugs } from '../text/slugs.ts'
import type { FeedEntry } from './old-feeds.ts'
import { idFromPath } from '../source/path-id.ts'
import { findRoutedSlug } from './old-urls.ts'

export interface SlugRequest extends Omit<FeedEntry, 'rank'> {
  readonly title: string
  /** The old site's language code, unless it is the default language. */
  readonly language: string | undefined
  readonly isSlugFromTitle: boolean
  readonly isDoubtful: boolean
}

/** @param keptSlugs - the slugs of moved files, by path. */
export async function assignSlugs<Post extends SlugRequest>(
  posts: readonly Post[],
  blog: TargetBlog,
  keptSlugs: ReadonlyMap<string, string> = new Map(),
): Promise<(Post & Pick<FeedEntry, 'rank'>)[]> {
  const found: (Post & Pick<FeedEntry, 'rank'>)[] = []
  for (const post of posts) {
    const id = idFromPath(post.path)
    const slug =
      keptSlugs.get(post.path) ??
      (post.isSlugFromTitle ? await slugFromTitle(post.title, id, blog.importedSlug) : '')
    // A post that stays public keeps its slug and old URLs, and links to it.
    const staysPublic = post.isDoubtful && (await blog.isPublished?.(id))
    const status = staysPublic === true ? 'published' : post.status
    const rank = (status === 'draft' ? 2 : 0) + (post.language === undefined ? 0 : 1)
    found.push({ ...post, slug: slug || post.slug, status, rank })
  }
  const claimSlug = uniqueSlugs()
  const isKept = ({ path }: Post): number => Number(keptSlugs.has(path))
  // An old URL such as `/posts/a` can only lead to the post with the slug `a`.
  const needsSlug = ({ oldUrl = '', slug }: Post): number =>
    Number(findRoutedSlug(toAlias(oldUrl)) === slug)
  const numbers = await readSlugNumbers(found, blog)
  const getNumber = (post: Post): number => numbers.get(post) ?? Number.MAX_SAFE_INTEGER
  const ranked = found.sort(
    (a, b) =>
      isKept(b) - isKept(a) ||
      a.rank - b.rank ||
      getNumber(a) - getNumber(b) ||
      needsSlug(b) - needsSlug(a),
  )
  return ranked.map((item) => ({ ...item, slug: claimSlug(item.slug, item.language) }))
}

/** For posts that want the same slug, the numbers that an earlier import gave them: 1 for `a`, 2 for `a-2`. */
async function readSlugNumbers(
  posts: readonly SlugRequest[],
  { importedSlug }: TargetBlog,
): Promise<ReadonlyMap<SlugRequest, number>> {
  const toKey = ({ slug, language = '' }: SlugRequest): string => `${language}/${slug}`
  const counts = new Map<string, number>()
  for (const post of posts) counts.set(toKey(post), (counts.get(toKey(post)) ?? 0) + 1)
  const numbers = new Map<SlugRequest, number>()
  for (const post of posts.filter((item) => counts.get(toKey(item)) !== 1)) {
    const stored = (await importedSlug(idFromPath(post.path))) ?? ''
    const [, base, number] = /^(.*)-(\d+)$/.exec(stored) ?? []
    if (stored === post.slug) numbers.set(post, 1)
    else if (base === post.slug) numbers.set(post, Number(number))
  }
  return numbers
}
