/**
 * Finds the API tokens and preview links that a user may still hold after their account has changed. Neither depends on
 * an account. The admin offers to revoke them, and the CLI lists them.
 */

import { hasRole } from '../../../common/blog/roles.ts'
import { accountName } from '../../../../buckets/authors/bucket.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { AuthorView, Blog, TokenView } from '../blog.ts'

type Store = Pick<Blog, 'tokens' | 'posts' | 'adminPosts' | 'ring'>
type User = Pick<AuthorView, 'name' | 'displayName'>

export interface RemainingTokens {
  /** Those that the user created come first. */
  readonly tokens: readonly TokenView[]
  /** False if tokens may be missing. */
  readonly isReliable: boolean
}

/** Whether the user created the token, or somebody named it after them. */
export function isTokenOf(user: User, { name, createdBy }: TokenView): boolean {
  return createdBy === user.name || name === user.displayName || accountName(name) === user.name
}

/** Finds the user's API tokens, and those whose creator is unknown. App tokens are revoked with the sessions. */
export async function findRemainingTokens(blog: Store, user: User): Promise<RemainingTokens> {
  const unread: string[] = []
  const isCreator = ({ createdBy }: TokenView): number => Number(createdBy === user.name)
  const tokens = (await blog.tokens.list(unread))
    .filter(({ app }) => app === undefined)
    .filter((token) => token.createdBy === undefined || isTokenOf(user, token))
    .sort((a, b) => isCreator(b) - isCreator(a))
  return { tokens, isReliable: unread.length === 0 && blog.ring.isSteady() }
}

export function isDemotion(from: AuthorView['role'], to: AuthorView['role']): boolean {
  return !hasRole(to, from)
}

/** A user's own posts, everybody else's, or both. */
export const previewScopes = ['own', 'others', 'all'] as const
export type PreviewScope = (typeof previewScopes)[number]

/** The posts that a user can no longer open after a role change, if any. */
export function getLostPreviewScope(
  from: AuthorView['role'],
  to: AuthorView['role'],
): PreviewScope | undefined {
  if (!isDemotion(from, to) || hasRole(to, 'editor')) return undefined
  if (hasRole(from, 'editor')) return to === 'none' ? 'all' : 'others'
  return to === 'none' ? 'own' : undefined
}

export interface RemainingPreviews {
  readonly postIds: readonly string[]
  /** False if posts may be missing because nodes are down. */
  readonly isReliable: boolean
  /** Whether posts were left out because of `limits.previewResetPostsMax`. */
  readonly isMore: boolean
}

/** Finds the drafts and scheduled posts in a scope. Links are not stored, so any of these posts may have one. */
export async function findRemainingPreviews(
  blog: Store,
  { name }: User,
  scope: PreviewScope,
): Promise<RemainingPreviews> {
  const query = { by: scope === 'own' ? name : undefined, limit: limits.previewResetPostsMax }
  const pages = await Promise.all(
    (['draft', 'scheduled'] as const).map((statusFilter) =>
      blog.adminPosts.page({ ...query, statusFilter }),
    ),
  )
  const postIds = await mapConcurrent(
    pages.flatMap(({ posts }) => posts),
    limits.storeConcurrency,
    async (post) =>
      scope === 'others' && (await blog.posts.isOwner(post, name).catch(ignoreStoreError))
        ? []
        : [post.id],
  )
  return {
    postIds: postIds.flat(),
    isReliable: pages.every(({ unread }) => unread.length === 0) && blog.ring.isSteady(),
    isMore: pages.some(({ next }) => next !== null),
  }
}
