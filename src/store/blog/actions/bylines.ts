/** Finds posts by their byline, so that they can be handed over together, or by their owner. */

import { accountName, isAccountName } from '../../../../buckets/authors/bucket.ts'
import { joinByline } from '../../../../buckets/names.ts'
import { isOwner } from '../../../../buckets/posts/handovers.ts'
import { isReservedName } from '../../../common/blog/reserved-names.ts'
import { hasRole } from '../../../common/blog/roles.ts'
import { limits } from '../../../common/limits.ts'
import type { AdminPostQuery } from '../authoring-operations.ts'
import type { AdminPostEntry, AuthorView, Blog } from '../blog.ts'

type Store = Pick<Blog, 'adminPosts' | 'authors'>

export interface ProposedHandover {
  readonly post: AdminPostEntry
  readonly to: string
}

/**
 * @param byline - the whole byline, in any letter case.
 * @param unread - receives the ids of the posts that are unavailable.
 */
export async function* findByByline(
  blog: Store,
  byline: string,
  unread: string[],
): AsyncGenerator<AdminPostEntry> {
  // `Parks & Gardens` is stored in quotes if it is one author.
  for (const by of new Set([byline, joinByline([byline]) ?? byline]))
    for await (const post of listPosts(blog, { by, matchesAnyByline: true }, unread))
      if (post.author.toLowerCase() === by.toLowerCase()) yield post
}

/**
 * Counts the posts that a new account of this name would own. An export has no active accounts, so a restored blog
 * cannot tell whether it is for the same person.
 *
 * @param input - the username as entered.
 * @returns 0 if the blog was never restored, or no new account can have the name.
 */
export async function countRestoredPosts(
  blog: Store & Pick<Blog, 'postScan'>,
  input: string,
): Promise<number> {
  const { authors, postScan } = blog
  const name = accountName(input)
  if (!isAccountName(name) || isReservedName(name)) return 0
  if ((await postScan.restoredAtMs()) === 0) return 0
  if ((await authors.read(name)) !== undefined || (await authors.isErased(name))) return 0
  const unread: string[] = []
  const ids = await Array.fromAsync(listPosts(blog, { by: name }, unread), ({ id }) => id)
  return new Set([...ids, ...unread]).size
}

async function* listPosts(
  { adminPosts }: Store,
  filter: Pick<AdminPostQuery, 'by' | 'matchesAnyByline'>,
  unread: string[],
): AsyncGenerator<AdminPostEntry> {
  for (const statusFilter of ['draft', 'scheduled', 'published', 'deleted'] as const) {
    const query = { ...filter, statusFilter, limit: limits.adminPagePosts }
    for (let cursor: string | null | undefined; cursor !== null;) {
      const page = await adminPosts.page({ ...query, cursor })
      unread.push(...page.unread)
      yield* page.posts
      cursor = page.next
    }
  }
}

/** Whether the byline was filled in from the creator's display name or copied from another site, not chosen. */
async function hasDefaultByline(
  { authors }: Store,
  accounts: readonly AuthorView[],
  { author, defaultByline, startedBy, carries }: AdminPostEntry,
): Promise<boolean> {
  if (carries !== undefined) return true
  if (defaultByline !== undefined) return defaultByline === author
  const creator = accounts.find(({ name }) => name === startedBy)
  // The display names of an erased creator are unknown.
  if (creator === undefined) return startedBy !== undefined && authors.isErased(startedBy)
  return [creator.displayName, ...(creator.formerDisplayNames ?? [])].includes(author)
}

/**
 * Finds the posts whose byline was set to a username, unless that user owns them or they have ever been handed over.
 *
 * @param only - a username. Without it, finds the posts that a byline gave an author or contributor up to 0.6.0.
 */
export async function* proposeHandovers(
  blog: Store,
  unread: string[],
  only?: string,
): AsyncGenerator<ProposedHandover> {
  const accounts = await blog.authors.list(unread)
  const writers = accounts.filter(({ role }) => role !== 'none' && !hasRole(role, 'editor'))
  for (const to of only === undefined ? writers.map(({ name }) => name) : [only]) {
    for await (const post of findByByline(blog, to, unread)) {
      const isTooNew = only === undefined && post.isStartedByToken !== undefined
      if (isTooNew || post.handover !== undefined || isOwner(post, to)) continue
      // defence: default-byline
      if (await hasDefaultByline(blog, accounts, post)) continue
      yield { post, to }
    }
  }
}
